import type { EnteredMoney } from '../../domain/money/money.ts';
import type { StoryAmounts, PlayedStory } from '../../domain/runs/story.ts';
import { amountsOf, showsPrices, withEntered } from './amounts.ts';
import { playStory } from './play.ts';
import { readStory, refused, withDatacenter, type Refused } from './read.ts';

export { isStory } from './read.ts';

/** `amounts` replace those of the story. `entered` counts if neither of its files has `money`. */
export type PresenterMoney = { amounts?: StoryAmounts; entered?: EnteredMoney };

/** `takes`: which of the two the presenter can give this story. */
export type Opened = { ok: true; story: PlayedStory; takes: keyof PresenterMoney | null };

/**
 * Reads and plays a story, from the JSON of its two files. Its claims were written for its own figures and repair time, so
 * they are not checked with others.
 */
export const openStory = (
  file: unknown,
  datacenter: unknown,
  { amounts, entered }: PresenterMoney = {},
): Opened | Refused => {
  const read = readStory(file);
  if (!read.ok) return read;
  const checked = withDatacenter(read.story, datacenter);
  if (!checked.ok) return checked;
  const isOpenToFigures =
    !checked.scenario.money && (showsPrices(read.story) || amountsOf(read.story, checked.scenario) !== null);
  const takes = read.story.money ? 'amounts' : isOpenToFigures ? 'entered' : null;
  const hasEntered =
    takes === 'entered' && entered && Object.keys(entered.figures).length + entered.amounts.length > 0;
  const scenario = hasEntered ? withEntered(read.story, checked.scenario, entered) : checked.scenario;
  const { story, mistakes, untrue } = playStory(read.story, scenario, amounts);
  const problems = amounts || hasEntered ? mistakes : [...mistakes, ...untrue];
  return problems.length > 0 ? refused(problems) : { ok: true, story, takes };
};
