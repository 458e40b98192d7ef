import { ProgressBar } from '../../console/ui/controls/progress-bar.tsx';
import { CommandButtons } from './command-buttons.tsx';
import type { PresenterCommand } from './use-commands.ts';
import type { StoryProgress } from './use-story.ts';

export const PREPARING = 'Preparing the story…';

/** Replaces the stage until a story can be shown, so that no figure of the previous one stays. */
export function Preparing({ leave, progress }: { leave: PresenterCommand; progress: StoryProgress | null }) {
  return (
    <div className="stage stage-preparing" aria-busy>
      <h1>{PREPARING}</h1>
      {progress && <ProgressBar {...progress} label="Progress of the story" />}
      <CommandButtons commands={[progress ? { ...leave, label: 'Cancel' } : { ...leave, short: 'Leave' }]} />
    </div>
  );
}
