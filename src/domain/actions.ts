/**
 * The catalogue of actions, as plain data. The operations and handlers of the API, the requests of the client, the labels of
 * jobs and the timed actions of datacenter files follow from it. The types `ScenarioOrder`, `JobKind` and `Commands` stay
 * written out, because the stored shape is read from their source text; the compiler checks the catalogue against them.
 */
import { NOTE_ACTIONS } from './connect/actions.ts';
import { INFRASTRUCTURE_ACTIONS } from './hosts/infrastructure.ts';
import { LIFECYCLE_ACTIONS } from './machines/lifecycle.ts';
import { PROVISIONING_ACTIONS } from './machines/provisioning.ts';
import type { JobKind } from './records/management.ts';
import type { ScenarioOrder } from './scenario.ts';
import { BACKUP_ACTIONS } from './backup/actions.ts';
import { REPLICATION_ACTIONS } from './replication/actions.ts';
import { SITE_ACTIONS } from './sites/actions.ts';
import { STORAGE_ACTIONS } from './storage/storage-actions.ts';
import { VMWARE_ACTIONS } from './vmware/actions.ts';
import { POOL_ACTIONS } from './pools/actions.ts';
import { REPLICA_ACTIONS } from './replica/actions.ts';
import { SETUP_ACTIONS } from './hosts/bare.ts';

export type ActionName = ScenarioOrder['do'];

/** The kinds of object that actions name, by the prefix of their ids. */
export type ObjectKind =
  | 'vm'
  | 'host'
  | 'hostGroup'
  | 'site'
  | 'cluster'
  | 'network'
  | 'group'
  | 'resource'
  | 'guestCluster'
  | 'lun'
  | 'array'
  | 'libraryItem'
  | 'server'
  | 'fault'
  | 'job';

type Action = {
  /** The kind of its object, which is also the name of the field that holds the object. */
  on: Exclude<ObjectKind, 'server'> | null;
  /** What follows the object in its path in the API. Without an object: its whole path, or null for that of the faults. */
  path: string | null;
  /** The label of its job. An action without a job takes effect at once. */
  job?: string;
  /** The fields that name other objects, one or a list, and the kind of those. */
  names?: Readonly<Record<string, ObjectKind>>;
  /** The fields that give a name to a new or renamed object, and its kind. Later actions of a file may use that name. */
  creates?: Readonly<Record<string, ObjectKind | 'service'>>;
  /** Whether it has fields that name no object, such as a size. */
  values?: true;
  /** The fields that are null if a datacenter file leaves them out. */
  orNull?: readonly string[];
};

type FieldOf<N, Order = ScenarioOrder> = Order extends { do: infer Names }
  ? N extends Names
    ? keyof Order
    : never
  : never;

type Row<N> = Action & { on: FieldOf<N> | null; orNull?: readonly FieldOf<N>[] } & (N extends JobKind
    ? { job: string }
    : { job?: never });

const ON_SERVICE = {
  on: null,
  names: { vms: 'vm', guestClusters: 'guestCluster', servers: 'server' },
  creates: { name: 'service' },
  values: true,
} as const;

export const ACTIONS = {
  quickMigrate: {
    on: 'vm',
    path: 'quick-migration',
    job: 'Quick migrate virtual machine',
    names: { to: 'host' },
  },
  liveMigrate: {
    on: 'vm',
    path: 'live-migration',
    job: 'Live migrate virtual machine',
    names: { to: 'host' },
  },
  startVm: { on: 'vm', path: 'start', job: 'Start virtual machine' },
  shutDownVm: { on: 'vm', path: 'shutdown', job: 'Shut down virtual machine' },
  turnOffVm: { on: 'vm', path: 'turn-off', job: 'Turn off virtual machine' },
  saveVm: { on: 'vm', path: 'save', job: 'Save virtual machine state' },
  pauseVm: { on: 'vm', path: 'pause', job: 'Pause virtual machine' },
  resumeVm: { on: 'vm', path: 'resume', job: 'Resume virtual machine' },
  resetVm: { on: 'vm', path: 'reset', job: 'Reset virtual machine' },
  discardSavedState: { on: 'vm', path: 'discard-saved-state', job: 'Discard saved state' },
  createCheckpoint: { on: 'vm', path: 'create-checkpoint', job: 'New checkpoint', values: true },
  restoreCheckpoint: { on: 'vm', path: 'restore-checkpoint', job: 'Restore checkpoint', values: true },
  deleteCheckpoint: { on: 'vm', path: 'delete-checkpoint', job: 'Remove checkpoint', values: true },
  addDisk: {
    on: 'vm',
    path: 'add-disk',
    job: 'Add virtual hard disk',
    names: { lun: 'lun' },
    values: true,
    orNull: ['place', 'lun'],
  },
  removeDisk: { on: 'vm', path: 'remove-disk', job: 'Remove virtual hard disk', values: true },
  ...PROVISIONING_ACTIONS,
  convertDisk: { on: 'vm', path: 'convert-disk', job: 'Convert virtual hard disk', values: true },
  expandDisk: { on: 'vm', path: 'expand-disk', job: 'Expand virtual hard disk', values: true },
  configureMemory: {
    on: 'vm',
    path: 'memory-settings',
    job: 'Change memory of virtual machine',
    values: true,
  },
  ...LIFECYCLE_ACTIONS,
  pauseNode: { on: 'host', path: 'pause-node', job: 'Pause node' },
  resumeNode: { on: 'host', path: 'resume-node', job: 'Resume node', values: true },
  stopClusterService: { on: 'host', path: 'stop-cluster-service', job: 'Stop cluster service', values: true },
  startClusterService: { on: 'host', path: 'start-cluster-service', job: 'Start cluster service' },
  addNode: { on: 'cluster', path: 'nodes', job: 'Add node to cluster', names: { host: 'host' } },
  evictNode: { on: 'host', path: 'evict', job: 'Evict node' },
  clearNode: { on: 'host', path: 'clear-node', job: 'Clear cluster configuration' },
  startMaintenanceMode: {
    on: 'host',
    path: 'start-maintenance-mode',
    job: 'Start maintenance mode',
    values: true,
  },
  stopMaintenanceMode: { on: 'host', path: 'stop-maintenance-mode', job: 'Stop maintenance mode' },
  evacuateNode: { on: 'host', path: 'evacuate', job: 'Evacuate node' },
  updateCluster: { on: 'cluster', path: 'update', job: 'Update cluster', values: true },
  implementTip: {
    on: null,
    path: 'pro-tips/implement',
    job: 'Implement PRO tip',
    names: { vm: 'vm', host: 'host', array: 'array' },
    values: true,
    orNull: ['tip', 'vm', 'host', 'array'],
  },
  dismissTip: {
    on: null,
    path: 'pro-tips/dismiss',
    job: 'Dismiss PRO tip',
    names: { vm: 'vm', host: 'host', array: 'array' },
    values: true,
    orNull: ['tip', 'vm', 'host', 'array'],
  },
  configurePro: { on: 'cluster', path: 'pro', job: 'Change PRO settings', values: true },
  shutDownHost: { on: 'host', path: 'shutdown', job: 'Shut down host' },
  restartHost: { on: 'host', path: 'restart', job: 'Restart host' },
  startHost: { on: 'host', path: 'start', job: 'Start host' },
  changePowerPlan: { on: 'host', path: 'power-plan', values: true },
  configurePlacement: {
    on: null,
    path: 'placement/settings',
    job: 'Change placement settings',
    values: true,
  },
  configureHostReserves: { on: 'host', path: 'reserves', job: 'Change host reserves', values: true },
  configureClusterReserve: { on: 'cluster', path: 'reserve', job: 'Change cluster reserve', values: true },
  configureRoles: {
    on: 'cluster',
    path: 'role-settings',
    job: 'Change migration and balancing settings',
    values: true,
  },
  moveGroup: {
    on: 'group',
    path: 'move',
    job: 'Move service or application',
    names: { to: 'host' },
    orNull: ['to'],
  },
  offlineGroup: { on: 'group', path: 'offline', job: 'Take service or application offline' },
  onlineGroup: { on: 'group', path: 'online', job: 'Bring service or application online' },
  configureGroup: {
    on: 'group',
    path: 'configure',
    job: 'Configure service or application',
    names: { preferredOwners: 'host' },
    values: true,
  },
  configureResource: {
    on: 'resource',
    path: 'configure',
    job: 'Configure resource',
    names: { possibleOwners: 'host' },
    values: true,
  },
  changeQuorum: {
    on: 'cluster',
    path: 'quorum',
    job: 'Configure cluster quorum',
    names: { lun: 'lun', nodesWithoutVote: 'host', lowerPriorityNode: 'host', preferredSite: 'site' },
    values: true,
    orNull: ['lun', 'share'],
  },
  bringWitnessOnline: { on: 'cluster', path: 'witness-online', job: 'Bring witness online' },
  forceQuorum: { on: 'host', path: 'force-quorum', job: 'Force quorum' },
  ...INFRASTRUCTURE_ACTIONS,
  ...VMWARE_ACTIONS,
  ...SITE_ACTIONS,
  failOverApplication: {
    on: 'guestCluster',
    path: 'fail-over',
    job: 'Fail over application',
    names: { to: 'vm' },
    orNull: ['to'],
  },
  addService: { ...ON_SERVICE, path: 'services' },
  changeService: { ...ON_SERVICE, path: 'services/change' },
  removeService: { on: null, path: 'services/remove', values: true },
  changeCustomers: { on: null, path: 'customers', values: true },
  configureMoney: { on: null, path: 'cost/figures', names: { vm: 'vm' }, values: true },
  setTargets: { on: null, path: 'cost/targets', values: true },
  changeDriveLetter: { on: 'lun', path: 'drive-letter', values: true },
  rebalanceLuns: { on: 'array', path: 'rebalance' },
  ...STORAGE_ACTIONS,
  ...POOL_ACTIONS,
  ...REPLICA_ACTIONS,
  ...REPLICATION_ACTIONS,
  ...BACKUP_ACTIONS,
  ...NOTE_ACTIONS,
  ...SETUP_ACTIONS,
  injectFault: { on: null, path: null, values: true },
  healFault: { on: 'fault', path: null },
  healEverything: { on: null, path: null },
  cancelJob: { on: 'job', path: 'cancel' },
} as const satisfies { [N in ActionName]: Row<N> };

type Actions = typeof ACTIONS;

/** The kind of object of an action; `never` if it has none. */
export type ObjectOf<N extends ActionName> = NonNullable<Actions[N]['on']>;

/** The actions that take nothing but an object of one of these kinds. */
export type PlainAction<Kind extends ObjectKind = ObjectKind> = {
  [N in ActionName]: Actions[N] extends { on: Kind; names?: never; values?: never } ? N : never;
}[ActionName];

export const ACTION_NAMES = Object.keys(ACTIONS) as readonly ActionName[];

export const actionOf = (name: ActionName): Action => ACTIONS[name];

export const hasJob = (name: ActionName): name is JobKind => 'job' in ACTIONS[name];

export const jobLabel = (kind: JobKind): string => ACTIONS[kind].job;

/** Returns those of `among` that take nothing but an object of a kind. */
export const plainActions = <Kind extends ObjectKind>(
  kind: Kind,
  among = ACTION_NAMES,
): PlainAction<Kind>[] =>
  among.filter((name): name is PlainAction<Kind> => {
    const { on, names, values } = actionOf(name);
    return on === kind && !names && !values;
  });

/** Returns the fields of an action that name objects, with their kinds. The first is its own object. */
export const namingFields = (name: ActionName): [field: string, kind: ObjectKind][] => {
  const { on, names } = actionOf(name);
  return Object.entries({ ...(on && { [on]: on }), ...names });
};

/** Returns all names, with the run from `first` to `last` moved in front of another. Each published schema keeps its order. */
export const namesWithMoved = (first: ActionName, last: ActionName, before: ActionName): ActionName[] => {
  const names = [...ACTION_NAMES];
  const moved = names.splice(names.indexOf(first), names.indexOf(last) - names.indexOf(first) + 1);
  return names.toSpliced(names.indexOf(before), 0, ...moved);
};
