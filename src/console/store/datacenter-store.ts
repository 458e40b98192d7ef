/**
 * The read model: the page's copy of the state that the simulation worker sends. Only `applyFrames` and `applyStatus`
 * write to it.
 */
import type { StoreApi } from 'zustand/vanilla';
import { createStore } from 'zustand/vanilla';
import type { Customers } from '../../simulation/domain/customers/customers.ts';
import type { OverCommitted } from '../../simulation/domain/clusters/reserve.ts';
import { HEALTHY, type Diagnosis } from '../../simulation/domain/diagnosis.ts';
import type { SimEvent } from '../../simulation/domain/events.ts';
import type { ShownExercise } from '../../simulation/domain/exercise/exercise.ts';
import { NO_COUNTDOWNS, type Countdowns } from '../../simulation/domain/machines/countdown.ts';
import type { EntityOf, IdOf, Kind } from '../../simulation/domain/records.ts';
import { KINDS } from '../../simulation/domain/records.ts';
import type { RecoveryStep } from '../../simulation/domain/outages/recovery-plan.ts';
import type { BranchInfo } from '../../simulation/domain/replay/timeline.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import type {
  DatacenterInfo,
  Frame,
  Impact,
  PacedPlayback,
  Viewpoint,
} from '../../simulation/protocol/frames.ts';
import type { LinkStatus } from '../../simulation/protocol/messages.ts';
import { reduceFrame } from './frame-reducer.ts';
import { Table } from './table.ts';

export type Tables = { readonly [K in Kind]: ReadonlyMap<IdOf<K>, EntityOf<K>> };

export type ChangedIds = { readonly [K in Kind]?: readonly IdOf<K>[] };

export type DatacenterState = Viewpoint & {
  branches: readonly BranchInfo[];
  status: LinkStatus;
  /** Simulated instant of the last frame, and the wall time (`performance.now()`) at which it came. */
  at: SimMs;
  receivedAt: number;
  transport: PacedPlayback;
  datacenter: DatacenterInfo | null;
  customers: Customers | null;
  /** What blocks clusters and virtual machines at this instant. */
  diagnosis: Diagnosis;
  overCommitted: OverCommitted[];
  countdowns: Countdowns;
  /** Null if frames omit it, in which case views query the API. */
  impact: Impact | null;
  /** The steps of a recovery plan that are still to come. */
  planned: readonly RecoveryStep[];
  /** The lesson or drill that is open, as it is in the present. */
  exercise: ShownExercise | null;
  /** Whether the state is redacted: an unfinished drill hides its faults and their traces. */
  isRedacted: boolean;
  /** Whether the datacenter or its history has real names or entered money. */
  isPrivate: boolean;
  /** The latest events, newest last. */
  events: readonly SimEvent[];
  /** This object, each table and each record keep their identity until they change. */
  tables: Tables;
  /** Grows with every change of a table, for caches that compare plain data. */
  versions: Record<Kind, number>;
  /**
   * The ids that the last update changed or removed, so that incremental selectors need not scan the tables. Null means
   * anything may have changed.
   */
  changed: ChangedIds | null;
  /** Increases when a name is added, changed or removed. */
  names: number;
  /** Increases with every change except that of the clock. A response from an earlier revision is stale. */
  revision: number;
  /** The number of updates from frames so far, and the last frame's sequence number. */
  frames: number;
  seq: number | null;
};

export type DatacenterStore = StoreApi<DatacenterState>;

const perKind = <T>(make: () => T) => Object.fromEntries(KINDS.map((kind) => [kind, make()]));

export const createDatacenterStore = (): DatacenterStore =>
  createStore<DatacenterState>(() => ({
    branch: 'main',
    branches: [],
    epoch: 0,
    past: null,
    status: { kind: 'connecting' },
    at: 0,
    receivedAt: 0,
    transport: { mode: 'paused', speed: 1, reached: 0 },
    datacenter: null,
    customers: null,
    diagnosis: HEALTHY,
    overCommitted: [],
    countdowns: NO_COUNTDOWNS,
    impact: null,
    planned: [],
    exercise: null,
    events: [],
    isRedacted: false,
    isPrivate: false,
    // `fromEntries` loses the type of each kind's table.
    tables: perKind(() => new Table()) as unknown as Tables,
    versions: perKind(() => 0) as Record<Kind, number>,
    changed: null,
    names: 0,
    revision: 0,
    frames: 0,
    seq: null,
  }));

/** The parts that change with the clock alone. A new part counts as a change unless it is listed here. */
const OF_CLOCK: ReadonlySet<string> = new Set<keyof DatacenterState>([
  'at',
  'past',
  'transport',
  'impact',
  'changed',
  'seq',
]);

const revisionAfter = (before: DatacenterState, now: DatacenterState): number =>
  before.revision +
  Number(
    Object.entries(now).some(([part, value]) => !OF_CLOCK.has(part) && value !== Reflect.get(before, part)),
  );

/** Merges the changed ids of two frames. Null in either means anything may have changed. */
const mergeChanged = (a: ChangedIds | null, b: ChangedIds | null): ChangedIds | null =>
  a &&
  b &&
  (Object.fromEntries(KINDS.map((kind) => [kind, [...(a[kind] ?? []), ...(b[kind] ?? [])]])) as ChangedIds);

/**
 * Applies frames in a single store update. Returns `gap` if a frame is missing: the frames after it are dropped, and a
 * full frame is needed.
 */
export const applyFrames = (
  store: DatacenterStore,
  frames: readonly Frame[],
  receivedAt = performance.now(),
): 'applied' | 'gap' => {
  const before = store.getState();
  let state = before;
  let changed: ChangedIds | null | undefined;
  let gap = false;
  for (const frame of frames) {
    const next = reduceFrame(state, frame);
    gap = next === null;
    if (next === null) break;
    changed = changed === undefined ? next.changed : mergeChanged(changed, next.changed);
    state = next;
  }
  if (changed !== undefined)
    store.setState({
      ...state,
      receivedAt,
      changed,
      revision: revisionAfter(before, state),
      frames: before.frames + 1,
    });
  return gap ? 'gap' : 'applied';
};

export const applyFrame = (store: DatacenterStore, frame: Frame, receivedAt?: number): 'applied' | 'gap' =>
  applyFrames(store, [frame], receivedAt);

export const applyStatus = (store: DatacenterStore, status: LinkStatus): void => store.setState({ status });
