/**
 * Finds the moment that cost most: the outage with the most downtime beyond that of the solution, and the learner's part
 * in it. A hidden fault is nobody's mistake, so for its outage the moment is where the learner left the solution.
 */
import { causeOf } from '../../domain/outages/causes.ts';
import { timeText } from '../../domain/text/clock-text.ts';
import { factSentence } from '../../domain/outages/fact-text.ts';
import { FACTS, type Fact } from '../../domain/facts.ts';
import type { CostliestMoment } from '../../domain/learn/attempt.ts';
import { DAY, SECOND, type SimMs } from '../../domain/units.ts';
import { chainOf, factOf } from '../../engine/kernel/history.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { formatDuration, formatQuantity } from '../../format/format.ts';
import { departureOf } from './departure.ts';
import { stillDownIn, totalOf } from './figures.ts';
import type { Run } from './run.ts';
import type { ComparedStep } from './steps-taken.ts';

/** `until`: when the last of its outages ended. `byVm` divides `ms` among the virtual machines. */
type Cost = { root: Fact; sentence: string; ms: SimMs; until: SimMs; byVm: Map<string, SimMs> };

const isAction = ({ kind }: Fact): boolean => kind !== 'faultInjected' && FACTS[kind].area === 'order';

/** The downtime since the takeover, by the event that it began with. */
const costsOf = ({ world, tally }: Run): Cost[] => {
  const { history, now } = world;
  const nameOf = nameIn(world);
  const outages = [
    ...world.outages.past.map(({ vm, from, to, reasons }) => ({
      vm,
      from,
      to,
      root: factOf(history, reasons[0]),
    })),
    ...Object.values(world.vms).flatMap(({ id, outage }) =>
      outage ? { vm: id, from: outage.from, to: now, root: chainOf(history, outage.because).at(0) } : [],
    ),
  ];
  const costs = new Map<number, Cost>();
  for (const { vm, from, to, root } of outages) {
    const ms = to - Math.max(from, tally.since.at);
    if (!root || ms <= 0) continue;
    const cost = costs.get(root.id) ?? {
      root,
      sentence: isAction(root) ? factSentence(root, nameOf) : causeOf([root], nameOf)!.text,
      ms: 0,
      until: 0,
      byVm: new Map<string, SimMs>(),
    };
    cost.byVm.set(vm, (cost.byVm.get(vm) ?? 0) + ms);
    costs.set(root.id, { ...cost, ms: cost.ms + ms, until: Math.max(cost.until, to) });
  }
  return [...costs.values()];
};

/** A hidden event has the same time in both runs. The same action of the learner can have another. */
const keyOf = ({ taken }: Run, { root, sentence }: Cost): string =>
  taken.some(({ at }) => at === root.at) && isAction(root) ? sentence : `${root.at} ${sentence}`;

/**
 * The costs without what the solution has too. If the solution takes a machine down in another way, such as saving it
 * instead of shutting it down, that downtime is no cost either.
 */
const beyond = (run: Run, needed: ReadonlyMap<string, Cost>): Cost[] => {
  const costs = costsOf(run).toSorted((a, b) => a.root.at - b.root.at);
  const keys = new Set(costs.map((cost) => keyOf(run, cost)));
  const credit = new Map<string, SimMs>();
  for (const [key, { byVm }] of needed)
    if (!keys.has(key)) for (const [vm, ms] of byVm) credit.set(vm, (credit.get(vm) ?? 0) + ms);
  return costs.map((cost) => {
    let ms = cost.ms - (needed.get(keyOf(run, cost))?.ms ?? 0);
    for (const [vm, own] of cost.byVm) {
      const used = Math.min(own, Math.max(0, ms), credit.get(vm) ?? 0);
      credit.set(vm, (credit.get(vm) ?? 0) - used);
      ms -= used;
    }
    return { ...cost, ms };
  });
};

export const whenText = ({ world }: Run, at: SimMs): string => {
  const { startsAt } = world.datacenter;
  const day = new Date(Date.parse(`${startsAt}Z`) + at).toLocaleDateString('en', {
    weekday: 'long',
    timeZone: 'UTC',
  });
  return `${world.now > DAY ? `on ${day} at` : 'at'} ${timeText(startsAt, at)}`;
};

/** A run, and the steps that were taken in it. */
type Way = { run: Run; steps: readonly ComparedStep[] };

/** `par` is the same outage in the solution, if it has one. */
const momentOf = (way: Way, model: Way, { root, until }: Cost, par: Cost | undefined) =>
  departureOf(way.steps, model.steps, {
    beganAt: root.at,
    endedAt: until,
    parEndedAt: par?.until ?? null,
    when: (at) => whenText(way.run, at),
  });

const effectOf = (run: Run, solution: Run, worst: Cost, par: Cost | undefined): string => {
  const left = stillDownIn(run) - stillDownIn(solution);
  // What is still down has no duration.
  if (left > 0 && worst.until === run.world.now)
    return `At the end, ${formatQuantity(left, 'virtual machine was', 'virtual machines were')} still down, unlike in the solution.`;
  const more = `${formatDuration(worst.ms)} more downtime`;
  if (keyOf(run, worst) === worst.sentence)
    return par
      ? `The solution does this too, but at another time or beside other actions. Yours cost ${more}.`
      : `What followed cost ${more} than the solution.`;
  const total = formatDuration(totalOf(run, 'downtime') - totalOf(solution, 'downtime'));
  const ends =
    par && par.until < worst.until && worst.until < run.world.now
      ? `The outage ended ${whenText(run, worst.until)}, and in the solution ${whenText(run, par.until)}. `
      : '';
  return `${ends}In all, you had ${total} more downtime than the solution.`;
};

export const costliestOf = (way: Way, model: Way): CostliestMoment | null => {
  const [{ run }, solution] = [way, model.run];
  const extra = totalOf(run, 'downtime') - totalOf(solution, 'downtime');
  const needed = new Map(costsOf(solution).map((cost) => [keyOf(solution, cost), cost]));
  const [worst] = beyond(run, needed).toSorted((a, b) => b.ms - a.ms);
  const costMs = Math.min(extra, worst?.ms ?? 0);
  if (costMs < SECOND) return null;
  const { root, sentence } = worst;
  const takeover = run.tally.since.at;
  const isOwn = keyOf(run, worst) === sentence;
  const par = needed.get(keyOf(run, worst));
  const moment = isOwn
    ? { at: root.at, text: `${whenText(run, root.at)}, you chose "${sentence}".` }
    : momentOf(way, model, worst, par);
  if (moment === null) return null;
  return {
    at: moment.at,
    event: root.id,
    text: `${moment.text[0].toUpperCase()}${moment.text.slice(1)} ${effectOf(run, solution, { ...worst, ms: costMs }, par)}`,
    costMs,
    // A fault may have needed precautions long before it came.
    retryAt: isOwn ? Math.max(takeover, root.at - SECOND) : takeover,
  };
};
