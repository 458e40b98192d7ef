/**
 * What the Overview and the stage say first. The present state, the result of the last incident and the services compete
 * by the one order of importance. A result stays until the next action, with the worst warning below it.
 */
import { sentences } from '../../domain/diagnosis/wording.ts';
import { worstFirst, type Weighed } from '../../domain/importance.ts';
import { shownIncident, type Incident } from '../../domain/outages/incidents.ts';
import type { TroubledService } from '../../domain/services/status.ts';
import { serviceSentence } from '../../domain/services/status.ts';
import { MINUTE } from '../../domain/units.ts';
import { formatQuantity } from '../../format/format.ts';
import { clusterHealthIn } from '../../store/cluster-health.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { availableIn } from '../../store/never-started.ts';
import { isFirstResult } from '../film/first-failover.ts';
import { outageOf, type Outage } from '../outages/outage.ts';
import type { Trouble } from '../problems/trouble.ts';
import { briefly, briefPauseText } from './headline-parts.ts';
import { hasNoSpare, headlineOf, isAnyOnItsWay, weakestOf, type Headline } from './headline.ts';
import { endedHeadline, recap } from './outage-headline.ts';
import { restoredText } from './restoring.ts';
import { idOf } from '../../domain/diagnosis/warnings.ts';

/** `opening` stands before the warning, which would otherwise read as the cause. */
type Candidate = Headline & Pick<Weighed, 'importance'> & { opening?: string };

/** Services come back after their machines. For this long, that belongs to the result. */
const RECOVERY_MS = 5 * MINUTE;

/** In letters. */
const SHORT_RESULT = 45;

const ACTIONS: ReadonlySet<string> = new Set(['ordered', 'faultInjected', 'faultHealed']);

export const isResult = ({ importance }: Headline): boolean =>
  importance === 'workLost' || importance === 'outage';

/** Events are compared by number: a repair can end an incident in its own instant, and a paused clock adds more to it. */
const isLastNews = ({ to, vms }: Incident, { facts, tables }: DatacenterState): boolean => {
  const action = facts.findLast(({ kind }) => ACTIONS.has(kind)) ?? facts.at(0);
  if (to === null || !action || action.at > to) return false;
  return action.at < to || vms.some((vm) => (tables.vms.get(vm)?.pastOutages[0]?.endedBy ?? 0) > action.id);
};

/** A drill has none, because it hides the faults that would end one. */
const resultsIn = (state: DatacenterState, present: Headline): Candidate[] => {
  const incident = shownIncident(state.incidents);
  if (state.veiled || !incident || !isLastNews(incident, state)) return [];
  const lost = restoredText({ hit: incident.vms, since: incident.from }, state, true);
  const last = incident.planned ? null : outageOf(state, Infinity);
  const outage = last?.hit.length ? last : null;
  if (lost) {
    const opening = outage ? sentences(outage.cause, recap(outage, state)) : '';
    return [{ importance: 'workLost', tone: 'warning', sentence: lost, opening, detail: '' }];
  }
  // The warning that no vote is to spare stands before it, and says more.
  const weakest = weakestOf(clusterHealthIn(state));
  const isQuorumTold =
    !outage?.wasStopped &&
    weakest?.up &&
    weakest.survives === 0 &&
    outage?.causes.some(({ ids }) => ids.host && state.tables.hosts.get(ids.host)?.cluster === weakest.id);
  const tone = present.tone === 'error' ? 'warning' : isFirstResult(state) ? 'good' : present.tone;
  return outage
    ? [
        {
          importance: 'outage',
          tone,
          opening: outage.cause,
          ...endedHeadline({ ...outage, cause: '', ...(isQuorumTold && { quorum: '' }) }, state),
        },
      ]
    : [];
};

/** Work in progress ranks with what is down, because its outcome is still open. */
const ofPresent = (present: Headline, problems: readonly Trouble[], state: DatacenterState): Candidate => {
  const { vms, serving } = availableIn(state);
  const isOpen =
    present.tone === 'error' ||
    present.tone === 'busy' ||
    2 * serving < vms ||
    isAnyOnItsWay(state, problems);
  return { importance: isOpen ? 'stillDown' : 'lostProtection', ...present };
};

/** Services that are only slow, or still recovering, lead if there is nothing else to tell. */
const ofServices = (
  troubled: readonly TroubledService[],
  { present, problems }: { present: Headline; problems: readonly Trouble[] },
  state: DatacenterState,
): Candidate[] => {
  const worst = troubled.at(0);
  if (!worst) return [];
  const incident = shownIncident(state.incidents);
  const isOfServer = [...state.tables.faults.values()].some(
    ({ fault }) => 'server' in fault && fault.server === worst.member,
  );
  const isRecovering = !isOfServer && incident !== null && state.at - (incident.to ?? state.at) < RECOVERY_MS;
  const isDown = worst.state === 'Unavailable' && !worst.planned && !isRecovering && !state.veiled;
  const isCalm = present.tone === 'calm';
  if (!isDown && !isCalm) return [];
  const count = troubled.filter((it) => it.state === worst.state).length;
  return [
    {
      importance: isDown ? 'stillDown' : 'lostProtection',
      tone: 'warning',
      sentence: `${formatQuantity(count, 'service is', 'services are')} ${worst.state.toLowerCase()}.`,
      detail: sentences(
        serviceSentence(worst),
        isCalm ? present.detail : !(isOfServer && problems.length === 1) && present.sentence,
      ),
    },
  ];
};

/** The result names its causes, so their faults are not repeated. */
const warningText = (state: DatacenterState, problems: readonly Trouble[]): string => {
  const all = outageOf(state, Infinity)?.causes ?? [];
  const causes = new Set(all.map(({ id }) => id));
  const isCause = ({ remedy }: Trouble) =>
    remedy?.name === 'healFault' && causes.has(state.tables.faults.get(remedy.args.fault)!.because);
  const isCrashed = ({ id }: Trouble) =>
    state.diagnosis.warnings.some(
      (it) =>
        it.kind === 'booting' &&
        idOf(it) === id &&
        all.some(({ fault, ids }) => fault === 'blueScreen' && ids.host === it.host),
    );
  const worst = problems.find((it) => !it.isDormant && !isCause(it) && !isCrashed(it));
  const weakest = weakestOf(clusterHealthIn(state));
  // Right after the cause of the outage, the state of a pool would read as its effect.
  const isOfOther = state.diagnosis.warnings.some(
    (it) =>
      it.kind === 'pool' &&
      it.why === 'degraded' &&
      idOf(it) === worst?.id &&
      it.hosts.every((host) => all.every(({ ids }) => ids.host !== host)),
  );
  return sentences(
    worst && (isOfOther ? `${worst.name} ${worst.text}.` : briefly(worst)),
    weakest?.up && hasNoSpare(weakest) && `${weakest.sentence}.`,
  );
};

export const leadingHeadline = (
  state: DatacenterState,
  outage: Outage | null,
  problems: readonly Trouble[],
  troubled: readonly TroubledService[] = [],
): Headline => {
  const present = headlineOf(state, outage, problems);
  const now = ofPresent(present, problems, state);
  if (now.importance === 'stillDown') return now;
  const all = [now, ...resultsIn(state, present), ...ofServices(troubled, { present, problems }, state)];
  const [lead] = worstFirst(all.map((it) => ({ ...it, size: Number(it.tone !== 'calm') })));
  if (!isResult(lead)) return lead;
  const warning = sentences(warningText(state, problems), briefPauseText(state));
  // A warning must not be cut off after a long result, nor part a short one from its cause.
  const rest =
    lead.detail.length <= SHORT_RESULT && !lead.setting ? [lead.detail, warning] : [warning, lead.detail];
  return { ...lead, detail: sentences(lead.opening, ...rest) };
};
