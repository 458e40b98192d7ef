/** The events that concern the roles of a cluster of 2012 R2 or later. Other clusters get no queue entry for them. */
import type { SimEventName } from '../../../domain/events.ts';
import type { Ids } from '../../../domain/ids.ts';
import { can, type Capability } from '../../../domain/versions/versions.ts';
import type { Wiring } from '../../kernel/kernel.ts';
import { allOf } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';

const hostCan =
  (capability: Capability) =>
  ({ hosts, clusters }: World, { host }: Ids): boolean => {
    const { cluster } = hosts[host!]!;
    return cluster !== null && can(clusters[cluster]!.os, capability);
  };

/** The end of a live migration frees a slot for the next one. */
const queueMoves = {
  rule: 'roles.migrationEnded',
  class: PRIORITY.action,
  when: hostCan('migrationQueue'),
} as const;

/** The queue is also checked when a job ends whose migration is still queued. */
const queueShrinks = {
  rule: 'roles.migrationEnded',
  class: PRIORITY.action,
  when: ({ vms, jobs, hosts, clusters }: World, ids: Ids) => {
    if (ids.vm !== undefined) return vms[ids.vm]?.queued !== undefined;
    const { host, cluster } = jobs[ids.job!];
    const id = cluster ?? (host && hosts[host]?.cluster);
    return Boolean(id && clusters[id]?.roleChecks?.queue !== undefined);
  },
} as const;

/** Its priority runs the drain before the node moves its groups away. */
const drainsFirst = {
  rule: 'roles.drainFirst',
  class: PRIORITY.resource,
  when: (world: World, ids: Ids) =>
    world.hosts[ids.host!]!.goingDown !== null && hostCan('drain')(world, ids),
} as const;

const protects = {
  rule: 'roles.networkLost',
  class: PRIORITY.action,
  when: hostCan('protectedNetwork'),
} as const;

const partnersFollow = {
  rule: 'roles.partnersFollow',
  class: PRIORITY.action,
  when: ({ vms, groups }: World, { vm }: Ids) => Boolean(groups[vms[vm!]!.group!]?.role?.affinityRule),
} as const;

/** Memory, load, nodes or settings may have changed. */
const capacityChanges = {
  rule: 'roles.roomChanged',
  class: PRIORITY.action,
  when: ({ clusters }: World) => allOf(clusters).some(({ os }) => can(os, 'priorities')),
} as const;

const balancesOnJoin = {
  rule: 'roles.nodeJoined',
  class: PRIORITY.action,
  when: ({ clusters }: World, { cluster }: Ids) => can(clusters[cluster!]!.os, 'loadBalancing'),
} as const;

/** The next run of load balancing avoids a node that has refused a migration (R-1964). */
const balancesAgain = {
  ...capacityChanges,
  when: ({ hosts }: World) => Object.values(hosts).some(({ refusesLive }) => refusesLive),
} as const;

const SUBSCRIBERS: Wiring['subscribers'] = {
  liveMigrationCompleted: [queueMoves, partnersFollow, capacityChanges],
  liveMigrationFailed: [queueMoves, balancesAgain],
  jobFailed: [queueShrinks],
  jobCanceled: [queueShrinks],
  nodeLeaving: [drainsFirst],
  vmWithoutLink: [protects],
  vmDisconnected: [protects],
  nodeJoined: [capacityChanges, balancesOnJoin],
  ...Object.fromEntries(
    (
      [
        'ordered',
        'faultInjected',
        'faultHealed',
        'nodeResumed',
        'groupOwnerChanged',
        'groupFailed',
        'groupKeptOffline',
        'volumeBack',
        'vmStarted',
        'vmRestored',
        'vmSaved',
        'vmShutDown',
        'vmTurnedOff',
        'vmDied',
      ] satisfies SimEventName[]
    ).map((eventName) => [eventName, [capacityChanges]]),
  ),
};

/** Returns the subscribers of the wiring, followed by those of roles. */
export const withRoles = (subscribers: Wiring['subscribers']): Wiring['subscribers'] => ({
  ...subscribers,
  ...Object.fromEntries(
    Object.entries(SUBSCRIBERS).map(([eventName, own]) => [
      eventName,
      [...(subscribers[eventName as SimEventName] ?? []), ...own],
    ]),
  ),
});
