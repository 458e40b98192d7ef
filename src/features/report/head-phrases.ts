/** The phrases that all heads of a report share. */
import { capitalized, firstSentence } from '../../domain/diagnosis/wording.ts';
import type { PlannedDowntime, Report, Harm } from '../../domain/outages/report.ts';
import { listed } from '../../domain/text/listed.ts';
import { type SimMs, MINUTE } from '../../domain/units.ts';
import { formatCount, formatDuration } from '../../format/format.ts';
import { momentText } from '../../store/clock.ts';
import type { FactId } from '../../domain/ids.ts';

/** Sentences, or nothing to say. */
export type Text = string | false | null | undefined;

/**
 * `about`: the parts of the report that it tells. `harm`: its outage, if it is a failure. `isCalm`: it says that no
 * machine failed. `asides`: the sentences of the lead that tell no cause.
 */
export type Worst = {
  about: readonly unknown[];
  headline: Text;
  lead: Text[];
  harm?: Harm;
  isCalm?: true;
  asides?: Text[];
};

/**
 * What a row says about one part of the report. `asHeadline`: its words if it is grave enough to share the headline.
 * `inBrief`: shorter words for that, which leave it in its row too. `isAside`: a full page can do without it.
 */
export type Item = { about: unknown; text: Text; asHeadline?: Text; inBrief?: Text; isAside?: boolean };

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
    return `${who(names, all)} ${names.length > 1 ? 'were' : 'was'} down for ${length} after ${action || 'planned work'}`;
  const reason = done ? ` after an administrator ${done}` : action && ` because of ${action}`;
  return planned.isRepeated
    ? `${who(names, all)} had planned stops of up to ${formatDuration(ms)} each${reason}`
    : `${who(names, all)} had ${length} of planned downtime${reason}`;
};

/** In letters: what fits a headline. */
export const LONGEST_CAUSES = 80;

export const stoppedText = (report: Report): string | false => {
  const { stopped, blocker } = report;
  if (!stopped) return false;
  const { names, action, done, from } = stopped;
  const subject = `${names.length === 2 ? listed(names) : who(names, report.vms)} ${is(names)}`;
  if (blocker && !action && stopped.stuck > 0 && !stopped.isStuck)
    return `${subject} still down, and ${formatCount(stopped.stuck)} of them failed to return from planned work.`;
  if (!done && action && stopped.back > 0 && !stopped.isStuck)
    return `${countOf(names.length + stopped.back, report.vms)} had planned downtime for ${action}, and ${fewOf(names)} ${is(names)} not back yet.`;
  if (blocker || stopped.isStuck)
    return `${subject} still down ${stopped.isStuck ? 'after' : 'because of'} ${action || 'planned work'}${stopped.weakness && `, which began while ${stopped.weakness}`}.`;
  return done
    ? `${subject} down because an administrator ${done} at ${minuteOf(report, from)}.`
    : `${subject} in planned downtime${action && ` for ${action}`}.`;
};

export const sentence = (clause: string): string => clause && `${capitalized(clause)}.`;

export const delayText = (report: Report): string | null =>
  report.delay && `From ${minuteOf(report, report.delay.from)} on, ${report.delay.text}.`;

export const stopsDuring = ({ stops }: Report, { at, ms, isOpen }: Harm): Report['stops'] =>
  stops.filter(({ from }) => at - MINUTE <= from && (isOpen || from <= at + ms));

/** For the stops of the first cluster among these. */
export const stopsText = (report: Report, stops: Report['stops']): string => {
  const [{ cluster, name, from, missing, hasLostQuorum }] = stops;
  const own = stops.filter((it) => it.cluster === cluster);
  const last = own.at(-1)!;
  const first = `The whole cluster ${name} ${hasLostQuorum ? 'lost quorum and ' : ''}stopped at ${minuteOf(report, from)}${missing.length > 1 ? `, with ${listed(missing, 4)} unavailable` : ''}`;
  if (own.length > 1)
    return `${first}, and ${own.length > 2 ? `${own.length - 1} more times, last` : 'again'} at ${minuteOf(report, last.from)}${last.cause && `, after ${last.cause}`}.`;
  return `${first}${last.to === null ? '' : `, and stayed down for ${formatDuration(last.to - from)}`}.`;
};

export const frozenText = ({ frozen, vms, down }: Report): string =>
  `${frozen.length === 2 ? listed(frozen) : who(frozen, down > 0 ? 0 : vms)} ${is(frozen)} frozen, waiting for storage.`;

export const freezeText = ({ count, ms, cause }: NonNullable<Report['freeze']>, all?: number): string =>
  `${count === 1 ? 'One machine' : countOf(count, all)} froze for ${formatDuration(ms)} after ${cause}`;

/** The outage of one machine does not say enough about a history in which more has happened. */
export const isSlight = ({ harm }: Worst): boolean => harm?.names.length === 1 && !harm.back;

export const pastFaultText = ({
  text,
  ms,
  isOffline,
  isReplaced,
  isSite,
}: Report['pastFaults'][number]): string =>
  ms === null
    ? text
    : isSite
      ? `${text} (back in service after ${formatDuration(ms)})`
      : `${text} (${isReplaced ? 'replaced' : 'repaired'}${isOffline ? ', but still offline' : ` after ${formatDuration(ms)}`})`;

/** Whether an event had a part in one of these outages. */
export const isNamedIn = (harms: readonly Harm[], event: FactId): boolean =>
  harms.some(
    ({ causes, setbacks, circumstances }) =>
      causes.includes(event) || circumstances?.includes(event) || setbacks?.some((it) => it.event === event),
  );

/** Planned downtime up to this length matters less than a fault. */
export const BRIEF_MS = 2 * MINUTE;

/** In letters: three lines. */
export const LONGEST_HEADLINE = 165;
