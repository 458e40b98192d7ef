/**
 * Finds the moment that cost most, by playing the attempt again without some of its departures from the solution. Those
 * that are named account for most of the avoidable downtime, and each is needed for that. The text has the figure of
 * the attempt and that of the replay. If no such replay is found, nothing is blamed.
 */
import type { CostliestMoment, Verdict } from '../../domain/learn/attempt.ts';
import type { Drill } from '../../domain/learn/drill.ts';
import { MINUTE, SECOND } from '../../domain/units.ts';
import { chainOf } from '../../engine/kernel/history.ts';
import { clamp } from '../../format/numbers.ts';
import { deedsWithout, departuresOf, sentencesOf, type Departure } from './departure.ts';
import { measuresOf, type Measure } from './measures.ts';
import { deedsOf, playSolution, settingOf, type Played } from './play.ts';
import { openRun, type Run } from './run.ts';
import { excusedIn, stepsOf, verdictOf, whenText } from './verdict.ts';

/** The learner waits for the replays, so a large datacenter gets fewer: about this many virtual machines in all. */
const REPLAYS = { least: 3, most: 30, vms: 1_000 };
const MOST_SENTENCES = 3;

/** Returns departures that are enough, of which none can be dropped. Whole halves are tried first. */
const fewest = (all: readonly Departure[], isEnough: (some: Departure[]) => boolean): Departure[] => {
  let kept = [...all];
  const drop = (part: readonly Departure[]): void => {
    const rest = kept.filter((one) => !part.includes(one));
    if (rest.length > 0 && isEnough(rest)) kept = rest;
    else if (part.length > 1) for (const half of halves(part)) drop(half);
  };
  drop(all);
  // One that was needed beside others may no longer be.
  for (let before = all.length; kept.length < before;) {
    before = kept.length;
    for (const one of kept) drop([one]);
  }
  return kept;
};

const halves = <T>(list: readonly T[]): T[][] => [
  list.slice(0, list.length >> 1),
  list.slice(list.length >> 1),
];

/** The event that began the longest outage of whatever the replay spares most. */
const eventOf = (run: Run, replay: Run, { services }: Measure): number => {
  const worst = services(run)
    .map((one) => ({ ...one, ms: one.ms - (services(replay).find(({ id }) => id === one.id)?.ms ?? 0) }))
    .toSorted((a, b) => b.ms - a.ms)
    .at(0)?.service;
  const { now, history } = run.world;
  const longest = [worst?.outage ?? [], worst?.pastOutages ?? []]
    .flat()
    .toSorted((a, b) => (b.to ?? now) - b.from - ((a.to ?? now) - a.from))
    .at(0);
  return longest ? (chainOf(history, longest.because).at(0)?.id ?? longest.because) : 0;
};

/** With the departures that are blamed, and the replay without them. */
export const blameOf = (drill: Drill, played: Played) => {
  const { attempt, run } = played;
  const steps = stepsOf(drill, played);
  const model = playSolution(drill, attempt.variant);
  const shares = drill.checks.map((check) => run.standing(check).share);
  // A way that meets every check is sound, and only a step that it can do without is worth a remark.
  const isSound = shares.every((share) => share === 1);
  const all = departuresOf(steps, stepsOf(drill, model)).filter(({ kind }) => !isSound || kind === 'extra');
  if (all.length === 0) return null;

  const most = clamp(REPLAYS.vms / drill.scenario.vms.length, REPLAYS.least, REPLAYS.most);
  const replays = new Map<string, Run | null>();
  let isCutShort = false;
  /** null if the replay would lose points, which makes it no advice. */
  const replayOf = (undone: readonly Departure[]): Run | null => {
    const key = undone.map((one) => all.indexOf(one)).join();
    if (replays.has(key)) return replays.get(key)!;
    isCutShort = replays.size >= most;
    if (isCutShort) return null;
    const replay = openRun(settingOf(drill, attempt.variant), drill.checks);
    replay.catchUp({ ...deedsOf(drill, attempt), ...deedsWithout(steps, undone) }, drill.scenario.untilMs);
    const isNoWorse = drill.checks.every((check, place) => replay.standing(check).share >= shares[place]);
    return replays.set(key, isNoWorse ? replay : null).get(key)!;
  };

  const best = isSound ? replayOf(all) : model.run;
  const measure =
    best &&
    measuresOf(run, excusedIn(drill, model.run)).find(
      (one) => one.saving(best) >= (one.isCount ? 1 : isSound ? MINUTE : SECOND),
    );
  if (!measure) return null;
  const isEnough = (undone: readonly Departure[]) => {
    const replay = replayOf(undone);
    return replay !== null && 2 * measure.saving(replay) > measure.saving(best);
  };
  const blamed = fewest(all, isEnough);
  return isEnough(blamed) && !isCutShort ? { blamed, measure, replay: replayOf(blamed)! } : null;
};

const costliestOf = (drill: Drill, played: Played): CostliestMoment | null => {
  const { attempt, run } = played;
  const blame = blameOf(drill, played);
  if (!blame) return null;
  const { blamed, measure, replay } = blame;
  const sentences = sentencesOf(blamed, (at) => whenText(run, at));
  if (sentences.length > MOST_SENTENCES) return null;
  const condition = blamed.every(({ kind }) => kind === 'extra')
    ? `Without ${blamed.length > 1 ? 'these steps' : 'this step'}`
    : 'If you had followed the solution here';
  const times = blamed.flatMap(({ taken, wanted }) => [taken?.at ?? [], wanted?.at ?? []].flat());
  return {
    at: sentences[0].at,
    event: eventOf(run, replay, measure),
    text: [...sentences.map(({ text }) => text), `${condition}, ${measure.text(replay)}.`].join(' '),
    costMs: Math.max(0, measure.ms(run) - measure.ms(replay)),
    retryAt: Math.max(drill.takeoverMs, Math.min(attempt.finishedAt ?? Infinity, ...times) - SECOND),
  };
};

/** The verdict with the moment that cost most, for those who show it. */
export const explainedVerdict = (drill: Drill, played: Played): Verdict => ({
  ...verdictOf(drill, played),
  costliest: costliestOf(drill, played),
});
