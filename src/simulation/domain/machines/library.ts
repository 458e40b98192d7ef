/** The kinds of library items, and the items that every datacenter begins with. */
import type { ClusterOs } from '../versions/cluster-os.ts';
import { GUESTS_OF } from '../new-datacenter/offers.ts';
import { GUESTS, type GuestKey } from './guests.ts';
import type { LibraryKind, ScenarioLibraryItem } from '../records/library.ts';

export const LIBRARY_KINDS: Record<LibraryKind, string> = {
  template: 'Template',
  storedVm: 'Stored virtual machine',
  hardwareProfile: 'Hardware profile',
  guestProfile: 'Guest OS profile',
  disk: 'Virtual hard disk',
  iso: 'ISO image',
};

export const DEFAULT_DISK_MB = 40_960;

const template = (name: string, guest: GuestKey, ramMB: number): ScenarioLibraryItem => ({
  kind: 'template',
  name,
  description: `${GUESTS[guest].label}, prepared with Sysprep`,
  guest,
  ramMB,
});

const hardware = (name: string, ramMB: number, vcpus: number): ScenarioLibraryItem => ({
  kind: 'hardwareProfile',
  name,
  description: '',
  ramMB,
  vcpus,
});

const iso = (name: string, description: string, fileMB: number): ScenarioLibraryItem => ({
  kind: 'iso',
  name,
  description,
  fileMB,
});

/** The sizes are our assumptions. */
export const DEFAULT_LIBRARY: readonly ScenarioLibraryItem[] = [
  template('Windows Server 2008', 'windows-2008-full', 2_048),
  template('Windows Server 2008 Core', 'windows-2008-core', 1_024),
  template('Windows Server 2003 R2', 'windows-2003-r2', 1_024),
  hardware('Small', 1_024, 1),
  hardware('Medium', 2_048, 2),
  hardware('Large', 8_192, 4),
  {
    kind: 'guestProfile',
    name: 'Web server',
    description: '',
    guest: 'windows-2008-full',
    app: 'web-aspnet',
  },
  {
    kind: 'guestProfile',
    name: 'File server',
    description: '',
    guest: 'windows-2008-core',
    app: 'file-server',
  },
  { kind: 'disk', name: 'SLES10.vhd', description: 'An installed system disk', guest: 'sles-10' },
  iso('WindowsServer2008.iso', 'Installation DVD', 2_560),
  iso('SQLServer2008.iso', 'Installation DVD', 3_072),
  iso('vmguest.iso', 'Integration services setup disk', 28),
];

/** Returns the extra items for a datacenter whose newest host runs a later version: the guests of that time (R-1451). */
export const laterLibrary = (os: ClusterOs): ScenarioLibraryItem[] => {
  if (GUESTS_OF[os] === null) return [];
  const { server, desktop, linux } = GUESTS_OF[os];
  return [
    ...[server, desktop].map((guest) => ({ ...template(GUESTS[guest].label, guest, 4_096), vcpus: 2 })),
    { kind: 'disk', name: `${linux}.vhdx`, description: 'An installed system disk', guest: linux },
    iso(`WindowsServer${os}.iso`, 'Installation DVD', 5_120),
  ];
};
