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

/** How many causes of the machines that are still down fit the headline. */
const toldParts = ({ parts = [], isOvertaking }: Harm): number =>
  !isOvertaking &&
  parts.length === 2 &&
  parts[1].cause &&
  `${parts[0].cause}${parts[1].cause}`.length <= LONGEST_CAUSES + 20
    ? 2
    : 1;

const harmText = (harm: Harm, all?: number): string => {
  const { importance, names, ms, cause, missingDisks, isOpen, back = 0 } = harm;
  const subject = who(names, all);
  const after = cause && ` after ${cause}`;
  if (harm.parts && !harm.isOvertaking) {
    const parts = harm.parts
      .slice(0, toldParts(harm))
      .map((it) => `${it.names.length > 1 ? formatCount(it.names.length) : it.names[0]} after ${it.cause}`);
    return `${subject} are still down${cause && (parts.length > 1 ? `: ${clauses(parts)}` : `, including ${parts[0]}`)}`;
  }
  if (importance === 'stillDown' && back > 0 && harm.causes.length === 1)
    return `${countOf(names.length + back, all)} went down${after}, and ${names.length === 1 ? names[0] : formatCount(names.length)} ${is(names)} still down`;
  if (importance === 'stillDown') return `${subject} ${is(names)} still down${after}`;
  if (importance === 'workLost')
    return missingDisks && names.length > 1
      ? `${subject} lost ${ms > 0 ? `${lossText({ workLostMs: ms }, names.length)} and ` : ''}${formatQuantity(missingDisks.length, 'whole disk')}`
      : `${subject} lost ${lossText({ workLostMs: ms, missingDisks }, names.length)}`;
  if (isOpen) return `${subject} went down${after}`;
  return `${subject} ${names.length === 1 ? 'was down for' : `were down for${harm.isEven ? '' : ' up to'}`} ${formatDuration(ms)}${after}`;
};

const MOST_SERVICES = 4;

const named = (services: readonly string[]): string => {
  const names = [...new Set(services)];
  if (names.length === 1) return names[0].endsWith('Services') ? names[0] : `the ${names[0]} service`;
  return `${formatCount(names.length)} services (${names.length > MOST_SERVICES ? `among them ${listed(names.slice(0, 3))}` : listed(names, MOST_SERVICES)})`;
};

/** The services that are down for lack of their machines. */
const missedIn = ({ services }: Pick<Report, 'services'>): string[] =>
  services.flatMap(({ name, isOpen, cause }) => (isOpen && !cause ? name : []));

/** If all machines are down, so are their services. */
const missedText = ({ services, harms, vms }: Report): string | false => {
  const open = missedIn({ services });
  return open.length > 0 && harms[0].names.length < vms && `Users are currently without ${named(open)}.`;
};

/** Services can fail without a virtual machine, for example with a physical domain controller, and so can be down for longer. */
const worstService = ({ services: outages, harms, longestOutage, vms }: Report) => {
  const isAnyDown = harms.at(0)?.importance === 'stillDown';
  // Beside machines that are still down, the minute in which a service reconnected is no news.
  const isTold = ({ ms }: { ms: SimMs }) =>
    ms < (longestOutage?.ms ?? 0) + (isAnyDown ? 2 * MINUTE : 10 * SECOND);
  return (
    outages.find((it) => it.isOpen && it.cause && (!isAnyDown || harms[0].names.length < vms)) ??
    outages.find((it) => it.isOpen && !isAnyDown) ??
    outages.find((it) => !isTold(it) && (!it.isOpen || it.cause))
  );
};

const servicesText = (report: Report): string | false => {
  const worst = worstService(report);
  if (!worst) return false;
  const names = report.services.flatMap((it) =>
    it.isOpen === worst.isOpen &&
    it.reconnects === worst.reconnects &&
    it.cause === worst.cause &&
    worst.ms - it.ms < MINUTE &&
    Math.abs(it.from - worst.from) < MINUTE
      ? it.name
      : [],
  );
  const open = missedIn(report);
  if (worst.isOpen && !worst.cause && open.length > names.length)
    return `Users are currently without ${named(open)}.`;
  const which = named(names);
  if (worst.isOpen && worst.reconnects) return `${capitalized(which)} ${is(names)} still reconnecting.`;
  const cause = worst.cause && ` because ${worst.cause}`;
  if (worst.isOpen)
    return sentences(
      cause &&
        report.harms.at(0)?.importance !== 'stillDown' &&
        open.length > 0 &&
        `Users are currently without ${named(open)}.`,
      `Users have been without ${which} since ${minuteOf(report, worst.from)}${cause}.`,
      worst.needsRepair && report.outlook && 'That fault needs its own repair.',
    );
  if (cause)
    return `From ${minuteOf(report, worst.from)}, users were without ${named([worst.name])} for ${formatDuration(worst.ms)}${cause}.`;
  return `The longest outage of a service was ${formatDuration(worst.ms)} (${worst.name})${worst.reconnects ? ', including the time to reconnect' : ''}.`;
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
    [first, second].find((it) => it.includes(first) && it.includes(second)) ?? `${first}, and then ${second}`;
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
      hasMoved: a.hasMoved && b.hasMoved,
      isEven: false,
      causes: [a.event, b.event],
    },
  ];
};

const inSentence = (harm: Harm, { vms }: Report): string =>
  `${harm.names.length === vms && vms > 2 ? 'all ' : ''}${harmText(harm)}`;

/** A harm below the headline, which may have named its cause. */
const furtherText = (harm: Harm, head: Harm, report: Report): string => {
  if (harm.isOpen && head.causes.includes(harm.event)) return '';
  const when =
    !head.cause ||
    overlap(harm, head) ||
    report.harms.filter((it) => it.importance === 'outage' && it.event !== head.event).length > 1
      ? `From ${minuteOf(report, harm.at)}`
      : harm.at < head.at
        ? 'Earlier'
        : 'Later';
  return `${when}, ${inSentence(harm.cause && harm.cause === head.cause ? { ...harm, cause: 'the same kind of failure' } : harm, report)}.`;
};

const stoppedText = (report: Report, isAlso: boolean): string | false => {
  const { stopped, blocker } = report;
  if (!stopped) return false;
  const { names, action, done, from } = stopped;

  const since = report.harms.some(({ at }) => at < from) ? 'now' : 'still';
  const subject =
    isAlso && names.length > 1
      ? `Another ${who(names)} are`
      : `${names.length === 2 ? listed(names) : who(names, report.vms)} ${is(names)} ${isAlso ? 'also' : since}`;
  if (blocker && !isAlso) return `${subject} down after ${action || 'planned work'}.`;
  return done
    ? `${subject} down because an administrator ${done} at ${minuteOf(report, from)}.`
    : `${subject} in planned downtime${action && ` for ${action}`}.`;
};

const sentence = (clause: string): string => clause && `${capitalized(clause)}.`;

/** What is still broken, and what one more failure would do. */
const riskTexts = ({ risk, openFaults }: Report): string[] => [
  sentence(clauses(openFaults.slice(0, risk ? 2 : 3).map(({ state }) => state))),
  risk?.why ? sentence(`${risk.why}, so ${risk.result}`) : (risk?.sentence ?? sentence(risk?.result ?? '')),
];

const degradedText = (report: Report): string | false => {
  if (!report.degraded) return false;
  const { names, from, ms, isOpen, cause } = report.degraded;
  const time = isOpen
    ? `${names.length > 1 ? 'have' : 'has'} been degraded since ${minuteOf(report, from)}`
    : `${names.length > 1 ? 'were' : 'was'} degraded for ${names.length > 1 ? 'up to ' : ''}${formatDuration(ms)}`;
  return sentence(`${named(names)} ${time}${cause && ` because ${cause}`}`);
};

const frozenText = ({ frozen, whyFrozen }: Report): string[] =>
  frozen.length === 0 ? [] : [`${who(frozen)} ${is(frozen)} frozen, waiting for storage.`, whyFrozen];

/** Where no machine failed, the worst fact is the lost protection. */
const survivedTexts = (report: Report, none: string): string[] => {
  const { risk, openFaults, pastFaults, unprotected } = report;
  const past = pastFaults.length > 3 ? `${pastFaults.length} faults occurred` : clauses(pastFaults);
  const leadsRisk = risk && !openFaults.at(0)?.isSite;
  const worst = leadsRisk ? risk.result : openFaults.at(0)?.state;
  const isBrief = leadsRisk && risk.why && `${risk.why}${risk.result}`.length <= LONGEST_CAUSES;
  if (worst)
    return [
      isBrief ? `${none}, but ${risk.why}. ${risk.sentence ?? sentence(worst)}` : `${none}, but ${worst}.`,
      leadsRisk ? (isBrief ? '' : sentence(risk.why)) : report.stopped ? '' : openFaults[0].detail,
      ...riskTexts(leadsRisk ? { ...report, risk: null } : { ...report, openFaults: openFaults.slice(1) }),
      report.pastSiteLosses.length > 0 ? `${capitalized(clauses(report.pastSiteLosses))} for a time.` : '',
    ];
  const starting = report.chronicle.lanes.flatMap(({ group, name, result }) =>
    group === 'Broken' && result ? name : [],
  );
  const isWhole = (past || report.freeze) && unprotected.length + starting.length === 0;
  return [
    ...(past.length > LONGEST_CAUSES
      ? [`${none}.`, sentence(past)]
      : [`${none}${past && `, although ${past}`}.`]),
    isWhole ? 'Nothing is left to repair.' : (unprotected.at(0)?.title.replace(/:$/, '.') ?? ''),
    starting.length > 0 ? `${listed(starting)} ${is(starting)} not running again yet.` : '',
  ];
};

/** Planned downtime up to this length matters less than a fault that is not repaired. */
const BRIEF_MS = 2 * MINUTE;

/** The head of a history in which no machine failed. */
const calmHead = (report: Report) => {
  const { stopped, planned, frozen, chronicle, blocker, vms } = report;
  const hasFailed = Boolean(worstService(report)?.cause);
  const services = servicesText(report);
  const isBroken = chronicle.lanes.some(({ group, isOpen }) => group === 'Broken' && isOpen);
  const { freeze } = report;
  const pastFaults = report.pastFaults.filter((it) => it !== freeze?.cause);
  const froze =
    freeze &&
    `${freeze.count === 1 ? 'One machine' : countOf(freeze.count, vms)} froze for ${formatDuration(freeze.ms)} after ${freeze.cause}, then continued without a restart.`;
  const leadsFreeze = !isBroken && !stopped && !planned;
  const isQuiet = !isBroken && pastFaults.length === 0 && Boolean(stopped ?? planned);
  const survived =
    frozen.length > 0
      ? []
      : blocker || isQuiet
        ? riskTexts(report)
        : survivedTexts(
            { ...report, pastFaults: hasFailed && pastFaults.length === 1 ? [] : pastFaults },
            stopped || planned || freeze
              ? 'No virtual machine failed'
              : `No ${services ? 'virtual ' : ''}machine had an outage`,
          );
  const leads =
    !stopped && !isQuiet && (report.services.length === 0 || (isBroken && (planned?.ms ?? 0) < BRIEF_MS));
  return [
    frozenText(report),
    hasFailed && services,
    leadsFreeze && froze,
    leads && survived,
    stoppedText(report, false),
    shortened(blocker),
    stopped && !hasFailed && services,
    planned && plannedText(planned, vms),
    !stopped && !hasFailed && services,
    degradedText(report),
    report.failedJob,
    !leadsFreeze && froze,
    !leads && survived,
  ];
};

/** In letters: three lines. */
const LONGEST_HEADLINE = 165;

/** Lost work shares the headline with what is still down. */
const failureHead = (report: Report) => {
  const { harms, vms, planned, blocker, longestOutage, peak } = report;
  const told = [...joined(harms)];
  const first = told.splice(0, told.at(1)?.importance === 'workLost' ? 2 : 1);
  const [head] = first;
  const { back = 0 } = head;
  const repair = report.repair ?? head.repair;
  const isSmall = ({ names }: Harm) => 3 * names.length < head.names.length;
  const setbacks = (head.setbacks ?? []).filter(
    ({ event }) =>
      !head.causes.includes(event) &&
      harms.every((it) => (isSmall(it) && !it.isOpen) || !it.causes.includes(event)),
  );
  const isDown = head.importance === 'stillDown';
  const stopped = [stoppedText(report, isDown), !isDown && shortened(blocker)];
  // Planned downtime is what is still down if it is stuck, or has outlasted every failure and keeps users from working.
  const leads =
    head.importance === 'outage' &&
    (blocker !== '' ||
      ((longestOutage?.isOpen || (report.stopped?.names.length ?? 0) >= head.names.length) &&
        report.services.some(({ isOpen }) => isOpen)));
  const further = told
    .filter((it) => furtherText(it, head, report) && setbacks.every(({ event }) => event !== it.event))
    .sort((a, b) => a.at - b.at);
  const failure = `${first.map((it, i) => harmText(it, i === 0 ? vms : undefined)).join(', and ')}.`;

  const frozen = frozenText(report);
  const isOvertaken = head.importance === 'outage' && frozen.length > 0;
  // What is still down comes first, but shares the headline with a far larger outage.
  const larger = further.find(
    (it) =>
      isDown &&
      it.names.length > head.names.length &&
      it.size > 2 * head.ms * head.names.length &&
      `${failure}${furtherText(it, head, report)}`.length < LONGEST_HEADLINE,
  );
  const past = `From ${minuteOf(report, head.at)}, ${inSentence(head, report)}.`;
  const shares =
    leads &&
    head.names.length > 2 * (report.stopped?.names.length ?? 1) &&
    `${stopped[0]}${past}`.length < LONGEST_HEADLINE;
  const isAllDown =
    isDown && head.names.length + (report.stopped?.names.length ?? 0) === vms && head.names.length < vms - 1;
  const isOver = !isDown && frozen.length === 0;
  const isToldBack = !leads && !larger && head.isAutomatic;
  return [
    ...(isOvertaken ? frozen : []),
    ...(leads ? [sentences(stopped[0], shares && past), stopped[1], servicesText(report)] : []),
    leads || isOvertaken
      ? !shares && past
      : sentences(
          failure,
          larger ? furtherText(larger, head, report) : isAllDown && 'All others are down for planned work.',
        ),
    (head.parts ?? [])
      .slice(toldParts(head))
      .map(
        ({ names, cause }) =>
          cause &&
          `${names.length > 1 ? `${formatCount(names.length)} of them` : names[0]} ${head.isOvertaking ? 'had already gone' : 'went'} down after ${cause}.`,
      ),
    back > 0 &&
      head.causes.length > 1 &&
      `${formatQuantity(back, 'other machine is', 'other machines are')} already back.`,
    setbacks.length > 0 && `During the outage, ${clauses(setbacks.slice(0, 2).map(({ text }) => text))}.`,
    repair && `${repair.text} at ${minuteOf(report, repair.at)}.`,
    isDown && (larger ?? !isAllDown) && stopped[0],
    isDown && missedText(report),
    isDown && shortened(blocker),

    isToldBack &&
      `${head.names.length === 1 ? 'It' : 'They'} ${head.hasMoved ? 'failed over and ' : ''}came back automatically.`,

    ...further.map((it) => it !== larger && furtherText(it, head, report)),
    head.names.length + back < peak.count &&
      [...first, ...further].every(({ names }) => names.length + 1 < peak.count) &&
      `At ${minuteOf(report, peak.at)}, ${peak.count === vms ? 'all ' : ''}${formatCount(peak.count)} machines were down at once.`,
    !leads && !worstService(report)?.isOpen && servicesText(report),
    planned &&
      (isDown
        ? (longestOutage?.planned && !longestOutage.isOpen) || planned.names.length > head.names.length
        : planned.ms > head.ms || planned.ms * planned.names.length > (head.ms * head.names.length) / 2) &&
      plannedText(planned),
    ...(leads ? [] : [...(isDown ? [] : stopped), worstService(report)?.isOpen && servicesText(report)]),

    degradedText(report),
    !isOvertaken &&
      frozen.length > 0 &&
      `${isDown && report.frozen.length > 1 ? 'Another ' : ''}${frozen[0]}`,
    isOver &&
      !(isToldBack && further.length === 0) &&
      !report.stopped &&
      !report.services.some(({ isOpen }) => isOpen) &&
      'No machine is down now.',
    isOver && riskTexts(report),
    isDown &&
      report.openFaults.flatMap(({ state, isSite, event }) =>
        isSite && !head.causes.includes(event) ? sentence(state) : [],
      ),
  ];
};

/** The sentences of the head, the worst first. */
export const headOf = (report: Report): string[] =>
  [
    ...(report.harms.length > 0 ? failureHead(report) : calmHead(report)),
    !report.isFaithful && 'This version replays the history differently than it first ran.',
  ]
    .flat()
    .flatMap((it) => it || []);
