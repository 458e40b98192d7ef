/**
 * Finds the moments of an attempt that cost points, by replaying. For each loss, it goes back to the last point from
 * which a replay avoids that loss. What follows that point is to blame: a step, a wait, or finishing.
 */
import type { Drill } from '../../simulation/domain/exercise/drill.ts';
import { SECOND, type SimMs } from '../../simulation/domain/units.ts';
import { attemptLossesIn, type Loss } from './losses.ts';
import type { PlayedAttempt } from './play.ts';
import { does, rescuerOf, type Cut, type Rescue, type Rescuer } from './rescues.ts';
import type { ComparedStep } from './steps-taken.ts';
import { chargedIn, comparedStepsOf, drillVerdictOf } from './verdict.ts';
import { lapsesIn } from './essentials.ts';
import { partingOf } from './disaster/parting.ts';

/**
 * `step` is the solution's if it is `missing`, and otherwise the learner's. `dueAt` is the time before
 * which a retry must start. `loss` is the gravest one; a step that only has a price has none.
 */
export type Moment = {
  kind: 'taken' | 'late' | 'values' | 'missing';
  step: ComparedStep;
  at: SimMs;
  dueAt: SimMs;
  loss?: Loss;
  /** What it cost after a disaster. */
  note?: string;
};

/** `all` is in time order. `fatal` is the one after which no replay passes. `retry` has the replay that does. */
export type Moments = {
  all: Moment[];
  fatal: Moment | undefined;
  retry: (Rescue & { at: SimMs }) | undefined;
};

/**
 * The learner waits for the replays, so only the last points are tried one by one: this figure, divided by the number
 * of virtual machines, but no more than `MAX_SINGLY`.
 */
const SINGLY = 300;
const MAX_SINGLY = 30;
/** For the same reason, a large datacenter traces only its gravest losses. */
const MIN_LOSSES = 3;

/** Returns the position of an item that holds while the next does not, the last one if `singly` reaches it; or -1. */
const lastHolding = <T>(items: readonly T[], holds: (item: T) => unknown, singly: number): number => {
  let [low, high] = [-1, items.length];
  for (let tries = 0; high - low > 1; tries += 1) {
    const index = tries < singly ? high - 1 : (low + high) >> 1;
    if (holds(items[index])) low = index;
    else high = index;
  }
  return low;
};

type Search = Rescuer & { steps: ComparedStep[]; cuts: Cut[]; singly: number };

const avoids = (loss: Loss) => (losses: Loss[]) => losses.every(({ id }) => id !== loss.id);

/** Returns the first step that a rescue depends on, and that the learner took later, with other values, or never. */
const overdue = (search: Search, { taken }: Cut, { moves }: Rescue, loss: Loss): Moment | undefined => {
  const { steps, cuts, replay, withOtherValues } = search;
  const finishedAt = cuts.at(-1)!.at;
  const dueAt = Math.min(moves.at(0)?.at ?? Infinity, finishedAt);
  const momentFor = (wanted: ComparedStep): Moment => {
    const late = steps.slice(taken).find((one) => does(one, wanted));
    if (late) return { kind: 'late', step: late, at: late.at, dueAt, loss };
    const step = withOtherValues(wanted);
    return step
      ? { kind: 'values', step, at: step.at, dueAt: Math.min(dueAt, step.at), loss }
      : { kind: 'missing', step: wanted, at: Math.min(wanted.at, finishedAt), dueAt, loss };
  };
  const open = moves.filter(
    (wanted) => !steps.slice(taken).some((one) => does(one, wanted) && one.at <= wanted.at),
  );
  const isNeeded = (wanted: ComparedStep) =>
    !avoids(loss)(
      replay(
        taken,
        moves.filter((one) => one !== wanted),
      ).losses,
    );
  // If either of two steps would do, neither is needed.
  const wanted = open.find(isNeeded) ?? open.at(0);
  return wanted && momentFor(wanted);
};

/** Returns the moment of a loss, and its place among the cuts. */
const momentOf = (search: Search, loss: Loss): { moment: Moment; place: number } | [] => {
  const { steps, cuts, rescue, singly } = search;
  const place = lastHolding(cuts, (cut) => rescue(cut, avoids(loss)), singly);
  if (place < 0) return [];
  const [cut, next] = [cuts[place], cuts.at(place + 1)];
  const found = rescue(cut, avoids(loss))!;
  if (!next || next.taken === cut.taken) {
    const moment = overdue(search, cut, found, loss);
    return moment ? { moment, place } : [];
  }
  const step = steps[cut.taken];
  const kind = found.moves.some((wanted) => search.withOtherValues(wanted) === step) ? 'values' : 'taken';
  return { moment: { kind, step, at: cut.at, dueAt: cut.at, loss }, place };
};

/** Returns the last time before the moments from which a replay loses nothing. From the takeover, a pass is enough. */
const retryOf = ({ takeoverMs }: Drill, { steps, rescue, singly }: Search, moments: readonly Moment[]) => {
  const first = Math.min(...moments.map(({ dueAt }) => dueAt));
  const times = [takeoverMs, ...steps.map(({ at }) => at).filter((at) => at < first), first].map((at) =>
    Math.max(takeoverMs, at - SECOND),
  );
  const from = (at: SimMs) =>
    rescue({ at, taken: steps.filter((step) => step.at < at).length }, (losses) =>
      losses.every(({ isFatal }) => at === takeoverMs && !isFatal),
    );
  const index = lastHolding(times, from, singly);
  return index < 0 ? undefined : { ...from(times[index])!, at: times[index] };
};

/** A comparison with the runbook explains the points lost after a disaster, unless the learner did harm. */
const partingIn = (drill: Drill, played: PlayedAttempt, steps: ComparedStep[]): Moments | undefined => {
  const verdict = drillVerdictOf(drill, played);
  const isMet = drill.checks.every((check) => played.run.criterionStatus(check).share === 1);
  const isHarmed = lapsesIn(drill, played).harms.length + played.run.needless.size > 0;
  return isMet || isHarmed ? undefined : partingOf(drill, played, verdict, steps);
};

export const momentsOf = (
  drill: Drill,
  played: PlayedAttempt,
  steps = comparedStepsOf(drill, played),
): Moments => {
  const parting = drill.disaster?.runbook && partingIn(drill, played, steps);
  if (parting) return parting;
  const { repairs } = chargedIn(drill, played);
  const priced = steps
    .filter(({ kind, outcome }) => outcome === 'useless' && (kind === 'action' || repairs > 0))
    .map((step): Moment => ({ kind: 'taken', step, at: step.at, dueAt: step.at }));
  const losses = attemptLossesIn(drill, played);
  if (losses.length + priced.length === 0) return { all: [], fatal: undefined, retry: undefined };
  const search: Search = {
    ...rescuerOf(drill, played, steps),
    steps,
    cuts: [
      { at: drill.takeoverMs, taken: 0 },
      ...steps.flatMap(({ at }, index) => [index, index + 1].map((taken) => ({ at, taken }))),
      { at: Math.min(played.attempt.finishedAt ?? Infinity, drill.scenario.untilMs), taken: steps.length },
    ],
    singly: Math.min(MAX_SINGLY, Math.floor(SINGLY / drill.scenario.vms.length)),
  };
  const found = losses
    .toSorted((a, b) => +b.isFatal - +a.isFatal)
    .slice(0, MIN_LOSSES + search.singly)
    .flatMap((loss) => momentOf(search, loss))
    .toSorted((a, b) => +b.moment.loss!.isFatal - +a.moment.loss!.isFatal || a.place - b.place)
    .map(({ moment }) => moment);
  const isSame = (a: Moment, b: Moment) =>
    a.step === b.step || (a.kind === 'missing' && b.kind === 'missing' && a.step.text === b.step.text);
  const order = ({ kind, step }: Moment) => (kind === 'missing' ? steps.length : steps.indexOf(step));
  const every = [...found, ...priced];
  return {
    all: every
      .filter((one) => every.find((other) => isSame(one, other)) === one)
      .toSorted((a, b) => a.at - b.at || order(a) - order(b)),
    fatal: found.find(({ loss }) => loss!.isFatal),
    retry: every.length > 0 ? retryOf(drill, search, every) : undefined,
  };
};
