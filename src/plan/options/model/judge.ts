/** Puts the verdicts of the one judge into the terms of Cost. */
import { cellOf, allowedFor, type ServiceHarm } from '../../../simulation/domain/failures/judge.ts';
import { FAILURES, NO_WAY_BACK, targetRowOf, type FailureOutcome, type FailureOutcomes } from './table.ts';
import {
  type AppliedTarget,
  type OwnTargets,
  targetFor,
  hasOwnTargets,
} from '../../../simulation/domain/targets/own-targets.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { type Targets, type TargetRow, TARGET_ROWS } from '../../../simulation/domain/targets/targets.ts';
import { targetText } from '../../../simulation/domain/targets/time-text.ts';

/**
 * `unknown` counts as missed. What has no target is `accepted`, even without a copy, because no design buys backups. Local
 * disks need a known way back all the same, because a design can avoid them.
 */
export type TargetStatus = 'met' | 'missed' | 'unknown' | 'accepted';

export type JudgedOutcome = FailureOutcome & {
  status: TargetStatus;
  /** Also if the processors are overloaded for longer than the target. */
  isTooLong: boolean;
  losesTooMuch: boolean;
  target: AppliedTarget;
  /** If services have their own targets: the one that decides, whose times these are, and all that miss theirs. */
  service?: string;
  missedServices?: string[];
};

const orNull = (ms: SimMs | null): SimMs | null => (ms === NO_WAY_BACK ? null : ms);

const judgedFor = (outcome: FailureOutcome, service: OwnTargets, targets: Targets | null): JudgedOutcome => {
  const { kind, downtimeMs, lostWorkMs, overload } = outcome;
  const target = targetFor(service, kind, targets);
  const harm: ServiceHarm = {
    downtimeMs: orNull(downtimeMs),
    lostWorkMs: orNull(lostWorkMs),
    overload,
    unknown: downtimeMs === null ? 'files' : undefined,
  };
  const row = {
    name: '',
    allowed: allowedFor(service, targets ?? undefined),
    hasTargets: true,
    costPerHour: 0,
  };
  const { verdict, misses } = cellOf(row, { failure: kind, subject: null }, harm);
  const isExposed = targets !== null && outcome.isOfLocalDisks && !Number.isFinite(downtimeMs);
  const isAccepted = (target.minutes ?? target.lostWorkMinutes) === null && !isExposed;
  return {
    ...outcome,
    target,
    status: isAccepted ? 'accepted' : verdict === 'met' || verdict === 'unknown' ? verdict : 'missed',
    isTooLong: misses.downtime || misses.load,
    losesTooMuch: misses.lostWork,
  };
};

/** An unknown result may be worse than any time, but not than having no way back. */
const severityOf = ({ downtimeMs }: FailureOutcome): number => downtimeMs ?? Number.MAX_VALUE;

const longerFirst = (a: FailureOutcome, b: FailureOutcome): number =>
  Math.sign(severityOf(b) - severityOf(a)) || Number(Boolean(b.overload)) - Number(Boolean(a.overload));

const STATUS_ORDER: readonly TargetStatus[] = ['missed', 'unknown', 'met', 'accepted'];

/** Returns the longest downtime among the services that miss, or else among all that have a target. */
export const judgeOutcome = (outcome: FailureOutcome, targets: Targets | null): JudgedOutcome => {
  const { services, ...whole } = outcome;
  if (!services?.length) return judgedFor(outcome, {}, targets);
  const judged = services.flatMap((it) =>
    it.cases.map((one) => ({ ...judgedFor(one, it, targets), service: it.name })),
  );
  const [{ service, ...deciding }] = judged.sort(
    (a, b) => STATUS_ORDER.indexOf(a.status) - STATUS_ORDER.indexOf(b.status) || longerFirst(a, b),
  );
  const { excess, attack, lostWorkMs } = whole;
  if (targets === null || !services.some(hasOwnTargets))
    return { ...deciding, excess, attack, lostWorkMs, losesTooMuch: judged.some((it) => it.losesTooMuch) };
  const missing = new Set(
    judged.flatMap((it) => (it.status === 'missed' || it.status === 'unknown' ? it.service : [])),
  );
  return {
    ...deciding,
    excess,
    attack,
    service,
    missedServices: services.flatMap(({ name }) => (missing.has(name) ? name : [])),
  };
};

/** A case counts unless an earlier one is as bad in every way. */
const worstCasesOf = (cases: readonly FailureOutcome[]): FailureOutcome[] => {
  const sorted = cases.toSorted((a, b) => longerFirst(a, b) || Math.sign(b.lostWorkMs - a.lostWorkMs) || 0);
  const covers = (a: FailureOutcome, b: FailureOutcome) =>
    (a.downtimeMs === null) === (b.downtimeMs === null) &&
    a.lostWorkMs >= b.lostWorkMs &&
    (a.overload?.ms ?? 0) >= (b.overload?.ms ?? 0);
  return sorted.reduce<FailureOutcome[]>(
    (kept, it) => (kept.some((one) => covers(one, it)) ? kept : [...kept, it]),
    [],
  );
};

/** An outcome without services counts for all. */
const worstServicesOf = (outcomes: readonly FailureOutcome[]): Pick<FailureOutcome, 'services'> => {
  const services = outcomes
    .find((it) => it.services)
    ?.services?.map((service, i) => ({
      ...service,
      cases: worstCasesOf(outcomes.flatMap((it) => it.services?.[i].cases ?? it)),
    }));
  return services ? { services } : {};
};

/** Returns the outcome with the longest outage, combined with the largest lost work and any excess of the others. */
export const worstOutcomeOf = (outcomes: readonly FailureOutcome[]): FailureOutcome => ({
  ...outcomes.reduce((a, b) => (longerFirst(a, b) > 0 ? b : a)),
  lostWorkMs: Math.max(...outcomes.map(({ lostWorkMs }) => lostWorkMs)),
  ...outcomes.flatMap(({ excess }) => (excess ? { excess } : [])).at(0),
  ...worstServicesOf(outcomes),
});

/** A cell is null until all failures of its row have been simulated. */
export type OutcomeCells = Record<TargetRow, JudgedOutcome | null>;

export const outcomeCellsOf = (outcomes: Partial<FailureOutcomes>, targets: Targets | null): OutcomeCells => {
  const cellOf = (row: TargetRow) => {
    const own = FAILURES.filter((kind) => targetRowOf(kind) === row).map((kind) => outcomes[kind]);
    if (!own.every((one) => one !== undefined)) return null;
    const worst = judgeOutcome(worstOutcomeOf(own.toReversed()), targets);
    const each = worst.status === 'accepted' ? own.map((one) => judgeOutcome(one, targets)) : [];
    return each.find(({ status }) => status !== 'accepted') ?? worst;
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
