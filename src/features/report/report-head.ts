/** The headline of a report, and the sentences below it. */
import { clauses, sentences } from '../../domain/diagnosis/wording.ts';
import type { Harm, Report } from '../../domain/outages/report.ts';
import { lossText } from '../../domain/replication/loss.ts';
import { MINUTE, type SimMs } from '../../domain/units.ts';
import { formatCount, formatDuration, formatQuantity } from '../../format/format.ts';
import { calmHead } from './calm-head.ts';
import {
  minuteOf,
  is,
  shortened,
  countOf,
  who,
  plannedText,
  LONGEST_CAUSES,
  stoppedText,
  sentence,
  riskTexts,
  frozenText,
  delayText,
  otherFaultsText,
  unreplicatedText,
} from './head-phrases.ts';
import { missedText, worstService, servicesText, degradedText } from './head-services.ts';

/** How many causes of the machines that are still down fit the headline. */
const toldParts = ({ parts = [], isOvertaking }: Harm): number =>
  !isOvertaking &&
  parts.length === 2 &&
  parts[1].cause &&
  `${parts[0].cause}${parts[1].cause}`.length <= LONGEST_CAUSES + 20
    ? 2
    : 1;

const partText = ({ names, cause }: Pick<Harm, 'names' | 'cause'>): string =>
  `${names.length > 1 ? formatCount(names.length) : names[0]} after ${cause}`;

/** `shares`: the outages that it consists of, if each keeps its own count. */
type Joined = Harm & { shares?: Harm[] };

const harmText = (harm: Joined, all?: number): string => {
  const { importance, names, ms, cause, missingDisks, isOpen, back = 0 } = harm;
  const subject = who(names, all);
  const after = harm.shares ? `: ${clauses(harm.shares.map(partText))}` : cause && ` after ${cause}`;
  if (harm.parts?.length === names.length && harm.parts.every((it) => it.cause === harm.parts![0].cause))
    return `${subject} are still down, each after ${harm.parts[0].cause}`;
  if (harm.parts && !harm.isOvertaking) {
    const parts = harm.parts.slice(0, toldParts(harm)).map(partText);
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

const overlap = (a: Harm, b: Harm): boolean =>
  Math.abs(a.at - b.at) <= Math.max(MINUTE, (a.at < b.at ? a : b).ms);

/** Two faults whose outages overlap are one cause, unless a machine had both, or they lasted for very different times. */
const joined = (harms: readonly Harm[]): readonly Joined[] => {
  const [a, b] = harms.filter(({ importance }) => importance === 'outage');
  if (!b || !overlap(a, b)) return harms;
  if (a.names.some((name) => b.names.includes(name))) return harms;
  const [first, second] = a.at <= b.at ? [a.cause, b.cause] : [b.cause, a.cause];
  const isUnlike = Math.max(a.ms, b.ms) > 2 * Math.min(a.ms, b.ms);
  const isHitTwice = b.setbacks?.some(({ event }) => event === a.event);
  const isApart =
    a.names.length === 1 ||
    b.names.length === 1 ||
    (!second.includes(first) && `${first}${second}`.length > LONGEST_CAUSES);
  if ((isApart || first !== second) && (isUnlike || a.isOpen || b.isOpen)) return harms;
  if (isApart && `${first}${second}`.length > 1.5 * LONGEST_CAUSES) return harms;
  const cause =
    [first, second].find((it) => it.includes(first) && it.includes(second)) ?? `${first}, and then ${second}`;
  const names = [...new Set([...a.names, ...b.names])];
  return [
    ...harms.slice(0, harms.indexOf(a)),
    {
      ...a,
      cause,
      names,
      ms: Math.max(a.ms, b.ms),
      isOpen: a.isOpen || b.isOpen,
      isAutomatic: a.isAutomatic && b.isAutomatic,
      repair: undefined,
      moved: a.moved === b.moved && a.moved,
      isEven: false,
      ...(isApart &&
        (isHitTwice && b.ms <= a.ms ? { cause: a.cause } : { shares: a.at <= b.at ? [a, b] : [b, a] })),
      causes: [a.event, b.event],
    },
    ...harms.slice(harms.indexOf(b) + 1),
  ];
};

const inSentence = (harm: Harm, { vms }: Report): string =>
  `${harm.names.length === vms && vms > 2 ? 'all ' : ''}${harmText(harm)}`;

/** A harm below the headline, which may have named its cause. */
const furtherText = (harm: Harm, head: Harm, report: Report): string => {
  if (harm.isOpen && head.causes.includes(harm.event)) return '';
  const when =
    !head.cause ||
    head.repair !== undefined ||
    report.repair !== null ||
    (harm.at < head.at ? harm.at + harm.ms > head.at : head.at + head.ms > harm.at) ||
    report.harms.filter((it) => it.importance === 'outage' && it.event !== head.event).length > 1
      ? `Starting at ${minuteOf(report, harm.from ?? harm.at)}`
      : harm.at < head.at
        ? 'Earlier'
        : 'Later';
  const blow = harm.setbacks?.find(({ isOfLongest }) => isOfLongest);
  const isAgain = harm.cause && harm.cause === head.cause;
  return `${when}, ${inSentence(isAgain ? { ...harm, cause: 'the same kind of failure' } : harm, report)}${blow && harm.cause ? `, and then ${blow.text}` : ''}.`;
};

/** The causes for which the headline has no room. */
const causesTexts = (head: Harm, report: Report) => {
  const { back = 0 } = head;
  return [
    (head.parts ?? [])
      .slice(toldParts(head))
      .map(
        ({ names, cause }) =>
          cause &&
          `${names.length > 1 ? `${formatCount(names.length)} of them` : names[0]} ${head.isOvertaking ? 'had already gone' : 'went'} down after ${cause}.`,
      ),
    head.causes.length === 1 && report.survivor,
    head.allCauses && `Several causes came together: ${head.allCauses}.`,
    head.earlier &&
      `${who(head.earlier.names)} had already been down since planned work at ${minuteOf(report, head.earlier.from)}.`,
    back > 0 &&
      head.causes.length > 1 &&
      `${formatQuantity(back, 'other machine is', 'other machines are')} already back.`,
  ];
};

type Dated = { at: SimMs; text: string | false | null };

/** A reader takes the order of sentences for that of their events. */
const inOrder = (all: readonly Dated[]): string[] =>
  all.toSorted((a, b) => a.at - b.at).flatMap(({ text }) => text || []);

/** Puts an effect behind a cause of the same instant. */
const AFTER_CAUSE_MS = 1;

const courseTexts = (
  repair: Harm['repair'] | false,
  setbacks: NonNullable<Harm['setbacks']>,
  report: Report,
): string[] =>
  inOrder([
    ...(repair ? [{ at: repair.at, text: `${repair.text} at ${minuteOf(report, repair.at)}.` }] : []),
    ...setbacks
      .slice(0, 2)
      .map(({ at, text, repairedAt }) => ({
        at,
        text: `At ${minuteOf(report, at)}, during the outage, ${text}${repairedAt ? ` (repaired after ${formatDuration(repairedAt - at)})` : ''}.`,
      })),
  ]);

/** Planned downtime that is small beside a failure is left to the timeline. */
const plannedBeside = ({ ms, names, importance }: Harm, report: Report): Dated[] => {
  const { planned } = report;
  if (!planned) return [];
  const isLarger = planned.ms > ms || planned.names.length > names.length;
  return isLarger || (importance !== 'stillDown' && (planned.names.length > 1 || 4 * planned.ms > ms))
    ? [
        {
          at: planned.from,
          text: sentences(
            `Starting at ${minuteOf(report, planned.from)}, ${plannedText(planned)}`,
            planned.held,
          ),
        },
      ]
    : [];
};

/** Outages can add up to more machines than any sentence has counted. */
const peakBeyond = (told: readonly Harm[], report: Report): Dated[] => {
  const { peak, vms, planned, stopped } = report;
  const [{ names, back = 0, importance }] = told;
  const counted = Math.max(
    ...told.map((it) => it.names.length),
    names.length + back + (importance === 'stillDown' ? (stopped?.names.length ?? 0) : 0),
    planned?.names.length ?? 0,
    stopped ? stopped.names.length + stopped.back : 0,
  );
  const isAll = peak.count === vms;
  return (isAll ? counted < vms : !planned && !stopped && counted + 1 < peak.count)
    ? [
        {
          at: peak.at + AFTER_CAUSE_MS,
          text: `Together, ${isAll ? 'all ' : ''}${formatCount(peak.count)} machines were down at ${minuteOf(report, peak.at)}.`,
        },
      ]
    : [];
};

/** In letters: three lines. */
const LONGEST_HEADLINE = 165;

/** Lost work shares the headline with what is still down. */
const failureHead = (report: Report) => {
  const { harms, vms, planned, blocker, longestOutage } = report;
  const told = [...joined(harms)];
  const first = told.splice(0, told.at(1)?.importance === 'workLost' ? 2 : 1);
  const [head] = first;
  const { back = 0 } = head;
  const repair = report.repair ?? (!head.isOpen && head.repair);
  const isSmall = ({ names }: Harm) => 3 * names.length < head.names.length;
  const setbacks = (head.setbacks ?? []).filter(
    ({ event }) =>
      !head.causes.includes(event) &&
      harms.every((it) => (isSmall(it) && !it.isOpen) || !it.causes.includes(event)),
  );
  const isDown = head.importance === 'stillDown';
  const stopped = [
    stoppedText(report, isDown),
    !isDown && (shortened(blocker) || (report.stopped?.why ?? '')),
  ];
  // Planned downtime is what is still down if it is stuck, or has outlasted every failure and keeps users from working.
  const leads =
    head.importance === 'outage' &&
    (blocker !== '' ||
      ((longestOutage?.isOpen || (report.stopped?.names.length ?? 0) >= head.names.length) &&
        report.services.some(({ isOpen }) => isOpen)));
  const further = told
    .filter((it) => furtherText(it, head, report) && setbacks.every(({ event }) => event !== it.event))
    .slice(0, report.chronicle.marks.length > 6 ? 1 : 2)
    .sort((a, b) => a.at - b.at);
  // A later fault that is not repaired keeps them down as much as the first.
  const lasting =
    isDown && back === 0 && head.cause.length < LONGEST_CAUSES && !head.parts
      ? setbacks
          .filter(
            (it) =>
              it.isOfLongest &&
              it.repairedAt === undefined &&
              report.openFaults.some(({ event }) => event === it.event),
          )
          .slice(0, 1)
      : [];
  if (lasting.length > 0) first[0] = { ...head, cause: `${head.cause}, and then ${lasting[0].text}` };
  const isDelayed = head.causes.includes(report.delay?.event ?? -1);
  const failure = `${first.map((it, i) => harmText(it, i === 0 ? vms : undefined)).join(', and ')}.`;

  const frozen = frozenText(report);
  const service = worstService(report);
  const isUnserved =
    head.importance === 'outage' &&
    !leads &&
    Boolean(service && (service.needsRepair || (service.cause && service.ms > 2 * (longestOutage?.ms ?? 0))));
  // Planned work that went wrong can cost far more than the failure.
  const isOutweighed =
    head.importance === 'outage' &&
    !leads &&
    planned &&
    (planned.held || report.delay?.isPlanned) &&
    planned.ms * planned.names.length > 2 * head.size;
  const isOvertaken = isOutweighed || isUnserved || (head.importance === 'outage' && frozen.length > 0);
  // What is still down shares the headline with a far larger outage, and an outage with one that was about as bad.
  const larger = further.find(
    (it) =>
      (isDown
        ? it.names.length > head.names.length && it.size > 2 * head.ms * head.names.length
        : !leads &&
          !isOvertaken &&
          !repair &&
          head.importance === 'outage' &&
          (2 * it.size > head.size || it.ms > head.ms)) &&
      `${failure}${furtherText(it, head, report)}`.length < LONGEST_HEADLINE,
  );
  const past = `Starting at ${minuteOf(report, head.from ?? head.at)}, ${inSentence(head, report)}.`;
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
    isUnserved && servicesText(report),
    isOutweighed && [plannedText(planned, vms), planned.held],
    ...(leads ? [sentences(stopped[0], shares && past), stopped[1], servicesText(report)] : []),
    leads || isOvertaken
      ? !shares && past
      : sentences(
          failure,
          larger ? furtherText(larger, head, report) : isAllDown && 'All others are down for planned work.',
        ),
    ...causesTexts(head, report),
    courseTexts(
      repair,
      setbacks.filter((it) => !lasting.includes(it)),
      report,
    ),
    isDelayed && !(isDown && blocker) && delayText(report),
    isDown && (larger ?? !isAllDown) && stopped[0],
    isDown && missedText(report),
    isDown && shortened(blocker),

    isToldBack &&
      `${head.names.length === 1 ? head.names[0] : 'The machines'} ${head.moved === 'restarted' && !repair ? 'failed over and ' : ''}came back automatically${head.moved === 'running' ? ' by moving off the host, without a restart' : ''}.`,

    inOrder([
      ...further
        .filter((it) => it !== larger)
        .map((it) => ({ at: it.at, text: furtherText(it, head, report) })),
      ...(isOutweighed ? [] : plannedBeside(head, report)),
      ...peakBeyond([head, ...further], report),
      ...(report.delay && !isDelayed
        ? [{ at: report.delay.from + AFTER_CAUSE_MS, text: delayText(report) }]
        : []),
      ...(service && !leads && !isUnserved && !service.isOpen
        ? [
            {
              at: Math.abs(service.from - head.at) <= MINUTE ? -1 : service.from + AFTER_CAUSE_MS,
              text: servicesText(report),
            },
          ]
        : []),
    ]),
    ...(leads ? [] : [...(isDown ? [] : stopped), !isUnserved && service?.isOpen && servicesText(report)]),

    degradedText(report),
    report.failedJob,
    isOver && unreplicatedText(report),
    !isOvertaken &&
      frozen.length > 0 &&
      `${isDown && report.frozen.length > 1 ? 'Another ' : ''}${frozen[0]}`,
    isOver &&
      !(isToldBack && further.length === 0) &&
      !report.stopped &&
      !report.services.some(({ isOpen }) => isOpen) &&
      (larger?.isAutomatic && head.isAutomatic && further.length === 1
        ? 'All machines came back automatically.'
        : 'No machine is down now.'),
    isOver && riskTexts(report),
    !isOver && report.risk?.isOfData && sentence(report.risk.result),
    isDown &&
      report.openFaults.flatMap(({ state, isSite, event }) =>
        isSite && ![...head.causes, ...(head.circumstances ?? [])].includes(event) ? sentence(state) : [],
      ),
    isDown && otherFaultsText(report),
  ];
};

/** The sentences of the head, the worst first. */
export const headOf = (report: Report): string[] => {
  const [headline, ...lead] = [
    ...(report.harms.length > 0 ? failureHead(report) : calmHead(report)),
    !report.isFaithful && 'This version replays the history differently than it first ran.',
  ]
    .flat()
    .flatMap((it) => it || []);
  // The loss of a site is no aside, even if it took nothing down.
  const site = report.openFaults.find(
    ({ isSite, event }) => isSite && !report.harms.at(0)?.causes.includes(event),
  );
  const text = sentence(site?.state ?? '');
  return lead.includes(text) && `${headline}${text}`.length < LONGEST_HEADLINE - 30
    ? [
        report.harms.length + report.services.length > 0
          ? sentences(headline, text)
          : sentences(text, headline),
        ...lead.filter((it) => it !== text),
      ]
    : [headline, ...lead];
};
