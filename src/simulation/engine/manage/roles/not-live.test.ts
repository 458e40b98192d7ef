/** A virtual machine that cannot be live migrated (R-1603), and quick migration as its cure (R-1604). */
import { describe, expect, it } from 'vitest';
import type { ClusterOs } from '../../../domain/versions/cluster-os.ts';
import { DEFAULT_UPDATE } from '../../../domain/hosts/updates.ts';
import type { ScenarioVm } from '../../../domain/scenario.ts';
import { HOUR, MINUTE } from '../../../domain/units.ts';
import { answer } from '../../answers/queries.ts';
import { roleCluster } from '../../testing/role-clusters.ts';
import { accepted, eventsOf } from '../../testing/run.ts';

const [vm, host] = ['vm:1', 'host:1'] as const;
const UPDATE = { cluster: 'cluster:1', ...DEFAULT_UPDATE } as const;
const CURE = 'it cannot be live migrated, and its default move type must be set to quick migration';
const QUICK = { moveType: 'quick' } as const;

const withGpu = (more: Partial<ScenarioVm> = {}, os: ClusterOs = '2022') => {
  const lab = roleCluster({
    nodes: 3,
    vmsPerNode: 2,
    os,
    vm: (i) => (i === 0 ? { liveMigration: false, ...more } : {}),
  });
  const movedLive = () => eventsOf(lab.engine, 'liveMigrationStarted').some(({ ids }) => ids.vm === vm);
  /** Its host, and whether it runs with the memory that it had and without a live migration. */
  const outcome = () => {
    const { lastHost, phase } = lab.world.vms[vm];
    const hasBooted = eventsOf(lab.engine, 'vmStarting').some(({ ids }) => ids.vm === vm);
    return { isHome: lastHost === host, continues: phase.kind === 'running' && !hasBooted && !movedLive() };
  };
  return { ...lab, outcome };
};
const [HOME, AWAY] = [true, false].map((isHome) => ({ isHome, continues: true }));

const EMPTYING = [
  ['move', 'evacuateNode', { host }],
  ['migrate', 'startMaintenanceMode', { host, machines: 'migrate' }],
] as const;

describe('a virtual machine that cannot be live migrated', () => {
  it.each(EMPTYING)(
    'when its host is emptied (%s), then it stays, and forecast and job name the cure',
    (machines, name, args) => {
      const { engine, world, runFor, outcome } = withGpu();
      const predicted = answer(engine, 'departures', { host, machines })!.items;
      expect(predicted.map(({ why }) => why)).toEqual([CURE, null]);
      const { job } = accepted(engine, name, args);
      runFor(20 * MINUTE);
      expect([world.jobs[job].state, outcome()]).toEqual(['failed', HOME]);
      const [failure] = eventsOf(
        engine,
        machines === 'move' ? 'nodeNotEvacuated' : 'maintenanceModeNotStarted',
      );
      expect(failure.data!.reason).toContain(CURE);
    },
  );

  it.each(EMPTYING)(
    'given the cure, when its host is emptied (%s), then it leaves with the predicted downtime',
    (machines, name, args) => {
      const { engine, world, runFor, outcome } = withGpu(QUICK);
      const predicted = answer(engine, 'departures', { host, machines })!.items.find((one) => one.vm === vm)!;
      const { job } = accepted(engine, name, args);
      runFor(20 * MINUTE);
      expect([world.jobs[job].state, outcome()]).toEqual(['completed', AWAY]);
      const [{ from, to }] = world.vms[vm].pastOutages;
      expect(predicted).toMatchObject({ how: 'quick', gapMs: to! - from });
    },
  );

  it('given the cure and a drain, when the node is resumed with failback, then it returns', () => {
    const { engine, runFor, outcome } = withGpu(QUICK);
    accepted(engine, 'evacuateNode', { host });
    runFor(10 * MINUTE);
    accepted(engine, 'resumeNode', { host, failback: true });
    runFor(10 * MINUTE);
    expect(outcome()).toEqual(HOME);
  });

  it('when the cluster is updated, then the run stops as predicted, and names the cure', () => {
    const { engine, world, runFor, outcome } = withGpu();
    const { stops } = answer(engine, 'updateForecast', UPDATE);
    const { job } = accepted(engine, 'updateCluster', UPDATE);
    runFor(2 * HOUR);
    expect([world.jobs[job].state, stops, outcome()]).toEqual(['failed', `VM01 cannot move: ${CURE}`, HOME]);
  });

  it.each([
    ['2022', QUICK],
    ['2008R2', {}],
  ] as const)(
    'given %s and %o, when the cluster is updated, then it moves by quick migration',
    (os, more) => {
      const { engine, world, runFor, outcome } = withGpu(more, os);
      const { job } = accepted(engine, 'updateCluster', { ...UPDATE, afterward: 'return' });
      runFor(3 * HOUR);
      expect([world.jobs[job].state, outcome()]).toEqual(['completed', HOME]);
    },
  );

  it.each([{}, QUICK])('given %o, when its host shuts down, then it is saved and leaves', (more) => {
    const { engine, runFor, outcome } = withGpu(more);
    accepted(engine, 'shutDownHost', { host });
    runFor(10 * MINUTE);
    expect(outcome()).toEqual(AWAY);
  });

  it('given automatic failback, when its preferred owner joins, then it returns by its offline action', () => {
    const { engine, runFor, outcome } = withGpu({ preferredOwners: ['NODE1'], autoFailback: true });
    accepted(engine, 'restartHost', { host });
    runFor(30 * MINUTE);
    expect([eventsOf(engine, 'groupFailingBack').length, outcome()]).toEqual([1, HOME]);
  });

  it.each([
    [{}, true],
    [{ liveMigration: false }, false],
    [QUICK, false],
  ])('given a crowded node whose machines have %o, then it is balanced: %s', (more, isBalanced) => {
    const { engine, runFor } = roleCluster({
      nodes: 2,
      vmsPerNode: 2,
      ramMB: 7_000,
      vm: () => ({ on: 'NODE1', ...more }),
    });
    runFor(HOUR);
    expect(eventsOf(engine, 'nodeBalanced').length > 0).toBe(isBalanced);
  });

  it('when the obstacle is removed, then it is live migrated', () => {
    const { engine } = withGpu();
    expect(engine.order('liveMigrate', { vm, to: 'host:2' }).ok).toBe(false);
    accepted(engine, 'configureVm', { vm, liveMigration: true });
    expect(engine.order('liveMigrate', { vm, to: 'host:2' }).ok).toBe(true);
  });
});
