/** The actions on the groups, the resources and the quorum of a cluster, and on the application of a guest cluster. */
import { OFFLINE_ACTIONS } from '../clusters/group-settings.ts';
import { POLICY_LIMITS } from '../clusters/policies.ts';
import { MODEL_NAMES } from '../clusters/quorum.ts';
import { DAY, SECOND } from '../units.ts';
import { LARGEST } from '../versions/versions.ts';
import {
  allOptional,
  choice,
  flag,
  group,
  id,
  labeled,
  list,
  text,
  time,
  whole,
  type Actions,
} from './field.ts';
import { GROUP_RESILIENCY_SETTINGS, versionedOptions, ROLE_SETTINGS } from './roles.ts';

const NODES = [0, LARGEST.nodes] as const;
const HOURS = [0, 23] as const;

export const GROUP_SETTINGS = {
  preferredOwners: list(id('host'), NODES, {
    description: 'Nodes that the cluster tries first, in this order',
  }),
  autoFailback: flag({
    title: 'Allow failback',
    description: 'The group moves back automatically when a more preferred owner is available again',
  }),
  failbackWindow: group(
    { start: whole(HOURS, { title: 'From' }), end: whole(HOURS, { title: 'To' }) },
    {
      nullable: true,
      title: 'Failback hours',
      description: 'Time of day when failback is allowed; null: at any time',
      when: { autoFailback: [true] },
    },
  ),
  failoverThreshold: whole([0, 100], {
    nullable: true,
    title: 'Maximum failures in the specified period',
    description:
      'After more failures than this in the period, the group stays Failed; null: number of nodes minus one',
  }),
  failoverPeriodMs: time([SECOND, 366 * DAY], {
    title: 'Period',
    description: 'Period in which failures are counted',
    inFile: { min: 0 },
  }),
  persistent: flag({
    title: 'Persistent mode',
    description:
      'Comes Online when the cluster starts; otherwise it stays Offline until an administrator brings it Online',
  }),
  autoStart: flag({
    description: 'Comes Online after a failover; otherwise it stays Offline on the new node',
  }),
  offlineAction: labeled(OFFLINE_ACTIONS, {
    description: 'What the cluster does with virtual machines when it takes them Offline',
  }),
  ...GROUP_RESILIENCY_SETTINGS,
  ...ROLE_SETTINGS,
  antiAffinity: list(text('line'), [0, 8], {
    title: 'Anti-affinity classes',
    description: 'Virtual machines with the same class are kept on different nodes where possible',
  }),
};

const possibleOwners = list(id('host'), NODES, {
  nullable: true,
  description: 'Nodes that can own the resource; null: every node',
});

const POLICIES = {
  restartAction: choice([0, 1, 2], {
    title: 'If the resource fails',
    words: { 0: 'Do not restart', 1: 'Restart, but do not fail over', 2: 'Restart, then fail over' },
  }),
  restartThreshold: whole(POLICY_LIMITS.restartThreshold, {
    title: 'Maximum restarts in the specified period',
    description: 'Restarts on the same node',
  }),
  restartPeriodMs: time(POLICY_LIMITS.restartPeriodMs, {
    title: 'Period for restarts',
    description: 'Period in which restarts are counted',
  }),
  restartDelayMs: time(POLICY_LIMITS.restartDelayMs, {
    description: 'Time between a failure and the restart',
  }),
  retryPeriodMs: time(POLICY_LIMITS.retryPeriodMs, {
    nullable: true,
    title: 'Retry after',
    description: 'Time until the cluster tries a Failed resource again; null: never',
  }),
  looksAliveMs: time(POLICY_LIMITS.looksAliveMs, {
    title: 'Basic health check',
    description: 'Time between two LooksAlive checks',
  }),
  isAliveMs: time(POLICY_LIMITS.isAliveMs, {
    title: 'Thorough health check',
    description: 'Time between two IsAlive checks',
  }),
  pendingTimeoutMs: time(POLICY_LIMITS.pendingTimeoutMs, {
    description: 'Maximum time to come Online or go Offline; cannot be longer than the deadlock timeout',
  }),
  deadlockTimeoutMs: time(POLICY_LIMITS.deadlockTimeoutMs, {
    description:
      'If a health check takes longer than this, the cluster ends the Resource Monitor of the resource',
  }),
  separateMonitor: flag({
    title: 'Run in a separate Resource Monitor',
    description: 'If the Resource Monitor of this resource stops, other resources keep running',
  }),
};

/** Flat, for the API. The journal and files nest the policies in a `policies` object. */
export const RESOURCE_SETTINGS = { possibleOwners, ...POLICIES };

export const MODEL_DESCRIPTION = 'Determines which nodes and witnesses have a vote';

export const witnessShare = text('share', {
  orNull: true,
  title: 'File share witness',
  description: String.raw`Path of the file share, such as \\FS1\Witness`,
});

export const CLUSTER_ACTIONS = {
  moveGroup: {
    on: 'group',
    path: 'move',
    summary:
      'Move service or application: it moves to the node that you choose, or to the best possible node',
    fields: { to: id('host', { description: 'Target node', orNull: 'best possible node' }) },
  },
  offlineGroup: {
    on: 'group',
    path: 'offline',
    summary: 'Take service or application offline: it stays Offline until an administrator brings it Online',
  },
  onlineGroup: {
    on: 'group',
    path: 'online',
    summary:
      'Bring service or application online: the cluster brings its resources Online and tries Failed ones again',
  },
  changeQuorum: {
    on: 'cluster',
    path: 'quorum',
    summary: 'Configure cluster quorum settings: the new settings take effect at once',
    ifMatch: 'the quorum configuration',
    present: 'quorum',
    fields: {
      model: labeled(MODEL_NAMES, { description: MODEL_DESCRIPTION }),
      lun: id('lun', {
        orNull: true,
        title: 'Witness disk',
        description: 'A small LUN that is not in use',
        when: { model: ['NDM', 'DO'] },
      }),
      share: { ...witnessShare, when: { model: ['NFSM'] } },
      dynamicQuorum: flag(versionedOptions('Dynamic quorum', 'Votes are recalculated after each change')),
      nodesWithoutVote: list(
        id('host'),
        NODES,
        versionedOptions('Nodes without a vote', 'Their Assigned Vote (NodeWeight) is 0'),
      ),
      lowerPriorityNode: id('host', {
        nullable: true,
        ...versionedOptions(
          'Node that loses a tie',
          'Loses its vote first to keep the total odd; null: any node',
        ),
      }),
      preferredSite: id('site', {
        nullable: true,
        ...versionedOptions(
          'Preferred site',
          'Keeps its votes in a tie, and gets the Cluster Group; null: none',
        ),
      }),
    },
  },
  bringWitnessOnline: {
    on: 'cluster',
    path: 'witness-online',
    summary: 'Bring witness online: the cluster tries a Failed witness again at once',
  },
  configureGroup: {
    on: 'group',
    path: 'configure',
    summary: 'Failover and failback settings: how a service or application reacts when nodes fail and return',
    ifMatch: 'the settings',
    present: 'groupSettings',
    fields: allOptional(GROUP_SETTINGS),
  },
  configureResource: {
    on: 'resource',
    path: 'configure',
    summary: 'Resource policies: what the cluster does when a resource fails, and which nodes can own it',
    ifMatch: 'the settings',
    present: 'resourceSettings',
    fields: allOptional({ possibleOwners, policies: group(allOptional(POLICIES)) }),
  },
  failOverApplication: {
    on: 'guestCluster',
    path: 'fail-over',
    summary: 'Fail over application: the application moves to another node of its guest cluster',
    fields: { to: id('vm', { description: 'Target node', orNull: 'next node' }) },
  },
} as const satisfies Actions;
