/** The one moment that a verdict names: the one that failed the drill, or else the first that cost points. */
import type { CostliestMoment, DrillVerdict } from '../../simulation/domain/exercise/attempt.ts';
import type { Drill } from '../../simulation/domain/exercise/drill.ts';
import { chainOf } from '../../simulation/engine/kernel/history.ts';
import { sumsOf, type Service } from '../../simulation/replay/conditions/tally.ts';
import { downAtEndIn, downtimeBesides } from './figures.ts';
import { momentsOf, type Moment, type Moments } from './moments.ts';
import { playSolution, type PlayedAttempt } from './play.ts';
import type { DrillRun } from './run.ts';
import { drillVerdictOf, whenText } from './verdict.ts';

const servicesIn = ({ world }: DrillRun): Service[] => [
  ...Object.values(world.vms),
  ...Object.values(world.guestClusters),
];

/**
 * Returns the root cause event of the longest outage of the virtual machine or application whose downtime shrinks most
 * in the replay; 0 if there is none.
 */
const eventOf = (run: DrillRun, replay: DrillRun): number => {
  const left = new Map(
    servicesIn(replay).map((one) => [one.id, sumsOf(replay.world, replay.tally, [one]).downtime]),
  );
  const saved = (one: Service) => sumsOf(run.world, run.tally, [one]).downtime - (left.get(one.id) ?? 0);
  const worst = servicesIn(run)
    .filter((one) => saved(one) > 0)
    .toSorted((a, b) => saved(b) - saved(a))
    .at(0);
  const { now, history } = run.world;
  const longest = [worst?.outage ?? [], worst?.pastOutages ?? []]
    .flat()
    .toSorted((a, b) => (b.to ?? now) - b.from - ((a.to ?? now) - a.from))
    .at(0);
  return longest ? (chainOf(history, longest.because).at(0)?.id ?? longest.because) : 0;
};

const MANNERS = { taken: '', late: ' too late', values: ' with other values than the solution' };

export const inputText = ({ kind, step }: Moment): string =>
  kind === 'missing'
    ? `left out "${step.text}"`
    : `${step.kind === 'action' ? 'chose' : 'requested'} "${step.text}"${MANNERS[kind]}`;

const costliestOf = (
  drill: Drill,
  { attempt, run }: PlayedAttempt,
  { all, fatal, retry }: Moments,
): CostliestMoment | null => {
  const moment = fatal ?? all.at(0);
  if (!moment || !retry) return null;
  const excused = downAtEndIn(playSolution(drill, attempt.variant).run);
  const when = whenText(run, moment.at);
  const values = moment.kind === 'values' ? `: ${moment.step.details ?? 'the defaults'}` : '';
  return {
    at: moment.at,
    event: eventOf(run, retry.run),
    text: [
      `${when[0].toUpperCase()}${when.slice(1)}, you ${inputText(moment)}${values}.`,
      ...(fatal ? ['This failed the drill.'] : []),
      moment.note
        ? `${moment.note}.`
        : (moment.loss?.text ?? (moment.kind === 'taken' ? 'This was not needed.' : '')),
    ]
      .join(' ')
      .trim(),
    costMs: Math.max(0, downtimeBesides(run, excused).ms - downtimeBesides(retry.run, excused).ms),
    retryAt: retry.at,
    ...(fatal && { failed: true }),
  };
};

/** Returns the verdict with its costliest moment. */
export const explainedVerdict = (
  drill: Drill,
  played: PlayedAttempt,
  moments = momentsOf(drill, played),
): DrillVerdict => ({
  ...drillVerdictOf(drill, played),
  costliest: costliestOf(drill, played, moments),
});
