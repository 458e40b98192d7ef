import { describe, expect, it } from 'vitest';
import { HOUR, MINUTE } from '../../../domain/units.ts';
import { referenceAt } from '../../../../testing/datacenters/reference.ts';
import { answer } from '../../answers/queries.ts';
import type { Engine } from '../../engine.ts';
import { accepted, vmNamed } from '../../testing/run.ts';

const wait = (engine: Engine, ms: number) => engine.runUntil(engine.world.now + ms);
const service = (engine: Engine, name: string) =>
  answer(engine, 'services', {}).items.find((it) => it.name === name)!;
const runAction = (engine: Engine, name: 'pauseVm' | 'resumeVm' | 'turnOffVm', vm: string) =>
  accepted(engine, name, { vm: vmNamed(engine, vm) });
const create = (engine: Engine) =>
  accepted(engine, 'createGuestCluster', {
    name: 'SQL',
    kind: 'sql-server-fci',
    members: [vmNamed(engine, 'VM-SQL01'), vmNamed(engine, 'VM-SQL02')],
    lun: null,
    keepApart: true,
  });

describe('a guest cluster of the two database servers of the reference datacenter', () => {
  it.each(['never', 'before', 'afterward'])(
    'given services that are edited %s, then it provides both databases, and earlier outages still count',
    (when) => {
      const engine = referenceAt();
      const edit = () =>
        accepted(engine, 'changeService', {
          service: 'Shop database',
          users: 80,
          vms: when === 'before' ? undefined : [],
        });
      if (when === 'before') edit();
      runAction(engine, 'pauseVm', 'VM-SQL02');
      wait(engine, HOUR);
      runAction(engine, 'resumeVm', 'VM-SQL02');
      wait(engine, MINUTE);
      create(engine);
      wait(engine, 5 * MINUTE);
      if (when === 'afterward') edit();
      runAction(engine, 'turnOffVm', 'VM-SQL02');
      wait(engine, 30 * MINUTE);
      for (const name of ['Order database', 'Shop database'])
        expect(service(engine, name)).toMatchObject({ state: 'Available', machines: ['guestCluster:1'] });
      const [{ from, to, planned }] = engine.world.guestClusters['guestCluster:1'].pastOutages;
      expect(planned).toBe(true);
      expect(service(engine, 'Order database').unavailableMs).toBe(to! - from);
      expect(service(engine, 'Shop database').unavailableMs).toBe(HOUR + to! - from);
    },
  );

  it('given a first node that is turned off while the application starts, then the job fails and the other node takes over', () => {
    const engine = referenceAt();
    const { job } = create(engine);
    wait(engine, 1_000);
    runAction(engine, 'turnOffVm', 'VM-SQL01');
    wait(engine, 2 * MINUTE);
    expect(engine.world.jobs[job].state).toBe('failed');
    expect(engine.world.guestClusters['guestCluster:1'].application).toMatchObject({
      kind: 'online',
      on: vmNamed(engine, 'VM-SQL02'),
    });
  });
});
