/** The playback controls and time slider that all sides share. */
import type { KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import { useClockText } from '../../store/clock.ts';
import { PLAYER_SPEEDS, type Player } from '../../store/compare/comparison-player.ts';
import { Bar } from '../../ui/controls/bar.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { ToolButton } from '../../ui/controls/tool-button.tsx';

const DIRECTIONS: Partial<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
};
/** The minimum bar height as a fraction of the lane, so that one virtual machine among thousands is visible. */
const MIN_HEIGHT = 0.15;

function Lane({ down }: { down: readonly number[] }) {
  const max = Math.max(...down);
  const tops = down.map((count) => (count === 0 ? 1 : 1 - Math.max(MIN_HEIGHT, count / max)));
  return (
    <svg viewBox={`0 0 ${down.length} 1`} preserveAspectRatio="none" aria-hidden="true">
      <path d={`M0 1${tops.map((top) => `V${top}h1`).join('')}V1z`} />
      <path d={tops.map((top, i) => (top < 1 ? `M${i} ${top}h1` : '')).join('')} />
    </svg>
  );
}

type PlayerProps = {
  player: Player;
  /** The instant at which Play restarts once playback has reached the end. */
  againFrom: SimMs;
  isPair?: boolean;
};

const toggle = ({ player, againFrom }: PlayerProps) => {
  const { at, isPlaying } = player.clock.getState();
  player.set({ isPlaying: !isPlaying, at: at < player.until ? at : againFrom });
};

export function PlayControls(props: PlayerProps) {
  const { player, isPair } = props;
  const { at, isPlaying, speed, isPaced, progress, error } = useStore(player.clock);
  const clock = useClockText();
  if (error) throw error;
  const label = (isPlaying ? 'Pause' : 'Play') + (isPair ? ' both' : '');
  return (
    <div className="compare-play">
      <ToolButton
        iconOnly
        action={{ id: 'play', label, icon: isPlaying ? 'pause' : 'play', run: () => toggle(props) }}
      />
      <select
        aria-label="Speed"
        value={isPaced ? 'auto' : speed}
        onChange={({ target }) => {
          const chosen = PLAYER_SPEEDS.find((one) => one === Number(target.value));
          player.set({ speed: chosen ?? speed, isPaced: chosen === undefined });
        }}
      >
        {player.hasPace && <option value="auto">Auto</option>}
        {PLAYER_SPEEDS.map((one) => (
          <option key={one} value={one}>{`${one}×`}</option>
        ))}
      </select>
      {/* Reserves the width of a time with a date, so that the slider does not move under the pointer when the day changes. */}
      <div
        className="compare-time"
        style={{ minWidth: `${Math.max(clock(player.from).length, clock(player.until).length)}ch` }}
      >
        {clock(at)}
        {progress !== null && <Bar fraction={progress} tone="busy" label={`Going to ${clock(at)}`} />}
      </div>
    </div>
  );
}

export function TimeSlider(props: PlayerProps) {
  const { player, isPair } = props;
  const at = useStore(player.clock, (state) => state.at);
  const clock = useClockText();
  const onKeyDown = (event: KeyboardEvent) => {
    const direction = DIRECTIONS[event.key];
    if (direction) player.goTo(at + direction * (event.shiftKey ? 10 : 1) * SECOND);
    else if (event.key === ' ') toggle(props);
    else return;
    event.preventDefault();
  };
  return (
    <input
      type="range"
      aria-label={isPair ? 'Time on both sides' : 'Time'}
      aria-valuetext={clock(at)}
      min={player.from}
      max={player.until}
      value={at}
      onChange={({ target }) => player.goTo(Number(target.value))}
      onKeyDown={onKeyDown}
    />
  );
}

/** The clock of a single failure. Its lane shows when virtual machines were down. */
export function FailureClock({ down, ...props }: PlayerProps & { down: readonly number[] }) {
  return (
    <div className="compare-clock" role="group" aria-label="Clock">
      <PlayControls {...props} />
      <div className="compare-lanes">
        <Lane down={down} />
        <TimeSlider {...props} />
      </div>
      <Button onClick={() => props.player.goTo(props.player.until)}>Go to the end</Button>
    </div>
  );
}
