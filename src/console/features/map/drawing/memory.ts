/** Finds the machines and disks between which memory moves, and labels the steps of quick migrations in their array. */
import { formatQuantity } from '../../../../lib/format/format.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import type { PlacedTransfer, TransferEnd } from '../../../view-models/flow/memory-marks.ts';
import { overlaps } from '../../../view-models/layout/geometry.ts';
import { dockOf, type ArrayBox, type HostBox } from '../../../view-models/layout/layout.ts';
import { picturePartOf } from '../../../view-models/picture/part-state.ts';
import { rateText, type MemoryTransfer } from '../../../view-models/picture/transfers.ts';
import type { Drawn } from './drawn.ts';
import type { DrawnHost } from './hosts.ts';
import { partLabelOf, type Label } from './labels.ts';

/** Returns the transfers to draw. A disk that several machines share stays where it is while one of them uses it. */
const transfersOn = (hosts: readonly DrawnHost[]): MemoryTransfer[] => {
  const all = hosts.flatMap(({ row }) =>
    row.tiles.flatMap((tile) => (tile.kind === 'tile' && tile.transfer) || []),
  );
  const isUsed = (id: string) => all.some(({ lun, step }) => lun === id && step !== 'handover');
  return all.filter(({ step, movesDisk, lun }) => step !== 'handover' || !movesDisk || !isUsed(lun));
};

/** A pool in two sites has a belt in each. */
const isBeltOfOthers = (array: ArrayBox, host: HostBox): boolean =>
  array.isBelt === true && !overlaps(array, host);

const endOf = (transfer: MemoryTransfer, id: string, { hosts, arrays }: Drawn): TransferEnd | undefined => {
  const host = hosts.find(({ box }) => box.id === id);
  if (!host) return undefined;
  const { box, seats } = host;
  const seat = seats.find(
    ({ occupant, sharers, isSquare }) =>
      !isSquare && [occupant, ...sharers].some(({ tile }) => tile.id === transfer.vm),
  );
  const array = arrays.find((one) => one.box.id === transfer.array && !isBeltOfOthers(one.box, box));
  const placed = array?.disks.find(({ disk }) => disk.id === transfer.lun);
  const isElsewhere = transfer.movesDisk && placed?.disk.host !== id;
  return {
    host: box,
    seat,
    others: [
      ...seats.filter((other) => other !== seat),
      ...hosts.flatMap((other) => (other === host ? [] : other.box)),
      ...(box.pool ? [box.pool] : []),
    ],
    array: array?.box,
    disk: placed && isElsewhere ? { ...placed, x: dockOf(box) - placed.w / 2 } : placed,
  };
};

/** Of the machines that take the same way, the last one stands for all. */
export const transfersIn = (drawn: Drawn): PlacedTransfer[] => {
  const routes = Map.groupBy(
    transfersOn(drawn.hosts),
    ({ way, lun, from, to, step }) => `${way === 'quick' && lun} ${from} ${to} ${step}`,
  );
  return Array.from(routes.values(), (same) => {
    const transfer = same.at(-1)!;
    return { transfer, from: endOf(transfer, transfer.from, drawn), to: endOf(transfer, transfer.to, drawn) };
  });
};

/** Returns the texts for transfers that are in the same step at the same host, the longest first. */
const textsOf = (same: readonly MemoryTransfer[], host: string): string[] => {
  const [{ step, movesDisk, lunName }] = same;
  if (step !== 'handover') {
    const title = step === 'down' ? 'Memory to disk' : 'Memory from disk';
    return [title + rateText(sumOf(same, ({ rateMBs }) => rateMBs)), title];
  }
  if (!movesDisk) return [`Memory waits on ${lunName} for ${host}`, 'Memory on disk'];
  const disks = new Set(same.map(({ lun }) => lun)).size;
  const counted = `${formatQuantity(disks, 'disk')} to ${host}`;
  return disks > 1 ? [counted] : [`${lunName} to ${host}`, `Disk to ${host}`];
};

/** Returns a label for each step that takes place at a host, with the rate of all its machines together. */
export const memoryLabels = (box: ArrayBox, hosts: readonly DrawnHost[]): Label[] => {
  const hostOf = ({ step, from, to }: MemoryTransfer) =>
    hosts.find(({ row }) => row.id === (step === 'down' ? from : to));
  const own = transfersOn(hosts).filter((one) => one.way === 'quick' && one.array === box.id && hostOf(one));
  const steps = Map.groupBy(
    own,
    (one) => `${hostOf(one)!.row.id}.${one.step}${one.movesDisk ? '' : one.lun}`,
  );
  return Array.from(steps).flatMap(([id, same]) => {
    const { row, box: host } = hostOf(same[0])!;
    if (isBeltOfOthers(box, host)) return [];
    const texts = textsOf(same, row.name);
    const condition = { state: 'moving', word: '' } as const;
    const near = dockOf(host);
    const [{ lun, lunName, movesDisk, isLunShared }] = same;
    if (same.length > 1 || isLunShared || !movesDisk)
      return partLabelOf(picturePartOf(id, 'link', texts[0], condition), { texts, near, use: 'note' });
    // The step of a single disk is the label of that disk.
    const part = picturePartOf(lun, 'lun', lunName, { ...condition, word: texts[0] });
    return partLabelOf(part, { texts, near, use: box.disks ? 'echo' : undefined });
  });
};
