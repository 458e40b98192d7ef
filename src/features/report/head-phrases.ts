/** The phrases that all heads of a report share. */
import { capitalized, firstSentence } from '../../domain/diagnosis/wording.ts';
import type { PlannedDowntime, Report } from '../../domain/outages/report.ts';
import { listed } from '../../domain/text/listed.ts';
import type { SimMs } from '../../domain/units.ts';
import { formatCount, formatDuration } from '../../format/format.ts';
import { momentText } from '../../store/clock.ts';

export const minuteOf = ({ startsAt }: Report, at: SimMs): string => momentText(startsAt, at, 0).slice(0, -3);
export const is = ({ length }: readonly string[]): string => (length === 1 ? 'is' : 'are');

/** In letters. */
const LONGEST_REASON = 180;

export const shortened = (reason: string): string =>
  reason.length > LONGEST_REASON ? firstSentence(reason) : reason;

/** With `all`, the number of all machines is told too. */
export const countOf = (count: number, all?: number): string => {
  if (count === all) return all === 2 ? 'Both machines' : `All ${formatCount(all)} machines`;
  return `${formatCount(count)} ${all ? `of ${formatCount(all)} ` : ''}machines`;
};

export const who = (names: readonly string[], all?: number): string =>
  names.length === 1 ? names[0] : countOf(names.length, all);

/** Some of the machines that a sentence has counted. */
export const fewOf = (names: readonly string[]): string =>
  names.length > 1 ? formatCount(names.length) : names[0];

export const plannedText = (planned: PlannedDowntime, all?: number): string => {
  const { names, ms, action, done } = planned;
  const length = `${names.length === 1 ? '' : 'up to '}${formatDuration(ms)}`;
  if (planned.held)
    return `${who(names, all)} ${names.length > 1 ? 'were' : 'was'} down for ${length} after ${action || 'planned work'}.`;
  const reason = done ? ` after an administrator ${done}` : action && ` because of ${action}`;
  return `${who(names, all)} had ${length} of planned downtime${reason}${planned.isRepeated ? (names.length > 1 ? ' (some more than once)' : ' (more than once)') : ''}.`;
};

/** In letters: what fits a headline. */
export const LONGEST_CAUSES = 80;

export const stoppedText = (report: Report): string | false => {
  const { stopped, blocker } = report;
  if (!stopped) return false;
  const { names, action, done, from } = stopped;
  const subject = `${names.length === 2 ? listed(names) : who(names, report.vms)} ${is(names)}`;
  if (!done && action && stopped.back > 0)
    return `${subject} in planned downtime for ${action}; ${stopped.back > 1 ? `${formatCount(stopped.back)} others are` : 'one other is'} back.`;
  if (blocker || stopped.isStuck) return `${subject} still down after ${action || 'planned work'}.`;
  return done
    ? `${subject} down because an administrator ${done} at ${minuteOf(report, from)}.`
    : `${subject} in planned downtime${action && ` for ${action}`}.`;
};

export const sentence = (clause: string): string => clause && `${capitalized(clause)}.`;

export const delayText = (report: Report): string | null =>
  report.delay && `From ${minuteOf(report, report.delay.from)} on, ${report.delay.text}.`;

export const frozenText = ({ frozen, whyFrozen }: Report): string[] =>
  frozen.length === 0
    ? []
    : [
        `${frozen.length === 2 ? listed(frozen) : who(frozen)} ${is(frozen)} frozen, waiting for storage.`,
        whyFrozen,
      ];

export const plannedAside = (planned: PlannedDowntime): string =>
  planned.held
    ? `In addition, ${plannedText(planned)} ${firstSentence(planned.held)}`
    : `Separately, ${plannedText(planned)}`;

export const besideFrozenText = (report: Report): string | null =>
  report.stopped && `Besides the frozen ones, ${stoppedText(report)}`;
