/** Planted bugs in groups and resources: ownership, retries and placement. */
import type { GroupId, NodeId, ResourceId } from '../../../simulation/domain/ids.ts';
import { HOUR, MINUTE } from '../../../simulation/domain/units.ts';
import type { Ctx, ReadWorld } from '../../../simulation/engine/kernel/context.ts';
import { always, idle } from '../switches/off.ts';
import { aMinute, after, breach, type Breach, first, healed, inject, lose, runAction } from './breach.ts';

const crash = first(inject({ kind: 'vmWorkerCrash', vm: 'vm:1' }), aMinute);
const spoil = inject({ kind: 'vmConfigCorrupt', vm: 'vm:1' });

export const GROUP_BREACHES: readonly Breach[] = [
  breach(
    'I-04',
    'what a lost node had is taken over by nobody',
    ['cluster/groups/group.ts', 'changeOwner'],
    idle,
    first(lose(1), aMinute),
    { quorumModel: 'NM' },
  ),
  breach(
    'I-06',
    'what depends on a failed resource stays Online',
    ['cluster/resources/resource.ts', 'dependentsOf'],
    always([]),
    first(inject({ kind: 'vmmsStop', host: 'host:1' }), aMinute),
  ),
  breach(
    'I-08',
    'a group with anything Online shows Online',
    ['../domain/records/groups.ts', 'groupState'],
    (real) => (states) => ((states as string[]).includes('Online') ? 'Online' : real(states)),
    first(lose(1), aMinute),
  ),
  breach(
    'I-13',
    'Pause is told, and forgotten',
    ['cluster/membership/pause.ts', 'pauseNode'],
    (real) => (ctx, node, cause) => {
      const eventId = real(ctx, node, cause);
      (ctx as Ctx).edit('nodes', node as NodeId).paused = false;
      return eventId;
    },
    first(
      runAction('pauseNode', { host: 'host:2' }),
      runAction('quickMigrate', { vm: 'vm:1', to: 'host:2' }),
      aMinute,
    ),
  ),
  breach(
    'I-14',
    'possible owners are not asked for where a group is already',
    ['cluster/groups/failover-policy.ts', 'allMayRunOn'],
    always(true),
    first(
      inject({ kind: 'lunLost', lun: 'lun:2' }),
      after(5 * MINUTE),
      // Every node has tried the group, which stays Failed on the last one until its next retry.
      (run, tools) => {
        const { resource } = run.engine.world.vms['vm:1']!;
        runAction('configureResource', { resource: resource!, possibleOwners: ['host:1'] })(run, tools);
      },
      healed,
    ),
  ),
  breach(
    'I-15',
    'restarts of before are not counted',
    ['cluster/resources/failure.ts', 'resourceHasFailed'],
    (real) => (ctx, id, reason, cause) => {
      const resource = (ctx as Ctx).edit('resources', id as ResourceId);
      const before = resource.restartTimes;
      resource.restartTimes = [];
      real(ctx, id, reason, cause);
      resource.restartTimes = [...before, ...resource.restartTimes];
    },
    first(crash, crash),
  ),
  breach(
    'I-16',
    'failovers are not counted',
    ['cluster/groups/failover-budget.ts', 'budgetIsSpent'],
    always(false),
    first(crash, crash),
    { vm: () => ({ failoverThreshold: 0 }) },
  ),
  breach(
    'I-17',
    'a node that failed the group already is tried again',
    ['cluster/groups/failover-policy.ts', 'targetAfterFailure'],
    (real) => (world, id, from) => {
      const { groups } = world as ReadWorld;
      const forgotten = { ...groups[id as GroupId], tried: [] };
      return real({ ...(world as ReadWorld), groups: { ...groups, [id as GroupId]: forgotten } }, id, from);
    },
    first(spoil, after(5 * MINUTE)),
    { vm: () => ({ failoverThreshold: 10 }) },
  ),
  breach(
    'I-31',
    'a window is always open',
    ['cluster/groups/failback-window.ts', 'windowIsOpen'],
    always(true),
    first(lose(1), aMinute, healed),
    { vm: () => ({ preferredOwners: ['NODE1'], autoFailback: true, failbackWindow: { start: 2, end: 3 } }) },
  ),
  breach(
    'I-32',
    'what shall be apart is forgotten when a node is lost',
    ['cluster/groups/failover-policy.ts', 'targetAfterNodeLoss'],
    (real) => (ctx, id) => {
      const group = (ctx as Ctx).edit('groups', id as GroupId);
      const { antiAffinity } = group;
      group.antiAffinity = [];
      const to = real(ctx, id);
      group.antiAffinity = antiAffinity;
      return to;
    },
    first(lose(1), aMinute),
    { vm: (index) => ({ antiAffinity: index < 2 ? ['Web'] : [] }) },
  ),
  breach(
    'L-01',
    'a group that found no node is not looked at when there is one',
    ['cluster/groups/group.ts', 'placeStranded'],
    idle,
    first(lose(1), aMinute, healed),
    { vm: () => ({ possibleOwners: ['NODE1'], on: 'NODE1' }) },
  ),
  breach(
    'L-03',
    'a disk that has come Online tells nobody',
    ['cluster/resources/online.ts', 'resourceOnline'],
    idle,
    first(lose(1), aMinute),
  ),
  breach(
    'L-06',
    'the next try of a group that was given up is forgotten',
    ['cluster/resources/failure.ts', 'retryGroup'],
    idle,
    first(spoil, after(HOUR + 5 * MINUTE)),
  ),
  breach(
    'L-07',
    'nobody looks when a node is back',
    ['cluster/groups/failback.ts', 'nodeIsAvailable'],
    idle,
    first(lose(1), aMinute, healed),
    { vm: () => ({ preferredOwners: ['NODE1'], autoFailback: true }) },
  ),
];
