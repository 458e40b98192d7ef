/** The headline of a report, and the sentences below it. */
import { capitalized, clauses, sentences } from '../../domain/diagnosis/wording.ts';
import type { Harm, PlannedDowntime, Report } from '../../domain/outages/report.ts';
import { lossText } from '../../domain/replication/loss.ts';
import { listed } from '../../domain/text/listed.ts';
import { MINUTE, SECOND, type SimMs } from '../../domain/units.ts';
import { formatCount, formatDuration, formatQuantity } from '../../format/format.ts';
import { momentText } from '../../store/clock.ts';

export const minuteOf = ({ startsAt }: Report, at: SimMs): string => momentText(startsAt, at, 0).slice(0, -3);
const is = ({ length }: readonly string[]): string => (length === 1 ? 'is' : 'are');

export const firstSentence = (text: string): string => text.split(/(?<=\.) /)[0];

/** In letters. */
const LONGEST_REASON = 180;

const shortened = (reason: string): string =>
  reason.length > LONGEST_REASON ? firstSentence(reason) : reason;

/** With `all`, the number of all machines is told too. */
const countOf = (count: number, all?: number): string => {
  if (count === all) return all === 2 ? 'Both machines' : `All ${formatCount(all)} machines`;
  return `${formatCount(count)} ${all ? `of ${formatCount(all)} ` : ''}machines`;
};

export const who = (names: readonly string[], all?: number): string =>
  names.length === 1 ? names[0] : countOf(names.length, all);

const harmText = (harm: Harm, all?: number): string => {
  const { importance, names, ms, cause, missingDisks, isOpen, back = 0 } = harm;
  const subject = who(names, all);
  const after = cause && ` after ${cause}`;
  if (importance === 'stillDown' && back > 0)
    return `${countOf(names.length + back, all)} went down${after}, and ${names.length === 1 ? names[0] : formatCount(names.length)} ${is(names)} still down`;
  if (importance === 'stillDown') return `${subject} ${is(names)} still down${after}`;
  if (importance === 'workLost')
    return missingDisks && names.length > 1
      ? `${subject} lost ${ms > 0 ? `${lossText({ workLostMs: ms }, names.length)} and ` : ''}${formatQuantity(missingDisks.length, 'whole disk')}`
      : `${subject} lost ${lossText({ workLostMs: ms, missingDisks }, names.length)}`;
  if (isOpen) return `${subject} went down${after}`;
  return `${subject} ${names.length === 1 ? 'was down for' : 'were down for up to'} ${formatDuration(ms)}${after}`;
};

const MOST_SERVICES = 3;

const named = (services: readonly string[]): string =>
  `the service${services.length > 1 ? 's' : ''} ${listed([...new Set(services)], MOST_SERVICES)}`;

/** If all machines are down, so are their services. */
const missedText = ({ services, harms, vms }: Report): string | false => {
  const open = services.flatMap(({ name, isOpen }) => (isOpen ? name : []));
  return open.length > 0 && harms[0].names.length < vms && `Users are without ${named(open)}.`;
};

/** Services can fail without a virtual machine, for example with a physical domain controller, and so can be down for longer. */
export const worstService = ({ services: outages, harms, longestOutage }: Report) => {
  const isAnyDown = harms.at(0)?.importance === 'stillDown';
  // Beside machines that are still down, the minute in which a service reconnected is no news.
  const isTold = ({ ms }: { ms: SimMs }) =>
    ms < (longestOutage?.ms ?? 0) + (isAnyDown ? 2 * MINUTE : 10 * SECOND);
  return (
    outages.find((it) => it.isOpen && !isAnyDown) ??
    outages.find((it) => !isTold(it) && (!it.isOpen || it.cause))
  );
};

const servicesText = (report: Report): string | false => {
  const worst = worstService(report);
  if (!worst) return false;
  const names = report.services.flatMap((it) =>
    it.isOpen === worst.isOpen &&
    (!it.isOpen || it.reconnects === worst.reconnects) &&
    it.cause === worst.cause &&
    worst.ms - it.ms < MINUTE &&
    Math.abs(it.from - worst.from) < MINUTE
      ? it.name
      : [],
  );
  const which = named(names);
  if (worst.isOpen && worst.reconnects) return `${capitalized(which)} ${is(names)} still reconnecting.`;
  const cause = worst.cause && ` because ${worst.cause}`;
  return worst.isOpen
    ? `Users have been without ${which} since ${minuteOf(report, worst.from)}${cause}.`
    : `${report.harms.length > 1 ? `From ${minuteOf(report, worst.from)}, users` : 'Users'} were without ${which} for ${names.length > 1 ? 'up to ' : ''}${formatDuration(worst.ms)}${cause || (worst.reconnects ? ', including the time to reconnect' : '')}.`;
};

const plannedText = (planned: PlannedDowntime, all?: number): string => {
  const { names, ms, action, done } = planned;
  const length = `${names.length === 1 ? '' : 'up to '}${formatDuration(ms)}`;
  const reason = done ? ` after an administrator ${done}` : action && ` during ${action}`;
  return `${who(names, all)} ${planned.isRepeated ? `had several planned interruptions of up to ${formatDuration(ms)}` : `had ${length} of planned downtime`}${reason}.`;
};

/** In letters: what fits a headline. */
const LONGEST_CAUSES = 80;

const overlap = (a: Harm, b: Harm): boolean =>
  Math.abs(a.at - b.at) <= Math.max(MINUTE, (a.at < b.at ? a : b).ms);

/** Two faults whose outages overlap are one cause, unless their machines were down for very different times. */
const joined = (harms: readonly Harm[]): readonly Harm[] => {
  const [a, b] = harms.filter(({ importance }) => importance === 'outage');
  if (!b || a.names.length === 1 || b.names.length === 1 || !overlap(a, b)) return harms;
  const [first, second] = a.at <= b.at ? [a.cause, b.cause] : [b.cause, a.cause];
  const isUnlike = Math.max(a.ms, b.ms) > 2 * Math.min(a.ms, b.ms);
  if (first !== second && (isUnlike || a.isOpen || b.isOpen || `${first}${second}`.length > LONGEST_CAUSES))
    return harms;
  const cause =
    [first, second].find((it) => it.includes(first) && it.includes(second)) ?? clauses([first, second]);
  const names = [...new Set([...a.names, ...b.names])];
  return [
    ...harms.slice(0, -2),
    {
      ...a,
      cause,
      names,
      ms: Math.max(a.ms, b.ms),
      isOpen: a.isOpen || b.isOpen,
      isAutomatic: a.isAutomatic && b.isAutomatic,
      repair: undefined,
    },
  ];
};

/** A harm below the headline, which may have named its cause. */
const furtherText = (harm: Harm, head: Harm, report: Report): string => {
  if (harm.isOpen && head.causes.includes(harm.event)) return '';
  const when = `At ${minuteOf(report, harm.at)}`;
  if (!head.cause || overlap(harm, head)) return `${when}, ${harmText(harm)}.`;
  return `${harm.at < head.at ? 'Earlier' : 'Later'}, ${harmText(harm)}.`;
};

const stoppedText = (report: Report, isAlso: boolean): string | false => {
  const { stopped, blocker } = report;
  if (!stopped) return false;
  const { names, action, done, from } = stopped;

  const subject = `${who(names)} ${is(names)} ${isAlso ? 'also' : report.harms.length > 0 ? 'now' : 'still'}`;
  if (blocker && !isAlso) return `${subject} down after ${action || 'planned work'}.`;
  return done
    ? `${subject} down because an administrator ${done} at ${minuteOf(report, from)}.`
    : `${subject} in planned downtime${action && ` for ${action}`}.`;
};

/** How things stand at the end, if no machine is down after a failure. */
const presentText = ({ harms, stopped, frozen, risk, services }: Report): string => {
  if (harms.at(0)?.importance === 'stillDown' || frozen.length > 0) return '';

  return sentences(
    harms.length > 0 && !stopped && !services.some(({ isOpen }) => isOpen) && 'No machine is down now.',
    risk,
  );
};

const frozenText = ({ frozen, whyFrozen }: Report): string[] =>
  frozen.length === 0 ? [] : [`${who(frozen)} ${is(frozen)} frozen, waiting for storage.`, whyFrozen];

/** The head of a history in which no machine failed. */
const calmHead = (report: Report) => {
  const { stopped, planned, frozen, faults, blocker, vms } = report;
  const despite =
    faults.length === 1 && worstService(report)?.cause
      ? ''
      : faults.length > 2 && clauses(faults).length > LONGEST_CAUSES
        ? `, despite ${faults.length} faults`
        : faults.length > 0
          ? `, although ${clauses(faults)}`
          : '';
  const hasFailed = Boolean(worstService(report)?.cause);
  const services = servicesText(report);
  const survived =
    frozen.length === 0 &&
    !blocker &&
    (stopped || planned
      ? despite && `No machine failed${despite}.`
      : `No ${services ? 'virtual ' : ''}machine had an outage${despite}.`);
  // Planned downtime that no user noticed matters less than a fault.
  const leads = report.services.length === 0;
  return [
    frozenText(report),
    hasFailed && services,
    leads && survived,
    stoppedText(report, false),
    shortened(blocker),
    planned && plannedText(planned, vms),
    !hasFailed && services,
    !leads && survived,
  ];
};

/** Lost work shares the headline with what is still down. */
const failureHead = (report: Report) => {
  const { harms, vms, planned, blocker, longestOutage, peak } = report;
  const told = [...joined(harms)];
  const first = told.splice(0, told.at(1)?.importance === 'workLost' ? 2 : 1);
  const [head] = first;
  const { back = 0 } = head;
  const repair = report.repair ?? head.repair;
  const setbacks = (head.setbacks ?? []).filter(({ event }) =>
    harms.every(({ causes }) => !causes.includes(event)),
  );
  const isDown = head.importance === 'stillDown';
  const stopped = [stoppedText(report, isDown), !isDown && shortened(blocker)];
  // Planned downtime is what is still down if it is stuck, or has outlasted every failure and keeps users from working.
  const leads =
    head.importance === 'outage' &&
    (blocker !== '' ||
      ((longestOutage?.isOpen || (report.stopped?.names.length ?? 0) >= head.names.length) &&
        report.services.some(({ isOpen }) => isOpen)));
  const further = told.filter((it) => furtherText(it, head, report)).sort((a, b) => a.at - b.at);
  const failure = `${first.map((it, i) => harmText(it, i === 0 ? vms : undefined)).join(', and ')}.`;

  const frozen = frozenText(report);
  const isOvertaken = head.importance === 'outage' && frozen.length > 0;
  return [
    ...(isOvertaken ? frozen : []),
    ...(leads ? [...stopped, servicesText(report)] : []),
    leads || isOvertaken ? `At ${minuteOf(report, head.at)}, ${harmText(head)}.` : failure,
    setbacks.length > 0 &&
      !blocker &&
      `During the outage, ${clauses(setbacks.slice(0, 2).map(({ text }) => text))}.`,
    repair && `${repair.text} at ${minuteOf(report, repair.at)}.`,
    isDown && missedText(report),
    isDown && shortened(blocker),

    !leads && head.isAutomatic && `${head.names.length === 1 ? 'It' : 'They'} came back automatically.`,

    ...further.map((it) => furtherText(it, head, report)),
    head.names.length + back < peak.count &&
      [...first, ...further].every(({ names }) => names.length + 1 < peak.count) &&
      `At ${minuteOf(report, peak.at)}, ${peak.count === vms ? 'all ' : ''}${formatCount(peak.count)} machines were down at once.`,
    planned &&
      !isDown &&
      (planned.ms > head.ms || planned.ms * planned.names.length > (head.ms * head.names.length) / 2) &&
      plannedText(planned),
    ...(leads ? [] : [...stopped, servicesText(report)]),

    !isOvertaken && frozen.at(0),
  ];
};

/** The sentences of the head, the worst first. */
export const headOf = (report: Report): string[] =>
  [
    ...(report.harms.length > 0 ? failureHead(report) : calmHead(report)),
    presentText(report),
    !report.isFaithful && 'This version replays the history differently than it first ran.',
  ].flatMap((sentence) => sentence || []);
