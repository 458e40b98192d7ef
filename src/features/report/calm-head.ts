/** The head of a report on a history in which no machine failed. */
import { clauses, sentences } from '../../domain/diagnosis/wording.ts';
import type { Report } from '../../domain/outages/report.ts';

import { MINUTE } from '../../domain/units.ts';
import { formatDuration } from '../../format/format.ts';
import {
  startingText,
  shortened,
  countOf,
  plannedText,
  LONGEST_CAUSES,
  stoppedText,
  sentence,
  riskTexts,
  frozenText,
  delayText,
  unreplicatedText,
} from './head-phrases.ts';
import { worstService, servicesText, degradedText } from './head-services.ts';

/** Where no machine failed, the worst fact is the lost protection. */
const survivedTexts = (report: Report, none: string): string[] => {
  const { risk, openFaults, pastFaults, unprotected } = report;
  const past = pastFaults.length > 3 ? `${pastFaults.length} faults occurred` : clauses(pastFaults);
  const site = clauses(report.pastSiteLosses);
  if (
    !site &&
    !openFaults.at(0)?.isSite &&
    report.starting.length > 0 &&
    risk &&
    past &&
    past.length <= LONGEST_CAUSES
  )
    return [`${none}, although ${past}.`, ...riskTexts(report)];
  if (site && !openFaults.at(0)?.isSite && (risk ?? openFaults.length > 0))
    return [`${none}, although ${site}.`, ...riskTexts(report)];
  const leadsRisk =
    risk && !(risk.isPlanned && openFaults.some(({ isMinor }) => !isMinor)) && !openFaults.at(0)?.isSite;
  const worst = leadsRisk ? risk.result : openFaults.at(0)?.state;
  const isBrief = leadsRisk && risk.why && `${risk.why}${risk.result}`.length <= LONGEST_CAUSES;
  if (worst)
    return [
      isBrief ? `${none}, but ${risk.why}. ${risk.sentence ?? sentence(worst)}` : `${none}, but ${worst}.`,
      leadsRisk ? (isBrief ? '' : sentence(risk.why)) : report.stopped ? '' : openFaults[0].detail,
      ...riskTexts(
        leadsRisk ? { ...report, risk: null } : { ...report, openFaults: openFaults.slice(1) },
        Boolean(risk?.sentence && risk.why),
      ),
      site
        ? sentence(site)
        : past && (past === report.unreplicated?.cause ? '' : `Earlier, ${past}, without an outage.`),
      risk || openFaults.some(({ state }) => sentence(state) === unprotected[0].title)
        ? ''
        : sentences(unprotected[0].title, unprotected[0].detail),
    ];
  const starting = startingText(report);
  const isWhole = (past || report.freeze) && unprotected.length === 0 && !starting;
  return [
    ...(past.length > LONGEST_CAUSES
      ? [`${none}.`, `Earlier, ${past}.`]
      : [`${none}${past && `, although ${(pastFaults.length === 1 && site) || past}`}.`]),
    isWhole ? 'Nothing is left to repair.' : sentences(unprotected.at(0)?.title, unprotected.at(0)?.detail),
    starting,
  ];
};

/** Planned downtime up to this length matters less than a fault that is not repaired. */
const BRIEF_MS = 2 * MINUTE;

export const calmHead = (report: Report) => {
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
      : blocker || isQuiet || hasFailed || (stopped && report.openFaults.at(0)?.isSite)
        ? riskTexts(report)
        : survivedTexts(
            { ...report, pastFaults },
            stopped || planned || freeze
              ? 'No virtual machine failed'
              : `No ${services ? 'virtual ' : ''}machine had an outage`,
          );
  const leads =
    !stopped &&
    !isQuiet &&
    !planned?.held &&
    (report.services.length === 0 ||
      (isBroken && (planned?.ms ?? 0) < BRIEF_MS && 2 * (planned?.names.length ?? 0) <= vms));
  return [
    frozenText(report),
    hasFailed && !stopped && services,
    leadsFreeze && froze,
    leads && [...survived, unreplicatedText(report)],
    stoppedText(report, false),
    shortened(blocker) || (stopped?.why ?? ''),
    stopped && services,
    planned &&
      frozen.length === 0 && [
        plannedText(planned, vms),
        planned.held || (planned.why !== stopped?.why && planned.why),
      ],
    delayText(report),
    !stopped && !hasFailed && services,
    degradedText(report),
    report.failedJob,
    !leadsFreeze && froze,
    !leads && [...survived, unreplicatedText(report)],
  ];
};
