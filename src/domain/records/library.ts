/** The library: what virtual machines are made from, on a server outside the clusters. */
import type { AppKey, GuestKey } from '../guests.ts';
import type { LibraryItemId } from '../ids.ts';
import type { OwnDiskType } from '../virtual-disks.ts';

export type LibraryKind = 'template' | 'hardwareProfile' | 'guestProfile' | 'disk' | 'iso' | 'storedVm';

/** The content of a hardware profile. */
export type Hardware = { ramMB: number; vcpus: number; highlyAvailable: boolean };

/** The content of a guest profile: the operating system, and the application that is installed with it. */
export type GuestSystem = { guest: GuestKey; app: AppKey };

/** `sizeMB` is what a guest sees, `usedMB` the size of the file. */
export type LibraryDisk = { type: OwnDiskType; sizeMB: number; usedMB: number };

export type LibraryItem = {
  id: LibraryItemId;
  /** Unique in the whole library. */
  name: string;
  kind: LibraryKind;
  description: string;
  /** Of templates, hardware profiles and stored virtual machines. */
  hardware: Hardware | null;
  /** Of everything but hardware profiles and ISO images. */
  system: GuestSystem | null;
  /** The system disk first. */
  disks: LibraryDisk[];
  /** All its files together, MiB. */
  filesMB: number;
};

/** An item as a datacenter file describes it. It has the fields of its kind. */
export type ScenarioLibraryItem = {
  kind: LibraryKind;
  name: string;
  description: string;
  guest?: GuestKey;
  app?: AppKey;
  ramMB?: number;
  vcpus?: number;
  highlyAvailable?: boolean;
  diskType?: OwnDiskType;
  diskMB?: number;
  /** The file of a dynamic disk or an ISO image; left out for a disk: a fresh installation of its guest. */
  fileMB?: number;
};
