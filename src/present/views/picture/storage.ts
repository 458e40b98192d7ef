/** The paths from the hosts to storage, the arrays, and each disk below its owner. */
import { diskResourcesOf, pictureLunRowOf } from '../../../console/view-models/picture/luns.ts';
import {
  movingCondition,
  recordIdOf,
  type PicturePart,
  type PartState,
} from '../../../console/view-models/picture/part-state.ts';
import { copiesByHost } from '../../../console/view-models/picture/replicas.ts';
import {
  bottomOf,
  centerOf,
  divide,
  rightOf,
  spreadApart,
  type Box,
} from '../../../console/view-models/layout/geometry.ts';
import type { ArrayPart, PathsPart } from '../../../console/view-models/picture/storage-parts.ts';
import { lookUpId } from '../../../console/view-models/picture/topology.ts';
import type { Lun } from '../../../simulation/domain/records/hardware.ts';
import { sum } from '../../../lib/format/numbers.ts';
import { DAMAGE_CAUSES, isPartSlow, type DrawnCause } from './causes.ts';
import { wayDown, type DiskArea } from './floor-plan.ts';
import { passes } from './geometry.ts';
import type { StageMachine } from './machines.ts';
import { stageLabelOf, wireOf, type StageLabel, type Wire } from './marks.ts';
import { isForStorage, switchLabels } from './network.ts';
import { cellOf, isBare, hostLaneOf, type PlacedPanel } from './panel.ts';
import { inServers, type VolumeCopies } from './pool.ts';

export type StageDisk = Box & {
  part: PicturePart;
  /** Empty for a disk that is drawn as a glyph only. */
  titles: string[];
  owner: string;
  /** The fraction of the migrating memory that is on the disk. */
  level: number;
  hasVote: boolean | null;
  cause?: DrawnCause | undefined;
};
export type ArrayBox = {
  array: ArrayPart;
  rect: Box;
  label: Box;
  /** The room for the disks. */
  area: Box;
  disks: StageDisk[];
  isShared: boolean;
  cause: DrawnCause | undefined;
} & Partial<VolumeCopies>;

const DISK = { named: 30, witness: 13, quiet: 2.6, min: 8, gap: 0.5, margin: 0.7 };
const MAX_PATHS = 2;
/** An audience that is not technical does not know "No quorum". */
const PLAIN_WORDS: Partial<Record<PartState, string>> = { failed: 'Unusable' };

const titlesOf = ({ name, witness }: Lun, users: readonly StageMachine[]): string[] => {
  if (witness) return ['Witness disk', 'Witness', 'W'];
  if (users.length === 1)
    return [...users[0].titles.map((title) => `${title} disk`), users[0].titles.at(-1)!];
  return users.length === 0
    ? [name, 'Disk']
    : [`One disk for ${users.length} machines`, `Disk for ${users.length}`, 'Disk'];
};

const isNamed = ({ view: { camera }, machines }: PlacedPanel, users: readonly StageMachine[]): boolean =>
  camera.detail === 'disks' &&
  (machines.some(({ isForward }) => isForward) ? users.some(({ isForward }) => isForward) : users.length > 0);

const diskOf = (
  lun: Lun,
  row: PicturePart,
  users: readonly StageMachine[],
  panel: PlacedPanel,
  area: Box,
): StageDisk => {
  const { parts, votes, state } = panel;
  const witness = parts.witness?.id === lun.id ? parts.witness : null;
  const transfers = users.flatMap(({ transfer }) => (transfer?.way === 'quick' ? transfer : []));
  const part =
    witness ??
    (transfers.length > 0 && row.state !== 'failed'
      ? { ...row, ...movingCondition(transfers[0].text) }
      : row);
  const isForward =
    part.isForward ||
    transfers.length > 0 ||
    (witness ? votes !== null || panel.view.isLive : isNamed(panel, users));
  const owner = lun.reservedBy ?? lun.mountedOn;
  const handover = transfers.find(({ step }) => step === 'handover');
  const below = (
    owner ? [owner] : handover ? [handover.from, handover.to] : users.slice(0, 1).map(({ host }) => host)
  ).flatMap((id) => cellOf(panel, id)?.box ?? []);
  return {
    x: below.length === 0 ? centerOf(area) : sum(below.map(centerOf)) / below.length,
    y: area.y,
    w: Math.min(area.w, ...below.map(({ w }) => w)),
    h: area.h,
    part,
    titles: isForward ? titlesOf(lun, users) : [],
    owner: (owner && state.tables.hosts.get(owner)?.name) ?? '',
    level: sum(transfers.map(({ inLun }) => inLun)) / Math.max(1, transfers.length),
    hasVote: witness && votes ? witness.votes || parts.sides.some(({ hasWitness }) => hasWitness) : null,
  };
};

/**
 * Lines up the disks of an array. Disks with the same center share their owner's width. Unnamed disks are dropped in
 * favor of named ones, but not for a witness that is named only so that it can be found and clicked.
 */
const linedUp = (all: readonly StageDisk[], bounds: Box): StageDisk[] => {
  const named = all
    .filter(({ titles }) => titles.length > 0)
    .slice(0, Math.floor(bounds.w / (DISK.min + DISK.gap)));
  const isCalm = named.every(
    ({ part, hasVote }) => part.kind === 'witness' && !part.isForward && hasVote === null,
  );
  const calmWidth = ({ titles }: StageDisk) => (titles.length > 0 ? DISK.witness : DISK.quiet);
  const hasRoom = isCalm && sum(all.map((disk) => calmWidth(disk) + DISK.gap)) <= bounds.w;
  const sized = [...Map.groupBy(hasRoom ? all : named, ({ x }) => x)].flatMap(([middle, group]) => {
    const share = Math.max(DISK.min, (group[0].w - 2 * DISK.margin) / group.length - DISK.gap);
    const widths = group.map((disk) =>
      hasRoom ? calmWidth(disk) : Math.min(DISK.named, share, bounds.w / named.length - DISK.gap),
    );
    const length = sum(widths) + DISK.gap * (group.length - 1);
    return divide({ x: middle - length / 2, w: length }, widths, DISK.gap).map((span, i) => ({
      ...group[i],
      ...span,
    }));
  });
  return spreadApart(sized, bounds, DISK.gap);
};

export const arrayBoxesOf = (panel: PlacedPanel): ArrayBox[] => {
  const {
    parts,
    machines,
    cluster,
    state: { tables },
  } = panel;
  const resources = diskResourcesOf(tables, cluster);
  const users = Map.groupBy(
    machines.flatMap((one) => one.vm.luns.map((lun) => ({ lun, one }))),
    ({ lun }) => lun,
  );
  const copies = copiesByHost(tables);
  const ofReplicas = panel.hosts
    .flatMap((id) => copies.get(id) ?? [])
    .flatMap((vm) => vm.replica!.machine.luns);
  const ids = new Set([
    ...users.keys(),
    ...resources.keys(),
    ...ofReplicas,
    ...parts.luns.map(({ id }) => id),
  ]);
  const luns = [...ids].flatMap((id) => tables.luns.get(id) ?? []);
  const { camera, isLive } = panel.view;
  return panel.plan.shelves.map(({ id, rect, label, disks: area }: DiskArea) => {
    const whole = parts.arrays.find((one) => one.id === id)!;
    const { damage } = tables.arrays.get(whole.id)!;
    const controllers = whole.controllers.filter(({ state }) => isLive || state !== 'fine');
    const array = {
      ...whole,
      controllers,
      word: isBare(panel.view) && !damage ? (PLAIN_WORDS[whole.state] ?? whole.word) : whole.word,
    };
    const common = {
      array,
      rect,
      label,
      area,
      cause: damage ? DAMAGE_CAUSES[damage] : isPartSlow(id, panel.state) ? ('slow' as const) : undefined,
    };
    if (array.pool) return { ...common, ...inServers(array, rect, panel), isShared: true };
    const disks = luns
      .filter(
        (lun) =>
          lun.array === id && (!camera.isPlain || camera.detail === 'disks' || (lun.witness && panel.votes)),
      )
      .map((lun) =>
        diskOf(
          lun,
          pictureLunRowOf(lun, resources.get(lun.id), tables),
          users.get(lun.id)?.map(({ one }) => one) ?? [],
          panel,
          area,
        ),
      )
      // A story draws only the disks that it speaks of.
      .filter(({ titles }) => titles.length > 0 || isLive || camera.detail === 'disks');
    // In the row of its name, an array that has failed needs the width to say so.
    const hasRoom = area.y + area.h < label.y + 1 || array.state !== 'failed';
    return { ...common, disks: hasRoom ? linedUp(disks, area) : [], isShared: panel.hosts.length > 1 };
  });
};

/** The distance between two paths, and from a label: the default, and where space is short. */
const PATH_GAPS = [1.6, 0.8];

/**
 * Paths leave a host near its left edge, so that its middle is free for its cable and for arrows. They step aside for a
 * label. If labels cover the whole host, a lost path ends above them, and an intact one is left out.
 */
const pathWires = (paths: PathsPart, panel: PlacedPanel, chips: readonly Box[]): Wire[] => {
  const cell = cellOf(panel, paths.host)!;
  const { box } = cell;
  const [count, lane] = [Math.min(MAX_PATHS, paths.of), hostLaneOf(panel, paths.host)];
  const routesAt = ({ x, gap }: { x: number; gap: number }, y = bottomOf(lane)) =>
    Array.from({ length: count }, (_, i) => wayDown(cell, y, x + gap * i));
  const preferred = { x: box.x + Math.min(5, box.w / 6), gap: PATH_GAPS[0] };
  const coverOf = (place: typeof preferred) =>
    chips.find((chip) => routesAt(place).some((route) => passes(route, chip, 0.6)));
  const aside = PATH_GAPS.flatMap((gap) =>
    chips
      .flatMap((chip) => [chip.x - gap * count, rightOf(chip) + gap])
      .filter((x) => x >= box.x + 0.6 && x + gap * (count - 1) <= rightOf(box) - 0.6)
      .toSorted((a, b) => Math.abs(a - preferred.x) - Math.abs(b - preferred.x))
      .map((x) => ({ x, gap })),
  );
  const free = [preferred, ...aside].find((place) => !coverOf(place));
  const cover = free ? undefined : coverOf(preferred);
  return routesAt(free ?? preferred, cover?.y).flatMap((points, i): Wire[] => {
    const isLost = paths.up === 0 || (paths.up < paths.of && i === count - 1);
    if (isLost) return [{ ...wireOf(points, paths), tone: 'error', form: 'broken' }];
    return cover ? [] : [{ ...wireOf(points, paths), tone: 'ok', form: 'cable' }];
  });
};

export const pathWiresOf = (panel: PlacedPanel, chips: readonly Box[]): Wire[] =>
  panel.parts.paths.flatMap((paths) => (paths.isDrives ? [] : pathWires(paths, panel, chips)));

/**
 * Whether a server needs no label because its lost site explains it. It keeps the label if the cluster has stopped and
 * may be waiting for it.
 */
const isLostWithSite = ({ id }: PicturePart, { state: { tables }, votes }: PlacedPanel): boolean => {
  const site = lookUpId(tables.servers, recordIdOf(id))?.site;
  return votes?.up !== false && Boolean(site && tables.sites.get(site)?.down);
};

/** Returns labels for the switches of the storage paths, and for external servers that the cluster misses. */
export const storageLabelsOf = (panel: PlacedPanel): StageLabel[] => {
  const { parts, plan } = panel;
  return [
    ...switchLabels(parts.switches.filter(isForStorage), centerOf(plan.lanes[0])),
    ...parts.servers
      .filter((part) => part.isForward && !isLostWithSite(part, panel))
      .map((part) => stageLabelOf(part, rightOf(plan.lanes.at(-1)!))),
  ];
};
