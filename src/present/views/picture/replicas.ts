/** Hyper-V Replica: an arrow with its health between two panels or rooms, and the link between the sites of two panels. */
import { SECOND } from '../../../simulation/domain/units.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import { failed, TONES } from '../../../console/view-models/picture/part-state.ts';
import { flowsBetween, type ReplicaFlow } from '../../../console/view-models/picture/replica-flows.ts';
import { centerOf, type Box } from '../../../console/view-models/layout/geometry.ts';
import { textWidth } from './geometry.ts';
import {
  stageLabelOf,
  levelLine,
  wireOf,
  type Chip,
  type StageLabel,
  type StageMarks,
  type Wire,
} from './marks.ts';
import { CAPTION, inGap } from './network.ts';
import type { StagePanel, PlacedPanel } from './panel.ts';

type End = { panel: PlacedPanel; room: StagePanel['rooms'][number]; rect: Box };
/** If there is no gap for an arrow, `labels` go on the quiet line of `panel`. */
export type ReplicaMarks = StageMarks & { panel: PlacedPanel };

/** The height of an arrow with its text below it. */
const ARROW_HEIGHT = 12;

/**
 * Rewords a flow for an audience, to whom "Normal" says less than the interval, and "Critical" sounds like damage to
 * the copies.
 */
const rewordForAudience = (flow: ReplicaFlow): ReplicaFlow => {
  const replicas = flow.vms.map(({ replica }) => replica!);
  const [{ frequencySeconds }] = replicas;
  // The health turns Critical only at the next replication cycle, so an obstacle alone counts as interrupted.
  if (replicas.every(({ health, obstacle }) => health === 'Critical' || obstacle !== null) && flow.sends)
    return { ...flow, ...failed('Interrupted') };
  const isRegular = flow.state === 'fine' && replicas.every((it) => it.frequencySeconds === frequencySeconds);
  return isRegular ? { ...flow, word: `Every ${formatDuration(frequencySeconds * SECOND)}` } : flow;
};

const arrowOf = (flow: ReplicaFlow, from: number, to: number, y: number): { wire: Wire; chip: Chip } => {
  const wire = wireOf(flow.isBack ? levelLine(to, from, y) : levelLine(from, to, y), flow);
  const text = `${flow.name}: ${flow.word}`;
  return {
    wire: flow.sends && wire.form === 'cable' ? { ...wire, form: 'flow' } : wire,
    chip: {
      // A healthy flow gets no glyph, because the glyph of a link points both ways.
      part: flow.state === 'fine' ? undefined : flow,
      tone: wire.tone,
      text,
      isUpright: true,
      x: from,
      y: y + 2,
      w: to - from - 2,
      h: ARROW_HEIGHT - 2,
    },
  };
};

const siteAt = ({ panel, room }: End) => panel.state.tables.hosts.get(room.hosts[0])?.site;

const marksBetween = (left: End, right: End): ReplicaMarks[] => {
  const { panel, rect } = right;
  const flows = flowsBetween(panel.state.tables, left.room.hosts, right.room.hosts).map(rewordForAudience);
  if (flows.length === 0) return [];
  const [from, to] = [left.rect.x + left.rect.w, rect.x];
  if (to - from < textWidth(flows[0].name)) {
    const labels = flows.map((flow): StageLabel => {
      const way = flow.sends ? `${flow.name} ${flow.isBack ? 'from' : 'to'} here` : flow.name;
      return {
        texts: [`${way}: ${flow.word}`, `${flow.name}: ${flow.word}`, flow.name],
        tone: TONES[flow.state],
        x: centerOf(rect),
        part: flow,
      };
    });
    return [{ panel, labels, wires: [], chips: [] }];
  }
  const arrows = flows.map((flow, i) => arrowOf(flow, from, to, rect.y + 2 + i * ARROW_HEIGHT));
  const link = panel.parts.links.find(
    ({ between: ends }) =>
      left.panel !== panel && ends.every((id) => id === siteAt(left) || id === siteAt(right)),
  );
  const y = rect.y + rect.h - 2;
  return [
    {
      panel,
      labels: [],
      wires: [...arrows.map(({ wire }) => wire), ...(link ? [wireOf(levelLine(from, to, y), link)] : [])],
      chips: [
        ...arrows.map(({ chip }) => chip),
        ...(link ? inGap(stageLabelOf(link, from), from, to, y - CAPTION).chips : []),
      ],
    },
  ];
};

export const replicaMarksIn = (panels: readonly PlacedPanel[]): ReplicaMarks[] => {
  const ends = panels.flatMap((panel) =>
    panel.rooms.map((room, i): End => ({ panel, room, rect: panel.plan.rooms[i] })),
  );
  return ends.slice(1).flatMap((end, i) => marksBetween(ends[i], end));
};
