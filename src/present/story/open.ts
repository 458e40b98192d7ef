import { isPrivate } from '../../simulation/domain/import/real-names.ts';
import type { PriceBasis } from '../../simulation/domain/business-figures/money.ts';
import type { PlayedStory, PresenterMoney } from '../../simulation/domain/replay/story.ts';
import { amountsOf, basisIn, showsPrices, withEntered } from './amounts.ts';
import { playBeats, type PlayedBeats } from './play.ts';
import { readStory, refusedStory, withDatacenters, type Refused } from './read.ts';
import { runToCompletion } from '../../lib/slices.ts';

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
  /** The titles of the beats that are not played yet. */
  upcoming: string[];
};

/**
 * Reads and plays a story from the JSON of its file, its datacenter, and the `others` that its beats name. Its claims
 * were written for its own figures and repair time, so they are not checked with the presenter's. Between
 * two beats, it yields a function that returns the story so far.
 */
export function* openByBeats(
  file: unknown,
  datacenter: unknown,
  { amounts, entered }: PresenterMoney = {},
  others: ReadonlyMap<string, unknown> = new Map(),
): Generator<() => OpenStoryResult | Refused, OpenStoryResult | Refused> {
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
  const isReal = Object.values(checked.datacenters).some((one) =>
    isPrivate(one, { ...read.story, files: null }),
  );
  const resultOf = ({ story, mistakes, untrue }: PlayedBeats): OpenStoryResult | Refused => {
    const problems = amounts || hasEntered ? mistakes : [...mistakes, ...untrue];
    if (problems.length > 0) return refusedStory(problems);
    const upcoming = read.story.beats.slice(story.beats.length).map(({ title }) => title);
    return { ok: true, story, takes, upcoming, basis: basisIn(own), isReal };
  };
  const beats = playBeats(read.story, Object.fromEntries(datacenters), amounts);
  for (;;) {
    const step = beats.next();
    if (step.done) return resultOf(step.value);
    yield () => resultOf(step.value());
  }
}

export const openStory = (...args: Parameters<typeof openByBeats>) => runToCompletion(openByBeats(...args));
