/** The headline of a report, and the sentences below it. */
import { sentences } from '../../domain/diagnosis/wording.ts';
import type { Harm, Report } from '../../domain/outages/report.ts';
import { MINUTE } from '../../domain/units.ts';
import { calmHead } from './calm-head.ts';
import {
  minuteOf,
  shortened,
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
import { harmText, joined, inSentence, furtherText, causesTexts } from './harm-text.ts';
import { inOrder, AFTER_CAUSE_MS, courseTexts, plannedBeside, peakBeyond } from './head-course.ts';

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
    .filter(
      (it, _, all) =>
        it.names.length > 1 ||
        !all.some((other) => other.ms >= it.ms && it.setbacks?.some(({ event }) => event === other.event)),
    )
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
    ...(leads
      ? []
      : [
          ...(isDown || !stopped[0] ? [] : [`Separately, ${stopped[0]}`, stopped[1]]),
          !isUnserved && service?.isOpen && servicesText(report),
        ]),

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
