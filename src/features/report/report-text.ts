/** A report in words. The page and the Markdown file show the same texts. */
import { clauses, sentences } from '../../domain/diagnosis/wording.ts';
import { amountText, countedText } from '../../domain/money/amount-text.ts';
import type { PeriodCost } from '../../domain/money/period-cost.ts';
import type { Advice, Harm, NoLink, Report } from '../../domain/outages/report.ts';
import { lossText } from '../../domain/replication/loss.ts';
import { listed } from '../../domain/text/listed.ts';
import { MINUTE, SECOND, type SimMs } from '../../domain/units.ts';
import { formatCount, formatDuration, formatElapsed, formatQuantity } from '../../format/format.ts';
import { momentText } from '../../store/clock.ts';

type Figure = { label: string; value: string; caption: string; isBad: boolean };
export type ReportText = { period: string; headline: string; lead: string; figures: Figure[] };

export const LINK_LABEL = 'Replay this incident in Failover Lab';
export const NO_LINK: Record<NoLink['because'], string> = {
  'too-large': 'This history is too large for a link. To share it, choose File, Save.',
  'not-repeatable': 'A link might not replay this history as it happened. To share it, choose File, Save.',
};

const DATE = new Intl.DateTimeFormat('en-US', { dateStyle: 'long', timeZone: 'UTC' });

const minuteOf = ({ startsAt }: Report, at: SimMs): string => momentText(startsAt, at, 0).slice(0, -3);
const is = ({ length }: readonly string[]): string => (length === 1 ? 'is' : 'are');

export const firstSentence = (text: string): string => text.split(/(?<=\.) /)[0];

/** With `all`, the number of all machines is told too. */
const who = (names: readonly string[], all?: number): string => {
  if (names.length === 1) return names[0];
  if (names.length === all) return all === 2 ? 'Both machines' : `All ${formatCount(all)} machines`;
  return `${formatCount(names.length)} ${all ? `of ${formatCount(all)} ` : ''}machines`;
};

/** A single machine is named only once. */
const causeFor = ({ names, cause }: Harm): string =>
  names.length === 1 && cause.split(' ')[0] === names[0] ? `it${cause.slice(names[0].length)}` : cause;

const harmText = (harm: Harm, all?: number): string => {
  const { importance, names, ms, cause, missingDisks, isOpen } = harm;
  const subject = who(names, all);
  const after = cause && ` after ${causeFor(harm)}`;
  if (importance === 'stillDown') return `${subject} ${is(names)} still down${after}`;
  if (importance === 'workLost')
    return missingDisks && names.length > 1
      ? `${subject} lost work, including ${formatQuantity(missingDisks.length, 'whole disk')}`
      : `${subject} lost ${lossText({ workLostMs: ms, missingDisks }, names.length)}`;
  if (isOpen) return `${subject} went down${after}`;
  return `${subject} ${names.length === 1 ? 'was down for' : 'were down for up to'} ${formatDuration(ms)}${after}`;
};

const MOST_SERVICES = 3;

/** Services can fail without a virtual machine, for example with a physical domain controller, and so can be down for longer. */
const servicesText = (report: Report): string | false => {
  const { services: outages, harms, longestOutage } = report;
  const isTold = ({ ms }: { ms: SimMs }) => ms < (longestOutage?.ms ?? 0) + 10 * SECOND;
  const isAnyDown = harms.at(0)?.importance === 'stillDown';
  const worst = outages.find((it) => it.isOpen && !isAnyDown) ?? outages.find((it) => !isTold(it));
  if (!worst) return false;
  const names = outages.flatMap((it) =>
    it.isOpen === worst.isOpen && worst.ms - it.ms < MINUTE && Math.abs(it.from - worst.from) < MINUTE
      ? it.name
      : [],
  );
  const which = `the service${names.length > 1 ? 's' : ''} ${listed([...new Set(names)], MOST_SERVICES)}`;
  return worst.isOpen
    ? `Users have been without ${which} since ${minuteOf(report, worst.from)}.`
    : `Users were without ${which} for ${names.length > 1 ? 'up to ' : ''}${formatDuration(worst.ms)}.`;
};

const calmText = ({ longestOutage, faults }: Report): string => {
  const despite =
    faults.length > 2
      ? `, despite ${faults.length} faults`
      : faults.length > 0
        ? `, although ${clauses(faults)}`
        : '';
  return longestOutage ? `No machine failed${despite}.` : `No machine went down${despite}.`;
};

/** In letters: what fits a headline. */
const LONGEST_CAUSES = 80;

/** Two faults within a minute are one cause, although each took down its own machines. */
const joined = (harms: readonly Harm[]): readonly Harm[] => {
  const [a, b] = harms.filter(({ importance }) => importance === 'outage');
  if (!b || Math.abs(a.at - b.at) > MINUTE) return harms;
  const [first, second] = a.at <= b.at ? [a.cause, b.cause] : [b.cause, a.cause];
  if (first !== second && (a.isOpen || b.isOpen || `${first}${second}`.length > LONGEST_CAUSES)) return harms;
  const cause =
    [first, second].find((it) => it.includes(first) && it.includes(second)) ?? clauses([first, second]);
  const names = [...new Set([...a.names, ...b.names])];
  return [
    ...harms.slice(0, -2),
    { ...a, cause, names, ms: Math.max(a.ms, b.ms), isOpen: a.isOpen || b.isOpen },
  ];
};

/** A harm below the headline, which may have named its cause. */
const furtherText = (harm: Harm, head: Harm, report: Report): string => {
  const { cause, at, isOpen } = harm;
  if (!cause) return `At ${minuteOf(report, at)}, ${harmText(harm)}.`;
  if (cause === head.cause && harm.event !== head.event)
    return `The same happened at ${minuteOf(report, at)}.`;
  if (cause === head.cause && isOpen) return '';
  const effect = harmText({
    ...harm,
    cause: '',
    ...(causeFor(harm) !== cause && { names: ['the machine'] }),
  });
  return `After ${cause} at ${minuteOf(report, at)}, ${effect}.`;
};

/** The sentences of the head, the worst first. Lost work shares the headline with what is still down. */
const headOf = (report: Report): string[] => {
  const { harms, vms, stopped, frozen, blocker, longestOutage, peak } = report;
  const isDown = harms.at(0)?.importance === 'stillDown';
  const told = [...joined(harms)];
  const first = told.splice(0, told.at(1)?.importance === 'workLost' ? 2 : 1);
  const planned =
    stopped.length > 0 &&
    (blocker && !isDown
      ? `${who(stopped)} cannot come back from planned downtime.`
      : `${who(stopped)} ${is(stopped)} ${isDown ? 'also down, as planned' : 'still in planned downtime'}.`);
  // Planned downtime that has outlasted every failure, and goes on, is what is still down.
  const leads =
    (harms.at(0)?.importance ?? 'outage') === 'outage' && longestOutage?.planned && longestOutage.isOpen;
  const isCalm = harms.length + frozen.length + stopped.length === 0;
  const hasFailed = report.chronicle.lanes.some(({ bars }) => bars.some(({ kind }) => kind === 'failure'));
  const failure =
    first.length > 0 && `${first.map((it, i) => harmText(it, i === 0 ? vms : undefined)).join(', and ')}.`;
  const isPeakNews =
    harms.length > 0 &&
    [...first, ...told.filter((it) => it.cause !== first[0].cause)].every(
      ({ names }) => names.length < peak.count,
    ) &&
    peak.count > stopped.length;
  return [
    leads ? planned : failure,
    (isDown || leads) && firstSentence(blocker),
    isCalm && !hasFailed && calmText(report),
    servicesText(report),
    isCalm && hasFailed && calmText(report),
    isCalm &&
      longestOutage &&
      `Machines were in planned downtime for up to ${formatDuration(longestOutage.ms)}.`,
    frozen.length > 0 && `${who(frozen)} ${is(frozen)} frozen, waiting for storage.`,
    leads && failure && `Apart from that, ${harmText(first[0])}.`,
    ...told.sort((a, b) => a.at - b.at).map((it) => furtherText(it, first[0], report)),
    isPeakNews &&
      `At the worst time, ${minuteOf(report, peak.at)}, ${peak.count === vms ? 'all ' : ''}${formatCount(peak.count)} machines were down.`,
    !leads && planned,
    !isDown && !leads && firstSentence(blocker),
    harms.length > 0 && !isDown && stopped.length + frozen.length === 0 && 'No machine is down now.',
    !report.isFaithful && 'This version replays the history differently than it first ran.',
  ].flatMap((sentence) => sentence || []);
};

const outageFigure = (report: Report): Omit<Figure, 'label'> => {
  if (!report.longestOutage)
    return {
      value: 'None',
      caption: report.machines.length > 0 ? 'only pauses of up to 2 s' : '',
      isBad: false,
    };
  const { names, from, ms, planned, isOpen } = report.longestOutage;
  return {
    value: (isOpen ? formatElapsed : formatDuration)(ms),
    caption: `${who(names)}, ${planned ? 'planned, ' : ''}${isOpen ? 'since' : 'from'} ${minuteOf(report, from)}`,
    isBad: !planned,
  };
};

const lossFigure = ({ harms, machines }: Report): Omit<Figure, 'label'> => {
  const loss = harms.find(({ importance }) => importance === 'workLost');
  const unsaved = machines.filter(({ lostMemory }) => lostMemory).length;
  if (!loss)
    return {
      value: 'None',
      caption: unsaved > 0 ? `${formatQuantity(unsaved, 'machine')} lost unsaved work` : '',
      isBad: false,
    };
  const { names, ms, missingDisks } = loss;
  if (missingDisks)
    return {
      value: formatQuantity(missingDisks.length, 'disk'),
      caption: listed(missingDisks, 2),
      isBad: true,
    };
  const others = names.length > 1 ? `, the worst of ${formatCount(names.length)}` : '';
  return {
    value: formatDuration(Math.ceil(ms / SECOND) * SECOND),
    caption: `on ${names[0]}${others}`,
    isBad: true,
  };
};

const costFigure = (
  { services: down }: Report,
  { total, currency, isComplete, isGrowing, perHour }: PeriodCost,
) => {
  const unpriced = [...new Set(down.flatMap(({ name, isUnpriced }) => (isUnpriced ? name : [])))];
  const services = unpriced.length === 1 ? unpriced[0] : formatQuantity(unpriced.length, 'service');
  if (unpriced.length > 0 && total === 0) return { value: 'No price', caption: `for ${services}` };
  const value = countedText(total, currency, isComplete);
  if (down.length === 0 && total > 0)
    return { value, caption: `${isGrowing ? 'so far, ' : ''}of degraded services` };
  if (unpriced.length > 0 && !isGrowing) return { value, caption: `no price for ${services}` };
  return {
    value,
    caption: isGrowing
      ? `so far, now ${amountText(perHour, currency)} an hour`
      : total > 0
        ? 'in working time and sales'
        : '',
  };
};

export const reportText = (report: Report, cost: PeriodCost): ReportText => {
  const [headline, ...lead] = headOf(report);
  return {
    period: `${DATE.format(new Date(`${report.startsAt}Z`))}, ${minuteOf(report, 0)} to ${minuteOf(report, report.to)}`,
    headline,
    lead: sentences(...lead),
    figures: [
      {
        label: servicesText(report) ? 'Longest outage of a machine' : 'Longest outage',
        ...outageFigure(report),
      },
      { label: 'Saved work lost', ...lossFigure(report) },
      { label: 'Cost of the outages', ...costFigure(report, cost), isBad: false },
    ],
  };
};

/** The two bars below a piece of advice. An outage that is not over was played to its end on both sides. */
export const adviceRows = ({ measure, left, right }: Advice, { harms }: Report) =>
  [left, right].map((value, i) => ({
    label: i === 1 ? 'Replayed' : harms.some(({ isOpen }) => isOpen) ? 'Expected' : 'As it was',
    share: value / left,
    text:
      value === 0
        ? measure === 'stayDown'
          ? 'Available again'
          : 'No downtime'
        : measure === 'stayDown'
          ? `${formatQuantity(value, 'stays', 'stay')} down`
          : measure === 'total'
            ? `${formatCount(Math.ceil(value / MINUTE))} machine-minutes`
            : formatDuration(value),
  }));
