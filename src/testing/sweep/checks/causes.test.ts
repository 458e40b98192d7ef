import { describe, expect, it } from 'vitest';
import { proveCauses } from '../../../simulation/what-if/contributors.ts';
import { finished, recorded } from '../../../simulation/what-if/testing/histories.ts';
import { contributorsIn } from '../../../simulation/domain/outages/contributors.ts';
import type { Fault } from '../../../simulation/domain/faults.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { createEngine, type Engine } from '../../../simulation/engine/engine.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import { accepted, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { productDatacenter } from '../../datacenters/product-datacenters.ts';
import { untrueServices } from './services.ts';

const wait = (engine: Engine) => {
  engine.runUntil(engine.world.now + 5 * MINUTE);
  expect(untrueServices(engine, diceOf('causes'))).toEqual([]);
};

const after = (sample: string, faultsOf: (engine: Engine) => Fault[]): Engine => {
  const engine = createEngine(productDatacenter(sample));
  for (const fault of faultsOf(engine)) {
    accepted(engine, 'injectFault', { fault });
    wait(engine);
  }
  return engine;
};

const incidentOf = (engine: Engine) => answer(engine, 'currentIncident', {})!;

describe('the causes and services of an incident', () => {
  it('given a failed drive, when all power is lost, then the drive is no cause', () => {
    const engine = after('hyperconverged', () => [
      { kind: 'driveFailure', host: 'host:2' },
      { kind: 'sitePowerLoss' },
    ]);
    expect(incidentOf(engine).cause).toBe('The whole datacenter lost power');
  });

  it('given one site lost, when the site of the witness is lost too, then that loss cost quorum', () => {
    const engine = after('two-sites', () => [
      { kind: 'siteLoss', site: 'site:2' },
      { kind: 'siteLoss', site: 'site:3' },
    ]);
    expect(incidentOf(engine).cause).toMatch(/^Site C was lost\. The cluster then lost quorum/);
  });

  it('given a repaired witness, when a node is lost after any time, then its failure is a cause only if it was still Failed', () => {
    const states = new Set<string>();
    for (let i = 0; i < 12; i += 1) {
      const dice = diceOf(`witness-${i}`);
      const lostAt = 5 * MINUTE + dice.below(120 * MINUTE);
      let state = '';
      const { history } = recorded(productDatacenter('two-node'), lostAt + 5 * MINUTE, (engine) => {
        const { world } = engine;
        accepted(engine, 'injectFault', { fault: { kind: 'witnessDiskFail', cluster: 'cluster:1' } });
        wait(engine);
        accepted(engine, 'healFault', { fault: 'fault:1' });
        engine.runUntil(lostAt);
        state = world.resources[world.clusters['cluster:1'].witness!].state;
        accepted(engine, 'injectFault', {
          fault: { kind: 'nodePowerLoss', host: `host:${dice.pick([1, 2])}` },
        });
        wait(engine);
      });
      states.add(state);
      expect(contributorsIn(finished(proveCauses(history))).length > 0, `witness-${i}`).toBe(
        state === 'Failed',
      );
    }
    expect([...states].toSorted()).toEqual(['Failed', 'Online']);
  });

  it('given a crashed application, when the array fails, then its outage keeps its root, and the incident names the one that holds up work', () => {
    const engine = after('cloud-witness', (it) => [
      { kind: 'appCrash', vm: vmNamed(it, 'VM-DC02') },
      { kind: 'arrayDown', array: 'array:1' },
    ]);
    const [outage] = answer(engine, 'outages', { vm: vmNamed(engine, 'VM-DC02') }).outages;
    expect(outage.cause).toBe('The application on VM-DC02 crashed');
    expect(incidentOf(engine).cause).toBe('FLASH01 went down');
  });

  it('given a service that names a virtual server, when its application crashes, then the service is Degraded', () => {
    const engine = after('fuel-company', (it) => [{ kind: 'appCrash', vm: vmNamed(it, 'VM-DC01') }]);
    expect(answer(engine, 'services', {}).items.find(({ name }) => name === 'Directory')).toMatchObject({
      state: 'Degraded',
      trouble: { cause: 'VM-DC01 is unavailable' },
    });
  });

  it.each(['dcDown', 'sitePowerLoss'] as const)(
    'given a hung machine, when %s stops a physical server, then its services count',
    (kind) => {
      const engine = after('vmware-beside-hyper-v', (it) => [
        { kind: 'guestHang', vm: vmNamed(it, 'HV-VMM') },
        kind === 'dcDown' ? { kind, server: 'server:1' } : { kind },
      ]);
      const { items } = answer(engine, 'services', {});
      expect(items.find(({ name }) => name === 'Directory')!.state).toBe('Unavailable');
      expect(incidentOf(engine).services).toContain('Directory');
    },
  );

  it('given a machine that is shut down, when others migrate later, then their services are not counted', () => {
    const engine = after('hyperconverged', () => []);
    accepted(engine, 'turnOffVm', { vm: vmNamed(engine, 'VM-SQL01') });
    wait(engine);
    engine.runUntil(20 * MINUTE);
    accepted(engine, 'evacuateNode', { host: engine.world.vms[vmNamed(engine, 'VM-SQL02')].lastHost });
    wait(engine);
    expect(incidentOf(engine).services.toSorted()).toEqual(['Order database', 'Order processing']);
  });
});
