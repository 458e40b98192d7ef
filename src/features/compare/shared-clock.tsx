/** The one clock of both sides, over a lane for each that shows when virtual machines were down. */
import type { KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { SIDES, type Comparison } from '../../domain/comparison.ts';
import { SECOND } from '../../domain/units.ts';
import { useClockText } from '../../store/clock.ts';
import { PLAYER_SPEEDS, type Player } from '../../store/comparison-player.ts';
import { Bar } from '../../ui/bar.tsx';
import { Button } from '../../ui/button.tsx';
import { SIDE_NAMES } from './side.tsx';

const DIRECTIONS: Partial<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
};
/** Of the height of a lane, so that one virtual machine among thousands can be seen. */
const LEAST_HEIGHT = 0.15;

function Lane({ down, most }: { down: readonly number[]; most: number }) {
  const tops = down.map((count) => (count === 0 ? 1 : 1 - Math.max(LEAST_HEIGHT, count / most)));
  return (
    <svg viewBox={`0 0 ${down.length} 1`} preserveAspectRatio="none" aria-hidden="true">
      <path d={`M0 1${tops.map((top) => `V${top}h1`).join('')}V1z`} />
      <path d={tops.map((top, i) => (top < 1 ? `M${i} ${top}h1` : '')).join('')} />
    </svg>
  );
}

export function SharedClock({ comparison, player }: { comparison: Comparison; player: Player }) {
  const { at, isPlaying, speed, progress, error } = useStore(player.clock);
  const clock = useClockText();
  if (error) throw error;
  const { until, differsFrom, left, right } = comparison;
  const most = Math.max(...left.down, ...right.down);
  const toggle = () => player.set({ isPlaying: !isPlaying, at: at < until ? at : (differsFrom ?? 0) });
  const onKeyDown = (event: KeyboardEvent) => {
    const direction = DIRECTIONS[event.key];
    if (direction) player.goTo(at + direction * (event.shiftKey ? 10 : 1) * SECOND);
    else if (event.key === ' ') toggle();
    else return;
    event.preventDefault();
  };
  return (
    <div className="compare-clock" role="group" aria-label="Shared clock">
      <Button look="primary" icon={isPlaying ? 'pause' : 'play'} onClick={toggle}>
        {isPlaying ? 'Pause both' : 'Play both'}
      </Button>
      <select
        aria-label="Speed"
        value={speed}
        onChange={({ target }) => player.set({ speed: PLAYER_SPEEDS[target.selectedIndex] })}
      >
        {PLAYER_SPEEDS.map((one) => (
          <option key={one} value={one}>{`${one}×`}</option>
        ))}
      </select>
      <div className="compare-lane-names" aria-hidden="true">
        {SIDES.map((side) => (
          <div key={side}>{SIDE_NAMES[side]}</div>
        ))}
      </div>
      <div className="compare-lanes">
        <Lane down={left.down} most={most} />
        <Lane down={right.down} most={most} />
        <input
          type="range"
          aria-label="Time on both sides"
          aria-valuetext={clock(at)}
          min={0}
          max={until}
          value={at}
          onChange={({ target }) => player.goTo(Number(target.value))}
          onKeyDown={onKeyDown}
        />
      </div>
      {/* Times of other days have a date, which must not move the lanes under the pointer. */}
      <div
        className="compare-time"
        style={{ minWidth: `${Math.max(clock(0).length, clock(until).length)}ch` }}
      >
        {clock(at)}
        {progress !== null && <Bar fraction={progress} tone="busy" label={`Going to ${clock(at)}`} />}
      </div>
      {differsFrom !== null && (
        <Button onClick={() => player.goTo(differsFrom)}>Go to first difference</Button>
      )}
    </div>
  );
}
