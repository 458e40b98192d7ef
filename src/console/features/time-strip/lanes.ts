import type {
  BranchInfo,
  TimelineLane,
  TimelineOutline,
  DownInterval,
} from '../../../simulation/domain/replay/timeline.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { formatCount, formatDuration } from '../../../lib/format/format.ts';
import { roundStep } from './scale.ts';
import { presentPositionOf } from './use-outline.ts';

export type BranchLane = TimelineLane & BranchInfo & { isCurrent: boolean };

const QUIET = { end: 0, failures: [], planned: [], outageMs: 0, listedFrom: 0, exactFrom: 0 };

/** Extends a lane to `now`. The outline is reloaded only after events, so outages that were ongoing then still are. */
const until = (lane: TimelineLane, now: SimMs): TimelineLane => {
  const lasting = (all: readonly DownInterval[]) =>
    all
      .filter(({ from }) => from <= now)
      .map((one) => (one.to >= Math.min(lane.end, now) ? { ...one, to: now } : one));
  return {
    ...lane,
    end: now,
    failures: lasting(lane.failures),
    planned: lasting(lane.planned),
  };
};

/**
 * Rounds a time down by less than a pixel of the closed strip, or to the second, so that most frames cause no
 * re-render.
 */
const coarse = (now: SimMs): SimMs => now - (now % roundStep(now / 2_000));

/** Returns a lane for each branch, which is empty until the outline includes the branch. */
export const useLanes = (outline: TimelineOutline | undefined, isExact = true): BranchLane[] => {
  const current = useDatacenter((state) => state.branch);
  // No rounding while paused, because it would hide the actions of this instant, and Undo with them.
  const now = useDatacenter((state) =>
    isExact || state.transport.mode === 'paused'
      ? presentPositionOf(state)
      : coarse(presentPositionOf(state)),
  );
  return useDatacenter((state) => state.branches).map((info) => {
    const lane = outline?.lanes.find(({ branch }) => branch === info.id) ?? { ...QUIET, branch: info.id };
    return { ...(info.id === current ? until(lane, now) : lane), ...info, isCurrent: info.id === current };
  });
};

/**
 * Describes the elapsed time during which something was down; Compare sums the virtual machines' downtime instead.
 * Branches differ in length, so an ongoing outage gets no duration.
 */
export const laneResultText = ({ outageMs, listedFrom, stillDown }: TimelineLane): string => {
  if (stillDown) return `${formatCount(stillDown)} still down`;
  if (outageMs === 0) return 'No unplanned outage';
  return `${listedFrom > 0 ? 'Over ' : ''}${formatDuration(outageMs)} of outage`;
};
