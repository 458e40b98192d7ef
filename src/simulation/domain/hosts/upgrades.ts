/** The rehearsal of a rolling upgrade over one or more versions. */
import type { WithWarnings } from '../forecasts/forecast.ts';
import type { ClusterId, HostId, VmId } from '../ids.ts';
import type { Refusal } from '../refusals.ts';
import type { SimMs } from '../units.ts';
import type { ClusterOs } from '../versions/cluster-os.ts';
import type { JobCourse, JobImpact } from './job-figures.ts';

/** Without `to`, the upgrade goes to the next version. */
export type UpgradeChoice = { cluster: ClusterId; to?: ClusterOs | undefined; installMinutes: number };

/** The job that a change plan is about. */
export type PlannedChange = { job: 'update' | 'upgrade'; cluster: ClusterId };

/** One job that upgrades the nodes, followed by the update of the functional level and of the pool. */
export type UpgradeRound = JobCourse & {
  os: ClusterOs;
  /** The virtual machines that are shut down first, because `os` cannot run their configuration version. */
  vmVersions: VmId[];
  /** The nodes whose turn began, in that order. */
  nodes: HostId[];
  /** How long the job takes, or runs until it stops. */
  ms: SimMs;
  /** When the round begins, after the start of the rehearsal. */
  from: SimMs;
  /** The actions that followed the job, none of which can be undone, and when. */
  afterward: { action: 'updateFunctionalLevel' | 'updateStoragePool'; at: SimMs }[];
  /** Why this round does not reach its end, in sentences. No further round follows. */
  blocker: string | null;
};

/** `warnings` are those of the first round. */
export type UpgradeForecast = WithWarnings &
  JobImpact & {
    /** The action that comes next. `refusal` says why it would be refused now. */
    next: 'upgradeCluster' | 'updateFunctionalLevel' | 'updateStoragePool';
    refusal: Refusal | null;
    rounds: UpgradeRound[];
    /** The first round is the rest of a job in progress, whose Setup takes this long on each node. */
    runningSetupMs?: SimMs;
    /** The time of all rounds, without waits between them; null unless the rehearsal reached the chosen version. */
    ms: SimMs | null;
    /** The virtual machines that stop or are saved. The short pause of a live migration does not count. */
    machines: { vm: VmId; downtimeMs: SimMs }[];
  };
