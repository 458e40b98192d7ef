/** Judges the outcome of a failure against the targets. */

import { NO_WAY_BACK } from './table.ts';
import { MINUTE, type SimMs } from '../../../simulation/domain/units.ts';
import { FAILURES, type FailureOutcome, type FailureOutcomes, targetRowOf } from './table.ts';
import { type TargetRow, TARGET_ROWS, type Targets } from '../../../simulation/domain/targets/targets.ts';
import {
  hasOwnTargets,
  targetFor,
  type AppliedTarget,
} from '../../../simulation/domain/targets/own-targets.ts';
import { targetText } from '../../../simulation/domain/targets/time-text.ts';

/** `unknown` counts as missed. Without targets, everything is `accepted`. */
export type TargetStatus = 'met' | 'missed' | 'unknown' | 'accepted';

export type JudgedOutcome = FailureOutcome & {
  status: TargetStatus;
  isTooLong: boolean;
  losesTooMuch: boolean;
  /** The target relies on a failover, which leaves the hosts beyond their limits. */
  isTooFull: boolean;
  target: AppliedTarget;
  /** If services have their own targets: the one that decides, whose times these are, and all that miss theirs. */
  service?: string;
  missedServices?: string[];
};

const exceeds = (ms: SimMs | null, minutes: number | null): boolean =>
  ms !== null && minutes !== null && ms > minutes * MINUTE;

const judgedBy = (outcome: FailureOutcome, target: AppliedTarget): JudgedOutcome => {
  const { minutes: allowed, lostWorkMinutes } = target;
  if (allowed === null && lostWorkMinutes === null)
    return {
      ...outcome,
      target,
      status: 'accepted',
      isTooLong: false,
      losesTooMuch: false,
      isTooFull: false,
    };
  const isTooLong = exceeds(outcome.lacksStore?.replaceMs ?? outcome.downtimeMs, allowed);
  const losesTooMuch = exceeds(outcome.lostWorkMs, lostWorkMinutes);
  const isTooFull = exceeds(outcome.excess?.repairMs ?? null, allowed);
  const known = isTooLong || losesTooMuch || isTooFull ? 'missed' : 'met';
  return {
    ...outcome,
    target,
    status: outcome.downtimeMs === null && !isTooFull && !isTooLong ? 'unknown' : known,
    isTooLong,
    losesTooMuch,
    isTooFull,
  };
};

/** An unknown result may be worse than any time, but not than having no way back. */
const severityOf = ({ downtimeMs }: FailureOutcome): number => downtimeMs ?? Number.MAX_VALUE;

const STATUS_ORDER: readonly TargetStatus[] = ['missed', 'unknown', 'met'];

/** Once a service has its own targets, services are judged instead of machines, as in Continuity. */
export const judgeOutcome = (outcome: FailureOutcome, targets: Targets | null): JudgedOutcome => {
  const [{ services = [], excess, lacksStore, lostWorkMs }, name] = [
    outcome,
    targetRowOf(outcome.kind),
  ] as const;
  if (targets === null || !services.some(hasOwnTargets))
    return judgedBy(outcome, targetFor({}, name, targets));
  const judged = services
    .map((it) => ({ ...judgedBy({ ...it.outcome, excess }, targetFor(it, name, targets)), service: it.name }))
    .filter(({ status }) => status !== 'accepted');
  const missedServices = judged.flatMap(({ status, service }) => (status === 'met' ? [] : service));
  const [deciding] = judged.sort(
    (a, b) =>
      STATUS_ORDER.indexOf(a.status) - STATUS_ORDER.indexOf(b.status) ||
      Math.sign(severityOf(b) - severityOf(a)) ||
      0,
  );
  const isOfOthers =
    lostWorkMs === NO_WAY_BACK
      ? deciding.lostWorkMs !== NO_WAY_BACK
      : lacksStore && deciding.status === 'met';
  if (!isOfOthers) return { ...deciding, missedServices };
  // The time of a machine outside all services is not judged, but the loss of its data is, unless that risk is accepted.
  const ofData = lacksStore ? { ...outcome, lacksStore: { ...lacksStore, replaceMs: 0 } } : outcome;
  const whole = judgedBy(ofData, targetFor({}, name, targets));
  return { ...(whole.status === 'accepted' ? deciding : whole), missedServices };
};

/** Returns the worst outcome for each service. One without services, such as an unplayed case, counts for all. */
const worstServicesOf = (outcomes: readonly FailureOutcome[]): Pick<FailureOutcome, 'services'> => {
  const services = outcomes
    .find((it) => it.services)
    ?.services?.map((service, i) => ({
      ...service,
      outcome: worstOutcomeOf(outcomes.map((it) => it.services?.[i].outcome ?? it)),
    }));
  return services ? { services } : {};
};

/** Returns the outcome with the longest outage, combined with the largest lost work and any excess of the others. */
export const worstOutcomeOf = (outcomes: readonly FailureOutcome[]): FailureOutcome => ({
  ...outcomes.reduce((a, b) => (severityOf(b) > severityOf(a) ? b : a)),
  lostWorkMs: Math.max(...outcomes.map(({ lostWorkMs }) => lostWorkMs)),
  ...outcomes.flatMap(({ excess }) => (excess ? { excess } : [])).at(0),
  ...worstServicesOf(outcomes),
});

/** A cell is null until all failures of its row have been simulated. */
export type OutcomeCells = Record<TargetRow, JudgedOutcome | null>;

export const outcomeCellsOf = (outcomes: Partial<FailureOutcomes>, targets: Targets | null): OutcomeCells => {
  const cellOf = (row: TargetRow) => {
    const own = FAILURES.filter((kind) => targetRowOf(kind) === row).map((kind) => outcomes[kind]);
    return own.every((one) => one !== undefined) ? judgeOutcome(worstOutcomeOf(own), targets) : null;
  };
  return {
    host: cellOf('host'),
    storage: cellOf('storage'),
    site: cellOf('site'),
    patching: cellOf('patching'),
  };
};

export const missedTargetsIn = (cells: OutcomeCells): TargetRow[] =>
  TARGET_ROWS.filter((row) => cells[row]?.status === 'missed' || cells[row]?.status === 'unknown');

/** Such as `15 min`, or `4 h for Picking`. */
export const appliedTargetText = ({ target: { minutes }, service }: JudgedOutcome): string =>
  service ? `${minutes === null ? 'Any' : targetText(minutes)} for ${service}` : targetText(minutes);
