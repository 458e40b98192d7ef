/** The actions of Hyper-V Replica. A file may have a frequency or a number of points that Hyper-V lacks; the action refuses it. */
import { AUTHENTICATIONS, LONGEST_DELAY_MS, MAX_RECOVERY_POINTS, REPLICA_ENDS } from './replica.ts';
import { allOptional, choice, flag, id, list, text, whole, type Actions } from '../actions/field.ts';
import type { FieldValues } from '../actions/values.ts';

const MINUTES_OF_DAY = [0, 1_439] as const;
const POINTS = [0, MAX_RECOVERY_POINTS] as const;

export const REPLICA_SETTINGS = {
  frequencySeconds: whole([30, 900], {
    unit: 'seconds',
    title: 'Seconds between copies',
    description: '30, 300 or 900',
    inFile: { min: 1, max: 86_400 },
  }),
  recoveryPoints: whole(POINTS, { unit: 'points', title: 'Hourly recovery points', inFile: { max: 1_000 } }),
  autoResynchronize: flag({ title: 'Resynchronize automatically at night' }),
  connected: flag({ title: 'Connect the network adapters of the replica' }),
  failoverAddress: text('address', { nullable: true, title: 'IP address after a failover' }),
  resyncFromMinute: whole(MINUTES_OF_DAY, {
    unit: 'minutes',
    optional: true,
    title: 'Resynchronize from',
    description: 'Minutes after midnight; default: 1110, which is 18:30',
    empty: 'Default: 18:30',
  }),
  resyncToMinute: whole(MINUTES_OF_DAY, {
    unit: 'minutes',
    optional: true,
    title: 'Resynchronize until',
    description: 'Minutes after midnight; default: 360, which is 06:00',
    empty: 'Default: 06:00',
  }),
};

const CHANGES = allOptional(REPLICA_SETTINGS);

export const REPLICA_SERVER = {
  authentication: choice(AUTHENTICATIONS, { title: 'Authentication' }),
  port: whole([1, 65_535], { title: 'Port' }),
};

const lun = id('lun', { description: 'LUN for replicas', orNull: 'the usual one' });
const point = whole(POINTS, {
  defaultValue: 0,
  title: 'Recovery point',
  description: '0: the latest; 1: the newest hourly one, and so on',
  inFile: { max: 1_000 },
});
const start = flag({ defaultValue: true, title: 'Start the virtual machine' });
const copies = flag({ defaultValue: true, title: 'Start the first copy now' });

const atEnd = (defaultText: string) => ({
  end: choice(REPLICA_ENDS, {
    optional: true,
    title: 'End',
    empty: `Default: ${defaultText}`,
    description: `Default: ${defaultText}`,
  }),
});

export const REPLICA_ACTIONS = {
  addReplicaBroker: {
    on: 'cluster',
    path: 'replica-broker',
    summary: 'Add Replica Broker: the role that a cluster needs to send or receive replicas',
    fields: {
      name: text('plain', { min: 1, max: 63, creates: 'group', title: 'Name', inFile: { rule: 'name' } }),
    },
  },
  configureReplicaServer: {
    on: 'host',
    path: 'replica-server',
    summary: 'Configure replica server: a single host, or the cluster of a node, accepts replicas',
    fields: {
      enabled: flag({ defaultValue: true, title: 'Accept replicas' }),
      lun,
      ...allOptional(REPLICA_SERVER),
    },
  },
  enableReplication: {
    on: 'vm',
    path: 'replica/enable',
    summary: 'Enable replication: Hyper-V keeps a copy of the virtual machine on a replica server',
    fields: {
      to: id('host', {
        description: 'A single host, or any node of a cluster',
        orNull: 'the first replica server',
      }),
      lun,
      excludedDisks: list(text('plain', { max: 260 }), [0, 64], {
        defaultValue: [],
        title: 'Disks that are not copied',
      }),
      start: copies,
      ...CHANGES,
      autoResynchronize: { ...CHANGES.autoResynchronize, empty: 'Default: yes' },
      connected: { ...CHANGES.connected, empty: 'Default: no' },
    },
  },
  startInitialReplication: {
    on: 'vm',
    path: 'replica/start-initial',
    summary:
      'Start initial replication: sends the first copy over the network or on external media, now or later',
    fields: allOptional({
      delayMs: whole([0, LONGEST_DELAY_MS], { unit: 'milliseconds', title: 'Start after' }),
      onMedia: flag({ title: 'Use external media', empty: 'Default: no' }),
    }),
  },
  importInitialReplica: {
    on: 'vm',
    path: 'replica/import-initial',
    summary: 'Import initial replica: reads the first copy from external media at the replica server',
  },
  configureVmReplication: {
    on: 'vm',
    path: 'replica-settings',
    summary: 'Change replication settings: frequency, recovery points, disks and failover address',
    ifMatch: 'the replication settings',
    present: 'replicaSettings',
    fields: { ...CHANGES, allDisks: flag({ optional: true, title: 'Copy all disks' }) },
  },
  suspendVmReplication: {
    on: 'vm',
    path: 'replica/suspend',
    summary: 'Pause replication: nothing is sent, and the log grows',
    fields: atEnd('the primary if it works, else the replica'),
  },
  resumeVmReplication: {
    on: 'vm',
    path: 'replica/resume',
    summary: 'Resume replication: sends the logs that have waited',
    fields: atEnd('where it was paused'),
  },
  resyncVmReplication: {
    on: 'vm',
    path: 'replica/resynchronize',
    summary: 'Resynchronize replica: compares all blocks and sends the differences',
  },
  expandReplica: {
    on: 'vm',
    path: 'replica/expand-disks',
    summary: 'Expand disks of replica: gives them the sizes of those of the primary',
  },
  removeVmReplication: {
    on: 'vm',
    path: 'replica/remove',
    summary:
      'Remove replication: at one end, which keeps both copies, or at both, which deletes the other copy',
    fields: atEnd('both, which deletes the other copy'),
  },
  deleteOtherCopy: {
    on: 'vm',
    path: 'replica/delete-copy',
    summary: 'Delete other copy: ends replication, and deletes the replica or the former primary',
  },
  resetReplicaStatistics: {
    on: 'vm',
    path: 'replica/reset-statistics',
    summary: 'Reset replication statistics: counts missed cycles again from now',
  },
  startTestFailover: {
    on: 'vm',
    path: 'replica/test-failover',
    summary: 'Test failover: creates a virtual machine without a network from a recovery point',
    fields: { point },
  },
  stopTestFailover: {
    on: 'vm',
    path: 'replica/stop-test-failover',
    summary: 'Stop test failover: deletes the virtual machine of the test',
  },
  prepareFailover: {
    on: 'vm',
    path: 'replica/prepare-failover',
    summary: 'Prepare planned failover: sends the remaining writes and locks the primary',
  },
  plannedFailover: {
    on: 'vm',
    path: 'replica/planned-failover',
    summary: 'Planned failover: sends the remaining writes of the replicated disks, and fails over',
    fields: {
      shutDown: flag({ defaultValue: false, title: 'Shut down the guest first' }),
      reverse: flag({ defaultValue: true, title: 'Reverse replication' }),
      start,
    },
  },
  failOverVm: {
    on: 'vm',
    path: 'replica/failover',
    summary: 'Unplanned failover: continues from a recovery point, and loses the work since then',
    // A step of a recovery plan omits `start`, which then counts as true.
    fields: { point, start: { ...start, optional: true } },
  },
  cancelFailover: {
    on: 'vm',
    path: 'replica/cancel-failover',
    summary: 'Cancel failover: turns off the replica and returns to the primary',
    fields: {
      pause: flag({
        optional: true,
        title: 'Pause replication',
        description: 'Keeps the recovery points, which the next cycle would otherwise replace',
      }),
    },
  },
  completeFailover: {
    on: 'vm',
    path: 'replica/complete-failover',
    summary: 'Complete failover: removes the recovery points, after which it cannot be canceled',
  },
  startReplica: {
    on: 'vm',
    path: 'replica/start',
    summary:
      'Start other copy: the former primary of an unplanned failover, or a replica whose replication was removed',
  },
  turnOffReplica: {
    on: 'vm',
    path: 'replica/turn-off',
    summary: 'Turn off former primary: ends the second running copy after an unplanned failover',
  },
  markAsReplica: {
    on: 'vm',
    path: 'replica/mark',
    summary: 'Mark former primary as replica: discards the work that only that copy has',
  },
  reverseVmReplication: {
    on: 'vm',
    path: 'replica/reverse',
    summary: 'Reverse replication: the former primary becomes the replica',
    fields: { start: copies },
  },
} as const satisfies Actions;

export type ReplicaJob = keyof typeof REPLICA_ACTIONS;

/** An omitted setting stays unchanged, or gets its default. */
export type ReplicaSettingsInput = FieldValues<typeof CHANGES>;
