/** What else happened in the history of a report, each with its time. */
import type { Harm, Report } from '../../domain/outages/report.ts';
import {
  minuteOf,
  plannedText,
  delayText,
  isNamedIn,
  freezeText,
  pastFaultText,
  type Item,
  type Worst,
  BRIEF_MS,
  stopsText,
  stopsDuring,
  isSlight,
  who,
} from './head-phrases.ts';
import { firstSentence, sentences, lowered } from '../../domain/diagnosis/wording.ts';
import { degradedText, ownOutagesIn, longerServiceText, serviceOutageText } from './head-services.ts';
import { harmText, earlyText } from './harm-text.ts';
import { MINUTE, SECOND } from '../../domain/units.ts';

const MOST_FAULTS = 2;
/** Beside a failure, a harmless fault is told only if it lasted longer. */
const LONG_MS = 10 * MINUTE;

const ofHarm = (harm: Harm, report: Report, worst: Worst): Item[] => {
  const { names, cause, setbacks, at, size, causes } = harm;
  const blow = cause && names.length > 1 && setbacks?.find(({ isOfLongest }) => isOfLongest);
  // With the same count, they would be taken for the machines of the headline.
  const first = worst.harm?.names ?? report.stopped?.names ?? [];
  const areOthers =
    names.length > 1 &&
    names.length === first.length &&
    report.harms.every((it) => it.event === harm.event || it.names.every((name) => !names.includes(name))) &&
    names.every((it) => !first.includes(it));
  const text = `${areOthers ? 'Another ' : ''}${harmText(harm, names.length === report.vms ? report.vms : 0)}${blow ? `, and then ${blow.text}` : ''} (from ${minuteOf(report, at)}).`;
  // A far larger outage shares the headline with what is still down, or with that of one machine.
  const isLarger =
    isSlight(worst) && names.length > 2
      ? true
      : worst.harm
        ? worst.harm.isOpen
          ? names.length >= report.down &&
            cause !== worst.harm.cause &&
            size > worst.harm.ms * (report.down + (worst.harm.back ?? 0))
          : names.length === report.vms && names.length > worst.harm.names.length
        : worst.about.includes(report.stopped) &&
          report.stopped?.back === 0 &&
          names.length >= report.down &&
          (names.length > 1 || 2 * harm.ms > report.stopped.ms);
  const stops = stopsDuring(report, harm).filter(
    (it) => !worst.harm || !stopsDuring(report, worst.harm).includes(it),
  );
  const why = sentences(
    names.length > 1 && stops.length > 0 && stopsText(report, stops),
    !worst.harm?.isOpen && causes.includes(report.delay?.event ?? -1) && delayText(report),
  );
  return [
    {
      about: harm,
      text: sentences(text, earlyText(harm), harm.background),
      asHeadline:
        isLarger &&
        report.harms.every((it) => it.isOpen || it.event === worst.harm?.event || it.size <= size) &&
        !blow &&
        !harm.background &&
        `In another outage, ${harmText(harm)}.`,
      inBrief:
        stops.length > 0 && names.length > 1
          ? `At ${minuteOf(report, stops[0].from)}, the whole cluster had stopped.`
          : (isLarger || (!worst.harm && names.length > 1 && report.longestOutage?.planned === false)) &&
            `Another outage hit ${who(names)} at ${minuteOf(report, at)}.`,
    },
    { about: harm, text: why },
  ];
};

/** The longest loss of a service, if another event than that of the headline caused it. It often explains the cost. */
const untoldService = (report: Report, harms: readonly Harm[], { harm }: Worst): Item[] => {
  const longest = report.services.at(0);
  if (!harm || !longest || longest.isOpen || longest.cause || (harms.length === 1 && !report.planned))
    return [];
  const isOwn =
    harm.at <= longest.from && longest.from < harm.at + (harm.names.length > 1 ? harm.ms : 2 * MINUTE);
  return isOwn || report.down > 2
    ? []
    : [
        {
          about: longest,
          isAside: true,
          text: serviceOutageText(
            report,
            report.services.filter(({ from, isOpen }) => !isOpen && Math.abs(from - longest.from) < MINUTE),
          ),
        },
      ];
};

export const othersOf = (report: Report, harms: readonly Harm[], worst: Worst): Item[] => {
  const { planned, freeze, degraded, failedJob, failedJobAt, pastFaults } = report;
  const faults = pastFaults
    .filter(
      (it) =>
        (!it.isMinor || (!worst.harm && (it.ms ?? 0) > LONG_MS)) &&
        (it.isSite || !worst.harm || ((it.ms ?? Infinity) > LONG_MS && !worst.harm.isOpen)) &&
        !worst.about.includes(it) &&
        !(it.isOffline && worst.about.includes(report.nextLoss)) &&
        !isNamedIn([...harms, ...report.harms], it.event) &&
        it.text !== freeze?.cause &&
        report.services.every(({ cause }) => cause !== it.text),
    )
    .sort((a, b) => Number(b.isSite) - Number(a.isSite));
  const isSmall = ({ names, size }: Harm) =>
    planned !== null && names.length === 1 && 2 * size < planned.ms * planned.names.length;
  return [
    ...harms.flatMap((it) => (isSmall(it) ? [] : ofHarm(it, report, worst))),
    {
      about: planned,
      // One stopped machine must not hide the work that interrupted many.
      asHeadline:
        ((worst.about[0] === report.stopped && report.down === 1) ||
          (isSlight(worst) && report.down === 0 && planned?.event !== worst.harm!.event)) &&
        planned &&
        planned.names.length > 4 &&
        `Also, ${plannedText(planned)}.`,
      isAside: report.down > 2 && planned !== null && planned.ms < BRIEF_MS,
      // Brief stops for the action that caused the failure would read as a second figure for it.
      text:
        planned &&
        !(planned.event === worst.harm?.event && planned.ms < worst.harm.ms) &&
        sentences(
          `${plannedText(planned)} (from ${minuteOf(report, planned.from)}).`,
          firstSentence(planned.held) ||
            (report.stops.some(({ from }) => planned.from <= from && from < planned.from + planned.ms) &&
              planned.why),
          worst.isCalm && longerServiceText(report, { at: planned.from, ms: planned.ms }),
        ),
    },
    ...harms.filter(isSmall).flatMap((it) => ofHarm(it, report, worst)),
    ...ownOutagesIn(report)
      .filter(({ about }) => !about.isOpen)
      .slice(0, 1),
    ...untoldService(report, harms, worst),
    ...faults
      .slice(0, MOST_FAULTS)
      .sort((a, b) => a.at - b.at)
      .map((it) => ({
        about: it,
        isAside: !it.isSite,
        asHeadline: it.isSite && isSlight(worst) && `Also, ${pastFaultText(it)}.`,
        text: `At ${minuteOf(report, it.at)}, ${pastFaultText(it)}.`,
      })),
    {
      about: freeze,
      isAside: true,
      text: freeze && freeze.ms > 10 * SECOND && `${freezeText(freeze)} (at ${minuteOf(report, freeze.at)}).`,
    },
    { about: degraded, text: degraded?.cause && !degraded.isOpen && degradedText(degraded) },
    {
      about: failedJob,
      isAside: true,
      text:
        !worst.harm?.isOpen &&
        (failedJobAt === undefined
          ? failedJob
          : `At ${minuteOf(report, failedJobAt)}, ${lowered(failedJob)}`),
    },
  ];
};
