import { useStore } from 'zustand';
import { usePlaybackControl } from '../../console/api-hooks/commands.ts';
import { SPEEDS, type Speed } from '../../simulation/protocol/frames.ts';
import { film } from '../../console/store/window/film.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { useReadOnly } from '../../console/store/selectors/rows.ts';
import type { Action } from '../../console/ui/menus/action.ts';
import { useStep } from './use-step.ts';

const speedText = (speed: Speed): string => (speed === 'max' ? 'Maximum' : `${speed}×`);

/** The controls of the clock, for the bottom bar and the menu. The id of a speed is its value. */
export const useClockActions = () => {
  const playing = useDatacenter(({ transport }) => transport.mode === 'playing');
  const chosen = useDatacenter(({ transport }) => transport.speed);
  const isPaced = useDatacenter(({ transport }) => transport.filmSpeed !== undefined);
  const isFilm = useStore(film, ({ mode }) => mode !== 'off') || isPaced;
  const disabled = useReadOnly();
  const { mutate } = usePlaybackControl();
  const step = useStep();
  const speeds = [...SPEEDS, 'film' as const].map((speed) => ({
    id: String(speed),
    label: speed === 'film' ? 'Film' : speedText(speed),
    checked: speed === (isFilm ? 'film' : chosen),
    oneOf: true,
    run: () => {
      film.setState(speed === 'film' ? { mode: 'on' } : { mode: 'off', isChosen: true });
      if (speed !== 'film' || chosen !== 1) mutate({ kind: 'speed', speed: speed === 'film' ? 1 : speed });
    },
  }));
  return {
    play: {
      id: 'play',
      label: playing ? 'Pause' : 'Play',
      icon: playing ? 'pause' : 'play',
      shortcut: 'Ctrl+Space',
      disabled,
      run: () => mutate({ kind: playing ? 'pause' : 'play' }),
    },
    step: {
      id: 'step',
      label: 'Step to the next event',
      icon: 'step',
      shortcut: 'Ctrl+.',
      disabled,
      run: step,
    },
    speed: { id: 'speed', label: 'Speed', icon: 'clock', disabled, items: speeds },
  } satisfies Record<string, Action>;
};
