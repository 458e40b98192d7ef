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
} from './head-phrases.ts';
import { firstSentence, sentences } from '../../domain/diagnosis/wording.ts';
import { degradedText, ownOutagesIn } from './head-services.ts';
import { harmText } from './harm-text.ts';
import { MINUTE } from '../../domain/units.ts';

const MOST_FAULTS = 2;
/** Beside a failure, a harmless fault is told only if it lasted longer. */
const LONG_MS = 10 * MINUTE;

const ofHarm = (harm: Harm, report: Report, worst: Worst): Item => {
  const { names, cause, setbacks, at, size, causes } = harm;
  const blow = cause && names.length > 1 && setbacks?.find(({ isOfLongest }) => isOfLongest);
  const text = `${harmText(harm, names.length === report.vms ? report.vms : 0)}${blow ? `, and then ${blow.text}` : ''} (from ${minuteOf(report, at)}).`;
  // A far larger outage shares the headline with what is still down.
  const isLarger = worst.harm
    ? worst.harm.isOpen && names.length > report.down && size > worst.harm.ms * report.down
    : worst.about.includes(report.stopped) && report.stopped?.back === 0 && names.length >= report.down;
  return {
    about: harm,
    text: sentences(
      text,
      !worst.harm?.isOpen && causes.includes(report.delay?.event ?? -1) && delayText(report),
    ),
    asHeadline: isLarger && !blow && `In another outage, ${harmText(harm)}.`,
  };
};

export const othersOf = (report: Report, harms: readonly Harm[], worst: Worst): Item[] => {
  const { planned, freeze, degraded, failedJob, pastFaults } = report;
  const faults = pastFaults
    .filter(
      (it) =>
        !it.isMinor &&
        (it.isSite || !worst.harm || ((it.ms ?? 0) > LONG_MS && !worst.harm.isOpen)) &&
        !worst.about.includes(it) &&
        !isNamedIn([...harms, ...report.harms], it.event) &&
        it.text !== freeze?.cause,
    )
    .sort((a, b) => Number(b.isSite) - Number(a.isSite));
  return [
    ...harms.map((it) => ofHarm(it, report, worst)),
    {
      about: planned,
      text:
        planned &&
        sentences(
          `${plannedText(planned)} (from ${minuteOf(report, planned.from)}).`,
          firstSentence(planned.held),
        ),
    },
    ...ownOutagesIn(report)
      .filter(({ about }) => !about.isOpen)
      .slice(0, 1),
    ...faults
      .slice(0, MOST_FAULTS)
      .map((it) => ({ about: it, text: `At ${minuteOf(report, it.at)}, ${pastFaultText(it)}.` })),
    { about: freeze, text: freeze && `${freezeText(freeze)} (at ${minuteOf(report, freeze.at)}).` },
    { about: degraded, text: degraded?.cause && !degraded.isOpen && degradedText(degraded) },
    { about: failedJob, text: !worst.harm?.isOpen && failedJob },
  ];
};
