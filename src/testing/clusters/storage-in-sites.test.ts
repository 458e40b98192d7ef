import { describe, expect, it } from 'vitest';
import { MINUTE } from '../../simulation/domain/units.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import { checkInvariants } from '../../simulation/engine/invariants.ts';
import { accepted, hostNamed, vmNamed } from '../../simulation/engine/testing/run.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';

const opened = (): Engine => {
  const scenario = productDatacenter('four-in-two-sites');
  for (const host of [scenario.hosts[1], scenario.hosts[3]])
    scenario.hosts.push({ ...host, name: host.name.replace('2', '3') });
  return createEngine(scenario);
};

const wait = (engine: Engine, minutes: number): void => {
  engine.runUntil(engine.world.now + minutes * MINUTE);
  expect(checkInvariants(engine.world)).toEqual([]);
};

const moveTo = (engine: Engine, host: string, transfer: 'network' | 'san' | null) => ({
  vm: vmNamed(engine, 'VM-WEB02'),
  to: hostNamed(engine, host),
  transfer,
  lun: null,
  newLunMB: null,
});

describe('storage of a cluster in two sites', () => {
  it.each([
    ['HV-B3', 'HV-B1', 'network', 'FLASH-B'],
    ['HV-B3', 'HV-B1', null, 'FLASH-B'],
    ['HV-B3', 'HV-A2', null, 'FLASH-A'],
    ['HV-B3', 'HV-A3', null, 'FLASH-A'],
    ['HV-A3', 'HV-B1', null, 'FLASH-B'],
    ['HV-A3', 'HV-A2', 'network', 'FLASH-A'],
  ] as const)('given a move by %s to %s (%s), then it ends on %s', (first, second, transfer, array) => {
    const engine = opened();
    const { world } = engine;
    for (const move of [moveTo(engine, first, 'network'), moveTo(engine, second, transfer)]) {
      const { job } = accepted(engine, 'moveVm', move);
      wait(engine, 30);
      expect(world.jobs[job].state).toBe('completed');
    }
    const vm = world.vms[vmNamed(engine, 'VM-WEB02')];
    expect(vm).toMatchObject({ lastHost: hostNamed(engine, second), phase: { kind: 'running' } });
    expect(world.arrays[world.luns[vm.luns[0]].array].name).toBe(array);
  });

  it('given a SAN transfer to the other site, then the refusal names the site', () => {
    const engine = opened();
    expect(engine.order('moveVm', moveTo(engine, 'HV-B3', 'san'))).toMatchObject({
      because: 'array-not-reached',
      facts: { host: 'HV-B3', what: 'LUN-WEB02, which is in another site' },
    });
  });

  it('given high availability that was removed, then it can be given back', () => {
    const engine = opened();
    const vm = vmNamed(engine, 'VM-APP01');
    accepted(engine, 'removeHighAvailability', { vm });
    accepted(engine, 'makeHighlyAvailable', { vm });
    wait(engine, 1);
    expect(engine.world.vms[vm]).toMatchObject({ group: expect.any(String) as string, outage: null });
  });
});
