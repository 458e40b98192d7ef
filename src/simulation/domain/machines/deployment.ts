/** The arguments and forecasts of actions that create a virtual machine. */
import type { ActionArgs } from '../actions.ts';
import type { PathChoice } from '../storage/drive-letters.ts';
import type { ArrayId, HostId, LunId } from '../ids.ts';
import type { VolumeKind } from '../records/hardware.ts';
import type { Refusal } from '../refusals.ts';
import type { WithWarnings } from '../forecasts/forecast.ts';

/** Options for a LUN that is created for a virtual machine. Setting any of them requests a new LUN. */
export type NewLunChoice = PathChoice & { newLunKind?: VolumeKind | undefined };

/** The fields that say where a new machine's files go. */
export const STORAGE_FIELDS = ['lun', 'newLun', 'newLunKind', 'driveLetter', 'mountedUnder', 'passThrough'];

export type CreateVm = ActionArgs['createVm'];
export type CloneVm = ActionArgs['cloneVm'];
export type DeployVm = ActionArgs['deployVm'];

export type PlannedDeployment =
  | ({ action: 'createVm' } & CreateVm)
  | ({ action: 'cloneVm' } & CloneVm)
  | ({ action: 'deployVm' } & DeployVm);

/** A LUN that can take the files. For a LUN that would be created, `id` is null and `freeMB` is its size. */
export type LunChoice = { id: LunId | null; name: string; array: ArrayId; freeMB: number; isShared: boolean };

export type DeploymentPlan = {
  host: HostId;
  highlyAvailable: boolean;
  lun: LunChoice;
  /** The amount to copy or write, MiB. */
  filesMB: number;
  /** The typical duration of each stage; null if the job would not end within four hours. */
  times: { copyMs: number; setupMs: number; startMs: number } | null;
};

export type DeploymentForecast = WithWarnings & {
  /** Why the action would be refused now. There is a plan if there is no refusal. */
  refusal: Refusal | null;
  plan: DeploymentPlan | null;
  /** Other LUNs on that host that could take the files. */
  luns: LunChoice[];
};
