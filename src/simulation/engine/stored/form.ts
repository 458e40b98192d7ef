/**
 * The stored form of a world: plain lists, independent of the engine's in-memory structures. A faster heap or history
 * changes nothing here, and so invalidates no stored datacenter.
 */
import type { ComputerObjects } from '../../domain/clusters/computer-objects.ts';
import type { RecoveryTest } from '../../domain/backup/tests.ts';
import type { SimEvent } from '../../domain/events.ts';
import type { ClusterId, SimEventId, FlowId, JobId, MigrationId, StoreId } from '../../domain/ids.ts';
import type { Customers } from '../../domain/customers/customers.ts';
import type { OwnMoney } from '../../domain/business-figures/money.ts';
import type { PlacementSettings } from '../../domain/load/placement.ts';
import type { Service } from '../../domain/services/service.ts';
import { KINDS, type Entities, type Kind } from '../../domain/records.ts';
import type { OutageLog } from '../../domain/records/outages.ts';
import type { RemovedObject } from '../../domain/outages/removed.ts';
import type { TimingProfileName } from '../../domain/scenario.ts';
import type { SimMs } from '../../domain/units.ts';
import { copy } from '../kernel/copy.ts';
import { allEvents } from '../kernel/history.ts';
import { inHeapOrder } from '../kernel/queue.ts';
import type { RandomStream } from '../kernel/random.ts';
import {
  WORLD_VERSION,
  type ClusterDatabaseChange,
  type QueueEntry,
  type SharedLink,
  type StepFunction,
  type World,
} from '../kernel/world.ts';
import { storedTargets, type StoredTargets } from '../../domain/targets/stored-targets.ts';
import type { OwnRunbook } from '../../domain/failures/runbook.ts';

export type StoredWorld = StoredTargets & {
  version: number;
  now: SimMs;
  seed: string;
  timing: { profile: TimingProfileName; jitter: boolean };
  datacenter: { name: string; description: string; startsAt: string; baseline?: true; imported?: string[] };
  money?: OwnMoney;
  customers?: Customers;
  placement?: PlacementSettings;
  computerObjects?: ComputerObjects;
  missingObjects?: string[];
  runbook?: OwnRunbook;
  noBackups?: true;
  tests?: RecoveryTest<StoreId>[];
  earlierTimes?: true;
  services?: Service[];
  nextSeq: number;
  nextFact: SimEventId;
  nextId: Record<string, number>;
  /** The number of draws so far in each random stream, by entity number. */
  ordinals: Partial<Record<RandomStream, number[]>>;
  /** The records of each kind, in the engine's iteration order. */
  records: { [K in Kind]: Entities[K][] };
  /** In heap order. */
  pending: QueueEntry[];
  links: ({ id: string } & SharedLink)[];
  spareFlows: FlowId[];
  endedJobs: JobId[];
  endedMigrations: MigrationId[];
  unheard: Partial<Record<ClusterId, ClusterDatabaseChange[]>>;
  /** The retained events, oldest first. */
  facts: SimEvent[];
  outages: OutageLog;
  /** Missing before version 18. */
  removed?: Record<string, RemovedObject>;
  series: { id: string; steps: StepFunction }[];
};

/**
 * Returns the stored fields except those that the engine keeps in special structures, such as the queue and the
 * history.
 */
export const commonForm = (world: Omit<World, 'version' | 'queue' | 'history' | 'outages' | 'removed'>) => ({
  now: world.now,
  seed: world.seed,
  timing: world.timing,
  datacenter: world.datacenter,
  ...(world.money && { money: world.money }),
  ...storedTargets(world),
  ...(world.customers && { customers: world.customers }),
  ...(world.placement && { placement: world.placement }),
  ...(world.computerObjects && { computerObjects: world.computerObjects }),
  ...(world.missingObjects && { missingObjects: world.missingObjects }),
  ...(world.runbook && { runbook: world.runbook }),
  ...(world.noBackups && { noBackups: world.noBackups }),
  ...(world.tests && { tests: world.tests }),
  ...(world.earlierTimes && { earlierTimes: world.earlierTimes }),
  ...(world.services && { services: world.services }),
  nextSeq: world.nextSeq,
  nextFact: world.nextFact,
  nextId: world.nextId,
  ordinals: world.ordinals,
  records: Object.fromEntries(
    // Version 11 lacks the tables that were added since.
    KINDS.map((kind) => [kind, Object.values(world[kind] ?? {})]),
  ) as StoredWorld['records'],
  links: Object.entries(world.links).map(([id, link]) => ({ id, ...link })),
  spareFlows: world.spareFlows,
  endedJobs: world.endedJobs,
  endedMigrations: world.endedMigrations,
  unheard: world.unheard,
  series: Object.entries(world.series).map(([id, steps]) => ({ id, steps })),
});

type Common = ReturnType<typeof commonForm>;
type StoredApart = Kind | 'version' | 'queue' | 'history' | 'outages' | 'removed' | 'unsettledLinks';

/** Does not compile while the world has a field that `commonForm` leaves out, which a reload would lose. */
const whole: (form: Common) => Common & Record<Exclude<keyof World, keyof Common | StoredApart>, never> = (
  form,
) => form;

/** Returns the stored form of a settled world, sharing its records instead of copying them. */
export const sharedForm = (world: World): StoredWorld => ({
  ...whole(commonForm(world)),
  version: WORLD_VERSION,
  pending: inHeapOrder(world.queue),
  facts: allEvents(world.history),
  outages: world.outages,
  removed: world.removed,
});

/** Like `sharedForm`, but a copy that later changes do not affect. */
export const storedForm = (world: World): StoredWorld => copy(sharedForm(world));
