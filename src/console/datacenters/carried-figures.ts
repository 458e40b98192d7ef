/**
 * Copies the user's cost figures and targets to the same datacenter on another version, because they describe the
 * company.
 */
import { FIGURE_NAMES, FIGURES } from '../../simulation/domain/business-figures/figures.ts';
import type { EnteredMoney, OwnFigures } from '../../simulation/domain/business-figures/money.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import type { Link } from '../../simulation/worker/client/link.ts';
import type { DatacenterStore } from '../store/datacenter-store.ts';
import { valueOrThrow } from './my-datacenters.ts';
import type { PresentTargets } from '../../simulation/domain/targets/stored-targets.ts';

/**
 * The figures that belong to one price list. A 2008 price would keep that list in use on 2025, and a quote counts as a
 * share of its own list.
 */
const OF_ONE_LIST: readonly string[] = FIGURE_NAMES.filter((name) => name === 'quote' || FIGURES[name].list);

const partOf = (figures: OwnFigures, isOfOneList: boolean): OwnFigures =>
  Object.fromEntries(Object.entries(figures).filter(([name]) => OF_ONE_LIST.includes(name) === isOfOneList));

/**
 * Enters the figures of the previous datacenter (`left`), which began as `design`. Returns a message for the user, if
 * any.
 */
export const carryFigures = async (
  link: Link,
  store: DatacenterStore,
  left: EnteredMoney,
  design: Scenario,
): Promise<string | undefined> => {
  const open = valueOrThrow(await link.ask('enteredMoney', {}));
  const isSameList = open.basis.priceYear === left.basis.priceYear;
  const figures = isSameList
    ? left.figures
    : { ...partOf(left.figures, false), ...partOf(open.figures, true) };
  const replies = [await link.send('configureMoney', { restoreDefaults: true, ...figures })];
  const shared = new Set([...design.vms, ...left.amounts].map(({ name }) => name));
  for (const { id, name } of store.getState().tables.vms.values()) {
    const [wanted, present] = [left, open].map(
      ({ amounts }) => amounts.find((one) => one.name === name)?.perHour ?? 0,
    );
    if (shared.has(name) && wanted !== present)
      replies.push(await link.send('configureMoney', { vm: id, perHour: wanted }));
  }
  const staysBehind =
    !isSameList &&
    Object.entries(partOf(left.figures, true)).some(
      ([name, value]) => open.figures[name as keyof OwnFigures] !== value,
    );
  const sentences = [
    replies.some(({ ok }) => ok) && 'Your cost figures came along.',
    staysBehind &&
      `A quote and prices of hardware or licenses stay behind: they belong to the price list of ${left.basis.priceYear}.`,
  ];
  return sentences.filter(Boolean).join(' ') || undefined;
};

/** Enters the targets of the previous datacenter. Returns a message for the user, if any. */
export const carryTargets = async (
  link: Link,
  { targets, alreadyOwned, keepsStorage, keepsPlatform }: PresentTargets,
): Promise<string | undefined> =>
  (
    await link.send('setTargets', {
      ...targets,
      alreadyOwned,
      keepsPlatform,
      ...(keepsStorage !== null && { keepsStorage }),
    })
  ).ok && targets
    ? 'Your targets came along.'
    : undefined;
