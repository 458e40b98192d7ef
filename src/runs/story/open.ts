import type { StoryAmounts, PlayedStory } from '../../domain/runs/story.ts';
import { playStory } from './play.ts';
import { readStory, refused, withDatacenter, type Refused } from './read.ts';

export { isStory } from './read.ts';

/**
 * Reads and plays a story, from the JSON of its two files. `money` replaces its amounts. The claims were written for the
 * story's own repair time, so they are not checked then.
 */
export const openStory = (
  file: unknown,
  datacenter: unknown,
  money?: StoryAmounts,
): { ok: true; story: PlayedStory } | Refused => {
  const read = readStory(file);
  if (!read.ok) return read;
  const checked = withDatacenter(read.story, datacenter);
  if (!checked.ok) return checked;
  const { story, mistakes, untrue } = playStory(read.story, checked.scenario, money);
  const problems = money ? mistakes : [...mistakes, ...untrue];
  return problems.length > 0 ? refused(problems) : { ok: true, story };
};
