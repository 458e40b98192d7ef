/** Finds the moment that cost most: the first cause of the downtime that the solution does not have. */
import { causeOf } from '../../domain/outages/causes.ts';
import { timeText } from '../../domain/text/clock-text.ts';
import { factSentence } from '../../domain/outages/fact-text.ts';
import { FACTS, type Fact } from '../../domain/facts.ts';
import type { CostliestMoment } from '../../domain/learn/attempt.ts';
import { DAY, SECOND, type SimMs } from '../../domain/units.ts';
import { chainOf, factOf } from '../../engine/kernel/history.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { formatDuration, formatQuantity } from '../../format/format.ts';
import { stillDownIn, totalOf } from './figures.ts';
import type { Run } from './run.ts';

/** `until`: when the last of its outages ended. */
type Cost = { root: Fact; sentence: string; ms: SimMs; until: SimMs };

const isAction = ({ kind }: Fact): boolean => kind !== 'faultInjected' && FACTS[kind].area === 'order';

/** The downtime since the takeover, by the event that it began with. */
const costsOf = ({ world, tally }: Run): Cost[] => {
  const { history, now } = world;
  const nameOf = nameIn(world);
  const outages = [
    ...world.outages.past.map(({ from, to, reasons }) => ({ from, to, root: factOf(history, reasons[0]) })),
    ...Object.values(world.vms).flatMap(({ outage }) =>
      outage ? { from: outage.from, to: now, root: chainOf(history, outage.because).at(0) } : [],
    ),
  ];
  const costs = new Map<number, Cost>();
  for (const { from, to, root } of outages) {
    const ms = to - Math.max(from, tally.since.at);
    if (!root || ms <= 0) continue;
    const cost = costs.get(root.id) ?? {
      root,
      sentence: isAction(root) ? factSentence(root, nameOf) : causeOf([root], nameOf)!.text,
      ms: 0,
      until: 0,
    };
    costs.set(root.id, { ...cost, ms: cost.ms + ms, until: Math.max(cost.until, to) });
  }
  return [...costs.values()];
};

/** A hidden event has the same time in both runs. The same action of the learner can have another. */
const keyOf = ({ taken }: Run, { root, sentence }: Cost): string =>
  taken.some(({ at }) => at === root.at) && isAction(root) ? sentence : `${root.at} ${sentence}`;

const whenText = ({ world }: Run, at: SimMs): string => {
  const { startsAt } = world.datacenter;
  const day = new Date(Date.parse(`${startsAt}Z`) + at).toLocaleDateString('en', {
    weekday: 'long',
    timeZone: 'UTC',
  });
  return `${world.now > DAY ? `On ${day} at` : 'At'} ${timeText(startsAt, at)}`;
};

/** The solution has the same outage, so its cause is not what the learner did wrong. */
const delayText = ({ world }: Run, { until }: Cost, par: Cost): string => {
  const clock = (at: SimMs) => timeText(world.datacenter.startsAt, at);
  const yours = until < world.now ? `you ended it at ${clock(until)}` : 'you did not end it';
  return `The solution ends this outage at ${clock(par.until)}, and ${yours}.`;
};

export const costliestOf = (run: Run, solution: Run): CostliestMoment | null => {
  const extra = totalOf(run, 'downtime') - totalOf(solution, 'downtime');
  const needed = new Map(costsOf(solution).map((cost) => [keyOf(solution, cost), cost]));
  const [worst] = costsOf(run)
    .map((cost) => ({ ...cost, ms: cost.ms - (needed.get(keyOf(run, cost))?.ms ?? 0) }))
    .toSorted((a, b) => b.ms - a.ms);
  const costMs = Math.min(extra, worst?.ms ?? 0);
  if (costMs < SECOND) return null;
  const { root, sentence } = worst;
  const takeover = run.tally.since.at;
  const isOwn = keyOf(run, worst) === sentence;
  const what = !isAction(root) ? sentence : `${isOwn ? 'you' : 'an administrator'} chose "${sentence}"`;
  const more = `${formatDuration(costMs)} more downtime`;
  const par = needed.get(keyOf(run, worst));
  const left = stillDownIn(run) - stillDownIn(solution);
  const effect = (): string => {
    // What is still down has no duration.
    if (left > 0 && worst.until === run.world.now)
      return `${par && par.until < worst.until ? `${delayText(run, worst, par)} ` : ''}At the end, ${formatQuantity(left, 'virtual machine was', 'virtual machines were')} still down, unlike in the solution.`;
    if (isOwn && par)
      return `The solution does this too, but at another time or beside other actions. Yours cost ${more}.`;
    if (par && par.until < worst.until) return `${delayText(run, worst, par)} The delay cost ${more}.`;
    return `What followed cost ${more} than the solution.`;
  };
  // The learner could do nothing before the takeover.
  const at = Math.max(root.at, takeover);
  const began = root.at < takeover ? `you took over an outage that began when ${what}` : what;
  return {
    at,
    event: root.id,
    text: `${whenText(run, at)}, ${began}. ${effect()}`,
    costMs,
    // A fault may have needed precautions long before it came.
    retryAt: isOwn ? Math.max(takeover, root.at - SECOND) : takeover,
  };
};
