/** Jobs, and the faults that are in effect. */
import type { BackupJob } from '../backup/actions.ts';
import type { Fault } from '../faults.ts';
import type { Forecast } from '../forecast.ts';
import type {
  ClusterId,
  FactId,
  FaultId,
  GroupId,
  GuestClusterId,
  HostId,
  JobId,
  LunId,
  MigrationId,
  VmId,
} from '../ids.ts';
import type { InfrastructureJob } from '../hosts/infrastructure.ts';
import type { SiteJob } from '../sites/actions.ts';
import type { LifecycleJob } from '../machines/lifecycle.ts';
import type { StorageJob } from '../storage/storage-actions.ts';
import type { ProvisioningJob } from '../machines/provisioning.ts';
import type { SimMs } from '../units.ts';
import type { TipWork } from '../load/pro.ts';
import type { VmwareJob } from '../vmware/actions.ts';
import type { ReplicaJob } from '../replica/actions.ts';
import type { SetupJob } from '../hosts/bare.ts';

export type JobKind =
  | ReplicaJob
  | 'quickMigrate'
  | 'liveMigrate'
  | 'startVm'
  | 'shutDownVm'
  | 'turnOffVm'
  | 'saveVm'
  | 'pauseVm'
  | 'resumeVm'
  | 'resetVm'
  | 'discardSavedState'
  | 'createCheckpoint'
  | 'restoreCheckpoint'
  | 'deleteCheckpoint'
  | 'addDisk'
  | 'removeDisk'
  | ProvisioningJob
  | 'convertDisk'
  | 'expandDisk'
  | StorageJob
  | BackupJob
  | 'configureMemory'
  | LifecycleJob
  | 'configurePlacement'
  | 'configureHostReserves'
  | 'configureClusterReserve'
  | 'configureRoles'
  | 'pauseNode'
  | 'resumeNode'
  | 'stopClusterService'
  | 'startClusterService'
  | 'addNode'
  | 'evictNode'
  | 'clearNode'
  | 'startMaintenanceMode'
  | 'stopMaintenanceMode'
  | 'evacuateNode'
  | 'updateCluster'
  | 'implementTip'
  | 'dismissTip'
  | 'configurePro'
  | 'shutDownHost'
  | 'restartHost'
  | 'startHost'
  | 'moveGroup'
  | 'offlineGroup'
  | 'onlineGroup'
  | 'configureGroup'
  | 'configureResource'
  | 'changeQuorum'
  | 'bringWitnessOnline'
  | 'forceQuorum'
  | InfrastructureJob
  | SetupJob
  | VmwareJob
  | SiteJob
  | 'failOverApplication';

export type JobStep = {
  name: string;
  state: 'waiting' | 'running' | 'completed' | 'failed' | 'canceled';
  since: SimMs | null;
  endedAt: SimMs | null;
};

export type Job = {
  id: JobId;
  kind: JobKind;
  /** What it acts on. */
  vm: VmId | null;
  group: GroupId | null;
  guestCluster: GuestClusterId | null;
  host: HostId | null;
  cluster: ClusterId | null;
  lun: LunId | null;
  /** What it acts on in words, where that has no id, such as a host group. */
  subject: string | null;
  target: HostId | null;
  state: 'running' | 'completed' | 'failed' | 'canceled';
  startedAt: SimMs;
  endedAt: SimMs | null;
  steps: JobStep[];
  /** Why it failed, as a fact. */
  error: FactId | null;
  /** The fact that accepted the command. */
  because: FactId;
  migration: MigrationId | null;
  /** What was shown before it was started; null: nothing was. */
  forecast: Forecast | null;
  /** The PRO tip that it implements or dismisses, or of whose remedy it is a step. */
  proTipId: string | null;
  tipWork: TipWork | null;
};

/** A fault that is in effect. Healed ones are gone; the facts remember them. */
export type ActiveFault = { id: FaultId; fault: Fault; since: SimMs; because: FactId };
