/** The phrases that all heads of a report share. */
import { capitalized, clauses } from '../../domain/diagnosis/wording.ts';
import type { PlannedDowntime, Report } from '../../domain/outages/report.ts';
import { listed } from '../../domain/text/listed.ts';
import type { SimMs } from '../../domain/units.ts';
import { formatCount, formatDuration } from '../../format/format.ts';
import { momentText } from '../../store/clock.ts';

export const minuteOf = ({ startsAt }: Report, at: SimMs): string => momentText(startsAt, at, 0).slice(0, -3);
export const is = ({ length }: readonly string[]): string => (length === 1 ? 'is' : 'are');

export const firstSentence = (text: string): string => text.split(/(?<=\.) /)[0];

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

export const stoppedText = (report: Report, isAlso: boolean): string | false => {
  const { stopped, blocker } = report;
  if (!stopped) return false;
  const { names, action, done, from } = stopped;

  const since = report.harms.some(({ at }) => at < from) ? 'now' : 'still';
  const subject =
    isAlso && names.length > 1
      ? `Another ${who(names)} are`
      : `${names.length === 2 ? listed(names) : who(names, report.vms)} ${is(names)}${isAlso ? ' also' : ` ${since}`}`;
  if (!isAlso && !done && action && stopped.back > 0)
    return `${countOf(names.length + stopped.back, report.vms)} went down for ${action}, and ${names.length > 1 ? formatCount(names.length) : names[0]} ${is(names)} still down.`;
  if (isAlso ? stopped.isStuck : blocker) return `${subject} down after ${action || 'planned work'}.`;
  return done
    ? `${subject} down because an administrator ${done} at ${minuteOf(report, from)}.`
    : `${subject} in planned downtime${action && ` for ${action}`}.`;
};

export const sentence = (clause: string): string => clause && `${capitalized(clause)}.`;

export const startingText = ({ starting }: Pick<Report, 'starting'>): string =>
  starting.length > 0 ? `${listed(starting)} ${is(starting)} still starting up.` : '';

export const delayText = (report: Report): string | null =>
  report.delay && `From ${minuteOf(report, report.delay.from)} on, ${report.delay.text}.`;

/** Whether the head has introduced a fault, so that "still" can refer to it. */
const isKnown = ({ harms, services }: Report, { event, isSite, at }: Report['openFaults'][number]): boolean =>
  isSite ||
  services.some(({ needsRepair, from }) => needsRepair && from === at) ||
  harms.some(
    ({ causes, setbacks, circumstances }) =>
      causes.includes(event) || circumstances?.includes(event) || setbacks?.some((it) => it.event === event),
  );

export const otherFaultsText = (report: Report): string => {
  const others = report.openFaults
    .filter((it) => !isKnown(report, it))
    .slice(0, 3)
    .sort((a, b) => a.at - b.at);
  return others.length > 0
    ? `Also, ${clauses(others.map(({ text, at }) => `${text} at ${minuteOf(report, at)}`))} (${['not', 'neither', 'none'][others.length - 1]} repaired yet).`
    : '';
};

/** What is still broken, and what one more failure would do. `hasAbsent`: a risk names the nodes that are missing. */
export const riskTexts = (
  report: Report,
  hasAbsent = Boolean(report.risk?.sentence && report.risk.why),
): string[] => {
  const { risk, openFaults, starting, harms } = report;
  return [
    ...openFaults
      .filter((it) => harms.length === 0 || isKnown(report, it))
      .slice(0, 3)
      .map(({ state }) => sentence(state)),
    harms.length > 0 ? otherFaultsText(report) : '',
    hasAbsent ? '' : startingText({ starting }),
    sentence(risk?.why ?? ''),
    risk?.sentence ?? sentence(risk?.result ?? ''),
  ];
};

export const frozenText = ({ frozen, whyFrozen }: Report): string[] =>
  frozen.length === 0 ? [] : [`${who(frozen)} ${is(frozen)} frozen, waiting for storage.`, whyFrozen];

export const unreplicatedText = ({ unreplicated: gap }: Report): string | null =>
  gap &&
  `After ${gap.cause}, nothing was replicated between the sites for ${formatDuration(gap.ms)}; replication has resumed.`;
