/** All that takes time in preparing a story, for a worker. */
import type { PlayedStory, PresenterMoney } from '../../simulation/domain/replay/story.ts';
import { packedStory, type StoryFiles } from './pack.ts';
import { datacenterFilesOf, openByBeats, type OpenStoryResult, readStory } from './open.ts';
import { createSeekableRun } from './seekable-run.ts';
import { decisionStory } from './decision/write.ts';

/** The marks of each scenario, for which the page would otherwise play it to its end before it shows the start. */
const marksOf = ({ beats, money }: PlayedStory) => {
  const scenarios = beats.flatMap((beat) => [beat, ...beat.whatIfs]).map(({ scenario }) => scenario);
  return new Map([...new Set(scenarios)].map((one) => [one, createSeekableRun(one, money).marks]));
};

const withMarks = (opened: OpenStoryResult) => ({ ...opened, marks: marksOf(opened.story) });

export type MarkedStory = ReturnType<typeof withMarks>;

/** The page builds a run for each part, and no beat is over sooner. */
const PART_EVERY_MS = 700;

export const storyTasks = {
  /** Returns the names of the files that a story needs beside it. An unreadable story has none, and playing it reports why. */
  namesIn: (story: unknown): string[] => {
    const read = readStory(story);
    return read.ok
      ? datacenterFilesOf(read.story).filter((name) => !Object.hasOwn(read.story.files ?? {}, name))
      : [];
  },
  decisionStory,
  packed: packedStory,
  /** Yields the story as far as it is played: after its first beat, and then from time to time. */
  *play({ story, datacenter, others }: StoryFiles, money: PresenterMoney) {
    const beats = openByBeats(story, datacenter, money, others);
    for (let dueAt = 0; ;) {
      const step = beats.next();
      if (step.done) return step.value.ok ? withMarks(step.value) : step.value;
      const part = performance.now() >= dueAt && step.value();
      if (!part || !part.ok) continue;
      yield withMarks(part);
      dueAt = performance.now() + PART_EVERY_MS;
    }
  },
};
