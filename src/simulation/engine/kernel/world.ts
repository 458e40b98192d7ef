import type { ComputerObjects } from '../../domain/clusters/computer-objects.ts';
import type { RecoveryTest } from '../../domain/backup/tests.ts';
import type { CauseId, ClusterId, SimEventId, StoreId, Ids } from '../../domain/ids.ts';
import type { Customers } from '../../domain/customers/customers.ts';
import type { OwnMoney } from '../../domain/business-figures/money.ts';
import type { PlacementSettings } from '../../domain/load/placement.ts';
import type { Entities, IdOf, Kind } from '../../domain/records.ts';
import type { OutageLog } from '../../domain/records/outages.ts';
import type { RemovedObject } from '../../domain/outages/removed.ts';
import type { TimingProfileName } from '../../domain/scenario.ts';
import type { Service } from '../../domain/services/service.ts';
import type { SimMs } from '../../domain/units.ts';
import type { History } from './history.ts';
import type { Priority } from './priority.ts';
import type { Queue } from './queue.ts';
import type { RandomStream } from './random.ts';
import type { StoredTargets } from '../../domain/targets/stored-targets.ts';
import type { OwnRunbook } from '../../domain/failures/runbook.ts';
import type { ProposalEntries } from '../../domain/targets/proposal.ts';

/** The entity that owns a queue entry. The entry runs only if the entity's `timer` still holds its `seq`. */
export type TimerOwner = { [K in Timed]: { kind: K; id: IdOf<K> } }[Timed];

/** The kinds of entity that have a `timer`. */
type Timed =
  | 'clusters'
  | 'hosts'
  | 'luns'
  | 'nodes'
  | 'components'
  | 'groups'
  | 'resources'
  | 'vms'
  | 'guestClusters'
  | 'flows'
  | 'migrations';

/** A scheduled run of a rule. It is plain data, so that a snapshot of the world is a plain copy. */
export type QueueEntry = {
  at: SimMs;
  /** The priority. */
  class: Priority;
  node: number;
  group: number;
  seq: number;
  /** A `RuleName`, of this version or of the one that stored the entry. */
  rule: string;
  ids: Ids;
  cause: CauseId;
  owner: TimerOwner | null;
};

/** A shared capacity that flows cross: MB per ms, processors, or I/Os per ms. */
export type SharedLink = {
  capacity: number;
  flows: IdOf<'flows'>[];
  /** The traffic in MB/s, recorded only for a host's storage paths: writes for saves, reads for restores. */
  throughput: StepFunction | null;
};

/** A step function of time, kept for an hour: a flat list of pairs, each a time and the value that holds from then on. */
export type StepFunction = number[];

export type Tables = { [K in Kind]: Record<string, Entities[K]> };

/** The properties that an entity had before a change of the cluster's configuration. */
export type PreviousProperties = {
  [K in 'groups' | 'resources' | 'nodes' | 'vms']: { kind: K; id: IdOf<K>; was: Partial<Entities[K]> };
}['groups' | 'resources' | 'nodes' | 'vms'];

/** A configuration change that some node has not received, with the values needed to roll it back. */
export type ClusterDatabaseChange = {
  /** The database version that the change created. */
  epoch: number;
  /** A description for the administrator: "VM01 taken Offline". */
  what: string;
  before: readonly PreviousProperties[];
};

/** Increase this whenever the stored form of a world changes shape. A test checks it (`docs/stored-formats.md`). */
export const WORLD_VERSION = 52;

/** The whole state of a simulation, as plain data. `nextFact` is the id of the next event. */
export type World = Tables & {
  version: typeof WORLD_VERSION;
  now: SimMs;
  seed: string;
  timing: { profile: TimingProfileName; jitter: boolean };
  datacenter: { name: string; description: string; startsAt: string; baseline?: true; imported?: string[] };
  /** If absent, the default figures apply. */
  money?: OwnMoney;
  targets?: StoredTargets['targets'];
  targetsAssumed?: boolean;
  alreadyOwned?: boolean;
  keepsStorage?: boolean;
  keepsPlatform?: boolean;
  proposal?: ProposalEntries | undefined;
  /** If absent, the load does not depend on customers. Replaced as a whole, never edited. */
  customers?: Customers;
  /** If absent, the defaults of VMM apply. */
  placement?: PlacementSettings;
  /** If absent, every account may create computer objects. Replaced as a whole, never edited. */
  computerObjects?: ComputerObjects;
  /** The names of the roles whose computer object could not be created. Replaced as a whole. */
  missingObjects?: string[];
  runbook?: OwnRunbook;
  /** The user has said that there are no backups, or removed the last store. Without this or a store, they are unknown. */
  noBackups?: true;
  /** Replaced as a whole, never edited. */
  tests?: RecoveryTest<StoreId>[];
  /** The default times of a recovery are those of an earlier version. */
  earlierTimes?: true;
  /** If absent, the services are derived from the roles of the virtual machines. */
  services?: Service[];
  nextSeq: number;
  nextFact: SimEventId;
  nextId: Record<string, number>;
  /** The number of draws so far in each random stream, indexed by entity number. */
  ordinals: Partial<Record<RandomStream, number[]>>;
  queue: Queue;
  links: Record<string, SharedLink>;
  /** The ids of ended flows, which are reused because a known key is looked up faster than a new one. */
  spareFlows: IdOf<'flows'>[];
  /** The ended jobs and migrations that are still kept, in the order in which they ended. */
  endedJobs: IdOf<'jobs'>[];
  endedMigrations: IdOf<'migrations'>[];
  /** The unsynced database changes, which nodes that are down or cut off have missed. By cluster, oldest first. */
  unheard: Partial<Record<ClusterId, ClusterDatabaseChange[]>>;
  /** The links whose flows changed in this instant, and whose rates must be recalculated. */
  unsettledLinks: string[];
  history: History;
  outages: OutageLog;
  /** Deleted objects by id, oldest first. `history.ts` limits their number. */
  removed: Record<string, RemovedObject>;
  series: Record<string, StepFunction>;
};

const COLON = 58;
const ZERO = 48;

/** Returns the number after an id's prefix. It is parsed digit by digit for speed, since every queue entry needs it. */
export const numberOf = (id: string): number => {
  let n = 0;
  let unit = 1;
  for (let i = id.length - 1; i >= 0; i -= 1) {
    const code = id.charCodeAt(i);
    if (code === COLON) break;
    n += (code - ZERO) * unit;
    unit *= 10;
  }
  return n;
};
