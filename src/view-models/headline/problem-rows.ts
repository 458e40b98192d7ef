/** The headline rules for when no failure is in progress: services that are down, problems, and all is well. */
import { idOf } from '../../domain/diagnosis/warnings.ts';
import { sentences } from '../../domain/diagnosis/wording.ts';
import { unfinishedText } from '../advice/build-steps.ts';
import type { HostId } from '../../domain/ids.ts';
import { isNeverStarted, isServing } from '../../domain/machines/vm-status.ts';
import { serviceSentence, type AffectedService } from '../../domain/services/status.ts';
import { isUnavailable } from '../../domain/services/intervals.ts';
import { listed } from '../../domain/text/listed.ts';
import { inSameEsxCluster } from '../../domain/vmware/esx.ts';
import { formatQuantity } from '../../lib/format/format.ts';
import { sumOf } from '../../lib/format/numbers.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { availableIn, missingIn } from '../../store/selectors/vms/never-started.ts';
import { recordsWhere } from '../../store/memo/records-where.ts';
import { compareTexts } from '../../ui/text/natural-order.ts';
import type { DatacenterProblem } from '../problems/problem.ts';
import { availability, briefly } from './headline-parts.ts';
import { lostWorkText, resultText } from './result.ts';
import { takenOverText } from './site-rows.ts';
import { hasNoSpare, type Headline, type HeadlineRule, type HeadlineContext } from './situation.ts';

export const ALL_IS_WELL = 'All is well.';

/** Returns the newsworthy problems, newest first. Dormant problems and mere effects of a fault are excluded. */
const newsAmong = ({ problems, state }: HeadlineContext): DatacenterProblem[] => {
  const effects = new Set(
    state.diagnosis.warnings
      .filter(({ kind, repairs }) => kind === 'pool' || kind === 'nameFailed' || repairs.length > 0)
      .map(idOf),
  );
  return problems
    .filter(({ id, isDormant }) => !effects.has(id) && !isDormant)
    .toSorted((a, b) => (b.since ?? -1) - (a.since ?? -1));
};

/** The newest of the worst problems. */
export const leadOf = (situation: HeadlineContext): DatacenterProblem | undefined =>
  newsAmong(situation).find(({ severity }) => severity === situation.problems[0].severity) ??
  situation.problems.at(0);

/** Keeps only the problems that planned work cannot have caused. It causes warnings, but no faults and nothing serious. */
export const unplanned = (situation: HeadlineContext): HeadlineContext => ({
  ...situation,
  problems: situation.problems.filter(
    ({ severity, remedy, isGrave }) => severity === 'serious' || remedy?.name === 'healFault' || isGrave,
  ),
});

const isAtRisk = ({ weakest }: HeadlineContext): boolean => weakest !== undefined && hasNoSpare(weakest);

export const restingTone = (situation: HeadlineContext): Headline['tone'] => {
  const worst = situation.problems.at(0);
  if (isAtRisk(situation) || (worst && worst.severity !== 'note')) return 'warning';
  return worst ? 'info' : 'calm';
};

/** Up to two other problems that are newer than the leading one or may be its cause, and the worst of the rest. */
const othersText = (
  lead: DatacenterProblem,
  alike: readonly DatacenterProblem[],
  situation: HeadlineContext,
): string => {
  const news = newsAmong(situation);
  const isEffect = lead.claim !== undefined || !news.includes(lead);
  // Skip other replica problems: in brief form, they would read as being about the replicas of the first line.
  const isApart = (one: DatacenterProblem) => !alike.includes(one) && !(lead.isOfReplica && one.isOfReplica);
  const also = news
    .filter((one) => isApart(one) && (isEffect || one.claim || (one.since ?? 0) > (lead.since ?? 0)))
    .slice(0, 2);
  const others = situation.problems.filter((one) => isApart(one) && !also.includes(one) && !one.isDormant);
  const other = others.find(({ isGrave }) => isGrave) ?? others.at(0);
  // Naming only one of several objects with the same problem would imply that the rest are fine.
  const isAlone = others.every((one) => one === other || one.text !== other!.text);
  return sentences(...also.map(briefly), other && (isAlone || other.isGrave) && briefly(other));
};

/**
 * Returns the headline for a problem, naming all hosts that share it. In the detail, `first` and `last` go before and
 * after the other problems.
 */
export const problemLines = (
  lead: DatacenterProblem,
  situation: HeadlineContext,
  { first = '', last = '' },
): Headline => {
  const { text, gist = text, detail: why, ofSeveral, reason } = lead;
  const alike = ofSeveral ? situation.problems.filter((one) => one.ofSeveral === ofSeveral) : [lead];
  const names = alike.map(({ name }) => name).sort(compareTexts);
  const own = names.length === 1 && sentences(why && `${why[0].toUpperCase()}${why.slice(1)}.`, reason);
  return {
    tone: restingTone(situation),
    sentence: `${listed(names)} ${names.length === 1 ? gist : ofSeveral}.`,
    detail: sentences(own, first, othersText(lead, alike, situation), last),
  };
};

/**
 * For a problem with an ESX host that is not running, describes what remains of its VMware cluster; null for any other
 * problem.
 */
export const esxText = ({ tables }: DatacenterState, worst: DatacenterProblem | undefined): string | null => {
  const host = worst && tables.hosts.get(worst.on as HostId);
  if (!host?.esx || host.power.kind === 'on') return null;
  const { cluster } = host.esx;
  const left = [...tables.hosts.values()].filter(
    (it) => it.power.kind === 'on' && inSameEsxCluster(host, it),
  ).length;
  if (cluster === null) return '';
  if (left === 0) return `No host of ${cluster} is running.`;
  return left === 1 ? `${cluster} has no spare host left.` : `${cluster} has ${left} running hosts left.`;
};

/**
 * Describes availability and quorum. Spare votes and servers are omitted: memory may run out first, which the figure of
 * spare nodes accounts for.
 */
const statusText = (situation: HeadlineContext, lead?: DatacenterProblem): string => {
  const { state, weakest } = situation;
  const ofEsx = esxText(state, lead);
  const hasQuorumNews = weakest && (isAtRisk(situation) || (ofEsx === null && !weakest.isMargin));
  return sentences(availability(state), ofEsx, hasQuorumNews && `${weakest.sentence}.`);
};

export const problem: HeadlineRule = (situation) => {
  const lead = leadOf(situation);
  return lead ? problemLines(lead, situation, { last: statusText(situation, lead) }) : null;
};

const missingVms = recordsWhere('vms', (vm) => !isServing(vm) && !isNeverStarted(vm));

/** Stopped and failed machines are listed as problems, so any other missing machines are in planned downtime. */
export const plannedDowntime: HeadlineRule = (situation) => {
  const { state, problems } = situation;
  const missing = missingIn(state);
  if (missing <= sumOf(problems, ({ claim }) => claim?.vms.length ?? 0)) return null;
  const problemHeadline = problem(situation);
  const vms = missingVms(state);
  const who = missing === 1 ? `${vms[0].name} is` : `${formatQuantity(missing, 'virtual machine')} are`;
  // A machine that has never been available has no outage, and so no downtime.
  const isFirstBoot = vms.every(({ outage }) => outage === null);
  return {
    tone: restingTone(situation) === 'warning' ? 'warning' : 'busy',
    sentence: `${who} ${isFirstBoot ? 'starting' : 'in planned downtime'}.`,
    detail: problemHeadline
      ? sentences(problemHeadline.sentence, problemHeadline.detail)
      : statusText(situation),
  };
};

const countText = ({ state }: AffectedService, { services }: HeadlineContext): string =>
  `${formatQuantity(services.filter((it) => it.state === state).length, 'service is', 'services are')} ${state.toLowerCase()}.`;

const serviceLines = (worst: AffectedService, situation: HeadlineContext): Headline => {
  const lead = leadOf(situation);
  const detail = sentences(
    serviceSentence(worst),
    resultText(situation),
    lead ? briefly(lead) : statusText(situation),
  );
  const sentence = countText(worst, situation);
  return { tone: 'warning', sentence, detail, besideServices: { cause: '', below: detail } };
};

const ofServices =
  (leads: (service: AffectedService) => boolean): HeadlineRule =>
  (situation) => {
    const worst = situation.services.find(leads);
    return worst ? serviceLines(worst, situation) : null;
  };

export const servicesDown = ofServices((it) => isUnavailable(it) && !it.planned && !it.isRecovering);
/** Reconnecting services rank below the result of the outage that they are recovering from. */
export const servicesRecovering = ofServices((it) => isUnavailable(it) && !it.planned);
export const servicesWithProblems = ofServices(() => true);

/**
 * Virtual machines that were stopped on purpose lead if a service is down because of them, or if they are the majority.
 * Beside the services, a fault outranks them.
 */
export const stopped: HeadlineRule = (situation) => {
  const { state, problems, services } = situation;
  const [lead] = problems
    .filter(({ claim }) => claim)
    .sort((a, b) => b.claim!.vms.length - a.claim!.vms.length) as (DatacenterProblem | undefined)[];
  const service = services.find((it) => isUnavailable(it) && !it.isRecovering);
  const areMajority = 2 * missingIn(state) > Math.max(2, availableIn(state).vms);
  if (!lead || !(service || areMajority)) return null;
  const first = sentences(service && countText(service, situation), resultText(situation));
  const last = statusText(situation, lead);
  const fault = leadOf(unplanned(situation));
  const others = { ...situation, problems: problems.filter((it) => it !== fault || it === lead) };
  const { sentence, detail } = problemLines(lead, others, { first: lostWorkText(situation), last });
  return {
    ...problemLines(lead, situation, { first, last }),
    besideServices: {
      cause: fault && fault !== lead ? briefly(fault) : '',
      below: sentences(sentence, detail),
    },
  };
};

export const noSpare: HeadlineRule = (situation) =>
  isAtRisk(situation)
    ? { tone: 'warning', sentence: `${situation.weakest!.sentence}.`, detail: availability(situation.state) }
    : null;

export const unfinished: HeadlineRule = (situation) => {
  const { tables, at, veiled } = situation.state;
  const detail = statusText(situation);
  if (veiled)
    return {
      tone: 'info',
      sentence: 'No outage is reported.',
      detail: `${detail} A drill hides its faults.`,
    };
  const late = [...tables.servers.values()].find(({ reachableAt }) => reachableAt > at);
  if (late) return { tone: 'warning', sentence: `${late.name} is not responding yet.`, detail };
  const hosts = [...tables.hosts.values()];
  if (tables.clusters.size === 0 && hosts.some(({ lacks }) => lacks))
    return { tone: 'info', sentence: 'There is no cluster yet.', detail };
  const sentence = unfinishedText(hosts);
  return sentence === null ? null : { tone: 'warning', sentence, detail };
};

/**
 * The fallback headline. After a site failover it never says "All is well": the other site may have fewer nodes and
 * votes, or no domain controller.
 */
export const calm = (situation: HeadlineContext): Headline => ({
  tone: 'calm',
  sentence: takenOverText(situation.state) || ALL_IS_WELL,
  detail: statusText(situation),
});
