/** The columns of the Storage grid. */
import type { LunRow } from '../../store/selectors/storage/lun-row.ts';
import { formatMB } from '../../../lib/format/format.ts';
import { Bar } from '../../ui/controls/bar.tsx';
import type { GridColumn } from '../../ui/grid/grid-types.ts';
import { StatusBadge, type Status } from '../../ui/controls/status-badge.tsx';
import { AlertShape } from '../../components/alert-shape.tsx';
import { MachinesStrip, STRIP_COLUMN } from '../../components/dashboard/outage-columns.tsx';

export const DISK_STATES: Record<LunRow['state'], { status: Status; text: string }> = {
  Online: { status: 'ok', text: 'Online' },
  Offline: { status: 'stopped', text: 'Offline' },
  Failed: { status: 'error', text: 'Failed' },
  OnlinePending: { status: 'busy', text: 'Online Pending' },
  OfflinePending: { status: 'busy', text: 'Offline Pending' },
  'All nodes': { status: 'ok', text: 'All nodes' },
  'ESX hosts': { status: 'ok', text: 'ESX hosts' },
  'Not formatted': { status: 'stopped', text: 'Not formatted' },
  'Not clustered': { status: 'idle', text: 'Not clustered' },
};

const SPACE_TONES = { enough: 'load', low: 'warning', critical: 'error' } as const;

export const usedBar = ({ sizeMB, freeMB, space, isUnreadable }: LunRow) => ({
  fraction: isUnreadable ? 0 : 1 - freeMB / sizeMB,
  tone: SPACE_TONES[space],
});

const usedText = ({ sizeMB, freeMB, isUnreadable }: LunRow): string =>
  isUnreadable ? 'Unknown' : formatMB(sizeMB - freeMB);

export const freeText = ({ freeMB, isUnreadable }: LunRow): string =>
  isUnreadable ? 'Unknown' : formatMB(freeMB);

/** Whether the cluster still reports the disk as Online although no host can use it. */
export const isOnlineButUnreadable = ({ state, isUnreadable }: LunRow): boolean =>
  state === 'Online' && Boolean(isUnreadable);

/**
 * Returns the badge of a LUN. A disk stays Online while its I/O is paused or its space runs out, so the state alone
 * would look fine.
 */
export const stateBadge = (row: LunRow) => {
  const { state, access, isDegraded } = row;
  if (isOnlineButUnreadable(row)) return { status: 'error', text: 'No access' } as const;
  if (isDegraded && state === 'Online') return { status: 'warning', text: 'Degraded' } as const;
  const { status, text } = DISK_STATES[state];
  return {
    status: access !== '' && status !== 'error' && status !== 'busy' ? 'warning' : status,
    text,
  } as const;
};

/** The problem with access, or else why the LUN is not in use. */
export const accessText = (row: LunRow): string => {
  const { access, state, owner, paths, resiliency, isOfGuests } = row;
  // The nodes report an offline shared volume the same way as one whose owner does not respond.
  if (access !== '' && row.kind === 'csv' && state === 'Offline') return `The disk is not online. ${access}`;
  if (access !== '') return access;
  if (row.isOwnerDown) return `${row.ownerName} is not responding`;
  if (row.isApart) return `${row.ownerName} has no path to ${row.arrayName}, which is in another site`;
  if (owner !== null && paths === 0 && !resiliency) return 'The owner has no working path';
  const fine = row.failedController ? `Works without controller ${row.failedController}` : 'OK';
  if (state === 'Not clustered') return owner === null && !isOfGuests ? 'Not in use' : fine;
  if (state === 'OfflinePending' || state === 'OnlinePending')
    return 'The cluster is moving the disk, or changing its state';
  return DISK_STATES[state].status === 'ok' ? fine : 'The disk is not online';
};

/** Describes a LUN's content: one virtual machine by name, several by their count. */
export const lunContentText = ({ vms, vmNames, use, isOfGuests, hasReplicas }: LunRow): string => {
  if (vms.length === 0) return isOfGuests ? 'Guest cluster' : use;
  const machines = vms.length === 1 ? vmNames : `${vms.length} virtual machines`;
  return hasReplicas ? `${machines} and Replica copies` : machines;
};

/** Whether to show the path count. With a failed controller, a full count would falsely suggest redundancy. */
const hasPaths = ({ owner, resiliency, isOwnerDown, failedController, paths, ofPaths }: LunRow): boolean =>
  owner !== null && !resiliency && !isOwnerDown && !(failedController && paths === ofPaths);

export const LUN_COLUMNS: readonly GridColumn<LunRow>[] = [
  { id: 'name', title: 'LUN', width: 110, narrow: 110, names: true, word: 'lun', value: ({ name }) => name },
  {
    id: 'state',
    title: 'State',
    width: 132,
    narrow: 128,
    grow: 0,
    hint: 'State of the disk resource in the cluster',
    value: ({ state }) => state,
    text: (row) => stateBadge(row).text,
    render: (row) => (
      <span className="storage-state" title={row.access || undefined}>
        <StatusBadge
          {...stateBadge(row)}
          {...(row.state === 'Online' && !row.isUnreadable && row.accessWord && { text: row.accessWord })}
        />
        <AlertShape id={row.id} shown={stateBadge(row).status} />
      </span>
    ),
  },
  {
    id: 'ownerName',
    title: 'Owner',
    width: 90,
    narrow: 90,
    names: true,
    word: 'ownerNode',
    value: ({ ownerName }) => ownerName,
  },
  {
    id: 'vmNames',
    onRequest: true,
    title: 'Used By',
    width: 148,
    value: ({ vmNames, use }) => vmNames || use,
    render: (row) => <span className="storage-cell">{lunContentText(row)}</span>,
  },
  { id: 'use', title: 'Use', width: 130, names: true, onRequest: true, value: ({ use }) => use },
  {
    id: 'usedMB',
    title: 'Used',
    width: 72,
    optional: 2,
    numeric: true,
    bar: true,
    value: ({ sizeMB, freeMB, isUnreadable }) => (isUnreadable ? null : sizeMB - freeMB),
    text: usedText,
    render: (row) => !row.isUnreadable && <Bar {...usedBar(row)} label={`${usedText(row)} used`} />,
  },
  {
    id: 'sizeMB',
    title: 'Size',
    width: 72,
    grow: 0,
    optional: 1,
    numeric: true,
    value: ({ sizeMB }) => sizeMB,
    text: ({ sizeMB }) => formatMB(sizeMB),
  },
  {
    id: 'freeMB',
    title: 'Free',
    width: 72,
    grow: 0,
    optional: 3,
    numeric: true,
    value: ({ freeMB, isUnreadable }) => (isUnreadable ? null : freeMB),
    text: freeText,
  },
  {
    id: 'paths',
    title: 'Paths',
    width: 60,
    grow: 0,
    optional: 4,
    numeric: true,
    hint: 'Working paths from the owner to the LUN, through any controller',
    value: (row) => (hasPaths(row) ? row.paths : null),
    text: (row) => (hasPaths(row) ? `${row.paths} of ${row.ofPaths}` : ''),
  },
  {
    id: 'arrayName',
    title: 'Array',
    width: 90,
    names: true,
    onRequest: true,
    value: ({ arrayName }) => arrayName,
  },
  { id: 'mount', title: 'Mount', width: 190, onRequest: true, value: ({ mount }) => mount },
  {
    id: 'access',
    title: 'Access',
    width: 120,
    grow: 4,
    onRequest: true,
    hint: 'Problems with access to the LUN or with its free space',
    value: accessText,
    render: (row) => (
      <span className="storage-cell" data-may-cut>
        {accessText(row)}
      </span>
    ),
  },
  { ...STRIP_COLUMN, title: 'VM outages', render: ({ vms }) => <MachinesStrip vms={vms} /> },
];
