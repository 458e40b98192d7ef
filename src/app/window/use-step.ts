/** "Step to the next event", for the button and its shortcut. */
import { usePlaybackControl } from '../../console/api-hooks/commands.ts';
import { useNotify } from '../../console/ui/layout/notices.tsx';

/** Shows a notice if no event is due, because the unchanged clock would look like a broken button. */
export const useStep = (): (() => void) => {
  const playback = usePlaybackControl();
  const notify = useNotify();
  return () =>
    playback.mutate(
      { kind: 'step' },
      {
        onSuccess: ({ nothingDue }) => {
          if (nothingDue)
            notify({
              kind: 'info',
              title: 'No event is due',
              text: 'Nothing more will happen until you start an action or inject a fault.',
              about: 'now',
            });
        },
      },
    );
};
