/** What goes with every time after ransomware: its range, the break-in, and a retention that is too short for it. */
import { attackRangeOf } from '../../../../simulation/domain/backup/recovery-times.ts';
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import { limitText, spanText, roundedTimeText } from '../../../../simulation/domain/targets/time-text.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { DAY, type SimMs } from '../../../../simulation/domain/units.ts';
import type { RiskTable } from './table.ts';
import type { Cell, Play } from '../../../../simulation/domain/failures/outcome.ts';

/** A range is no more exact than whole days. */
const roughText = (ms: SimMs): string => spanText(ms < 2 * DAY ? ms : Math.round(ms / DAY) * DAY);

export const hasAttackTime = ({ failure, unknown, downtimeMs, verdict }: Cell): boolean =>
  failure === 'ransomware' && !unknown && verdict !== 'noCopy' && Boolean(downtimeMs);

/** Such as `44 h to 11 days`, from the shortest of these times after ransomware to the longest. */
export const rangeText = (cells: readonly Cell[]): string | null => {
  const ends = cells.filter(hasAttackTime).flatMap(({ downtimeMs }) => attackRangeOf(downtimeMs!));
  return ends.length === 0 ? null : `${roughText(Math.min(...ends))} to ${roughText(Math.max(...ends))}`;
};

export const shortRetentionText = ({ breakIn }: Play): string =>
  `The retention of ${listed(breakIn!.tooShort)} does not reach back to the break-in: keep points longer.`;

const earlierText = (play: Play, cells: readonly Cell[], said: string): string => {
  const lacking = cells.flatMap((it) => (it.earlierLostMs === null ? it.service : []));
  const mostMs = Math.max(0, ...cells.map(({ earlierLostMs }) => earlierLostMs ?? 0));
  const effects = [
    lacking.length > 0 && `no copy of ${listed(lacking)} is left`,
    mostMs > 0 &&
      `${lacking.length > 0 ? 'the others' : 'services'} lose up to ${roundedTimeText(mostMs)} of work`,
  ].filter(Boolean);
  const isShort = lacking.length > 0 || cells.some(({ waitsFor }) => waitsFor === 'directory');
  return sentences(
    effects.length > 0 && `If the malware check forces a point before it, ${effects.join(', and ')}.`,
    isShort &&
      play.breakIn!.tooShort.length > 0 &&
      !said.includes(shortRetentionText(play)) &&
      shortRetentionText(play),
  );
};

/** Returns null while the table has no time after ransomware. `said` is the cause that stands above the note. */
export const attackNoteOf = (
  { columns: { ransomware } }: Pick<RiskTable, 'columns'>,
  said = '',
): string | null => {
  const range = ransomware && rangeText(ransomware.cells);
  if (!range) return null;
  const [play] = ransomware.plays;
  return sentences(
    `After ransomware, expect half to three times as long (${range}); some take months.`,
    `The break-in is assumed to be ${limitText(play.breakIn!.beforeMs)} earlier.`,
    earlierText(play, ransomware.cells, said),
  );
};
