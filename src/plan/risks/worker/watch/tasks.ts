/** Replays a failure for Compare's player, from the state in which the analysis played it. */
import { MINUTE, SECOND, type SimMs } from '../../../../simulation/domain/units.ts';
import { paceOf } from '../../../../simulation/domain/film/pace.ts';
import { filmOf } from '../../../../simulation/engine/answers/film/film.ts';
import type { CaseCell } from '../../model/analysis.ts';
import { runToCompletion } from '../../../../lib/slices.ts';
import type { PlaybackState } from '../../../../simulation/protocol/frames.ts';
import type { ShowQuestion, WhatIfTasks } from '../../../../simulation/protocol/what-if.ts';
import { comparisonOf } from '../../../../simulation/what-if/compare.ts';
import { measuredRun } from '../../../../simulation/what-if/measured-run.ts';
import {
  runAsPart,
  Replay,
  type InterruptibleWork,
  type ReplayRun,
} from '../../../../simulation/what-if/replay.ts';
import { framesOf, inSlices, type Sides } from '../../../../simulation/what-if/tasks.ts';
import { openForCases } from '../open.ts';
import type { Testbed } from '../testbed.ts';
import type { WatchQuestions } from '../../model/watch-questions.ts';

/** Long enough to see the cluster notice a failure that takes nothing down. */
const MIN_MS = 20 * SECOND;
/** How long to continue after the last availability change, to show the recovery or the cluster's failed attempts. */
const AFTERWARDS_MS = { back: 3 * SECOND, down: 5 * MINUTE };

/** How long there is something to see after the failure. */
const lengthOf = ({ verdict, failsAt, settledAt }: CaseCell): SimMs => {
  const isBack = verdict === 'recovers' || verdict === 'losesDisks' || verdict === 'unaffected';
  return Math.max(MIN_MS, settledAt - failsAt + AFTERWARDS_MS[isBack ? 'back' : 'down']);
};

const replayOf = ({ world, chance }: Testbed, { steps }: CaseCell): Replay =>
  new Replay({
    chance,
    start: world,
    steps: steps.map(({ at, name, args }) => ({ at, take: (engine) => void engine.order(name, args) })),
  });

/** Leaves out the downtime before `from`, and moves the rest so that it begins at `onClock`. */
const since = (
  { world, outages, applications, refused }: ReplayRun,
  from: SimMs,
  onClock = from,
): ReplayRun => {
  const moved = (at: SimMs) => Math.max(at, from) + onClock - from;
  const rest = <O extends { from: SimMs; to: SimMs | null }>(all: readonly O[]): O[] =>
    all
      .filter(({ to }) => to === null || to > from)
      .map((outage) => ({
        ...outage,
        from: moved(outage.from),
        to: outage.to === null ? null : moved(outage.to),
      }));
  return {
    refused,
    world: { ...world, now: moved(world.now) },
    outages: rest(outages),
    applications: rest(applications),
  };
};

const PARTS = 400;

/** Counts the machines that are down in each time slice. No outage of the run begins before `start`. */
export const downOf = ({ world, outages }: ReplayRun, start: SimMs): number[] => {
  const down = Array.from({ length: PARTS }, () => 0);
  const partMs = Math.max(1, world.now - start) / PARTS;
  // A virtual machine counts once per slice, however many outages it has there.
  const countedUntil = new Map<string, number>();
  for (const { vm, from, to } of outages) {
    const end = Math.min(PARTS, Math.ceil(((to ?? world.now) - start) / partMs));
    for (let i = Math.max(Math.floor((from - start) / partMs), countedUntil.get(vm) ?? 0); i < end; i += 1)
      down[i] += 1;
    countedUntil.set(vm, end);
  }
  return down;
};

export function* watchFailure({ job, cell }: WatchQuestions['watch']['args']) {
  const { testbed } = openForCases(job.saved);
  const left = replayOf(testbed, cell);
  const [from, until] = [testbed.world.now, cell.failsAt + lengthOf(cell)];
  const run = yield* left.run(until, { checkpoints: true });
  const film = runToCompletion(filmOf(run.world, { since: cell.failsAt }));
  return {
    answer: { from, until, down: downOf(since(run, from), from), pace: film ? paceOf(film) : [] },
    replays: { left },
  };
}

function* compareRemedy({ job, failure, cell, trial }: WatchQuestions['remedy']['args']) {
  const { testbed, variants } = openForCases(job.saved);
  const left = replayOf(testbed, cell);
  const changed = variants.testbedWith(trial);
  if ('reason' in changed) throw new Error(changed.reason);
  const remedied = changed.play(failure);
  const right = replayOf(changed, remedied);
  // Repairs and evacuations take different times on each side, so the clocks are aligned at the failure.
  const [from, laterMs] = [cell.failsAt, remedied.failsAt - cell.failsAt];
  const until = from + Math.max(lengthOf(cell), lengthOf(remedied));
  const first = yield* runAsPart(measuredRun(left, { from, until }), 0, 2);
  const later = { from: from + laterMs, until: until + laterMs, shiftMs: -laterMs };
  const second = yield* runAsPart(measuredRun(right, later), 1, 2);
  const runs = {
    left: { ...first, ...since(first, from) },
    right: { ...second, ...since(second, from + laterMs, from) },
  };
  return {
    answer: { ...comparisonOf(runs, from, { left: until, right: until }), isFaithful: true },
    replays: {
      left,
      right: { frameAt: (at: SimMs, transport: PlaybackState) => right.frameAt(at + laterMs, transport) },
    },
  };
}

export const createWatchTasks = (): WhatIfTasks<WatchQuestions & ShowQuestion> => {
  let sides: Sides | undefined;
  function* keepingSides<Answer>(work: InterruptibleWork<{ answer: Answer; replays: Sides }>) {
    const { answer, replays } = yield* inSlices(work);
    sides = replays;
    return answer;
  }
  return {
    watch: (args) => keepingSides(watchFailure(args)),
    remedy: (args) => keepingSides(compareRemedy(args)),
    show: (args) => inSlices(framesOf(sides, args)),
  };
};
