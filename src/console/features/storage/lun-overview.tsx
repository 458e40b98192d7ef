import { useCallback } from 'react';
import type { HostId, LunId } from '../../../simulation/domain/ids.ts';
import type { Resource } from '../../../simulation/domain/records/groups.ts';
import type { Lun } from '../../../simulation/domain/records/hardware.ts';
import { useClockText } from '../../store/clock.ts';
import { useEntity, useNameOf } from '../../store/hooks.tsx';
import type { LunRow } from '../../store/selectors/storage/lun-row.ts';
import { useRecordsWhere } from '../../store/memo/records-where.ts';
import { formatMB } from '../../../lib/format/format.ts';
import { Explained } from '../../ui/text/explained.tsx';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { PropertyColumns, PropertyList } from '../../ui/controls/property-list.tsx';
import { StatusBadge } from '../../ui/controls/status-badge.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { accessText, DISK_STATES, freeText, isOnlineButUnreadable, usedBar } from './lun-columns.tsx';
import { Usage } from './usage.tsx';
import { isVolumeOffline } from '../../../simulation/domain/pools/pool.ts';
import { LAYOUTS } from '../../../simulation/domain/pools/layouts.ts';

type LunOverviewProps = Pick<ViewProps, 'goTo'> & { row: LunRow };

export function LunOverview({ row, goTo }: LunOverviewProps) {
  return (
    <PropertyColumns>
      <Volume row={row} />
      <Ownership row={row} goTo={goTo} />
      <ClusterDisk row={row} />
    </PropertyColumns>
  );
}

function Volume({ row }: { row: LunRow }) {
  const used = row.sizeMB - row.freeMB;
  return (
    <PropertyList
      title={row.kind === 'csv' ? 'Cluster Shared Volume' : 'LUN'}
      word={row.kind === 'csv' ? 'sharedVolume' : 'lun'}
      properties={[
        { name: 'Use', value: row.use },
        { name: row.resiliency ? 'Storage pool' : 'Array', value: row.arrayName },
        row.resiliency
          ? {
              name: 'Resiliency',
              value: LAYOUTS[row.resiliency].label + (row.isDegraded ? ', degraded' : ''),
            }
          : { name: 'Controller', word: 'controller', value: row.controller },
        {
          name: 'Used',
          value: row.isUnreadable ? (
            'Unknown while no host can read the volume'
          ) : (
            <Usage
              label={`Used space on ${row.name}`}
              {...usedBar(row)}
              text={`${formatMB(used)} of ${formatMB(row.sizeMB)}`}
            />
          ),
        },
        { name: 'Free', value: freeText(row) },
        {
          name: 'Path',
          value: row.mount === 'GUID path' ? 'GUID path, without a drive letter' : row.mount,
        },
      ]}
    />
  );
}

function Ownership({ row, goTo }: LunOverviewProps) {
  const lun = useEntity('luns', row.id);
  const nameOf = useNameOf();
  const holder = lun?.reservedBy ?? null;
  const presentedTo = row.cluster ?? row.owner;
  const presentedText = presentedTo === null ? unpresentedText(row) : nameOf(presentedTo);
  return (
    <PropertyList
      title="Ownership"
      properties={[
        { name: 'Presented to', value: lun?.lost ? 'No host' : presentedText },
        {
          name: 'Reservation',
          word: 'reservation',
          value:
            holder === null ? (
              lun?.kind === 'cluster-file-system' ? (
                'None: all nodes can write to the volume'
              ) : (
                'None'
              )
            ) : holder !== row.owner || (row.state === 'Failed' && row.paths === 0 && !row.resiliency) ? (
              `Left over from ${nameOf(holder)}`
            ) : (
              <>
                Held by <LinkButton onClick={() => goTo('hosts', holder)}>{row.ownerName}</LinkButton>
                {lun?.kind === 'csv' ? (
                  <>
                    , the <Explained word="coordinator">coordinator</Explained>
                    {row.access === '' && !row.isUnreadable && '; other nodes can also write to the volume'}
                  </>
                ) : (
                  '; other hosts cannot write to the disk'
                )}
              </>
            ),
        },
        { name: 'Mounted on', value: mountedOn(lun).map(nameOf).join(', ') || 'No host' },
        {
          name: 'Access',
          value: <Access row={row} />,
        },
        {
          name: 'Paths',
          value: pathsText(row),
        },
      ]}
    />
  );
}

/** The nodes of a guest cluster connect to their disk directly. */
const unpresentedText = ({ isOfGuests }: LunRow): string => (isOfGuests ? 'The guests' : 'No host');

export const pathsText = (row: LunRow): string => {
  const { kind, owner, paths, ofPaths, resiliency, failedController } = row;
  if (resiliency) return 'Over the cluster networks';
  if (row.isOwnerDown) return 'Unknown while the owner is not responding';
  if (paths > 0 && failedController)
    return `${paths} of ${ofPaths} reach the array, but controller ${failedController} has failed`;
  if (owner !== null) return `${paths} of ${ofPaths} working${kind === 'csv' ? ` on ${row.ownerName}` : ''}`;
  if (row.isOfGuests) return 'The guests use their own paths';
  if (kind === 'smb') return 'Each node connects to the file server';
  if (kind === 'vmfs') return 'Each ESX host uses its own paths';
  return kind === 'cluster-file-system' ? 'Each node uses its own paths' : 'None in use';
};

const mountedOn = (lun: Lun | undefined): HostId[] => {
  if (!lun || isVolumeOffline(lun)) return [];
  if (lun.kind !== 'plain') return lun.access.flatMap(({ host, how }) => (how === 'lost' ? [] : [host]));
  return lun.mountedOn === null || lun.frozen?.removed ? [] : [lun.mountedOn];
};

/** The access problem and, if known, when it began. */
function Access({ row }: { row: LunRow }) {
  const clock = useClockText();
  return row.accessSince === null ? accessText(row) : `${row.access}, since ${clock(row.accessSince)}`;
}

export const useDisk = (lun: LunId): Resource | undefined => {
  const isDisk = useCallback((one: Resource) => one.type === 'Physical Disk' && one.lun === lun, [lun]);
  return useRecordsWhere('resources', isDisk)[0];
};

const NO_DISK: Record<LunRow['kind'], string> = {
  plain: 'Not clustered: this disk cannot fail over',
  'cluster-file-system': 'None: a cluster file system has no disk resource',
  csv: 'None yet',
  smb: 'None: an SMB share has no disk resource',
  vmfs: 'None: a VMFS datastore has no disk resource',
};

const ONLINE_WITHOUT_ACCESS = {
  status: 'error',
  text: 'No access; the cluster still reports Online',
} as const;

/** The disk resource of the LUN in the cluster. */
function ClusterDisk({ row }: { row: LunRow }) {
  const disk = useDisk(row.id);
  const group = useEntity('groups', disk?.group);
  const nameOf = useNameOf();
  if (!disk)
    return <PropertyList title="Cluster disk" properties={[{ name: 'State', value: NO_DISK[row.kind] }]} />;
  const word = group?.kind === 'storage' ? 'availableStorage' : 'group';
  return (
    <PropertyList
      title="Cluster disk"
      properties={[
        { name: 'Resource', word: 'resource', value: disk.name },
        {
          name: 'State',
          value: (
            <StatusBadge
              {...(isOnlineButUnreadable(row) ? ONLINE_WITHOUT_ACCESS : DISK_STATES[disk.state])}
            />
          ),
        },
        // Windows does not show the group of a shared volume.
        ...(row.kind === 'csv' ? [] : [{ name: 'Group', word, value: group?.name ?? '' } as const]),
        { name: 'Owner node', word: 'ownerNode', value: group?.owner ? nameOf(group.owner) : 'None' },
      ]}
    />
  );
}
