/**
 * Puts the amounts of a story or its presenter into the datacenter's figures, so that stage, console and report
 * calculate alike.
 */
import { amountText } from '../../simulation/domain/business-figures/amount-text.ts';
import {
  averageCost,
  combineExposures,
  workingCost,
  workLost,
} from '../../simulation/domain/business-figures/cost.ts';
import {
  basisOf,
  FIGURES,
  figureNamesOf,
  moneyOf,
  ratesOf,
} from '../../simulation/domain/business-figures/figures.ts';
import type {
  EnteredMoney,
  Money,
  OwnMoney,
  PriceBasis,
} from '../../simulation/domain/business-figures/money.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import type { StoryAmounts } from '../../simulation/domain/replay/story.ts';
import { buildWorld } from '../../simulation/engine/build.ts';
import { moneyIn, versionIn } from '../../simulation/engine/business/figures/figures.ts';
import { exposuresIn } from '../../simulation/engine/business/figures/if-down.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { formatDuration, formatQuantity } from '../../lib/format/format.ts';
import { figureNamesIn, readFigure, sceneTextsOf } from './figures.ts';
import { storyPartOf } from './parts.ts';
import type { StoryFile } from './schema.ts';

const scenesOf = ({ beats }: StoryFile) => beats.flatMap((beat) => [beat, ...beat.whatIfs]);

const namesAnyFigure = (file: StoryFile, pattern: RegExp): boolean =>
  scenesOf(file).some((scene) => {
    const texts = sceneTextsOf(scene).map(([, text]) => text);
    const written = [
      ...figureNamesIn(texts.join(' ')),
      ...scene.figures.flatMap(({ value, fixed }) => (fixed ? [] : value)),
    ];
    return written.some((one) => pattern.test(readFigure(one).name));
  });

/** Whether a story shows money, or needs the repair time. */
const asksForMoney = (file: StoryFile): boolean =>
  scenesOf(file).some(({ repair, camera }) => repair || camera?.detail === 'plan') ||
  namesAnyFigure(file, /^(cost|repair|verdict)/);

/** Boards and prices use the presenter's figures, but need no outage amounts. */
export const showsPrices = (file: StoryFile): boolean =>
  scenesOf(file).some(({ board }) => board) || namesAnyFigure(file, /^price$/);

/** Without `money`, the repair time is that of a server in the datacenter's figures. */
export const amountsOf = (file: StoryFile, scenario: Scenario): StoryAmounts | null => {
  const [{ money }, figures] = [file, moneyOf(scenario.money)];
  if (!money && !asksForMoney(file)) return null;
  return {
    currency: money?.currency?.trim() ?? figures.currency,
    perHour: money?.perHour ?? null,
    repairMs: money?.repair ?? ratesOf(figures).serverStops.repairMs,
  };
};

/** In a story, amounts per hour are the whole cost of downtime: they replace lost work and sales. */
export const withAmounts = (scenario: Scenario, amounts: StoryAmounts | null): Scenario => {
  if (amounts === null) return scenario;
  const { currency, perHour } = amounts;
  const fixed = perHour && {
    employees: 0,
    salesPerDay: 0,
    penaltyPerHour: 0,
    costOfHour: 0,
    costOfWorkingHour: 0,
    perHour,
  };
  return { ...scenario, money: { ...scenario.money, currency, ...fixed } };
};

export const basisIn = (scenario: Scenario): PriceBasis =>
  basisOf(scenario.money, versionIn(buildWorld(scenario, scenario.seed)));

/** Scales the entered figures for a datacenter with two sides, so that one side's machines cost what was entered. */
const ofBoth = (scenario: Scenario, side: readonly string[], entered: OwnMoney): OwnMoney => {
  const names = new Set(storyPartOf(scenario, scenario.vms, side).vms);
  const ofSide = (money: OwnMoney) => {
    const { world } = createEngine({ ...scenario, money });
    const down = Object.values(world.vms).flatMap(({ id, name }) => (names.has(name) ? id : []));
    return [exposuresIn(world)(down), moneyIn(world)] as const;
  };
  const { dependencePercent, ...money } = entered;
  if (dependencePercent) {
    // Both sides together could need more than 100 %, so the wage is scaled instead.
    const [exposures, defaults] = ofSide({ ...money, costOfHour: 0, costOfWorkingHour: 0 });
    const factor = dependencePercent / 100 / (workLost(combineExposures(exposures), defaults) || Infinity);
    money.hourOfWork = Math.min(FIGURES.hourOfWork.max, factor * defaults.hourOfWork);
  }
  const name = money.costOfWorkingHour ? 'costOfWorkingHour' : 'costOfHour';
  const hour = money[name];
  if (!hour) return money;
  const { total } = (name === 'costOfHour' ? averageCost : workingCost)(...ofSide(money));
  return total > 0 ? { ...money, [name]: Math.min(FIGURES[name].max, (hour * hour) / total) } : money;
};

/**
 * Gives a story the figures that its presenter has entered. A quote is for other hardware, and a price of another year
 * would change the whole price list, so both are left out. Two sides each represent the whole company, so neither gets
 * the amounts of single machines.
 */
export const withEntered = (file: StoryFile, scenario: Scenario, entered: EnteredMoney): Scenario => {
  const known = new Set<string>(['currency', ...figureNamesOf(basisIn(scenario).priceYear)]);
  const figures = Object.fromEntries(
    Object.entries(entered.figures).filter(([name]) => known.has(name) && name !== 'quote'),
  );
  const side = scenesOf(file).find(({ camera }) => camera?.sides.length === 2)?.camera!.sides[0];
  const names = new Set(side ? [] : scenario.vms.map(({ name }) => name));
  const amounts = entered.amounts.flatMap(({ name, perHour }) =>
    names.has(name) ? [[name, perHour] as const] : [],
  );
  const money = { ...figures, ...(amounts.length > 0 && { perHour: Object.fromEntries(amounts) }) };
  return { ...scenario, money: side ? ofBoth(scenario, side.of, money) : money };
};

const enteredHourText = (money: Money, fixed: number): string => {
  const amount = (value: number) => amountText(value, money.currency);
  if (fixed > (money.costOfWorkingHour || money.costOfHour))
    return `an hour without any service costs your fixed amounts, ${amount(fixed)}, which exceed the hour that you entered`;
  if (money.costOfWorkingHour > 0) return 'a working hour without any virtual machine costs what you entered';
  const busy = money.employees * money.hourOfWork > 0 ? 'office' : money.salesPerDay > 0 && 'shopping';
  return `the hour of downtime that you entered is the week’s average${busy ? `; ${busy} hours cost more` : ''}`;
};

/** Describes the assumptions behind the amounts on the stage. `fixed`: the sum of the machines' fixed amounts. */
export const assumedText = (
  { perHour, currency, repairMs }: StoryAmounts,
  money: Money,
  fixed: number,
): string => {
  const repair = `Assumed: a repair takes ${formatDuration(repairMs)}`;
  if (perHour === null)
    return money.costOfWorkingHour + money.costOfHour > 0
      ? `${repair}, and ${enteredHourText(money, fixed)}.`
      : `${repair}, and the company has ${formatQuantity(money.employees, 'employee')} and ${amountText(money.salesPerDay, currency)} of online sales a day.`;
  const amounts = Object.values(perHour).toSorted((a, b) => a - b);
  const range = [...new Set([amounts[0] ?? 0, amounts.at(-1) ?? 0])].map((one) => amountText(one, currency));
  return `${repair}, and an hour of downtime costs ${range.join(' to ')} per machine.`;
};
