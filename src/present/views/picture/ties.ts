/** Joins the members of a guest cluster with a bracket. Where it would cross a name, it goes around the hosts. */
import { TONES, type PartState } from '../../../console/view-models/picture/part-state.ts';
import type { GuestClusterTie } from '../../../console/view-models/picture/ties.ts';
import { LINE } from './floor-plan.ts';
import { around, passes, PIXEL } from './geometry.ts';
import {
  bottomOf,
  centerOf,
  rightOf,
  type Box,
  type Point,
} from '../../../console/view-models/layout/geometry.ts';
import { hostLaneOf, type PlacedPanel } from './panel.ts';
import { chipsIn, type StageMarks } from './marks.ts';
import type { StageServer } from './servers.ts';

type Member = { rect: Box; server: StageServer };

const LABELS: Partial<Record<PartState, string>> = {
  moving: 'The partner takes over',
  atRisk: 'One partner is down',
  failed: 'Guest cluster down',
};

const namedLabels = ({ state, name }: GuestClusterTie): string[] =>
  state === 'failed' ? [`Guest cluster ${name} is down`] : [];

/** Returns the way from a tile's lower corner, between the rows and down beside its host, to the quiet line. */
const wayAround = ({ rect, server: { id, box } }: Member, panel: PlacedPanel): Point[] => {
  const [x, y] = [rightOf(box) + 3 * PIXEL, bottomOf(rect)];
  return [
    { x: rightOf(rect) - 0.4, y },
    { x, y },
    { x, y: hostLaneOf(panel, id).y + LINE },
  ];
};

export const tieMarks = (
  tie: GuestClusterTie,
  servers: readonly StageServer[],
  panel: PlacedPanel,
): Partial<StageMarks> => {
  const all = servers.flatMap((server) => server.tiles.map((tile) => ({ ...tile, server })));
  const members = all
    .filter(({ machine, role }) => role === 'here' && tie.members.some(({ vm }) => vm === machine.vm.id))
    .toSorted((a, b) => rightOf(a.rect) - rightOf(b.rect));
  if (members.length < 2) return {};
  // The bracket attaches near the right edge, where a tile has no text.
  const ends = members.map(({ rect: { x, y, w, h } }) => ({ x: x + w - 0.4, y: y + h / 2 }));
  const [from, to] = [ends[0].x, ends.at(-1)!.x];
  const between = all.filter(({ rect }) => rect.x <= to && rect.x + rect.w >= from);
  // Machines fill a tank from the bottom and seats from the top, so the free side differs.
  const [{ hasMemory, tank }] = servers;
  const rows = around(
    between.map(({ rect }) => rect),
    2.6,
  );
  const y = hasMemory ? rows.y : bottomOf(rows);
  const direct = ends.slice(1).map((end) => [ends[0], { x: from, y }, { x: end.x, y }, end]);
  const isFree =
    panel.plan.rows === 1 &&
    y >= tank.y + 1.6 &&
    y <= bottomOf(tank) - 1.6 &&
    !all.some(({ rect, isIcon }) => !isIcon && direct.some((way) => passes(way, { ...rect, w: rect.w - 1 })));
  const [first, ...others] = members.map((member) => wayAround(member, panel));
  const tone = TONES[tie.state];
  const lane = { x: from, y: y - 2, w: to - from, h: 4.5 };
  const label = {
    part: tie,
    tone,
    texts: [...namedLabels(tie), LABELS[tie.state] ?? 'Partners', 'Partners', ''],
    x: centerOf(lane),
  };
  return {
    wires: (isFree ? direct : others.map((way) => [...first, ...way.toReversed()])).map((points) => ({
      part: tie,
      tone,
      form: tie.state === 'fine' ? 'tie' : 'broken',
      points,
    })),
    ...(isFree ? { chips: chipsIn(lane, [label]) } : { labels: [label] }),
  };
};
