/** The commands that create virtual machines or change the library. */
import type { CloneVm, CreateVm, DeployVm } from '../domain/machines/deployment.ts';
import type { AppKey, GuestKey } from '../domain/machines/guests.ts';
import type { JobId, LibraryItemId, VmId } from '../domain/ids.ts';
import type { RefusalCode } from '../domain/refusals.ts';

/** Those that concern a host, a cluster and a LUN at once can be refused for most of what is wrong with any of them. */
export type ProvisioningCommands = {
  createVm: { args: CreateVm; ok: { job: JobId }; no: RefusalCode };
  /** The source may run: it is copied as it is on its disks, and stays available. */
  cloneVm: { args: CloneVm; ok: { job: JobId }; no: RefusalCode };
  /** A stored virtual machine leaves the library. */
  deployVm: { args: DeployVm; ok: { job: JobId }; no: RefusalCode };
  /** A stopped virtual machine leaves its host. */
  storeVm: { args: { vm: VmId }; ok: { job: JobId }; no: RefusalCode };
  /** The stopped virtual machine stays as it is. */
  createTemplate: { args: { vm: VmId; name: string }; ok: { job: JobId }; no: RefusalCode };
  createHardwareProfile: {
    args: { name: string; ramMB: number; vcpus: number; highlyAvailable: boolean };
    ok: { job: JobId };
    no: 'library-name-taken' | 'amount-out-of-range';
  };
  createGuestProfile: {
    args: { name: string; guest: GuestKey; app: AppKey };
    ok: { job: JobId };
    no: 'library-name-taken';
  };
  removeLibraryItem: {
    args: { libraryItem: LibraryItemId };
    ok: { job: JobId };
    no: 'unknown-library-item' | 'library-item-in-use';
  };
};
