/** The headline rules for when no failure is in progress: services that are down, problems, and all is well. */
import { idOf } from '../../../simulation/domain/diagnosis/warnings.ts';
import { isNeverStarted, isServing } from '../../../simulation/domain/machines/vm-status.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { isUnavailable } from '../../../simulation/domain/services/intervals.ts';
import type { AffectedService } from '../../../simulation/domain/services/status.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { formatCount, formatQuantity } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { recordsWhere } from '../../store/memo/records-where.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { blockedIn } from '../../store/selectors/blocked.ts';
import { availableCountIn, missingCountIn, neverStartedIn } from '../../store/selectors/vms/never-started.ts';
import { compareTexts } from '../../ui/text/natural-order.ts';
import { unfinishedText } from '../advice/build-steps.ts';
import type { DatacenterProblem } from '../problems/problem.ts';
import { causeForms } from './causes-text.ts';
import { about, idsOf, joinedForms, MAX_SENTENCE_LENGTH, type Forms } from './forms.ts';
import { endedIn } from './period.ts';
import { takenOverForms } from './site-rows.ts';
import {
  hasNoSpare,
  type Account,
  type Headline,
  type HeadlineRule,
  type HeadlineContext,
} from './situation.ts';
import { causesAt } from './trigger.ts';

export const ALL_IS_WELL = 'All is well.';

export const countForms = (state: DatacenterState): Forms => {
  const { vms, serving } = availableCountIn(state);
  if (vms === 0) return ['There are no virtual machines'];
  const running = neverStartedIn(state).length > 0 ? ' running' : '';
  return [
    vms === serving && vms > 1
      ? `All ${formatCount(vms)}${running} virtual machines are available`
      : `${formatCount(serving)} of ${formatQuantity(vms, 'virtual machine')} ${serving === 1 || vms === 1 ? 'is' : 'are'} available`,
  ];
};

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
export const leadingProblemOf = (situation: HeadlineContext): DatacenterProblem | undefined =>
  newsAmong(situation).find(({ severity }) => severity === situation.problems[0].severity) ??
  situation.problems.at(0);

/** Keeps only the problems that planned work cannot have caused. It causes warnings, but no faults and nothing serious. */
export const unplanned = (situation: HeadlineContext): HeadlineContext => ({
  ...situation,
  problems: situation.problems.filter(
    ({ severity, remedy, isGrave }) => severity === 'serious' || remedy?.name === 'healFault' || isGrave,
  ),
});

/** Planned work must not look peaceful beside a fault. */
export const plannedWorkTone = (situation: HeadlineContext): Account['tone'] =>
  leadingProblemOf(unplanned(situation)) ? 'warning' : 'busy';

const isAtRisk = ({ weakest }: HeadlineContext): boolean => weakest !== undefined && hasNoSpare(weakest);

const restingTone = (situation: HeadlineContext): Headline['tone'] => {
  const worst = situation.problems.at(0);
  if (isAtRisk(situation) || (worst && worst.severity !== 'note')) return 'warning';
  return worst ? 'info' : 'calm';
};

/** Describes a problem, naming all objects that share it. */
export const problemForms = (lead: DatacenterProblem, { problems }: HeadlineContext): Forms => {
  const { text, gist = text, ofSeveral } = lead;
  const alike = ofSeveral ? problems.filter((one) => one.ofSeveral === ofSeveral) : [lead];
  const names = alike.map(({ name }) => name).sort(compareTexts);
  return [
    ...[undefined, 2].map((max) => `${listed(names, max)} ${names.length === 1 ? gist : ofSeveral}`),
    `${names[0]} needs attention`,
    'a problem needs attention',
  ];
};

const spareForms = (situation: HeadlineContext): Forms =>
  isAtRisk(situation) ? [situation.weakest!.sentence, 'the cluster cannot lose another node or vote'] : [];

export const problemHeadline: HeadlineRule = (situation) => {
  const lead = leadingProblemOf(situation);
  if (!lead) return null;
  const { name, text, detail } = lead;
  const [state, isAlone] = [problemForms(lead, situation), !lead.ofSeveral];
  const tooLong = state.slice(0, 2).every(({ length }) => length >= MAX_SENTENCE_LENGTH) ? [state[0]] : [];
  const { weakest } = situation;
  const quorum = weakest && !weakest.isMargin ? [weakest.sentence] : [];
  const own = isAlone && detail ? [detail[0].toUpperCase() + detail.slice(1)] : [];
  return {
    tone: restingTone(situation),
    state,
    why: isAlone ? [`${name} ${text}`, ...state] : state,
    below: [...tooLong, ...own, ...quorum, ...spareForms(situation), ...countForms(situation.state)],
  };
};

const missingVms = recordsWhere('vms', (vm) => !isServing(vm) && !isNeverStarted(vm));

const PLANNED = 'in planned downtime';

const doingOf = ({ id, phase }: Vm, state: DatacenterState): string => {
  const blocker = blockedIn(state, id)?.blocker;
  if (blocker?.kind === 'underWay') return blocker.doing;
  return phase.kind === 'running' && phase.guest.kind === 'booting' ? 'starting' : PLANNED;
};

/** Stopped and failed machines are listed as problems, so any other missing machines are in planned downtime. */
export const plannedDowntime: HeadlineRule = (situation) => {
  const { state, problems } = situation;
  if (missingCountIn(state) <= sumOf(problems, ({ claim }) => claim?.vms.length ?? 0)) return null;
  const listedVms = new Set(problems.flatMap(({ claim }) => claim?.vms ?? []));
  const vms = missingVms(state).filter(({ id }) => !listedVms.has(id));
  const doings = new Set(vms.map((vm) => doingOf(vm, state)));
  const [doing] = doings.size === 1 ? doings : [PLANNED];
  const forms = about(idsOf(vms), state, ({ who, is }) => `${who} ${is} ${doing}`);
  const causes = causesAt(
    vms.flatMap(({ outage }) => (doing === 'starting' ? [] : (outage?.because ?? []))),
    state,
  );
  return {
    tone: restingTone(situation) === 'warning' ? 'warning' : plannedWorkTone(situation),
    state: forms,
    why: [...joinedForms(causeForms(causes.filter(({ ids }) => !ids.vm)), forms), ...forms],
    below: (problemHeadline(unplanned(situation)) ?? problemHeadline(situation))?.state ?? countForms(state),
  };
};

const ofService = (worst: AffectedService, { services, state }: HeadlineContext): Account => {
  const { name, slowAt } = worst;
  const how = worst.state.toLowerCase();
  const count = `${formatQuantity(services.filter((it) => it.state === worst.state).length, 'service is', 'services are')} ${how}`;
  const queue = slowAt
    ? [`${nameOfIn(state.tables)(slowAt)} cannot keep up with its work`, 'the work is queuing up']
    : [];
  const cause = worst.cause === '' ? [] : [worst.cause];
  return { tone: 'warning', state: [count], why: [...cause, ...queue, `${name} is ${how}`, count] };
};

const ofServices =
  (leads: (service: AffectedService) => boolean): HeadlineRule =>
  (situation) => {
    const worst = situation.services.find(leads);
    return worst ? ofService(worst, situation) : null;
  };

const unavailableService = ofServices((it) => isUnavailable(it) && !it.planned && !it.isRecovering);
/** Below the end of a wait, a service that nobody waits for would read as its cause. */
export const servicesDown: HeadlineRule = (situation) =>
  situation.impact?.hindered.length === 0 && endedIn(situation) ? null : unavailableService(situation);
/** Reconnecting and slow services rank below the result of an outage, but above problems that hold up nobody. */
export const servicesHindered = ofServices((it) => (isUnavailable(it) && !it.planned) || Boolean(it.slowAt));
export const servicesWithProblems = ofServices(() => true);

/** Virtual machines that were stopped on purpose lead if people wait for them, or if they are the majority. */
export const stopped: HeadlineRule = (situation) => {
  const { state, problems, services, impact } = situation;
  const [lead] = problems
    .filter(({ claim }) => claim)
    .sort((a, b) => b.claim!.vms.length - a.claim!.vms.length) as (DatacenterProblem | undefined)[];
  // A service that is down for only some of its users counts as Degraded.
  const isAwaited = ({ name, member }: AffectedService) =>
    impact?.hindered.some((it) => it.name === name && it.how === 'partlyDown') &&
    lead?.claim!.vms.some((vm) => vm === member);
  const isMissed = services.some((it) => (isUnavailable(it) && !it.isRecovering) || isAwaited(it));
  if (!lead || !(isMissed || 2 * missingCountIn(state) > Math.max(2, availableCountIn(state).vms)))
    return null;
  const { vms, blocker } = lead.claim!;
  const how = blocker.kind === 'stopped' ? blocker.state : 'unavailable';
  const purpose = blocker.kind === 'stopped' && how !== 'being created' ? ' on purpose' : '';
  const forms = about(vms, state, ({ who, is }) => `${who} ${is} ${how}${purpose}`);
  const since = Math.min(...vms.map((vm) => state.tables.vms.get(vm)?.outage?.from ?? 0));
  return { tone: restingTone(situation), since, state: forms, below: countForms(state) };
};

export const noSpare: HeadlineRule = (situation) =>
  isAtRisk(situation)
    ? { tone: 'warning', state: spareForms(situation), below: countForms(situation.state) }
    : null;

export const unfinished: HeadlineRule = ({ state }) => {
  const { tables, at, isRedacted } = state;
  const below = countForms(state);
  if (isRedacted)
    return {
      tone: 'info',
      state: ['no outage is reported'],
      below: joinedForms(below, ['a drill hides its faults']),
    };
  const late = [...tables.servers.values()].find(({ reachableAt }) => reachableAt > at);
  if (late)
    return {
      tone: 'warning',
      state: [late.name, 'a server'].map((name) => `${name} is not responding yet`),
      below,
    };
  const hosts = [...tables.hosts.values()];
  if (tables.clusters.size === 0 && hosts.some(({ lacks }) => lacks))
    return { tone: 'info', state: ['There is no cluster yet'], below };
  const sentence = unfinishedText(hosts);
  return sentence === null
    ? null
    : { tone: 'warning', state: [sentence.slice(0, -1), 'a host is not set up yet'], below };
};

/**
 * The fallback headline. After a site failover it never says "All is well": the other site may have fewer nodes and
 * votes, or no domain controller.
 */
export const calm = ({ state }: HeadlineContext): Account => ({
  tone: 'calm',
  state: [...takenOverForms(state, 'has taken over'), ALL_IS_WELL.slice(0, -1)],
  why: countForms(state),
});
