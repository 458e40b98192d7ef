import { describe, expect, it } from 'vitest';
import type { Fault } from '../../domain/faults.ts';
import { MINUTE } from '../../domain/units.ts';
import { isServing } from '../../domain/machines/vm-status.ts';
import { referenceAt } from '../../../testing/datacenters/reference.ts';
import { diagnose } from '../answers/diagnosis/diagnose.ts';
import type { Engine } from '../engine.ts';
import { problemsNow } from '../business/services/states.ts';
import { accepted, inject } from '../testing/run.ts';

const SITE: Fault = { kind: 'sitePowerLoss' };
const wait = (engine: Engine, minutes: number) => engine.runUntil(engine.world.now + minutes * MINUTE);
const working = ({ world }: Engine) => ({
  hosts: Object.values(world.hosts).filter(({ power }) => power.kind !== 'off').length,
  arrays: Object.values(world.arrays).filter(({ down }) => !down).length,
  roles: Object.values(world.servers).flatMap(({ vm, roles, stopped }) =>
    vm ? [] : roles.slice(stopped.length),
  ).length,
});
const ALL = { hosts: 4, arrays: 1, roles: 2 };
const NOTHING = { hosts: 0, arrays: 0, roles: 0 };

const OWN_FAULTS: [Fault, Partial<typeof ALL>][] = [
  [{ kind: 'nodePowerLoss', host: 'host:2' }, { hosts: 3 }],
  [{ kind: 'arrayDown', array: 'array:1' }, { arrays: 0 }],
  [{ kind: 'dcDown', server: 'server:1' }, { roles: 1 }],
];

describe('a site without power', () => {
  it('given the reference datacenter, then nothing works or can be started, and everything returns with the power', () => {
    const engine = referenceAt();
    const fault = inject(engine, SITE);
    wait(engine, 10);
    expect(working(engine)).toEqual(NOTHING);
    expect(problemsNow(engine.world).get('Directory')?.state).toBe('Unavailable');
    expect(diagnose(engine.world).clusters[0].stop).toMatchObject({
      lacks: 'power',
      array: null,
      controllers: null,
    });
    expect(engine.order('startHost', { host: 'host:1' })).toMatchObject({ because: 'host-has-no-power' });
    expect(engine.order('injectFault', { fault: SITE })).toMatchObject({ because: 'fault-already-active' });
    accepted(engine, 'healFault', { fault });
    wait(engine, 20);
    expect([working(engine), Object.values(engine.world.vms).every(isServing)]).toEqual([ALL, true]);
  });

  it.each(OWN_FAULTS)(
    'given %o too, then what it hit waits for both repairs, in either order',
    (own, left) => {
      for (const isSiteFirst of [true, false]) {
        const engine = referenceAt();
        const ownId = inject(engine, own);
        wait(engine, 1);
        const siteId = inject(engine, SITE);
        const [first, second] = isSiteFirst ? [siteId, ownId] : [ownId, siteId];
        accepted(engine, 'healFault', { fault: first });
        expect(working(engine)).toEqual(isSiteFirst ? { ...ALL, ...left } : NOTHING);
        accepted(engine, 'healFault', { fault: second });
        expect(working(engine)).toEqual(ALL);
      }
    },
  );

  it('given a host that was shut down, when the power returns, then the host stays off', () => {
    const engine = referenceAt();
    accepted(engine, 'shutDownHost', { host: 'host:4' });
    wait(engine, 30);
    accepted(engine, 'healFault', { fault: inject(engine, SITE) });
    expect(working(engine)).toEqual({ ...ALL, hosts: 3 });
  });
});
