/**
 * The headline of a report, and the few sentences below it: why or how it ended, the worst other outage, and where things
 * stand. Whatever else an event did stands beside that event in the timeline.
 */
import { MINUTE } from '../../domain/units.ts';
import { calmHead } from './calm-head.ts';
import {
  worstService,
  missedText,
  stoppedTexts,
  servicesText,
  reconnectText,
  degradedText,
  weakenedText,
} from './head-services.ts';
import {
  delayText,
  sentence,
  plannedText,
  stoppedText,
  minuteOf,
  frozenText,
  shortened,
  countOf,
  plannedAside,
  who,
  is,
  fewOf,
  LONGEST_CAUSES,
  besideFrozenText,
} from './head-phrases.ts';
import { otherText, harmText, joined, twinsText, mixedText } from './harm-text.ts';
import { protectionText, lostSiteText } from './head-protection.ts';
import { sentences, clauses, firstSentence } from '../../domain/diagnosis/wording.ts';
import type { Report, Harm, PlannedDowntime } from '../../domain/outages/report.ts';
import { formatCount, formatQuantity } from '../../format/format.ts';
import { listed } from '../../domain/text/listed.ts';

/** In letters: three lines. */
const LONGEST_HEADLINE = 165;

/** The largest of the other outages, and those that were longer or about as large. */
const othersIn = (others: readonly Harm[], worst: Pick<Harm, 'at' | 'ms'>, report: Report): string[] =>
  others
    .filter(
      (it, i) =>
        i === 0 ||
        it.names.length > 1 ||
        it.ms > Math.max(worst.ms, others[0].ms) ||
        2 * it.size > others[0].size,
    )
    .sort((a, b) => a.at - b.at)
    .map((it, i) => otherText(it, i === 0 ? worst : null, report));

/** What happened during the outages of a harm, in order. */
const courseOf = (harm: Harm, repair: Harm['repair'] | null, report: Report): string[] =>
  [
    ...(harm.setbacks ?? [])
      .filter(
        ({ event, at }) =>
          at > harm.at && !harm.causes.includes(event) && report.harms.every((it) => it.event !== event),
      )
      .slice(0, 2)
      .map(({ at, text, event, repairedAt }) => ({
        at,
        text: `At ${minuteOf(report, at)}, during the outage, ${report.openFaults.find((it) => it.event === event)?.text ?? text}${repairedAt ? ` (repaired at ${minuteOf(report, repairedAt)})` : ''}.`,
      })),
    ...(repair ? [{ at: repair.at, text: `${repair.text} at ${minuteOf(report, repair.at)}.` }] : []),
  ]
    .sort((a, b) => a.at - b.at)
    .map(({ text }) => text);

const whyTexts = (harm: Harm, report: Report) => [
  harm.causes.length === 1 && report.survivor,
  harm.background,
  harm.causes.length === 1 &&
    report.frozenBefore &&
    `${report.frozenBefore.count === 1 ? 'One machine' : countOf(report.frozenBefore.count, report.vms)} had already been frozen since ${minuteOf(report, report.frozenBefore.at)}, when ${report.frozenBefore.cause}.`,
];

/** Lost work shares the headline with what is still down, and so does a far larger outage. */
const downHead = (report: Report, [head, ...rest]: readonly Harm[]) => {
  const { openFaults, frozen } = report;
  const loss = rest.find(({ importance }) => importance === 'workLost');
  const others = rest.filter((it) => it !== loss && (!it.isOpen || it.importance === 'stillDown'));
  // A later fault is what keeps them down if it is worse, or the first one is repaired.
  const lasting =
    !report.stopped &&
    head.setbacks?.find(
      ({ isOfLongest, event }) =>
        isOfLongest && openFaults.some((it, i) => it.event === event && (report.repair !== null || i === 0)),
    );
  const failed = lasting ? { ...head, cause: `${head.cause}, and then ${lasting.text}` } : head;
  const isNamed =
    failed.causes.length === 1 && failed.cause !== '' && failed.cause.length < 0.7 * LONGEST_CAUSES;
  const down = `${report.stopped ? mixedText(report, isNamed ? failed.cause : 'a failure') : harmText(failed, report.vms)}${loss ? `, and ${harmText(loss)}` : ''}.`;
  const texts = othersIn(others, head, report);
  const freezesMore = frozen.length > head.names.length;
  const isShared =
    texts.length === 1 &&
    !freezesMore &&
    !report.stopped &&
    others[0].names.length > head.names.length &&
    others[0].size > head.ms * head.names.length &&
    `${down}${texts[0]}`.length < LONGEST_HEADLINE;
  const freeze = `${frozen.length > 2 ? 'Another ' : ''}${frozenText(report).at(0)}`;

  const returned =
    rest
      .find(({ event, importance }) => event === head.event && importance === 'outage')
      ?.names.filter((it) => !head.names.includes(it) && !report.stopped?.names.includes(it)).length ?? 0;
  const hasSite = !isShared && !freezesMore && `${down}${lostSiteText(report)}`.length < LONGEST_HEADLINE;
  const site = openFaults.find(({ isSite, event }) => isSite && others.some((it) => it.event === event));
  return [
    sentences(down, isShared ? texts[0] : freezesMore ? freeze : hasSite && lostSiteText(report)),
    report.stopped &&
      !isNamed &&
      `Of these, ${failed.parts ? clauses(failed.parts.map(({ names, cause }) => `${fewOf(names)} went down after ${cause}`)) : `${fewOf(failed.names)} ${is(failed.names)} down${failed.cause && ` after ${failed.cause}`}`}.`,
    report.stopped &&
      `${report.stopped.names.length > 2 && !isNamed ? 'The other ' : ''}${stoppedText({ ...report, blocker: '', vms: 0 })}`,

    ...whyTexts(head, report),
    !head.back &&
      returned > 0 &&
      `${formatQuantity(returned, 'more machine was', 'more machines were')} down too, and ${returned > 1 ? 'are' : 'is'} back.`,
    ...courseOf(lasting ? { ...head, causes: [...head.causes, lasting.event] } : head, report.repair, report),
    shortened(report.blocker) || (head.causes.includes(report.delay?.event ?? -1) && delayText(report)),
    head.isUnreachable &&
      !report.blocker &&
      frozen.length === 0 &&
      !report.stopped &&
      'The machines are running, but users cannot reach them.',

    missedText(report) || (frozen.length === 0 && weakenedText(report)),
    worstService(report)?.cause && servicesText(report),
    frozen.length > 0 &&
      sentences(
        !freezesMore && freeze,
        (freezesMore ? firstSentence(report.blocker) !== firstSentence(report.whyFrozen) : !report.blocker) &&
          firstSentence(report.whyFrozen),
      ),
    ...(isShared ? [] : texts),
    report.planned &&
      (report.planned.ms * report.planned.names.length > head.ms * head.names.length ||
        report.planned.names.length > 2 * head.names.length) &&
      plannedAside(report.planned),
    site && sentence(site.state),
    !hasSite && lostSiteText(report),
  ];
};

/** What matters more than an outage that is over, with its time. */
const worseThan = (head: Harm, report: Report) => {
  const { frozen, stopped, planned, blocker, longestOutage, services, to } = report;
  const service = worstService(report);
  if (frozen.length > 0)
    return { at: to, ms: 0, texts: [...frozenText(report), besideFrozenText(report), missedText(report)] };
  // Planned downtime is what is still down if it is stuck, is the larger outage, or has outlasted every failure and keeps users from working.
  if (
    stopped &&
    (blocker ||
      stopped.names.length + stopped.back / 2 > head.names.length ||
      (stopped.names.length > 1 && stopped.ms * stopped.names.length > head.size) ||
      (stopped.names.length >= head.names.length && services.some(({ isOpen }) => isOpen)))
  )
    return { at: stopped.from, ms: stopped.ms, texts: stoppedTexts(report) };
  if (
    service &&
    ((service.isOpen && service.cause && !service.reconnects) ||
      (service.cause && service.ms > 2 * (longestOutage?.ms ?? 0)))
  )
    return { at: service.from, ms: service.ms, texts: [servicesText(report), stoppedText(report)] };
  // Planned work that went wrong can cost far more than the failure.
  if (
    planned &&
    (planned.held ||
      report.delay?.isPlanned ||
      (planned.ms > head.ms && planned.names.length > head.names.length)) &&
    planned.ms * planned.names.length > 2 * head.size
  )
    return {
      at: planned.from,
      ms: planned.ms,
      texts: [
        plannedText(planned, report.vms),
        planned.held || (delayText(report) ?? planned.why),
        stoppedText(report),
      ],
    };
  return null;
};

const returnText = ({ names, moved, repair }: Harm, subject = 'The machines'): string =>
  `${names.length === 1 ? names[0] : subject} ${moved === 'restarted' && !repair ? 'failed over and ' : ''}came back automatically${moved === 'running' ? ' by moving off the host' : ''}`;

/** Where things stand. `back` says that the machines are back. */
const presentTexts = (report: Report, back: string) => {
  const isUnserved = report.services.some(({ isOpen }) => isOpen);
  if (!report.stopped && !isUnserved && report.frozen.length === 0) return [protectionText(report, back)];
  return [frozenText(report).at(0), isUnserved && servicesText(report), protectionText(report)];
};

const isLarger = (planned: PlannedDowntime, harm: Harm): boolean =>
  planned.ms > harm.ms || planned.names.length > harm.names.length;

const pastHead = (report: Report, harms: readonly Harm[]) => {
  const [[head, ...others], { planned, vms }] = [harms, report];
  const worse = head.importance === 'outage' && worseThan(head, report);
  if (worse) {
    const [[first, ...rest], texts] = [worse.texts, othersIn(harms.slice(0, 2), worse, report)];
    // A failure shares the headline with planned downtime of fewer machines.
    const isShared =
      texts.length === 1 &&
      report.stopped?.back === 0 &&
      head.names.length > 2 * report.stopped.names.length &&
      `${first}${texts[0]}`.length < LONGEST_HEADLINE + 10;
    return [
      sentences(first, isShared && texts[0]),
      ...rest,
      ...(isShared ? [] : texts),
      planned && planned.from !== worse.at && isLarger(planned, head) && plannedAside(planned),
      lostSiteText(report),
      protectionText(report),
    ];
  }
  // The figure below the headline would contradict it if a similar outage was a little longer.
  const twin =
    head.importance === 'outage'
      ? others.find(
          (it) =>
            (it.ms > head.ms || 4 * it.size > 3 * head.size) &&
            it.ms < 2 * head.ms &&
            others.length === 1 &&
            it.causes.length + head.causes.length === 2 &&
            `${it.cause}${head.cause}`.length < 120 &&
            Math.min(it.names.length, head.names.length) > 1,
        )
      : undefined;
  const service = worstService(report);
  const isDelayed = head.causes.includes(report.delay?.event ?? -1);
  const reconnect =
    head.importance === 'outage' &&
    reconnectText(report, (twin && twin.ms > head.ms ? twin : head).at, Math.max(head.ms, twin?.ms ?? 0));
  const isServiceApart =
    service &&
    !service.isOpen &&
    (service.cause || service.ms > (report.longestOutage?.ms ?? 0) + (reconnect ? 1.5 * MINUTE : 0));
  const besides = [
    ...(head.importance === 'workLost'
      ? others.slice(0, 1).map((it) => `${harmText(it, vms)}.`)
      : othersIn(
          others.filter((it) => it !== twin),
          head,
          report,
        )),
    planned && isLarger(planned, head) && plannedAside(planned),

    !isDelayed && delayText(report),

    isServiceApart && servicesText(report),
  ].filter(Boolean);
  const failure = `${twin ? twinsText([head, twin], vms) : harmText(head, vms)}.`;
  const stopped = report.stopped ? `Separately, ${stoppedText(report)}` : '';
  // The headline must not sound finished while users lack a service, or above a longer outage that lasts.
  const second =
    lostSiteText(report) ||
    (report.stopped && (service?.isOpen || report.longestOutage?.isOpen)
      ? `${failure}${stopped}`.length < LONGEST_HEADLINE
        ? stopped
        : `Separately, ${who(report.stopped.names)} ${is(report.stopped.names)} still in planned downtime.`
      : '');
  const isAlone = besides.length === 0 && !twin && head.isAutomatic;
  return [
    sentences(failure, second),
    ...(twin ? [] : [...whyTexts(head, report), ...courseOf(head, head.repair, report)]),
    isDelayed && delayText(report),
    head.isAutomatic &&
      (report.stopped ?? service?.isOpen) &&
      `${returnText(head, head.names.length === 2 ? listed(head.names) : `The ${formatCount(head.names.length)} machines`)}.`,
    reconnect,
    ...besides,
    second !== stopped && (second ? stoppedText(report) : stopped),
    ...presentTexts(
      report,
      isAlone
        ? returnText(head)
        : harms.every(({ isAutomatic }) => isAutomatic) && !planned && !service?.cause
          ? 'All machines came back automatically'
          : 'No machine is down now',
    ),
    report.pastSiteLosses.length > 0 && `Separately, ${clauses(report.pastSiteLosses)}.`,
    report.degraded?.isOpen && report.degraded.cause && degradedText(report),
  ];
};

/** The sentences of the head, the worst first. */
export const headOf = (report: Report): string[] => {
  const harms = joined(report);
  const [headline, ...lead] =
    harms.length === 0
      ? calmHead(report)
      : harms[0].importance === 'stillDown'
        ? downHead(report, harms)
        : pastHead(report, harms);
  // Data that are at stake belong in every headline that has room for them.
  const { risk } = report;
  const danger = risk?.isOfData ? sentence(risk.result) : '';
  return [
    ...(`${headline}${danger}`.length < LONGEST_HEADLINE
      ? [sentences(headline, danger)]
      : [headline, danger]),
    ...lead,
    sentence(risk?.why ?? ''),
    !report.isFaithful && 'This version replays the history differently than it first ran.',
  ].flatMap((it) => it || []);
};
