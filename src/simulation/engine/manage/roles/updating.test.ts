import { describe, expect, it } from 'vitest';
import { HOUR, MINUTE } from '../../../domain/units.ts';
import { DEFAULT_UPDATE } from '../../../domain/hosts/updates.ts';
import { runToCompletion } from '../../../../lib/slices.ts';
import type { Shape } from '../../testing/datacenters.ts';
import { roleCluster } from '../../testing/role-clusters.ts';
import { accepted, eventsOf, kill } from '../../testing/run.ts';
import { forecastUpdate } from '../../answers/forecast/update.ts';

const args = { cluster: 'cluster:1', ...DEFAULT_UPDATE } as const;

const updating = (shape: Shape) => {
  const cluster = roleCluster(shape);
  const forecast = runToCompletion(forecastUpdate(cluster.world, args));
  const { job } = accepted(cluster.engine, 'updateCluster', args);
  return { ...cluster, forecast, job: cluster.world.jobs[job] };
};

describe('Cluster-Aware Updating', () => {
  it('given 4 nodes and 20 machines, then one node is paused at a time, no machine restarts, and all fail back', () => {
    const { engine, world, runFor, job, forecast } = updating({ nodes: 4, vmsPerNode: 5 });
    const paused = () => Object.values(world.nodes).filter((node) => node.paused).length;
    expect(runFor(2 * HOUR, paused)).toBe(1);
    expect([job.state, job.endedAt, forecast.moves.length]).toEqual(['completed', forecast.ms, 40]);
    expect([...eventsOf(engine, 'vmStarting'), ...eventsOf(engine, 'vmSaved')]).toEqual([]);
    expect(Object.values(world.vms).map(({ lastHost }) => lastHost)).toEqual(
      Array.from({ length: 20 }, (_, i) => `host:${(i % 4) + 1}`),
    );
  });

  it.each([
    ['another node', 'NODE6'],
    ['the node whose turn it is', 'NODE1'],
  ])('given six nodes, when %s is lost, then the other five are updated', (_, name) => {
    const { engine, runFor, job } = updating({ nodes: 6, vmsPerNode: 1 });
    runFor(4 * MINUTE);
    kill(engine, name);
    runFor(3 * HOUR);
    expect(eventsOf(engine, 'updatesInstalled')).toHaveLength(5);
    expect(eventsOf(engine, 'updateStopped')[0].data).toEqual({ reason: `${name} could not be updated` });
    expect(job.state).toBe('failed');
  });

  it('given four nodes, when two are lost, then the run stops and resumes its node', () => {
    const { engine, world, runFor } = updating({ nodes: 4, vmsPerNode: 1 });
    runFor(4 * MINUTE);
    for (const name of ['NODE3', 'NODE4']) kill(engine, name);
    runFor(MINUTE);
    expect(eventsOf(engine, 'updateStopped')[0].data).toEqual({
      reason: 'more than a third of its nodes failed (NODE3 and NODE4)',
    });
    expect(world.nodes['node:1'].paused).toBe(false);
  });

  it('given a lost node whose machines have no room without the paused one, then the run stops and resumes it', () => {
    const { engine, world, runFor } = updating({ nodes: 3, vmsPerNode: 2, hostRamMB: 12_800 });
    runFor(4 * MINUTE);
    kill(engine, 'NODE3');
    runFor(HOUR);
    expect(eventsOf(engine, 'updateStopped')[0].data!.reason).toMatch(
      /^NODE3 is off, and VM\d+ has failed to start$/,
    );
    expect([world.nodes['node:1'].paused, world.hosts['host:1'].power.since]).toEqual([false, 0]);
  });

  it('given a node that does not come back, then it is retried three times, and the others are updated', () => {
    const { engine, world, runFor, job } = updating({ nodes: 4, vmsPerNode: 1 });
    while (world.hosts['host:1'].power.kind !== 'booting') runFor(5_000);
    const { since } = world.clusters['cluster:1'].updateRun!.cau!;
    kill(engine, 'NODE1');
    runFor(3 * HOUR);
    expect(eventsOf(engine, 'updateRetried').map(({ at }) => Math.floor((at - since) / MINUTE))).toEqual([
      15, 30, 45,
    ]);
    expect(eventsOf(engine, 'updatesInstalled').map(({ ids }) => ids.host)).toEqual([
      'host:2',
      'host:3',
      'host:4',
    ]);
    expect(eventsOf(engine, 'updateStopped')[0].data).toEqual({ reason: 'NODE1 could not be updated' });
    expect([job.state, world.nodes['node:1'].paused]).toEqual(['failed', true]);
  });

  it('given two nodes at 60 % memory, then the run cannot drain, stops as predicted, and turns nothing off', () => {
    const { world, runFor, job, forecast } = updating({ nodes: 2, vmsPerNode: 2, ramMB: 8_704 });
    runFor(HOUR);
    expect([job.state, forecast.stops]).toEqual([
      'failed',
      expect.stringContaining('does not have enough memory'),
    ]);
    expect(Object.values(world.vms).map(({ phase }) => phase.kind)).toEqual(Array(4).fill('running'));
    expect(Object.values(world.hosts).map(({ vms, power }) => [vms.length, power.since])).toEqual([
      [2, 0],
      [2, 0],
    ]);
    expect(Object.values(world.nodes).some((node) => node.paused)).toBe(false);
  });
});
