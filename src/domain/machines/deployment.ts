/** What an action that ends with a new virtual machine takes, and what is foretold about it. */
import type { PathChoice } from '../storage/drive-letters.ts';
import type { AppKey, GuestKey } from './guests.ts';
import type { ArrayId, HostId, LibraryItemId, LunId, VmId } from '../ids.ts';
import type { VolumeKind } from '../records/hardware.ts';
import type { Refusal } from '../refusals.ts';
import type { OwnDiskType } from './virtual-disks.ts';
import type { Warned } from '../forecast.ts';

/** What becomes of the LUN that is created for a virtual machine. Any of these fields asks for a new LUN. */
export type NewLunChoice = PathChoice & { newLunKind?: VolumeKind | undefined };

/** Where a new virtual machine goes. What is null is chosen. */
export type Destination = NewLunChoice & {
  host: HostId | null;
  lun: LunId | null;
  /** The name of a LUN that is created for it. */
  newLun: string | null;
  highlyAvailable: boolean | null;
  start: boolean;
};

/** The fields that say where its files go. */
export const STORAGE_FIELDS = ['lun', 'newLun', 'newLunKind', 'driveLetter', 'mountedUnder', 'passThrough'];

/** A value comes from its own field, else from a profile, else from the source. */
export type CreateVm = Destination & {
  name: string;
  /** A template or a virtual hard disk; null: a blank disk. */
  source: LibraryItemId | null;
  hardwareProfile: LibraryItemId | null;
  guestProfile: LibraryItemId | null;
  guest: GuestKey | null;
  app: AppKey | null;
  ramMB: number | null;
  vcpus: number | null;
  /** Of a blank disk. */
  diskMB: number | null;
  diskType: OwnDiskType | null;
  /** With a blank disk; left out: 1, or 2 for Windows 11. A copy has the generation of its source. */
  generation?: 1 | 2 | undefined;
  /** An unused LUN that takes the place of the blank disk. */
  passThrough?: LunId | undefined;
};
export type CloneVm = Destination & { vm: VmId; name: string };
export type DeployVm = Destination & { libraryItem: LibraryItemId; name: string | null };

export type PlannedDeployment =
  | ({ action: 'createVm' } & CreateVm)
  | ({ action: 'cloneVm' } & CloneVm)
  | ({ action: 'deployVm' } & DeployVm);

/** `id` is null for a LUN that would be created; `freeMB` is its size then. */
export type LunChoice = { id: LunId | null; name: string; array: ArrayId; freeMB: number; isShared: boolean };

export type DeploymentPlan = {
  host: HostId;
  highlyAvailable: boolean;
  lun: LunChoice;
  /** What is copied or written, MiB. */
  filesMB: number;
  /** The parts of the wait, as they usually go; null if the job would not end within four hours. */
  times: { copyMs: number; setupMs: number; startMs: number } | null;
};

export type DeploymentForecast = Warned & {
  /** Why the action would be refused now. There is a plan if there is no refusal. */
  refusal: Refusal | null;
  plan: DeploymentPlan | null;
  /** Where else its files could go on that host. */
  luns: LunChoice[];
};
