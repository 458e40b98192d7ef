/** Loads and plays the two files of a story. Errors have a message for the presenter. */
import type { PlayedStory, StoryAmounts } from '../domain/runs/story.ts';
import type { OpenedStory } from '../features/stage/use-story.ts';
import { isStory, openStory } from '../runs/story/open.ts';
import { reelOf } from '../runs/story/reel.ts';
import { STORY_FORMAT } from '../scenario/file-kind.ts';
import { readJsonFile } from '../scenario/json-file.ts';
import { formatQuantity } from '../format/format.ts';

/** A story is played in the page, which a huge datacenter would freeze. */
const LARGEST_BYTES = 1_000_000;

const BOTH_FILES = `Select a story, a JSON file whose "format" is "${STORY_FORMAT}", together with its datacenter.`;

const fetched = async (path: string): Promise<unknown> => {
  try {
    const response = await fetch(path);
    if (!response.ok) throw new Error(response.statusText);
    return await response.json();
  } catch (cause) {
    throw new Error('The story could not be loaded. Check that the server is running, and try again.', {
      cause,
    });
  }
};

const jsonOf = async (file: File): Promise<unknown> => {
  if (file.size > LARGEST_BYTES)
    throw new Error(`${file.name}: The file is larger than 1 MB. Use a smaller datacenter or story.`);
  const read = readJsonFile(new Uint8Array(await file.arrayBuffer()));
  if (read.ok) return read.file;
  const [{ reason, next }] = read.problems;
  // The reader's own advice for a file of another kind is to open a datacenter.
  throw new Error(`${file.name}: ${reason} ${next.includes('datacenter file') ? BOTH_FILES : next}`);
};

const played = (story: unknown, datacenter: unknown, money?: StoryAmounts): PlayedStory => {
  const opened = openStory(story, datacenter, money);
  if (opened.ok) return opened.story;
  const [{ field, reason, next }, ...others] = opened.problems;
  const more = others.length > 0 ? ` (${formatQuantity(others.length, 'more problem')})` : '';
  throw new Error(`${field === '' ? '' : `${field}: `}${reason} ${next}${more}`);
};

export const loadStory = async (source: string | readonly File[]): Promise<OpenedStory> => {
  const files = await Promise.all(
    typeof source === 'string'
      ? ['story', 'datacenter'].map((name) => fetched(`./stories/${source}/${name}.json`))
      : source.map(jsonOf),
  );
  if (files.length !== 2 || files.filter(isStory).length !== 1)
    throw new Error('A story has two files: the story and its datacenter. Select both of them together.');
  const [story, datacenter] = [files.find(isStory), files.find((file) => !isStory(file))];
  return {
    story: played(story, datacenter),
    reelOf,
    withAmounts: (amounts) => played(story, datacenter, amounts),
  };
};
