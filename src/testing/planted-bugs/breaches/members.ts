/** Planted bugs in membership, quorum and the witness. */
import { MINUTE } from '../../../simulation/domain/units.ts';
import type { ClusterId, ComponentId, NodeId } from '../../../simulation/domain/ids.ts';
import type { Ctx, ReadWorld } from '../../../simulation/engine/kernel/context.ts';
import { allEvents } from '../../../simulation/engine/kernel/history.ts';
import { PRIORITY } from '../../../simulation/engine/kernel/priority.ts';
import { always, idle } from '../switches/off.ts';
import { aMinute, after, breach, type Breach, first, healed, inject, lose, runAction } from './breach.ts';

export const MEMBER_BREACHES: readonly Breach[] = [
  breach(
    'I-05',
    'nobody counts the heartbeats of a node that died',
    ['cluster/membership/silence.ts', 'refreshSilences'],
    idle,
    lose(1),
  ),
  breach(
    'I-05',
    'a service is started again on a host that was shut down meanwhile',
    ['cluster/membership/service.ts', 'staysStopped'],
    idle,
    first(
      inject({ kind: 'clusterServiceKill', host: 'host:1' }),
      runAction('shutDownHost', { host: 'host:1' }),
      aMinute,
    ),
  ),
  breach(
    'I-09',
    'whoever is left goes on',
    ['../domain/clusters/quorum.ts', 'quorumVerdictOf'],
    always('kept'),
    first(lose(1, 2), aMinute),
    { quorumModel: 'NM' },
  ),
  breach(
    'I-10',
    'whoever lost quorum goes on',
    ['cluster/membership/stop.ts', 'quorumLost'],
    () => (ctx, id) => {
      const component = (ctx as Ctx).edit('components', id as ComponentId);
      component.phase = { kind: 'stable' };
      component.timer = null;
    },
    first(inject({ kind: 'partition', host: 'host:1' }), aMinute),
    { quorumModel: 'NM' },
  ),
  breach(
    'I-11',
    'votes are counted over who is up',
    ['cluster/quorum/quorum.ts', 'votesOf'],
    (real) => (world, cluster, members, witness) => {
      const up = (members as unknown[]).length;
      return { ...(real(world, cluster, members, witness) as object), need: Math.floor(up / 2) + 1 };
    },
    first(lose(1, 2), aMinute),
    { nodes: 5, quorumModel: 'NM' },
  ),
  breach(
    'I-12',
    'the witness votes for whoever had it',
    ['cluster/quorum/witness.ts', 'claimWitness'],
    idle,
    first(lose(1), aMinute),
    { nodes: 5 },
  ),
  breach(
    'I-22',
    'a node remembers anything as the cause of its end',
    ['cluster/membership/stop.ts', 'terminateService'],
    (real) => (ctx, node, cause) => {
      real(ctx, node, cause);
      const { phase } = (ctx as Ctx).edit('nodes', node as NodeId);
      const other = allEvents((ctx as Ctx).world.history).find(({ kind }) => kind === 'regroupStarted');
      if (phase.kind === 'stopped') phase.because = other!.id;
    },
    first(inject({ kind: 'pairLoss', host: 'host:1', other: 'host:3' }), aMinute),
    { quorumModel: 'NM' },
  ),
  breach(
    'I-23',
    'whoever lost a node stops',
    ['../domain/clusters/quorum.ts', 'quorumVerdictOf'],
    always('lost'),
    first(lose(1), aMinute),
    { quorumModel: 'NM' },
  ),
  breach(
    'I-34',
    'a group still prefers a node that was evicted',
    ['cluster/membership/evict.ts', 'removeEvictedNode'],
    (real) => (ctx, ids) => {
      real(ctx, ids);
      (ctx as Ctx).edit('groups', 'group:3').preferredOwners.push((ids as { node: 'node:3' }).node);
    },
    first(lose(3), aMinute, runAction('evictNode', { host: 'host:3' })),
    { quorumModel: 'NM' },
  ),
  breach(
    'I-35',
    'a storage network carries heartbeats',
    ['cluster/membership/routes.ts', 'exchangesHeartbeats'],
    () => (world, a, b) =>
      [a, b].every((node) => (world as ReadWorld).nodes[node as NodeId].phase.kind === 'active'),
    inject({ kind: 'partition', host: 'host:1' }),
  ),
  breach(
    'I-24',
    'peers miss a node that has told them that it leaves',
    ['cluster/membership/leave.ts', 'continueLeave'],
    (real) => (ctx, ids) => {
      const it = ctx as Ctx;
      const { node } = ids as { node: NodeId };
      const { component } = it.world.clusters['cluster:1'];
      real(ctx, ids);
      if (it.world.nodes[node].phase.kind !== 'stopped') return;
      it.edit('components', component!).members.push(node);
      it.after(
        0,
        'cluster.routesChange',
        { host: it.world.nodes[node].host },
        { class: PRIORITY.bookkeeping },
      );
    },
    first(runAction('stopClusterService', { host: 'host:3' }), aMinute, aMinute),
    { vmsPerNode: 0 },
  ),
  breach(
    'I-30',
    'nodes with forced quorum take the disks of the nodes with quorum',
    ['cluster/membership/meeting.ts', 'watchForced'],
    () => (ctx, id) => {
      const cluster = (ctx as Ctx).edit('clusters', id as ClusterId);
      if (cluster.forced === null) return;
      cluster.component = cluster.forced;
      (ctx as Ctx).after(0, 'cluster.forcedCarriesOn', { cluster: cluster.id }, { class: PRIORITY.quorum });
    },
    first(
      inject({ kind: 'split', hosts: ['host:3'] }),
      after(80_000),
      runAction('forceQuorum', { host: 'host:3' }),
      aMinute,
    ),
    { quorumModel: 'NM' },
  ),
  breach(
    'L-02',
    'a node that has found its cluster does not join it',
    ['cluster/membership/service.ts', 'joinEnds'],
    idle,
    first(lose(1), aMinute, healed),
  ),
  breach(
    'L-04',
    'a regroup waits for ever',
    ['cluster/membership/membership.ts', 'regroupStageEnds'],
    idle,
    first(lose(1), aMinute),
  ),
  breach(
    'L-05',
    'a challenger waits for ever',
    ['cluster/quorum/decision.ts', 'arbitrationEnds'],
    idle,
    first(lose(1), aMinute),
    { nodes: 2 },
  ),
  breach(
    'L-08',
    'nobody forms a cluster',
    ['cluster/membership/service.ts', 'tryForm'],
    idle,
    first(lose(1, 2, 3), aMinute, healed),
  ),
  breach(
    'L-09',
    'a witness that failed is never tried again',
    ['cluster/quorum/witness-failure.ts', 'retryWitness'],
    idle,
    first(inject({ kind: 'witnessDiskFail', cluster: 'cluster:1' }), after(90 * MINUTE)),
  ),
];
