/**
 * Shows what a command is waiting for. If the simulation is paused or the window shows the past, it says so and offers
 * a button to continue.
 */
import { useStore } from 'zustand';
import { usePlaybackControl } from '../../console/api-hooks/commands.ts';
import { useGoToTime } from '../../console/api-hooks/timeline.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { Button } from '../../console/ui/controls/button.tsx';
import type { Prompt } from './prompt.ts';

export function Progress({ prompt, onResumed }: { prompt: Prompt; onResumed: () => void }) {
  const waiting = useStore(prompt.state, (state) => state.waiting);
  const isPaused = useDatacenter(({ transport }) => transport.mode !== 'playing');
  const isPast = useDatacenter(({ past }) => past !== null);
  const transport = usePlaybackControl();
  const goToTime = useGoToTime();
  const isHeld = waiting !== null && (isPast || isPaused);
  const resume = () => {
    if (isPast) void goToTime('live');
    else transport.mutate({ kind: 'play' });
    onResumed();
  };
  return (
    <div className="powershell-progress" data-held={isHeld || undefined}>
      <span role="status">
        {waiting !== null && `Waiting for ${waiting}. `}
        {isPast ? 'This window shows the past.' : isHeld && 'The simulation is paused.'}
      </span>
      {isHeld && (
        <Button look="primary" onClick={resume}>
          {isPast ? 'Back to now' : 'Play the simulation'}
        </Button>
      )}
    </div>
  );
}
