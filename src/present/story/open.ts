import { isPrivate } from '../../simulation/domain/import/real-names.ts';
import type { PriceBasis } from '../../simulation/domain/business-figures/money.ts';
import type { PlayedStory, PresenterMoney } from '../../simulation/domain/replay/story.ts';
import { amountsOf, basisIn, showsPrices, withEntered } from './amounts.ts';
import { playStory } from './play.ts';
import { readStory, refusedStory, withDatacenters, type Refused } from './read.ts';

export { datacenterFilesOf, readStory } from './read.ts';

export type OpenStoryResult = {
  ok: true;
  story: PlayedStory;
  /** Which kind of money the presenter can give this story. */
  takes: keyof PresenterMoney | null;
  /** The defaults of its figures. */
  basis: PriceBasis;
  /** Whether its files have real names or entered money. */
  isReal: boolean;
  /** The titles of the beats beyond `maxBeats`, which were not played. */
  upcoming: string[];
};

/**
 * Reads and plays a story from the JSON of its file, its datacenter, and the `others` that its beats name. Its claims
 * were written for its own figures and repair time, so they are not checked with the presenter's.
 */
export const openStory = (
  file: unknown,
  datacenter: unknown,
  { amounts, entered }: PresenterMoney = {},
  others: ReadonlyMap<string, unknown> = new Map(),
  maxBeats = Infinity,
): OpenStoryResult | Refused => {
  const read = readStory(file);
  if (!read.ok) return read;
  const first = read.story.datacenter;
  const checked = withDatacenters(read.story, (name) => (name === first ? datacenter : others.get(name)));
  if (!checked.ok) return checked;
  const own = checked.datacenters[first];
  const isOpenToFigures = !own.money && (showsPrices(read.story) || amountsOf(read.story, own) !== null);
  const takes = read.story.money ? 'amounts' : isOpenToFigures ? 'entered' : null;
  const hasEntered =
    takes === 'entered' && entered && Object.keys(entered.figures).length + entered.amounts.length > 0;
  const datacenters = Object.entries(checked.datacenters).map(
    ([name, scenario]) => [name, hasEntered ? withEntered(read.story, scenario, entered) : scenario] as const,
  );
  const { story, mistakes, untrue } = playStory(
    read.story,
    Object.fromEntries(datacenters),
    amounts,
    maxBeats,
  );
  const problems = amounts || hasEntered ? mistakes : [...mistakes, ...untrue];
  const upcoming = read.story.beats.slice(maxBeats).map(({ title }) => title);
  if (problems.length > 0) return refusedStory(problems);
  const isReal = Object.values(checked.datacenters).some((one) =>
    isPrivate(one, { ...read.story, files: null }),
  );
  return { ok: true, story, takes, upcoming, basis: basisIn(own), isReal };
};
