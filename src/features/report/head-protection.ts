/** What the head says about lost protection. The box Still unprotected has the rest. */
import { sentence, is, minuteOf } from './head-phrases.ts';
import { clauses, sentences } from '../../domain/diagnosis/wording.ts';
import { listed } from '../../domain/text/listed.ts';
import type { Report } from '../../domain/outages/report.ts';

type OpenFault = Report['openFaults'][number];

/** Whether the head tells how a fault began, so that "still" can refer to it. */
const isKnown = ({ harms, tangles, services }: Report, { event, at }: OpenFault): boolean =>
  services.some(({ needsRepair, from }) => needsRepair && from === at) ||
  tangles.some(({ causes }) => causes.some((it) => it.event === event)) ||
  harms.some(
    ({ causes, setbacks, circumstances }) =>
      causes.includes(event) || circumstances?.includes(event) || setbacks?.some((it) => it.event === event),
  );

const dated = (report: Report, { text, at }: OpenFault): string => `${text} at ${minuteOf(report, at)}`;

/** The loss of a site or of its link is no aside, even if it took nothing down. */
export const lostSiteText = (report: Report): string => {
  const site = report.openFaults.find((it) => it.isSite && !isKnown(report, it));
  return site ? sentence(`${dated(report, site)} and is still down`) : '';
};

/** Each has its reason in its own sentence, so that the sentence before it is not taken for that. */
export const riskTexts = ({ risk, nextLoss }: Report): string[] =>
  [
    !risk?.isOfData && risk?.result,
    nextLoss &&
      !risk?.isOfData &&
      (nextLoss.why ? `${nextLoss.why}, so ${nextLoss.result}` : nextLoss.result),
  ].flatMap((it) => (it ? sentence(it) : []));

/** `good` is a clause on what is well. */
export const protectionText = (report: Report, good = ''): string => {
  const { openFaults, starting, nextLoss, risk } = report;
  const hasReason = nextLoss?.why && !risk?.isOfData;
  const known = openFaults.filter(
    (it) => isKnown(report, it) && (it.isSite || !hasReason) && report.harms.length > 0,
  );
  const state =
    clauses(known.slice(0, 2).map((it) => it.state)) ||
    (starting.length > 0 && !hasReason && report.pastFaults.length === 1
      ? `${listed(starting)} ${is(starting)} still starting up`
      : '');
  return sentences(good ? `${good}${state && `, but ${state}`}.` : sentence(state), ...riskTexts(report));
};
