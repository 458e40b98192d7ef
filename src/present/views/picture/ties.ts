/** Joins the members of a guest cluster with a bracket that passes the tiles between them. */
import { TONES, type PartState } from '../../../console/view-models/picture/part-state.ts';
import type { GuestClusterTie } from '../../../console/view-models/picture/ties.ts';
import { clamp } from '../../../lib/format/numbers.ts';
import { around } from './geometry.ts';
import { bottomOf, centerOf } from '../../../console/view-models/layout/geometry.ts';
import { chipsIn, type StageMarks } from './marks.ts';
import type { StageServer } from './servers.ts';

const LABELS: Partial<Record<PartState, string>> = {
  moving: 'The partner takes over',
  atRisk: 'One partner is down',
  failed: 'Guest cluster down',
};

const namedLabels = ({ state, name }: GuestClusterTie): string[] =>
  state === 'failed' ? [`Guest cluster ${name} is down`] : [];

export const tieMarks = (tie: GuestClusterTie, servers: readonly StageServer[]): Partial<StageMarks> => {
  const all = servers.flatMap(({ tiles }) => tiles);
  const ends = all
    .filter(({ machine, role }) => role === 'here' && tie.members.some(({ vm }) => vm === machine.vm.id))
    // The bracket attaches near the right edge, where a tile has no text.
    .map(({ rect: { x, y, w, h } }) => ({ x: x + w - 0.4, y: y + h / 2 }))
    .toSorted((a, b) => a.x - b.x);
  if (ends.length < 2) return {};
  const [from, to] = [ends[0].x, ends.at(-1)!.x];
  const between = all.filter(({ rect }) => rect.x <= to && rect.x + rect.w >= from);
  // Machines fill a tank from the bottom and seats from the top, so the free side differs.
  const [{ hasMemory, tank }] = servers;
  const rows = around(
    between.map(({ rect }) => rect),
    2.6,
  );
  const wanted = hasMemory ? rows.y : bottomOf(rows);
  const y = clamp(wanted, tank.y + 1.6, Math.max(...servers.map((one) => bottomOf(one.tank))) - 1.6);
  const tone = TONES[tie.state];
  const lane = { x: from, y: y - 2, w: to - from, h: 4.5 };
  const label = {
    part: tie,
    tone,
    texts: [...namedLabels(tie), LABELS[tie.state] ?? 'Partners', 'Partners', ''],
    x: centerOf(lane),
  };
  return {
    wires: ends.slice(1).map((end) => ({
      part: tie,
      tone,
      form: tie.state === 'fine' ? 'tie' : 'broken',
      points: [ends[0], { x: from, y }, { x: end.x, y }, end],
    })),
    ...(y === wanted ? { chips: chipsIn(lane, [label]) } : { labels: [label] }),
  };
};
