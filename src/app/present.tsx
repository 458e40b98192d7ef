/** The presentation, with the stories that it can show. */
import { useState } from 'react';
import { TOPICS } from '../domain/learn/topics.ts';
import type { Scenario } from '../domain/scenario.ts';
import { recordWatched } from '../features/learn/progress-store.ts';
import { Presentation } from '../features/stage/presentation.tsx';
import type { PresentationProps } from '../features/stage/use-show.ts';
import type { Library } from '../features/stage/use-story.ts';
import { STORIES } from '../runs/story/catalog.ts';
import { loadLater } from '../ui/later.tsx';
import type { FilesLater } from './datacenters/files-later.ts';
import type { Opened } from './dialogs.tsx';
import { isFromLearn } from './learn/story-address.ts';

/** It brings the engine, which the stage does not need for the open datacenter. */
const storyFiles = () => import('./story-files.ts');
loadLater(storyFiles);

const open: Library['open'] = async (source) => (await storyFiles()).loadStory(source);

const NOT_KEPT = {
  ok: false,
  message:
    'This browser cannot store the open datacenter, so it was not replaced. Choose Play freely instead.',
} as const;

const stories = TOPICS.flatMap(({ title: topic, story = [] }) =>
  story.map((id) => ({ ...STORIES.find((one) => one.id === id)!, topic })),
);

const onWatched = (id: string) => recordWatched('story', id);

type PresentProps = Omit<PresentationProps, 'library'> & {
  files: FilesLater;
  onOpen: (dialog: Opened) => void;
};

export function Present({ files, onOpen, ...props }: PresentProps) {
  const [leadsToLearn] = useState(isFromLearn);
  const toLearn = () => {
    props.onClose();
    onOpen({ kind: 'learn' });
  };
  const toConsole = async (scenario: Scenario) => {
    const opened = await (await files()).openAtEnd(scenario).catch(() => NOT_KEPT);
    if (!opened.ok) throw new Error(opened.message);
  };
  return (
    <Presentation
      {...props}
      library={{ stories, open, toConsole, onWatched, onEnd: leadsToLearn ? toLearn : undefined }}
    />
  );
}
