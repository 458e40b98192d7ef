import { HEALTHY } from '../domain/diagnosis.ts';
import type { ShownExercise } from '../domain/learn/exercise.ts';
import type { PlanStep } from '../domain/outages/recovery-plan.ts';
import { same } from '../domain/same.ts';
import type { Engine } from '../engine/wiring/core.ts';
import type { Changed, DatacenterInfo, Frame, Removed, Transport, Viewpoint } from '../protocol/frames.ts';
import { followIncidents, fullContent, removedNames } from '../runs/play/frames.ts';
import { branchInfo, currentOf, type Tree } from '../runs/timeline/tree.ts';
import type { Clock, EngineParts } from './environment.ts';
import { createPatcher } from './patches.ts';
import type { Windows } from './windows.ts';

/** Ten frames per second. Views calculate movement between frames from the times in the objects. */
const FRAME_EVERY_MS = 100;

type FrameSource = Omit<Viewpoint, 'branch'> & {
  engine: Engine;
  info: DatacenterInfo;
  tree: Tree;
  transport: Transport;
  /** The steps of a recovery plan that are still to come. The past has none. */
  planned?: PlanStep[];
  exercise: ShownExercise | null;
};

export type FrameFeed = {
  /** To be called when something may have changed. Sends a frame now, or as soon as the next one is due. */
  poke: () => void;
  /** Sends a frame now. After a jump, the window must learn of it before it gets an answer about the new instant. */
  flush: () => void;
  /** To be called when the engine was replaced: each window gets a full frame next. */
  reset: () => void;
};

const isEmpty = (lists: Changed | Removed) => Object.values(lists).every((list) => list.length === 0);

const sameTransport = (a: Transport, b: Transport) =>
  a.mode === b.mode && a.speed === b.speed && a.reached === b.reached;

type Options = {
  parts: Pick<EngineParts, 'createDiagnoser'>;
  clock: Clock;
  windows: Pick<Windows, 'awake'>;
  source: () => FrameSource | null;
};

export const createFrameFeed = ({ parts, clock, windows, source }: Options): FrameFeed => {
  let seq = 0;
  let postedAt = Number.NEGATIVE_INFINITY;
  let posted: { at: number; now?: number; transport: Transport } | null = null;
  let waiting = false;
  let patch = createPatcher();
  let diagnose = parts.createDiagnoser();
  let newIncidents = followIncidents();
  let sent: Pick<Required<Frame>, 'diagnosis' | 'planned' | 'exercise'> = {
    diagnosis: HEALTHY,
    planned: [],
    exercise: null,
  };

  const delta = ({
    engine,
    transport,
    tree,
    epoch,
    past,
    planned = [],
    exercise,
  }: FrameSource): Frame | null => {
    const { changed, removed, facts } = engine.takeChanges();
    const at = engine.world.now;
    const diagnosis = diagnose(engine.world, changed);
    const news = {
      ...(diagnosis !== sent.diagnosis && { diagnosis }),
      ...newIncidents(engine.world, facts),
      ...(!same(planned, sent.planned) && { planned }),
      ...(!same(exercise, sent.exercise) && { exercise }),
    };
    sent = { diagnosis, planned, exercise };
    const quiet =
      Object.keys(news).length === 0 &&
      posted !== null &&
      posted.at === at &&
      posted.now === past?.now &&
      sameTransport(posted.transport, transport);
    if (quiet && facts.length === 0 && isEmpty(changed) && isEmpty(removed)) return null;
    posted = { at, now: past?.now, transport };
    seq += 1;
    return {
      branch: currentOf(tree).id,
      epoch,
      past,
      seq,
      full: false,
      at,
      transport,
      ...patch(changed, removed),
      removed,
      ...removedNames(engine.world, removed),
      facts,
      ...news,
      ...(engine.world.customers && { customers: engine.world.customers }),
      datacenter: null,
    };
  };

  const full = ({ engine, info, transport, tree, epoch, past }: FrameSource): Frame => ({
    branch: currentOf(tree).id,
    epoch,
    past,
    seq,
    full: true,
    at: engine.world.now,
    transport,
    ...fullContent(engine.world),
    ...sent,
    datacenter: info,
    branches: tree.branches.map(branchInfo),
  });

  const flush = () => {
    const from = source();
    if (!from) return;
    const change = delta(from);
    let whole: Frame | null = null;
    for (const window of windows.awake()) {
      if (!window.greeted) continue;
      const frame = window.needsFull ? (whole ??= full(from)) : change;
      window.needsFull = false;
      if (frame) window.port.postMessage({ type: 'frame', frame });
      if (frame) postedAt = clock.now();
    }
  };

  const poke = () => {
    if (waiting) return;
    const left = postedAt + FRAME_EVERY_MS - clock.now();
    if (left <= 0) return flush();
    waiting = true;
    clock.schedule(() => {
      waiting = false;
      flush();
    }, left);
  };

  return {
    poke,
    flush,
    reset: () => {
      posted = null;
      patch = createPatcher();
      diagnose = parts.createDiagnoser();
      newIncidents = followIncidents();
      for (const window of windows.awake()) window.needsFull = true;
    },
  };
};
