/**
 * Saves the amounts or figures that a presenter entered for a story in this browser. One story is told to many
 * customers, so they apply only in the tab in which they were entered. In any other, the presenter must ask for them.
 */
import {
  CURRENCY_PATTERN,
  FIGURE_NAMES,
  FIGURES,
  VM_AMOUNT,
} from '../../simulation/domain/business-figures/figures.ts';
import type { EnteredMoney } from '../../simulation/domain/business-figures/money.ts';
import type { PlayedStory, PresenterMoney, StoryAmounts } from '../../simulation/domain/replay/story.ts';
import { readStored, writeStored } from '../../console/ui/stored.ts';

type SavedMoney = PresenterMoney & { for: string };

/** `place` identifies a story, which its title does not. `money` is what the sender of a shared file has put into it. */
export type MoneyOwner = { place: string; money?: PresenterMoney | undefined };

const keyOf = (place: string): string => `story-amounts:${place}`;

/** Without session storage, the mark lasts as long as the page. */
const markedInPage = new Set<string>();

const isInUse = (key: string): boolean => {
  try {
    return sessionStorage.getItem(key) !== null;
  } catch {
    return markedInPage.has(key);
  }
};

const markInUse = (key: string): void => {
  try {
    sessionStorage.setItem(key, 'in use');
  } catch {
    markedInPage.add(key);
  }
};

const isWithin = (value: unknown, { min, max }: { min: number; max: number }): boolean =>
  typeof value === 'number' && value >= min && value <= max;

const isAmount = (value: unknown): boolean => isWithin(value, VM_AMOUNT);

const isCurrency = (value: unknown): boolean => typeof value === 'string' && CURRENCY_PATTERN.test(value);

const areSoundAmounts = ({ currency, repairMs, perHour }: StoryAmounts): boolean =>
  isCurrency(currency) && [repairMs, ...Object.values(perHour ?? {})].every(isAmount);

const areSoundFigures = ({ figures, amounts }: Partial<EnteredMoney>): boolean =>
  isCurrency(figures?.currency) &&
  FIGURE_NAMES.every((name) => figures![name] === undefined || isWithin(figures![name], FIGURES[name])) &&
  Array.isArray(amounts) &&
  amounts.every(({ perHour }) => isAmount(perHour));

const soundPartOf = ({ amounts, entered }: PresenterMoney = {}): PresenterMoney => {
  if (amounts && areSoundAmounts(amounts)) return { amounts };
  return entered && areSoundFigures(entered) ? { entered } : {};
};

/** `story` must have the amounts of its file: if those have changed since, what was saved is ignored. */
const savedAt = (place: string, story: PlayedStory): PresenterMoney | undefined => {
  const saved = readStored(keyOf(place)) as Partial<SavedMoney> | null | undefined;
  return saved?.for === JSON.stringify(story.money) ? saved : undefined;
};

/** Returns the money with which a story opens. */
export const loadMoney = (story: PlayedStory, owner?: MoneyOwner): PresenterMoney =>
  soundPartOf((owner && isInUse(keyOf(owner.place)) && savedAt(owner.place, story)) || owner?.money);

/** Returns the money of an earlier visit, unless it is in use. Earlier versions saved it under the story's title. */
export const earlierMoney = (story: PlayedStory, { place }: MoneyOwner): PresenterMoney | null => {
  if (isInUse(keyOf(place))) return null;
  const money = soundPartOf(savedAt(place, story) ?? savedAt(story.title, story));
  return (money.amounts ?? money.entered) ? money : null;
};

export const saveMoney = (story: PlayedStory, money: PresenterMoney, { place }: MoneyOwner): void => {
  writeStored(keyOf(place), { for: JSON.stringify(story.money), ...money } satisfies SavedMoney);
  markInUse(keyOf(place));
};
