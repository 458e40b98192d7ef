/** The verdict of the votes, and the tally of each side of a split. */
import { formatQuantity } from '../../../lib/format/format.ts';
import type { ClusterHealth } from '../../../console/store/selectors/clusters/cluster-health.ts';
import { centerOf } from '../../../console/view-models/layout/geometry.ts';
import { picturePartOf, TONES } from '../../../console/view-models/picture/part-state.ts';
import type { SidePart } from '../../../console/view-models/picture/quorum-parts.ts';
import { looseSidesOf } from './host-areas.ts';
import type { StageLabel } from './marks.ts';
import { cellOf, isAboutHeartbeats, type PlacedPanel } from './panel.ts';
import type { StageServer } from './servers.ts';

/** With `hasShrunk`, the cluster no longer counts its dead nodes. "3 of 3 votes" would then read as if none had failed. */
const verdictsOf = ({ stop, deciding, votes, total, need }: ClusterHealth, hasShrunk: boolean): string[] => {
  const count = hasShrunk
    ? `${formatQuantity(votes, 'vote')} left`
    : `${votes} of ${formatQuantity(total, 'vote')}`;
  if (stop !== null && votes >= need) return [`${stop}: ${count}`, stop];
  if (deciding)
    return [deciding === 'regroup' ? `Voting: ${need} votes needed` : 'Asking the witness', 'Voting'];
  const state = stop === 'Starting' ? stop : 'Stopped';
  return [`${stop === null ? '' : `${state}: `}${count}, ${need} needed`, count];
};

export const tallyOf = (side: SidePart, { rooms, votes, view }: PlacedPanel): string[] => {
  const others = rooms.filter((room) => room.side && room.side !== side);
  if (isAboutHeartbeats(view) && votes?.up && others.length === 1 && others[0].label !== '')
    return [`No heartbeat from ${others[0].label}`, 'No heartbeat'];
  const count = `${side.votes} of ${formatQuantity(side.total, 'vote')}`;
  const stopped = side.votes < side.need ? 'no majority' : 'stopped';
  const result = side.state === 'fine' ? 'majority' : side.state === 'atRisk' ? 'forced' : stopped;
  return [`${count}: ${result}`, count, `${side.votes} of ${side.total}`];
};

export const toneOfSide = ({ state }: SidePart) => (state === 'fine' ? 'good' : TONES[state]);

/** Returns the labels for the quiet line. A side that is a room has its tally beside the room's name instead. */
export const voteLabels = (panel: PlacedPanel, servers: readonly StageServer[]): StageLabel[] => {
  const { votes, rooms, plan } = panel;
  const tallies = looseSidesOf(panel).map((side) => ({
    part: side,
    tone: toneOfSide(side),
    texts: tallyOf(side, panel),
    x: centerOf(cellOf(panel, side.hosts[0])?.box ?? plan.lanes[0]),
  }));
  if (!votes || tallies.length > 0 || rooms.some(({ side }) => side)) return tallies;
  const part = picturePartOf(votes.id, 'cluster', 'Cluster', {
    state: votes.up ? 'fine' : 'halted',
    word: '',
  });
  const hasShrunk = votes.votes === votes.total && servers.some(({ isOff }) => isOff);
  const lane = plan.lanes.find((_, i) => rooms[i].site?.state !== 'failed') ?? plan.lanes[0];
  return [{ part, tone: TONES[part.state], texts: verdictsOf(votes, hasShrunk), x: centerOf(lane) }];
};
