/** Places what only a story needs over the Map: arrows with their label, and the cable between rooms. It moves nothing. */
import type { Status } from '../../../console/ui/controls/status-badge.tsx';
import {
  type Point,
  type Box,
  type MeasureText,
  type Span,
  centerOf,
  bottomOf,
  rightOf,
} from '../../../console/view-models/layout/geometry.ts';
import {
  type PicturePart,
  picturePartOf,
  failed,
  fine,
} from '../../../console/view-models/picture/part-state.ts';
import type { StagePanel } from './panels.ts';
import {
  type PictureLayout,
  groupsIn,
  arraysIn,
  hostBoxesIn,
  type GroupLayout,
  insideGap,
  dockOf,
} from '../../../console/view-models/layout/layout.ts';
import { pack, withoutSpan } from '../../../console/view-models/layout/pack.ts';
import { TARGET } from '../../../console/view-models/layout/structure.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import { groupLayoutOf } from '../../../console/view-models/flow/cluster-marks.ts';
import type { Journey } from './journeys.ts';
import { type MapScene, frameOf } from '../../../console/features/map/scene.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { StageNote } from './votes.ts';
import { spareLanesOf } from '../../../console/features/map/drawing/spare-lanes.ts';

export type Arrow = { way: string; tone: Status; points: Point[]; isDashed: boolean };

export type ArrowLabel = Box & { text: string; tone: Status };

/** `label` is null where the gap is too narrow for it. */
export type Cable = { part: PicturePart; line: Box; label: Box | null };

export type Overlay = { arrows: Arrow[]; labels: ArrowLabel[]; cables: Cable[] };

/** The padding of a label, and the distance of an arrow from a vote. */
const PADDING = 18;
const BESIDE_VOTE = 18;

type Placing = { panel: StagePanel; layout: PictureLayout; measure: MeasureText };

const labelAmong = (free: readonly Span[], texts: readonly string[], near: Point, measure: MeasureText) => {
  const [place] = pack([{ widths: texts.map((text) => measure(text, true) + PADDING), near: near.x }], free);
  return place && { x: place.x, w: place.w, y: near.y - TARGET / 2, h: TARGET, text: texts[place.form] };
};

/** Journeys run along the quiet line, so they need it below both hosts, and no other hosts in between. */
const journeyMarks = ({
  panel: { journeys, isVoting, scene },
  layout,
  measure,
}: Placing): Omit<Overlay, 'cables'> => {
  // The Map itself draws the memory of a live migration, from the right end of its hosts.
  const isLive = journeys.at(0)?.way === 'live across';
  const endOf = (id: HostId) => {
    const { hosts, line, spareLanes, box } = groupLayoutOf(id, layout)!;
    const host = hosts.find((it) => it.id === id)!;
    const x = isLive ? dockOf(host) : centerOf(host) - (isVoting ? BESIDE_VOTE : 0);
    return spareLanes.length > 0 && hosts[0].isInLastRow ? { x, top: bottomOf(host), y: line.y, box } : null;
  };
  const routed = journeys.flatMap((journey) => {
    const [from, to] = [endOf(journey.from ?? journey.to), endOf(journey.to)];
    if (!from || !to || from.y !== to.y) return [];
    const { y } = to;
    const start = journey.from
      ? [
          { x: from.x, y: from.top },
          { x: from.x, y },
        ]
      : [{ x: to.x + (to.x > centerOf(to.box) ? -40 : 40), y }];
    return { ...journey, points: [...start, { x: to.x, y }, { x: to.x, y: to.top }], y };
  });
  if (routed.length === 0) return { arrows: [], labels: [] };
  const toneOf = ({ isDone }: Journey): Status => (isDone ? 'good' : 'busy');
  const [first] = routed;
  const groups = groupsIn(layout).filter(({ line }) => line.y === first.y);
  const legs = routed.flatMap(({ points, from }) => (from ? points : points.slice(1)).map(({ x }) => x));
  const taken = [
    ...[...legs, ...(isVoting ? groups.flatMap(({ line }) => line.joints) : [])].map((x) => ({
      x: x - 6,
      w: 12,
    })),
    ...groups.flatMap(({ line }) => [line.networks, line.witness].flatMap((label) => label ?? [])),
    ...groups.flatMap((group) =>
      spareLanesOf({ group, layout, scene: { ...scene, measure } }, []).flatMap(({ ends }) => ends),
    ),
  ];
  const xs = routed.flatMap(({ points }) => points.map(({ x }) => x));
  const along = { x: Math.min(...xs), w: Math.max(...xs) - Math.min(...xs) };
  const near = { x: first.from ? centerOf(along) : first.points[0].x, y: first.y };
  const lanes = groups.map(({ box: { x, w } }) => ({ x, w }));
  const between = lanes.map(({ x, w }) => ({
    x: Math.max(x, along.x),
    w: Math.min(x + w, rightOf(along)) - Math.max(x, along.x),
  }));
  const label = [between, lanes]
    .map((spans) => labelAmong(taken.reduce(withoutSpan, spans), first.texts, near, measure))
    .find(Boolean);
  return {
    arrows: (isLive ? [] : routed).toReversed().map((it) => ({
      way: it.way,
      tone: toneOf(it),
      points: it.points,
      isDashed: it.way.includes('restart'),
    })),
    labels: label ? [{ ...label, tone: toneOf(first) }] : [],
  };
};

const WRITERS = ['One disk, two writers', 'Two writers'];

const writerMarks = ({ panel: { writers }, layout, measure }: Placing): Omit<Overlay, 'cables'> => {
  const disks = writers && arraysIn(layout).find(({ id }) => id === writers.array)?.disks;
  if (!disks) return { arrows: [], labels: [] };
  const hosts = hostBoxesIn(layout).filter(({ id }) => writers.hosts.includes(id));
  // The labels of the votes stand below the middle of each side.
  const xs = [hosts[0].x + 10, rightOf(hosts.at(-1)!) - 10];
  const y = disks.y + disks.h / 2;
  const label = labelAmong(
    [{ x: xs[0] + 20, w: xs[1] - xs[0] - 40 }],
    WRITERS,
    { x: (xs[0] + xs[1]) / 2, y },
    measure,
  );
  if (!label) return { arrows: [], labels: [] };
  const arrows = xs.map((x, i): Arrow => {
    const points = [
      { x, y: bottomOf(hosts.at(-i)!) },
      { x, y },
      { x: i === 0 ? label.x : rightOf(label), y },
    ];
    return { way: 'write', tone: 'warning', points, isDashed: false };
  });
  return { arrows, labels: [{ ...label, tone: 'warning' }] };
};

const CABLE_LABEL = { w: 56, h: 40 };

/** Rooms of one cluster that stand side by side are joined by a cable. It is broken if a split runs between them. */
const cablesOf = ({ panel: { scene }, layout }: Placing): Cable[] => {
  const [rooms, [{ parts }]] = [groupsIn(layout).filter(({ label }) => label), scene.frames];
  const sideOf = ({ group }: GroupLayout) =>
    parts.sides.findIndex(({ hosts }) => hosts.includes(group.hosts[0]));
  return rooms.slice(1).flatMap((right, i) => {
    const left = rooms[i];
    if (scene.frames.length > 1 || left.line.y !== right.line.y || !layout.extras.hasLine) return [];
    const isBroken = sideOf(left) >= 0 && sideOf(right) >= 0 && sideOf(left) !== sideOf(right);
    const [from, { y }] = [rightOf(left.line), left.line];
    const gap = insideGap({
      x: rightOf(left.box),
      w: right.box.x - rightOf(left.box),
      y: y - CABLE_LABEL.h - TARGET / 2 - 2,
      h: CABLE_LABEL.h,
    });
    return {
      part: picturePartOf(`link-${i}`, 'cable', 'Cable', isBroken ? failed('broken') : fine('')),
      line: { x: from, w: right.line.x - from, y, h: 0 },
      label: gap.w >= CABLE_LABEL.w ? gap : null,
    };
  });
};

/** Returns the overlay, and the scene with its notes, which keep clear of it. */
export const overlaid = (placing: Placing): { overlay: Overlay; scene: MapScene } => {
  const { panel, layout, measure } = placing;
  const all = [journeyMarks(placing), writerMarks(placing)];
  const [arrows, labels] = [all.flatMap((it) => it.arrows), all.flatMap((it) => it.labels)];
  // A witness that has no room for its name on the line gets a label of its own.
  const witnesses = groupsIn(layout).flatMap(({ group, line }): StageNote[] => {
    const { witness } = frameOf(group, panel.scene).parts;
    const isBare = line.witness?.text === '' && witness?.state === 'fine' && panel.isVoting;
    return isBare
      ? [{ part: witness, texts: [witness.name, 'Witness'], hosts: group.hosts.slice(-1), use: 'note' }]
      : [];
  });
  const notes = [...panel.notes, ...witnesses].flatMap(({ hosts, ...note }) => {
    const group = hosts.map((id) => groupLayoutOf(id, layout)).find(Boolean);
    const own = group?.hosts.filter(({ id }) => hosts.includes(id)) ?? [];
    return own.length > 0 ? { ...note, host: own[0].id, near: sumOf(own, centerOf) / own.length } : [];
  });
  const legs = arrows.flatMap(({ points }) =>
    points
      .slice(1)
      .flatMap(({ x, y }, i) =>
        x === points[i].x
          ? { x: x - 3, w: 6, y: Math.min(y, points[i].y), h: Math.abs(y - points[i].y) }
          : [],
      ),
  );
  return {
    overlay: { arrows, labels, cables: cablesOf(placing) },
    scene: { ...panel.scene, measure, notes, taken: [...labels, ...legs] },
  };
};
