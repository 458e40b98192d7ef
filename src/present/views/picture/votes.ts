/** The verdict of the votes, and the tally of each side of a split. */
import type { Label } from '../../../console/features/map/drawing/labels.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import {
  type ClusterHealth,
  clusterHealthIn,
} from '../../../console/store/selectors/clusters/cluster-health.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import type { SidePart } from '../../../console/view-models/picture/quorum-parts.ts';
import type { StageFrame } from './framing.ts';
import type { PictureParts } from '../../../console/view-models/picture/parts.ts';
import type { Audience } from './audience.ts';
import { hasLostFiles } from '../../../console/store/selectors/storage/shown-stores.ts';
import { isAboutVotes, isPlain, isAboutHeartbeats } from './view.ts';
import { picturePartOf } from '../../../console/view-models/picture/part-state.ts';

/** A label for the lane below some hosts. */
export type StageNote = Label & { hosts: readonly HostId[] };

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

const tallyOf = (side: SidePart): StageNote => {
  const count = `${side.votes} of ${formatQuantity(side.total, 'vote')}`;
  const stopped = side.votes < side.need ? 'no majority' : 'stopped';
  const result = side.state === 'fine' ? 'majority' : side.state === 'atRisk' ? 'forced' : stopped;
  const texts = [`${count}: ${result}`, count, `${side.votes} of ${side.total}`];
  return { part: side, texts, hosts: side.hosts, ...(side.state === 'fine' && { tone: 'good' }) };
};

/** Returns the health of a cluster while its votes explain what is happening, and otherwise null. */
export const votingIn = (
  { cluster }: StageFrame,
  { sides }: PictureParts,
  { state, view }: Audience,
): ClusterHealth | null => {
  const health = clusterHealthIn(state).find(({ id }) => id === cluster);
  if (!health) return null;
  const isDecided = health.up && !(view.isLive && health.deciding) && sides.length === 0;
  const isWrecked = state.tables.disasters.size > 0 && hasLostFiles(state);
  return isAboutVotes(view) || !(isPlain(view) || isDecided || isWrecked) ? health : null;
};

/** With more sides, there is no room for their votes. Each host then shows what it has lost. */
export const MAX_SIDES = 4;

export const voteNotesOf = (
  frame: StageFrame,
  { sides, rooms }: PictureParts,
  health: ClusterHealth,
  { state, view }: Audience,
): StageNote[] => {
  const roomOf = (side: SidePart) =>
    frame.rooms.find(({ hosts }) => hosts.includes(state.tables.hosts.get(side.hosts[0])!.name))?.label;
  if (sides.length === 2 && isAboutHeartbeats(view) && health.up && sides.every(roomOf))
    return sides.map((part, i) => ({
      part,
      hosts: part.hosts,
      tone: 'warning',
      texts: [`No heartbeat from ${roomOf(sides[1 - i])}`, 'No heartbeat'],
    }));
  if (sides.length > 0 && sides.length <= MAX_SIDES) return sides.map(tallyOf);
  const part = picturePartOf(`${health.id}.votes`, 'cluster', 'Cluster', {
    state: health.up ? 'fine' : 'halted',
    word: '',
  });
  const hasShrunk = health.votes === health.total && health.members < health.nodes;
  const hosts = rooms.find((site) => site.state === 'fine' && site.hosts.length > 0)?.hosts ?? frame.hosts;
  return [{ part, hosts, texts: verdictsOf(health, hasShrunk), use: 'note' }];
};
