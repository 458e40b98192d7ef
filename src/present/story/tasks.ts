/** All that takes time in preparing a story, for a worker. */
import type { PlayedStory, PresenterMoney } from '../../simulation/domain/replay/story.ts';
import { continuityStory } from './continuity/write.ts';
import { stageDesign } from './decision/stage.ts';
import { packedStory, type StoryFiles } from './pack.ts';
import { datacenterFilesOf, openStory, readStory } from './open.ts';
import { createSeekableRun } from './seekable-run.ts';

/** The marks of each scenario, for which the page would otherwise play it to its end before it shows the start. */
const marksOf = ({ beats, money }: PlayedStory) => {
  const scenarios = beats.flatMap((beat) => [beat, ...beat.whatIfs]).map(({ scenario }) => scenario);
  return new Map([...new Set(scenarios)].map((one) => [one, createSeekableRun(one, money).marks]));
};

export const storyTasks = {
  /** Returns the names of the files that a story needs beside it. An unreadable story has none, and playing it reports why. */
  namesIn: (story: unknown): string[] => {
    const read = readStory(story);
    return read.ok
      ? datacenterFilesOf(read.story).filter((name) => !Object.hasOwn(read.story.files ?? {}, name))
      : [];
  },
  stageDesign,
  continuityStory,
  packed: packedStory,
  play: ({ story, datacenter, others }: StoryFiles, money: PresenterMoney, maxBeats: number) => {
    const opened = openStory(story, datacenter, money, others, maxBeats);
    return opened.ok ? { ...opened, marks: marksOf(opened.story) } : opened;
  },
};
