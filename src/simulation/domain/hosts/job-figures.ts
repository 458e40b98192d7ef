/** What the rehearsal of a rolling update or upgrade measures on its copy. Times count from the rehearsal's start. */
import { sumOf } from '../../../lib/format/numbers.ts';
import type { PredictedWarning, WithWarnings } from '../forecasts/forecast.ts';
import type { MovePrice } from '../forecasts/move-price.ts';
import type { HostId, VmId } from '../ids.ts';
import type { SimMs } from '../units.ts';

/**
 * What the loss of one more node would cost: `votes` the cluster its quorum, `copies` a volume its last copy, and
 * `capacity` some virtual machines their host. A paused node counts as out of service. `degraded` means that a volume of
 * the pool lacks a current copy.
 */
export const JOB_RISKS = ['votes', 'copies', 'capacity', 'degraded'] as const;
export type JobRisk = (typeof JOB_RISKS)[number];

/** A time in which neither the step nor the risks change. */
export type JobSpan = {
  /** The node whose turn it is; null while virtual machines move back. */
  host: HostId | null;
  /** The index among the stages of that turn. */
  step: number;
  from: SimMs;
  ms: SimMs;
  risks: JobRisk[];
};

export type JobCourse = {
  course: JobSpan[];
  /** How long the cluster could not lose a further node, for lack of memory, votes or copies in its pool. */
  noSpareMs: SimMs;
  /** How long a volume of the pool lacked a current copy, including its repairs. */
  degradedMs: SimMs;
};

export type JobImpact = {
  /** The outages of virtual machines, without the pauses of live migrations. `isOpen`: the machine stays down. */
  outages: { vm: VmId; from: SimMs; ms: SimMs; isOpen?: true | undefined }[];
  /** The pauses of live migrations. */
  pauses: { count: number; longestMs: SimMs };
  /** Only on request. */
  price?: MovePrice | undefined;
  /** The job is too long to sample the load of all of it, so slow services may cost more. */
  isPriceMinimum?: true | undefined;
};

export const lacksSpare = ({ risks }: JobSpan): boolean => risks.some((risk) => risk !== 'degraded');
const isDegraded = ({ risks }: JobSpan): boolean => risks.includes('degraded');

export const durationOf = (spans: readonly { ms: SimMs }[]): SimMs => sumOf(spans, ({ ms }) => ms);

export const courseOf = (course: JobSpan[]): JobCourse => ({
  course,
  noSpareMs: durationOf(course.filter(lacksSpare)),
  degradedMs: durationOf(course.filter(isDegraded)),
});

/** Leaves out the passing warnings about degraded volumes. Each covers only a part of what `degradedMs` measures. */
export const unmeasuredWarnings = ({ warnings = [] }: WithWarnings): PredictedWarning[] =>
  warnings.filter(({ kind, forMs }) => forMs === null || !['pool/degraded', 'pool/stale'].includes(kind));
