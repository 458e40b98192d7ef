/** The presentation, with the stories that it can show. */
import type { Scenario } from '../domain/scenario.ts';
import { Presentation } from '../features/stage/presentation.tsx';
import type { PresentationProps } from '../features/stage/use-show.ts';
import type { Library } from '../features/stage/use-story.ts';
import { STORIES } from '../runs/story/catalog.ts';
import { loadLater } from '../ui/later.tsx';
import type { FilesLater } from './datacenters/files-later.ts';

/** It brings the engine, which the stage does not need for the open datacenter. */
const storyFiles = () => import('./story-files.ts');
loadLater(storyFiles);

const open: Library['open'] = async (source) => (await storyFiles()).loadStory(source);

const NOT_KEPT = {
  ok: false,
  message:
    'This browser cannot store the open datacenter, so it was not replaced. Choose Play freely instead.',
} as const;

export function Present({ files, ...props }: Omit<PresentationProps, 'library'> & { files: FilesLater }) {
  const toConsole = async (scenario: Scenario) => {
    const opened = await (await files()).openAtEnd(scenario).catch(() => NOT_KEPT);
    if (!opened.ok) throw new Error(opened.message);
  };
  return <Presentation {...props} library={{ stories: STORIES, open, toConsole }} />;
}
