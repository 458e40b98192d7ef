/** The details of a library item, and the guests that Hyper-V supports. */
import { OS_NAMES, type ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import { maxVmCpus } from '../../../simulation/domain/versions/limits.ts';
import { appLabel, GUESTS, type GuestKey } from '../../../simulation/domain/machines/guests.ts';
import { guestsOn } from '../../../simulation/domain/machines/supported-guests.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';
import { LIBRARY_KINDS } from '../../../simulation/domain/machines/library.ts';
import type { LibraryItem } from '../../../simulation/domain/records/library.ts';
import { formatMB } from '../../../lib/format/format.ts';
import { PlainTable, type TableColumn } from '../../ui/controls/plain-table.tsx';
import { PropertyColumns, PropertyList } from '../../ui/controls/property-list.tsx';
import { Tabs } from '../../ui/controls/tabs.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { diskText, hardwareText } from './item-text.ts';
import { useNewestVersion } from './newest-host.ts';

const present = (all: [name: string, value: string | null][]) =>
  all.flatMap(([name, value]) => (value ? { name, value } : []));

function Overview({ item: { kind, description, hardware, system, disks, filesMB } }: { item: LibraryItem }) {
  const content = present([
    ['Operating system', system && GUESTS[system.guest].label],
    ['Application', system && appLabel(system)],
    ['Hardware', hardware && hardwareText(hardware)],
    ...disks.map((disk, i): [string, string] => [i === 0 ? 'System disk' : `Disk ${i + 1}`, diskText(disk)]),
  ]);
  const general = present([
    ['Type', LIBRARY_KINDS[kind]],
    ['Description', description],
    ['Size of its files', filesMB > 0 ? formatMB(filesMB) : null],
    ['Use', kind === 'iso' ? 'Insert it in the Properties of a virtual machine.' : null],
  ]);
  return (
    <PropertyColumns>
      <PropertyList title="General" properties={general} />
      {content.length > 0 && <PropertyList title="Content" properties={content} />}
    </PropertyColumns>
  );
}

const guestColumns = (os: ClusterOs): TableColumn<GuestKey>[] => [
  { title: 'Operating system', cell: (guest) => GUESTS[guest].label },
  { title: 'Maximum processors', numeric: true, cell: (guest) => maxVmCpus(guest, os) },
  { title: 'Installed size', numeric: true, cell: (guest) => formatMB(GUESTS[guest].installedMB) },
  {
    title: 'Dynamic Memory',
    cell: (guest) => (GUESTS[guest].dynamicMemory && can(os, 'dynamicMemory') ? 'Yes' : 'No'),
  },
];

function SupportedGuests() {
  const os = useNewestVersion();
  return (
    <PlainTable
      title={`Guest operating systems on ${OS_NAMES[os]}`}
      rows={guestsOn(os)}
      rowId={(guest) => guest}
      columns={guestColumns(os)}
    />
  );
}

export function ItemDetails({ item, tab, onTab }: Pick<ViewProps, 'tab' | 'onTab'> & { item: LibraryItem }) {
  return (
    <Tabs
      label={`Details of ${item.name}`}
      subject={item.name}
      value={tab}
      onChange={onTab}
      tabs={[
        { id: 'overview', title: 'Overview', content: () => <Overview item={item} /> },
        { id: 'guests', title: 'Supported Guests', content: () => <SupportedGuests /> },
      ]}
    />
  );
}
