/** The details of a library item, and the guests that Hyper-V supports. */
import { APPS, GUESTS, type GuestProfile } from '../../domain/machines/guests.ts';
import { LIBRARY_KINDS } from '../../domain/machines/library.ts';
import type { LibraryItem } from '../../domain/records/library.ts';
import { formatMB } from '../../format/format.ts';
import { PlainTable, type TableColumn } from '../../ui/plain-table.tsx';
import { PropertyColumns, PropertyList } from '../../ui/property-list.tsx';
import { Tabs } from '../../ui/tabs.tsx';
import type { ViewProps } from '../../ui/view-props.ts';
import { diskText, hardwareText } from './item-text.ts';

const present = (all: [name: string, value: string | null][]) =>
  all.flatMap(([name, value]) => (value ? { name, value } : []));

function Overview({ item: { kind, description, hardware, system, disks, filesMB } }: { item: LibraryItem }) {
  const content = present([
    ['Operating system', system && GUESTS[system.guest].label],
    ['Application', system && APPS[system.app].label],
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

const GUEST_COLUMNS: TableColumn<GuestProfile>[] = [
  { title: 'Operating system', cell: ({ label }) => label },
  { title: 'Maximum processors', numeric: true, cell: ({ maxVcpus }) => maxVcpus },
  { title: 'Installed size', numeric: true, cell: ({ installedMB }) => formatMB(installedMB) },
  { title: 'Dynamic Memory', cell: ({ dynamicMemory }) => (dynamicMemory ? 'From 2008 R2' : 'No') },
];

const supportedGuests = () => (
  <PlainTable
    title="Guest operating systems and their limits"
    rows={Object.values(GUESTS)}
    rowId={({ label }) => label}
    columns={GUEST_COLUMNS}
  />
);

export function ItemDetails({ item, tab, onTab }: Pick<ViewProps, 'tab' | 'onTab'> & { item: LibraryItem }) {
  return (
    <Tabs
      label={`Details of ${item.name}`}
      subject={item.name}
      value={tab}
      onChange={onTab}
      tabs={[
        { id: 'overview', title: 'Overview', content: () => <Overview item={item} /> },
        { id: 'guests', title: 'Supported Guests', content: supportedGuests },
      ]}
    />
  );
}
