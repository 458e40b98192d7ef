/** The facts of a change plan, in one form for the rehearsals of both jobs. */
import type { PredictedWarning } from '../../../../simulation/domain/forecasts/forecast.ts';
import {
  unmeasuredWarnings,
  type JobImpact,
  type JobSpan,
} from '../../../../simulation/domain/hosts/job-figures.ts';
import type { Preparation } from '../../../../simulation/domain/hosts/preparations.ts';
import type { RollingPlan } from '../../../../simulation/domain/hosts/rolling-stages.ts';
import type { UpdateForecast } from '../../../../simulation/domain/hosts/updates.ts';
import type { UpgradeForecast, UpgradeRound } from '../../../../simulation/domain/hosts/upgrades.ts';
import type { AnyId } from '../../../../simulation/domain/ids.ts';
import { refusalText } from '../../../../simulation/domain/refusals.ts';
import { reasonAndNext } from '../../../../simulation/domain/refusals/refusal-info.ts';
import type { SimMs } from '../../../../simulation/domain/units.ts';
import type { ClusterOs } from '../../../../simulation/domain/versions/cluster-os.ts';

/** The cluster before the change. */
export type PlanSubject = { name: string; os: ClusterOs; hasPool: boolean; nameOf: (id: AnyId) => string };

/** An update has one round, which keeps the version. */
export type PlanRound = Omit<UpgradeRound, 'blocker' | 'nodes'>;

export type ChangePlan = PlanSubject &
  JobImpact & {
    /** The stages of the first job. */
    rolling: RollingPlan;
    ms: SimMs;
    rounds: PlanRound[];
    /** Whether any node restarts. Otherwise a turn has only one stage. */
    restarts: boolean;
    preparations: Pick<Preparation, 'text' | 'problem'>[];
    warnings: PredictedWarning[];
    /** What the job installs, as the end of a sentence. */
    installs: string;
  };

/** `blocker` says in sentences why the job would not reach its end. */
export type PlanResult = ChangePlan | { blocker: string };

/** In a job that restarts some nodes, the only stage of the others is the second: the installation. */
const amongAllStages = ({ course, nodes }: UpdateForecast): JobSpan[] => {
  const others = new Set(nodes.flatMap(({ host, restarts }) => (restarts ? [] : host)));
  if (others.size === nodes.length) return course;
  return course.map((span) => (span.host && others.has(span.host) ? { ...span, step: 1 } : span));
};

export const updatePlanOf = (
  subject: PlanSubject,
  forecast: UpdateForecast,
  settings: Pick<RollingPlan, 'drains' | 'afterward'>,
): PlanResult => {
  const { refusal, stops, ms, updates, nodes } = forecast;
  if (refusal) return { blocker: reasonAndNext(refusalText(refusal)) };
  if (stops !== null) return { blocker: `The job will stop: ${stops}.` };
  if (ms === null) return { blocker: 'This cluster is too large to rehearse its update to the end.' };
  const course = amongAllStages(forecast);
  return {
    ...forecast,
    ...subject,
    rolling: { ...settings, upgradeTo: null, hasPool: subject.hasPool },
    ms,
    rounds: [{ ...forecast, course, ms, from: 0, os: subject.os, vmVersions: [], afterward: [] }],
    restarts: nodes.some(({ restarts }) => restarts),
    // The job accepted the cluster and reached its end, which it does only then.
    preparations: [{ text: 'The cluster can do without each node in turn', problem: null }],
    warnings: unmeasuredWarnings(forecast),
    installs: updates.length === 1 ? updates[0] : `${updates.length || 'the missing'} updates`,
  };
};

export const upgradePlanOf = (
  subject: PlanSubject,
  forecast: UpgradeForecast,
  { preparations, installMinutes }: Pick<ChangePlan, 'preparations'> & { installMinutes: number },
): PlanResult => {
  const { rounds, ms } = forecast;
  if (ms === null) return { blocker: rounds.at(-1)!.blocker! };
  return {
    ...forecast,
    ...subject,
    rolling: { upgradeTo: rounds[0].os, drains: true, afterward: 'spread', hasPool: subject.hasPool },
    ms,
    restarts: true,
    preparations,
    warnings: unmeasuredWarnings(forecast),
    installs: `the next version, for which we allow ${installMinutes} minutes`,
  };
};
