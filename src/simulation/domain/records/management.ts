/** Jobs, and the faults that are in effect. */
import type { JobKind } from '../actions/job-labels.ts';
import type { Fault } from '../faults.ts';
import type { DurationForecast } from '../forecasts/forecast.ts';
import type {
  ClusterId,
  SimEventId,
  FaultId,
  GroupId,
  GuestClusterId,
  HostId,
  JobId,
  LunId,
  MigrationId,
  VmId,
} from '../ids.ts';
import type { SimMs } from '../units.ts';
import type { TipWork } from '../load/pro.ts';
import type { Attack, RebuildQueue, RecoveryWork } from '../backup/disaster.ts';

export type JobStep = {
  name: string;
  state: 'waiting' | 'running' | 'completed' | 'failed' | 'canceled';
  since: SimMs | null;
  endedAt: SimMs | null;
};

export type Job = {
  id: JobId;
  kind: JobKind;
  /** The objects that the job acts on. */
  vm: VmId | null;
  group: GroupId | null;
  guestCluster: GuestClusterId | null;
  host: HostId | null;
  cluster: ClusterId | null;
  lun: LunId | null;
  /** The name of a subject that has no id here, such as a host group. */
  subject: string | null;
  target: HostId | null;
  state: 'running' | 'completed' | 'failed' | 'canceled';
  startedAt: SimMs;
  endedAt: SimMs | null;
  steps: JobStep[];
  /** The event that explains why the job failed. */
  error: SimEventId | null;
  /** The event that accepted the command. */
  because: SimEventId;
  migration: MigrationId | null;
  /** The forecast that was shown before the job started, if any. */
  forecast: DurationForecast | null;
  /** The PRO tip that the job implements or dismisses, alone or as one step of the remedy. */
  proTipId: string | null;
  tipWork: TipWork | null;
  /** The machines that the job has yet to restore or reinstall. */
  queue?: RebuildQueue | undefined;
};

/** A fault that is in effect. Healing deletes the record, and only the events remain. */
export type ActiveFault = {
  id: FaultId;
  fault: Fault;
  since: SimMs;
  because: SimEventId;
  attack?: Attack | undefined;
  /** The job that works on a disaster. */
  work?: RecoveryWork | undefined;
};
