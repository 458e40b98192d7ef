/** The head of a report on a history in which no machine failed. */
import {
  LONGEST_CAUSES,
  frozenText,
  delayText,
  plannedText,
  countOf,
  sentence,
  who,
  plannedAside,
  besideFrozenText,
} from './head-phrases.ts';
import { MINUTE } from '../../domain/units.ts';
import { worstService, stoppedTexts, servicesText, degradedText, reconnectText } from './head-services.ts';
import { protectionText, riskTexts, lostSiteText } from './head-protection.ts';
import { clauses, sentences } from '../../domain/diagnosis/wording.ts';
import type { Report } from '../../domain/outages/report.ts';
import { formatDuration } from '../../format/format.ts';

/** Planned downtime up to this length matters less than a fault that is not repaired. */
const BRIEF_MS = 2 * MINUTE;

/** The worst fact is the lost protection, or else what was survived. */
const survivedTexts = (report: Report): (string | false)[] => {
  const { pastFaults, unprotected, planned, freeze, services, openFaults, risk, nextLoss } = report;
  const none =
    (planned ?? freeze) || services.length > 0 ? 'No virtual machine failed' : 'No machine had an outage';
  const [site, open, risks] = [clauses(report.pastSiteLosses), openFaults.at(0), riskTexts(report)];
  const worst = unprotected.at(0);
  const remaining = worst
    ? sentences(worst.title, worst.detail)
    : pastFaults.length > 0 && !report.outlook && 'Nothing is left to repair.';
  if (site && !open?.isSite) return [`${none}, although ${site}.`, protectionText(report) || remaining];
  if (risk?.isOfData) return [`${none}.`];
  if (nextLoss?.why && !open?.isSite && !risk)
    return [
      `${none}, but ${nextLoss.result}.`,
      `That is because ${nextLoss.why}.`,
      report.starting.length > 0 && pastFaults.length === 1 ? `Earlier, ${pastFaults[0]}.` : '',
    ];
  if (open)
    return [
      `${none}, but ${open.state}.`,
      ...risks,
      risks.length === 0 && (unprotected.find(({ title }) => title === sentence(open.state))?.detail ?? ''),
      risks.length === 0 && openFaults.every(({ state }) => sentence(state) !== worst?.title) && remaining,
    ];
  const past = clauses(pastFaults);
  const isLong = pastFaults.length > 1 && past.length > LONGEST_CAUSES;
  return [
    `${none}${past && `, although ${isLong ? `${pastFaults.length} faults occurred` : past}`}.`,
    isLong && pastFaults.length <= 3 ? sentence(past) : '',
    protectionText(report) || remaining,
    !past && !planned && report.machines.length > 0
      ? `Live migration moved ${who(report.machines.map(({ name }) => name))}.`
      : '',
  ];
};

export const calmHead = (report: Report) => {
  const { stopped, planned, frozen, freeze, chronicle, services, vms } = report;
  const isBroken = chronicle.lanes.some(({ group, isOpen }) => group === 'Broken' && isOpen);
  const interrupted = planned && plannedText(planned, vms);
  const rest = [lostSiteText(report), protectionText(report)];
  if (frozen.length > 0) return [...frozenText(report), besideFrozenText(report), servicesText(report)];
  if (stopped) {
    const [first, ...why] = stoppedTexts(report);
    const [site, protection] = rest;
    const past = clauses(report.pastSiteLosses);
    return [
      sentences(first, site || (past && `Separately, ${past}.`)),
      ...why,
      planned && plannedAside(planned),
      protection,
    ];
  }
  if (worstService(report)?.cause)
    return [
      servicesText(report),
      interrupted,
      lostSiteText(report),
      protectionText(report, 'No virtual machine failed'),
    ];
  if (freeze && !isBroken && freeze.count * freeze.ms > (planned ? planned.ms * planned.names.length : 0))
    return [
      `${freeze.count === 1 ? 'One machine' : countOf(freeze.count, vms)} froze for ${formatDuration(freeze.ms)} after ${freeze.cause}.`,
      protectionText(report, 'The I/O then continued, without a restart'),
      degradedText(report),
      planned && plannedAside(planned),
    ];
  const isMinor =
    (isBroken || report.pastSiteLosses.length > 0) &&
    (planned?.ms ?? 0) < BRIEF_MS &&
    2 * (planned?.names.length ?? 0) <= vms;
  if (planned && (planned.held || !isMinor))
    return [
      interrupted,
      planned.held || planned.why,
      delayText(report),
      reconnectText(report, planned.from, planned.ms) || servicesText(report),
      degradedText(report),
      lostSiteText(report),
      report.failedJob,
      protectionText(report, 'No machine is down now'),
    ];
  if (!planned && services.length > 0) return [servicesText(report), ...rest];

  return [...survivedTexts(report), planned && plannedAside(planned), degradedText(report), report.failedJob];
};
