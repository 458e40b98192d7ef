/** The actions of Hyper-V Replica: their rows of the catalogue, and their form in a scenario. */
import type { SimMs } from '../units.ts';
import type { Authentication, Replica, ReplicaEnd } from './replica.ts';

/** Those that take nothing but a virtual machine. */
export const PLAIN_REPLICA_ACTIONS = [
  'importInitialReplica',

  'resyncVmReplication',

  'expandReplica',
  'startReplica',
  'turnOffReplica',
  'stopTestFailover',
  'prepareFailover',
  'cancelFailover',
  'completeFailover',
  'markAsReplica',
  'resetReplicaStatistics',
  'deleteOtherCopy',
] as const;
/** Those that can be taken at either end. */
export const END_ACTIONS = ['suspendVmReplication', 'resumeVmReplication', 'removeVmReplication'] as const;
export type EndAction = (typeof END_ACTIONS)[number];
export type PlainReplicaAction = (typeof PLAIN_REPLICA_ACTIONS)[number];

export type ReplicaJob =
  | PlainReplicaAction
  | EndAction
  | 'addReplicaBroker'
  | 'configureReplicaServer'
  | 'enableReplication'
  | 'startInitialReplication'
  | 'configureVmReplication'
  | 'startTestFailover'
  | 'plannedFailover'
  | 'failOverVm'
  | 'reverseVmReplication';

/** What is left out stays as it is, or has its default. */
export type GivenReplicaSettings = {
  frequencySeconds?: number | undefined;
  recoveryPoints?: number | undefined;
  autoResynchronize?: boolean | undefined;
  connected?: boolean | undefined;
  failoverAddress?: string | null | undefined;
  resyncFromMinute?: number | undefined;
  resyncToMinute?: number | undefined;
};

export type ReplicaOrder =
  | { at: SimMs; do: PlainReplicaAction; vm: string }
  | { at: SimMs; do: EndAction; vm: string; end?: ReplicaEnd }
  | { at: SimMs; do: 'addReplicaBroker'; cluster: string; name: string }
  | {
      at: SimMs;
      do: 'configureReplicaServer';
      host: string;
      enabled: boolean;
      lun?: string;
      authentication?: Authentication;
      port?: number;
    }
  | ({
      at: SimMs;
      do: 'enableReplication';
      vm: string;
      to?: string;
      lun?: string;
      excludedDisks: string[];
      start: boolean;
    } & GivenReplicaSettings)
  | ({ at: SimMs; do: 'configureVmReplication'; vm: string; allDisks?: boolean } & GivenReplicaSettings)
  | { at: SimMs; do: 'startInitialReplication'; vm: string; delayMs?: SimMs; onMedia?: boolean }
  | { at: SimMs; do: 'startTestFailover'; vm: string; point: number }
  | { at: SimMs; do: 'plannedFailover'; vm: string; shutDown: boolean; reverse: boolean; start: boolean }
  | { at: SimMs; do: 'failOverVm'; vm: string; point: number; start: boolean }
  | { at: SimMs; do: 'reverseVmReplication'; vm: string; start: boolean };

const plain = (path: string, job: string) => ({ on: 'vm', path: `replica/${path}`, job }) as const;
const withValues = (path: string, job: string) => ({ ...plain(path, job), values: true }) as const;

export const REPLICA_ACTIONS = {
  addReplicaBroker: {
    on: 'cluster',
    path: 'replica-broker',
    job: 'Add Replica Broker',
    creates: { name: 'group' },
    values: true,
  },
  configureReplicaServer: {
    on: 'host',
    path: 'replica-server',
    job: 'Configure replica server',
    names: { lun: 'lun' },
    values: true,
    orNull: ['lun'],
  },
  enableReplication: {
    ...withValues('enable', 'Enable replication'),
    names: { to: 'host', lun: 'lun' },
    orNull: ['to', 'lun'],
  },
  startInitialReplication: withValues('start-initial', 'Start initial replication'),
  configureVmReplication: {
    ...withValues('settings', 'Change replication settings'),
    path: 'replica-settings',
  },
  suspendVmReplication: withValues('suspend', 'Pause replication'),
  resumeVmReplication: withValues('resume', 'Resume replication'),
  resyncVmReplication: plain('resynchronize', 'Resynchronize replica'),
  expandReplica: plain('expand-disks', 'Expand disks of replica'),
  removeVmReplication: withValues('remove', 'Remove replication'),
  startTestFailover: withValues('test-failover', 'Test failover'),
  stopTestFailover: plain('stop-test-failover', 'Stop test failover'),
  prepareFailover: plain('prepare-failover', 'Prepare planned failover'),
  plannedFailover: withValues('planned-failover', 'Planned failover'),
  failOverVm: withValues('failover', 'Unplanned failover'),
  cancelFailover: plain('cancel-failover', 'Cancel failover'),
  completeFailover: plain('complete-failover', 'Complete failover'),
  startReplica: plain('start', 'Start other copy'),
  turnOffReplica: plain('turn-off', 'Turn off former primary'),
  markAsReplica: plain('mark', 'Mark former primary as replica'),
  reverseVmReplication: withValues('reverse', 'Reverse replication'),
  resetReplicaStatistics: plain('reset-statistics', 'Reset replication statistics'),
  deleteOtherCopy: plain('delete-copy', 'Delete other copy'),
  importInitialReplica: plain('import-initial', 'Import initial replica'),
} as const;

/** A failover after a preparation is the second step of a planned one, whichever command starts it. */
export const failoverJob = ({ state }: Pick<Replica, 'state'>): ReplicaJob =>
  state === 'PreparedForFailover' ? 'plannedFailover' : 'failOverVm';

/** The name of a computer has at most 15 letters. */
export const brokerName = ({ name, id }: { name: string; id: string }): string =>
  name.length <= 11 ? `${name}-BRK` : `BROKER${id.slice('cluster:'.length)}`;

/** The name of the virtual machine of a test failover, within the 63 letters of a name. */
export const testName = (vm: string): string => `${vm.slice(0, 56)} - Test`;
