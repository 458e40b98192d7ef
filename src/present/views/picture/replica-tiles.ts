/**
 * Tiles for the replicas that a host stores. Replicas use no memory while off, so all have the same size and go into
 * the free space.
 */
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { replicaClockOf, logAt } from '../../../simulation/domain/replica/log.ts';
import { timeText } from '../../../simulation/domain/text/clock-text.ts';
import { DAY } from '../../../simulation/domain/units.ts';
import type { Box } from '../../../console/view-models/layout/geometry.ts';
import { firstThatFits, textWidth } from './geometry.ts';
import { titlesOf } from './machines.ts';
import { HEIGHT, PADDING } from './named-tiles.ts';
import type { StagePanel } from './panel.ts';

export type ReplicaTile = { vm: Vm; rect: Box; title: string; detail: string; isTall: boolean };

const GAP = 0.5;

/**
 * Describes a replica by the time of its last copy, which is what a failover would restore, whatever the health of the
 * replication.
 */
const detailsOf = ({ replica }: Vm, { state }: StagePanel): string[] => {
  const { startsAt } = state.datacenter!;
  const { lastCopyAt } = logAt(replica!, replicaClockOf(startsAt), state.at);
  if (lastCopyAt === null) return ['Replica, no copy yet', 'No copy yet', 'Empty'];
  const days = Math.floor((state.at - lastCopyAt) / DAY);
  if (days > 0) return [`Replica ${days} d old, off`, `Copy ${days} d old`];
  const time = timeText(startsAt, lastCopyAt).slice(0, 5);
  return [`Replica from ${time}, off`, `Replica from ${time}`, `Copy of ${time}`];
};

/** Returns no tiles if any text does not fit or any copy is a former primary. The host then shows a note instead. */
export const replicaTilesOf = (vms: readonly Vm[], room: Box, panel: StagePanel): ReplicaTile[] => {
  const h = Math.min(HEIGHT.twoLines + 1, (room.h - GAP) / vms.length - GAP);
  if (h < HEIGHT.oneLine || vms.some(({ replica }) => replica!.mode !== 'Primary')) return [];
  const [w, isTall] = [room.w - 2 * GAP, h >= HEIGHT.twoLines];
  const tiles = vms.map((vm, i) => {
    const title = firstThatFits(titlesOf(vm, panel.state), w - PADDING);
    const detail = firstThatFits(detailsOf(vm, panel), w - PADDING - (isTall ? 0 : textWidth(title) + 1));
    return { vm, title, detail, isTall, rect: { x: room.x + GAP, y: room.y + GAP + i * (h + GAP), w, h } };
  });
  return tiles.every(({ title, detail }) => title && detail) ? tiles : [];
};
