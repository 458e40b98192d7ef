import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../domain/units.ts';
import { referenceAt } from '../../../testing/datacenters/reference.ts';
import type { Engine } from '../engine.ts';
import { accepted, hostNamed, inject, kill, vmNamed } from '../testing/run.ts';
import { answer } from './queries.ts';

const workAt = (engine: Engine, at = engine.world.now) => {
  engine.runUntil(at);
  return answer(engine, 'work', {});
};
const serviceAt = (engine: Engine, at: number, name: string) =>
  workAt(engine, at).services.find((it) => it.name === name)!;
const failover = (): Engine => {
  const engine = referenceAt();
  kill(engine, 'HVNODE02');
  return engine;
};

describe('the work in the reference datacenter', () => {
  it.each(['2008-11-04T10:30:00', '2008-11-09T03:00:00'])(
    'given %s, then people use eight services, always ranked alike by exposure',
    (time) => {
      const { services, ...figures } = workAt(referenceAt(time));
      expect(figures).toEqual({
        workStopped: 0,
        salesStopped: 0,
        waiting: { staff: 0, customers: 0 },
        wait: null,
      });
      expect(services.toSorted((a, b) => (a.rank ?? 9) - (b.rank ?? 9)).map(({ name }) => name)).toEqual([
        'Order processing',
        'Files',
        'Web shop',
        'Mail',
        'Intranet',
        'Till import',
        'Desktop',
        'Web proxy',
      ]);
    },
  );

  it('given HVNODE02 is dead, then the shares of three services are combined, and their users wait for the right machines', () => {
    const engine = failover();
    const { workStopped, salesStopped, services } = workAt(engine, 25 * SECOND);
    expect(workStopped).toBeCloseTo(1 - 0.82 * 0.98 * 0.9875, 9);
    expect(salesStopped).toBe(0);
    expect(services.filter(({ stopped }) => stopped > 0)).toMatchObject([
      { name: 'Intranet', awaited: { vm: vmNamed(engine, 'VM-SQL01'), service: 'Order database' } },
      { name: 'Order processing', awaited: { vm: vmNamed(engine, 'VM-SQL01'), reconnectsAt: null } },
      { name: 'Till import', awaited: { vm: vmNamed(engine, 'VM-LGY01'), service: null } },
    ]);
    expect(serviceAt(engine, 25 * SECOND, 'Web shop')).toMatchObject({
      state: 'Degraded',
      stopped: 0,
      machines: 3,
      down: 1,
    });
  });

  it('given a failover, then its end is predicted once the guests boot, and comes a minute after the database is back', () => {
    const engine = failover();
    expect(workAt(engine, 3 * SECOND).wait).toEqual({ from: 0, to: null, expectedTo: null });
    const { expectedTo } = workAt(engine, 25 * SECOND).wait!;
    while (engine.world.vms[vmNamed(engine, 'VM-SQL01')].outage) engine.step();
    const end = engine.world.now + MINUTE;
    expect(Math.abs(expectedTo! - end)).toBeLessThan(SECOND);
    expect(serviceAt(engine, end - 1, 'Intranet').awaited!.reconnectsAt).toBe(end);
    expect(workAt(engine, end + 10 * MINUTE)).toMatchObject({ workStopped: 0, wait: { from: 0, to: end } });
  });

  it('given a quick migration after a failover, then afterward the wait is that of the incident that is reported', () => {
    const engine = failover();
    engine.runUntil(10 * MINUTE);
    accepted(engine, 'quickMigrate', { vm: vmNamed(engine, 'VM-FS01'), to: hostNamed(engine, 'HVNODE01') });
    expect(workAt(engine, 10 * MINUTE + 5 * SECOND).wait).toMatchObject({ from: 10 * MINUTE, to: null });
    const { wait } = workAt(engine, 20 * MINUTE);
    const { from, to } = answer(engine, 'businessImpact', {}).incident!;
    expect([wait, from]).toEqual([{ from, to, expectedTo: null }, 10 * MINUTE]);
  });

  it('given the database of the shop is off, then only sales stop, and no end is predicted', () => {
    const engine = referenceAt();
    accepted(engine, 'turnOffVm', { vm: vmNamed(engine, 'VM-SQL02') });
    expect(workAt(engine, MINUTE)).toMatchObject({
      workStopped: 0,
      salesStopped: 1,
      wait: { to: null, expectedTo: null },
    });
  });

  it('given a dead array, then users wait while their machines are only frozen', () => {
    const engine = referenceAt();
    inject(engine, { kind: 'arrayDown', array: 'array:1' });
    expect(serviceAt(engine, 10 * SECOND, 'Mail')).toMatchObject({ stopped: 1, wait: { from: 0, to: null } });
  });
});
