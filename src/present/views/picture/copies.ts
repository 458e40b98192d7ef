/** Draws replication: an arrow from an array to its copy and, after a failover, the work that was lost. */
import { copyLossText } from '../../../simulation/domain/array-replication/loss.ts';
import { TONES, type PicturePart, type PartState } from '../../../console/view-models/picture/part-state.ts';
import { timeText } from '../../../simulation/domain/text/clock-text.ts';
import type { Replication } from '../../../simulation/domain/array-replication/replication.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { formatDuration, formatQuantity } from '../../../lib/format/format.ts';
import { centerOf, rightOf } from '../../../console/view-models/layout/geometry.ts';
import { levelLine, type StageLabel, type Wire } from './marks.ts';
import type { PlacedPanel } from './panel.ts';
import type { StageDisk, ArrayBox } from './storage.ts';

const WIDEST_COPY = 44;

const TITLES: Partial<Record<PartState, string>> = {
  halted: 'Outdated copy',
  atRisk: 'Copy, not updated',
  moving: 'Receiving a full copy',
};

const scheduleOf = ({ kind, intervalMinutes }: Replication): string =>
  kind === 'scheduled' ? `Copy, every ${formatDuration(intervalMinutes * MINUTE)}` : `Copy, ${kind}`;

const diskOn = ({ area }: ArrayBox, part: PicturePart, replication: Replication): StageDisk => {
  const w = Math.min(WIDEST_COPY, area.w);
  const titles = [TITLES[part.state] ?? scheduleOf(replication), 'Copy'];
  return { ...area, x: centerOf(area) - w / 2, w, part, titles, owner: '', level: 0, hasVote: null };
};

/** Arrays that stand above each other get no arrow. */
const arrowOf = (
  { rect: source }: ArrayBox,
  { rect: target }: ArrayBox,
  { part, y, h }: StageDisk,
): Wire[] => {
  const [from, to] = source.x < target.x ? [rightOf(source), target.x] : [source.x, rightOf(target)];
  const form = part.state === 'fine' || part.state === 'moving' ? 'flow' : 'broken';
  return source.y === target.y
    ? [{ points: levelLine(from, to, y + h / 2), tone: TONES[part.state], form, part }]
    : [];
};

const lossOf = (
  { takenOver }: Replication,
  { rect }: ArrayBox,
  { view, state }: PlacedPanel,
): StageLabel[] => {
  if (takenOver === null || takenOver.at < view.newsSince || !state.datacenter) return [];
  const x = centerOf(rect);
  if (takenOver.missingDisks)
    return [
      {
        texts: [
          `Lost: ${copyLossText(takenOver)}`,
          `${formatQuantity(takenOver.missingDisks.length, 'disk')} lost`,
        ],
        tone: 'error',
        x,
      },
    ];
  if (takenOver.workLostMs === 0)
    return [{ texts: ['This move loses no saved work', 'Loses no saved work'], tone: 'good', x }];
  const lost = `${formatDuration(takenOver.workLostMs)} of work lost`;
  const time = timeText(state.datacenter.startsAt, takenOver.currentTo).slice(0, 5);
  return [{ texts: [`Copy of ${time}: ${lost}`, lost], tone: 'error', x }];
};

/**
 * Adds the replications. A copy is drawn as a disk on an array that has no named disks, and otherwise only as its
 * arrow.
 */
export const withCopies = (arrayBoxes: readonly ArrayBox[], panel: PlacedPanel) => {
  const copies = arrayBoxes.flatMap((source) => {
    const { id, copy } = source.array;
    const target = arrayBoxes.find(({ array }) => array.id === copy?.to);
    const { replication } = panel.state.tables.arrays.get(id)!;
    return copy && target && replication
      ? [{ source, target, replication, disk: diskOn(target, copy, replication) }]
      : [];
  });
  return {
    shelves: arrayBoxes.map((arrayBox): ArrayBox => {
      const copy = copies.find(({ target }) => target === arrayBox);
      return copy && arrayBox.disks.every(({ titles }) => titles.length === 0)
        ? { ...arrayBox, disks: [copy.disk] }
        : arrayBox;
    }),
    wires: copies.flatMap(({ source, target, disk }) => arrowOf(source, target, disk)),
    labels: copies.flatMap(({ replication, source }) => lossOf(replication, source, panel)),
  };
};
