/** The items of the library. */
import { APPS, GUESTS, type GuestKey } from '../../../simulation/domain/machines/guests.ts';
import { guidOf } from '../../../simulation/domain/text/guid.ts';
import type { LibraryKind } from '../../../simulation/domain/records/library.ts';
import { LIBRARY_NOUNS } from '../../../simulation/domain/terms/vmm-names.ts';
import type { Connection } from '../../connection/connection.ts';
import { objectType } from '../../connection/definitions.ts';
import type { RecordRef, ApiRecord } from '../../connection/records.ts';
import type { ObjectType, PsObject } from '../../language/object-type.ts';
import { BYTES_PER_MB } from '../values.ts';
import { VM_STATUS } from './machine.ts';
import { both, from, standsFor, type Properties } from './properties.ts';
import { ofVmm, Vmm } from './types.ts';

type Item = RecordRef<'library'>;

const itemIn = (c: Connection, item: Item) => c.record(item);

const COMMON = from(itemIn, {
  Name: ({ name }) => name,
  Description: ({ description }) => description,
  ID: ({ id }) => guidOf(id),
});
const HARDWARE = from(itemIn, {
  Memory: ({ hardware }) => hardware!.ramMB,
  CPUCount: ({ hardware }) => hardware!.vcpus,
  IsHighlyAvailable: ({ hardware }) => hardware!.highlyAvailable,
});
const SYSTEM = from(itemIn, {
  OperatingSystem: ({ system }) => GUESTS[system!.guest].label,
  LabApplication: ({ system }) => APPS[system!.app].label,
});
const bytesOf = ({ filesMB }: ApiRecord<'library'>) => Math.round(filesMB * BYTES_PER_MB);

/** The properties that a virtual machine has only while it is on a host. */
const ON_A_HOST = [
  'VMHost',
  'HostName',
  'HostGroupPath',
  'ComputerName',
  'MostRecentTask',
  'State',
  'Uptime',
  'CPUUsage',
  'PerfCPUUtilization',
  'MemoryAssigned',
];

const STORED = {
  ...COMMON,
  Status: () => VM_STATUS.of('Stored'),
  StatusString: () => 'Stored',
  ...HARDWARE,
  ...SYSTEM,
  ...from(itemIn, { TotalSize: bytesOf }),
};

/** Placeholders for every property of a virtual machine, because Get-VM lists stored virtual machines among the others. */
const LIKE_A_MACHINE: Properties<Item> = Object.fromEntries(
  [...Vmm.vm.properties.values()].map(({ name }) => [
    name,
    {
      get: () => null,
      absent: (item: Item) =>
        ON_A_HOST.includes(name)
          ? null
          : `${name} is not simulated for ${item.name}, which is stored in the library.`,
    },
  ]),
);

const PROPERTIES: Record<LibraryKind, Properties<Item>> = {
  template: { ...COMMON, ...HARDWARE, ...SYSTEM, ...from(itemIn, { TotalSize: bytesOf }) },
  storedVm: both<Item>(STORED, LIKE_A_MACHINE),
  hardwareProfile: { ...COMMON, ...HARDWARE },
  guestProfile: { ...COMMON, ...SYSTEM },
  disk: {
    ...COMMON,
    ...SYSTEM,
    ...from(itemIn, { Size: bytesOf, MaximumSize: ({ disks }) => disks[0].sizeMB * BYTES_PER_MB }),
  },
  iso: { ...COMMON, ...from(itemIn, { Size: bytesOf }) },
};

const typeOf = (kind: LibraryKind) =>
  objectType<Item>({
    ...ofVmm(kind === 'storedVm' ? 'StoredVM' : LIBRARY_NOUNS[kind]),
    ...standsFor('library'),
    properties: PROPERTIES[kind],
    ...(kind === 'storedVm' && { list: Object.keys(STORED) }),
  });

export const Library = Object.fromEntries(
  (Object.keys(PROPERTIES) as LibraryKind[]).map((kind) => [kind, typeOf(kind)]),
) as Record<LibraryKind, ObjectType<Item>>;

export const itemObject = (c: Connection, item: ApiRecord<'library'>): PsObject =>
  Library[item.kind].of(c.ref('library', item));

export const OperatingSystem = objectType<GuestKey>({
  ...ofVmm('OperatingSystem'),
  text: (guest) => GUESTS[guest].label,
  properties: { Name: (guest) => GUESTS[guest].label, IsWindows: (guest) => guest.startsWith('windows') },
});

/** Defines a type for objects of which only the name is simulated. */
export const namedType = (name: string, properties: Properties<string> = {}): ObjectType<string> =>
  objectType<string>({
    ...ofVmm(name),
    text: (text) => text,
    properties: { Name: (text) => text, ...properties },
  });
