import { readFileSync } from 'node:fs';
import type { StoryAmounts, PlayedStory } from '../../../domain/story.ts';
import { openStory } from '../open.ts';

export const FOLDER = new URL('../../../../public/stories/', import.meta.url);

export const fileOf = (id: string, name: 'story' | 'datacenter'): object =>
  JSON.parse(readFileSync(new URL(`${id}/${name}.json`, FOLDER), 'utf8')) as object;

/** Throws if a claim of the story is not true. */
export const played = (id: string, money?: StoryAmounts): PlayedStory => {
  const opened = openStory(fileOf(id, 'story'), fileOf(id, 'datacenter'), money);
  if (!opened.ok)
    throw new Error(opened.problems.map(({ field, reason }) => `${field}: ${reason}`).join('\n'));
  return opened.story;
};
