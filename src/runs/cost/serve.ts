/** What the worker of Cost does: it opens a datacenter, and plays some of its failures for each question. */
import type {
  EarlierDatacenter,
  FirstPrices,
  PlanAnswer,
  PlanProgress,
} from '../../domain/money/planning.ts';
import { same } from '../../domain/same.ts';
import { listedAmounts } from '../../engine/business/money/figures.ts';
import { reopenEngine } from '../../engine/engine.ts';
import { copy } from '../../engine/kernel/copy.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Failure } from '../../threads/workers.ts';
import { ownCostIn, planning, pricesIn } from './plan.ts';

type Job = { state: { version: number }; earlier?: EarlierDatacenter | undefined };

/** First the job. */
export type Question = Job | 'more';
export type Answer = FirstPrices | PlanProgress | PlanAnswer | Failure;

const PLAYS_AT_ONCE = 16;

/**
 * The earlier datacenter with the figures of the present one; null if other virtual machines have come or gone since, because
 * the two prices would then not be for the same work. A change can give other ids, so amounts go by name.
 */
const comparable = ({ state, scenario }: EarlierDatacenter, present: World): World | null => {
  const { world } = reopenEngine(copy(state), scenario);
  const [before, now] = [world, present].map(({ vms, servers }) => {
    // A change may add a domain controller.
    const ofServers = new Set(Object.values(servers).map(({ vm }) => vm));
    return Object.values(vms)
      .flatMap(({ id, name }) => (ofServers.has(id) ? [] : name))
      .sort();
  });
  if (!same(before, now)) return null;
  const perHour = Object.fromEntries(listedAmounts(present).map((one) => [one.name, one.perHour]));
  return { ...world, money: { ...present.money, perHour } };
};

function* answering({ state, earlier }: Job): Generator<FirstPrices | PlanProgress, PlanAnswer> {
  const { world } = reopenEngine(copy(state), null);
  const [amounts, prices] = [listedAmounts(world), pricesIn(world)];
  const before = earlier && comparable(earlier, world);
  if (prices) yield { prices, earlier: (before && pricesIn(before)) ?? undefined };
  const plan = yield* planning(world);
  return { plan, amounts, ...(before && { earlier: ownCostIn(before) ?? undefined }) };
}

const isAwaited = (told: FirstPrices | PlanProgress): boolean =>
  'prices' in told || told.estimate !== undefined;

export const serveCost = (): ((question: Question) => Answer) => {
  let steps: ReturnType<typeof answering>;
  return (question) => {
    try {
      if (question !== 'more') steps = answering(question);
      let step = steps.next();
      for (let played = 1; played < PLAYS_AT_ONCE && !step.done && !isAwaited(step.value); played += 1)
        step = steps.next();
      return step.value;
    } catch (error) {
      return { error: error instanceof Error ? error.message : String(error) };
    }
  };
};
