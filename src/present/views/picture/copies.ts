/** The replication of arrays, as an audience needs it: how often it copies, and the work that a failover has lost. */
import type { ArrayPart } from '../../../console/view-models/picture/storage-parts.ts';
import type { Tables } from '../../../console/store/datacenter-store.ts';
import { formatDuration, formatQuantity } from '../../../lib/format/format.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import type { Replication } from '../../../simulation/domain/array-replication/replication.ts';
import type { StageNote } from './votes.ts';
import { copyLossText } from '../../../simulation/domain/array-replication/loss.ts';
import { timeText } from '../../../simulation/domain/text/clock-text.ts';
import type { PictureParts } from '../../../console/view-models/picture/parts.ts';
import type { Audience } from './audience.ts';
import { picturePartOf, fine } from '../../../console/view-models/picture/part-state.ts';

export const withSchedule = (array: ArrayPart, { arrays }: Tables): ArrayPart => {
  const { replication } = arrays.get(array.id)!;
  if (array.copy?.state !== 'fine' || replication?.kind !== 'scheduled') return array;
  return {
    ...array,
    copy: { ...array.copy, word: `Every ${formatDuration(replication.intervalMinutes * MINUTE)}` },
  };
};

const lossOf = (
  takenOver: NonNullable<Replication['takenOver']>,
  startsAt: string,
): Pick<StageNote, 'texts' | 'tone'> => {
  const { missingDisks, workLostMs, currentTo } = takenOver;
  if (missingDisks)
    return {
      texts: [`Lost: ${copyLossText(takenOver)}`, `${formatQuantity(missingDisks.length, 'disk')} lost`],
      tone: 'error',
    };
  if (workLostMs === 0)
    return { texts: ['This move loses no saved work', 'Loses no saved work'], tone: 'good' };
  const lost = `${formatDuration(workLostMs)} of work lost`;
  return { texts: [`Copy of ${timeText(startsAt, currentTo).slice(0, 5)}: ${lost}`, lost], tone: 'error' };
};

export const lossNotesOf = ({ arrays, rooms }: PictureParts, { state, view }: Audience): StageNote[] =>
  arrays.flatMap(({ id }) => {
    const takenOver = state.tables.arrays.get(id)!.replication?.takenOver;
    const hosts = rooms.find((site) => site.arrays.includes(id))?.hosts;
    if (!takenOver || takenOver.at < view.newsSince || !state.datacenter || !hosts?.length) return [];
    const loss = lossOf(takenOver, state.datacenter.startsAt);
    return {
      ...loss,
      hosts,
      use: 'note',
      part: picturePartOf(`${id}.loss`, 'link', loss.texts[0], fine('')),
    };
  });
