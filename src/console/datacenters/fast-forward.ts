/** Plays an incident in real time while the cluster decides, and then faster while guests boot. */
import type { ReportPeriod } from '../../simulation/domain/outages/report.ts';
import { SECOND } from '../../simulation/domain/units.ts';
import type { Speed } from '../../simulation/protocol/frames.ts';
import type { DatacenterStore } from '../store/datacenter-store.ts';

const DECIDING_MS = 12 * SECOND;
const FAST = 20;

type Incident = ReportPeriod & { run: number; fast?: Speed };

/** Takes effect once the run plays at 1×. Stops at the end of the period, or as soon as the user takes over the clock. */
export const fastForward = (
  store: DatacenterStore,
  { run, from, to, fast = FAST }: Incident,
  setSpeed: (speed: Speed) => void,
): void => {
  let startedIn: number | undefined;
  let wanted: Speed = 1;
  const stop = store.subscribe((state, before) => {
    const { datacenter, transport, at, epoch } = state;
    const { mode, speed } = transport;
    const isPlaying = datacenter?.run === run && mode === 'playing';
    if (isPlaying && speed === 1) startedIn ??= epoch;
    if (startedIn === undefined) return;
    if (!isPlaying || epoch !== startedIn || (speed !== wanted && speed !== before.transport.speed))
      return stop();
    const hasEnded = at >= to;
    const next = at >= from + DECIDING_MS && !hasEnded ? fast : 1;
    if (next !== wanted) setSpeed((wanted = next));
    if (hasEnded) stop();
  });
};
