import { describe, expect, it } from 'vitest';
import type { ClusterOs } from '../../../domain/versions/cluster-os.ts';
import type { ClusterRoles } from '../../../domain/roles/settings.ts';
import { MINUTE } from '../../../domain/units.ts';
import { runToCompletion } from '../../../../lib/slices.ts';
import { departures } from '../../answers/forecast/departures.ts';
import { roleCluster } from '../../testing/role-clusters.ts';
import { accepted, eventsOf, firstAt, kill } from '../../testing/run.ts';
import { liveNow } from '../../checks/in-flight.ts';

const onFirst = (os: ClusterOs, nodes: number, vmsPerNode: number, settings?: Partial<ClusterRoles>) =>
  roleCluster(
    { os, nodes, vmsPerNode, hostRamMB: 65_536, vm: () => ({ on: 'NODE1', app: 'none' }) },
    settings,
  );

describe('the queue of live migrations', () => {
  it.each([
    ['2012R2', 2],
    ['2019', 2],
    ['2022', 1],
  ] as const)('given %s, when ten machines are drained, then %i move at once, as predicted', (os, max) => {
    const { engine, world, runFor } = onFirst(os, 2, 5);
    const predicted = runToCompletion(departures(world, 'host:1', 'move'))!.items.map(
      ({ afterMs }) => afterMs,
    );
    const { job } = accepted(engine, 'evacuateNode', { host: 'host:1' });
    expect(Object.values(world.vms).filter(({ queued }) => queued)).toHaveLength(10 - max);
    expect(runFor(5 * MINUTE, () => liveNow(world).length)).toBe(max);
    expect(world.jobs[job].state).toBe('completed');
    expect(eventsOf(engine, 'liveMigrationCompleted').map(({ at }) => at)).toEqual(predicted);
  });

  const timeOfTwo = (settings: Partial<ClusterRoles>): number => {
    const shape = {
      nodes: 2,
      vmsPerNode: 1,
      ramMB: 8_192,
      vm: () => ({ on: 'NODE1', app: 'none' as const }),
    };
    const { engine, runFor } = roleCluster(shape, settings);
    accepted(engine, 'evacuateNode', { host: 'host:1' });
    runFor(10 * MINUTE);
    return firstAt(engine, 'nodeEvacuated');
  };

  it('given TCP/IP, then two together take as long as two in sequence; compression and SMB are faster', () => {
    const inSequence = timeOfTwo({ transport: 'tcp', liveMigrations: 1 });
    expect(Math.abs(timeOfTwo({ transport: 'tcp', liveMigrations: 2 }) / inSequence - 1)).toBeLessThan(0.05);
    expect(timeOfTwo({ transport: 'compression' }) / inSequence).toBeCloseTo(0.5, 1);
    expect(timeOfTwo({ transport: 'smb' }) / inSequence).toBeCloseTo(0.9, 1);
  });

  it('given a drain, when its job is canceled, then what is queued stays', () => {
    const { engine, world, runFor } = onFirst('2022', 2, 2);
    accepted(engine, 'cancelJob', accepted(engine, 'evacuateNode', { host: 'host:1' }));
    expect(Object.values(world.vms).some(({ queued }) => queued)).toBe(false);
    runFor(5 * MINUTE);
    expect(world.hosts['host:1'].vms).toHaveLength(3);
  });

  it('given a drain, when a target dies, then all arrive on the other node', () => {
    const { engine, world, runFor } = onFirst('2012R2', 3, 2);
    const { job } = accepted(engine, 'evacuateNode', { host: 'host:1' });
    runFor(3_000);
    kill(engine, 'NODE2');
    runFor(10 * MINUTE);
    expect([world.jobs[job].state, world.hosts['host:3'].vms.length]).toEqual(['completed', 6]);
  });
});

it.each([
  ['2012R2', undefined, 0],
  ['2025', undefined, 0],
  ['2025', { drainOnShutdown: false }, 4],
  ['2008R2', undefined, 4],
] as const)(
  'given %s with %j, when a host is shut down, then %i machines are saved',
  (os, settings, saved) => {
    const { engine, world, runFor } = onFirst(os, 2, 2, settings);
    accepted(engine, 'shutDownHost', { host: 'host:1' });
    runFor(10 * MINUTE);
    expect(eventsOf(engine, 'vmSaved')).toHaveLength(saved);
    expect(eventsOf(engine, 'vmStarting')).toEqual([]);
    expect([world.hosts['host:1'].power.kind, world.hosts['host:2'].vms.length]).toEqual(['off', 4]);
  },
);

describe('storage migration', () => {
  const begun = () => {
    const cluster = roleCluster({ nodes: 2, vmsPerNode: 1 });
    const choice = { vm: 'vm:1', to: null, transfer: null, lun: null, newLunMB: 102_400 } as const;
    const { job } = accepted(cluster.engine, 'moveVm', choice);
    const vm = cluster.world.vms['vm:1'];
    return { ...cluster, job, vm, source: vm.luns[0], target: vm.move!.lun! };
  };

  it('when it is stopped halfway, then the machine runs, with its files on the source only', () => {
    const { engine, world, runFor, job, vm, source, target } = begun();
    const { total, rate } = world.flows[vm.move!.flow!];
    runFor(Math.round(total / rate / 2));
    accepted(engine, 'cancelJob', { job });
    runFor(MINUTE);
    expect([vm.phase.kind, vm.luns, vm.outage, vm.pastOutages]).toEqual(['running', [source], null, []]);
    expect([world.luns[target].vms, world.luns[target].incoming]).toEqual([[], []]);
  });

  it('when it ends, then the machine was never down, and fails over with its new disk', () => {
    const { engine, world, runFor, job, vm, target } = begun();
    runFor(30 * MINUTE);
    expect([world.jobs[job].state, vm.luns, vm.pastOutages]).toEqual(['completed', [target], []]);
    kill(engine, 'NODE1');
    runFor(10 * MINUTE);
    expect(vm.phase).toMatchObject({ kind: 'running', on: 'host:2' });
  });
});
