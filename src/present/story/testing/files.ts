import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PlayedStory, PresenterMoney } from '../../../simulation/domain/replay/story.ts';
import { sampleText } from '../../../testing/released.ts';
import { openStory } from '../open.ts';
import { once } from '../../../testing/once.ts';

export const FOLDER = join(import.meta.dirname, '../../../../public/stories');

export const fileOf = (id: string, name: 'story' | 'datacenter'): object =>
  JSON.parse(readFileSync(join(FOLDER, id, `${name}.json`), 'utf8')) as object;

/** The datacenter files of a story by their names. */
export const datacentersOf = (id: string) =>
  new Map(
    readdirSync(join(FOLDER, id)).map((name) => [
      name,
      JSON.parse(readFileSync(join(FOLDER, id, name), 'utf8')) as object,
    ]),
  );

const storyIn = (opened: ReturnType<typeof openStory>): PlayedStory => {
  if (!opened.ok)
    throw new Error(opened.problems.map(({ field, reason }) => `${field}: ${reason}`).join('\n'));
  return opened.story;
};

/** Throws if a claim of the story is not true. */
export const played = (id: string, money?: PresenterMoney): PlayedStory =>
  once(`story ${id} ${JSON.stringify(money)}`, () =>
    storyIn(openStory(fileOf(id, 'story'), fileOf(id, 'datacenter'), money, datacentersOf(id))),
  );

/**
 * Plays a story from an earlier release. It represents users' own stories, which use boards that the bundled ones do
 * not.
 */
export const playedAsReleased = (id: string, money?: PresenterMoney): PlayedStory => {
  const read = (name: string): unknown => JSON.parse(sampleText(`story-1/${id}/${name}.json.gz`));
  return storyIn(openStory(read('story'), read('datacenter'), money));
};
