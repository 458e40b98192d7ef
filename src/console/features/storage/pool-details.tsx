/** A pool of Storage Spaces Direct: its space, volumes, drives and storage jobs. */
import type { ArrayId } from '../../../simulation/domain/ids.ts';
import { workingDrives } from '../../../simulation/domain/pools/copies.ts';
import { footprintMB, freeMB, LAYOUTS, reserveMB } from '../../../simulation/domain/pools/layouts.ts';
import type { Pool } from '../../../simulation/domain/pools/pool.ts';
import type { Lun, StorageArray } from '../../../simulation/domain/records/hardware.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import {
  formatCount,
  formatDuration,
  formatMB,
  formatQuantity,
  formatRate,
} from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { arrayHealth } from '../../store/selectors/storage/array-health.ts';
import { useAll, useDatacenter, useEntity, useNameOf } from '../../store/hooks.tsx';
import { PlainTable } from '../../ui/controls/plain-table.tsx';
import { PropertyColumns, PropertyList } from '../../ui/controls/property-list.tsx';
import { StatusBadge } from '../../ui/controls/status-badge.tsx';
import { Usage } from './usage.tsx';
import { jobsOf, serverHealth, volumeHealth } from '../../../simulation/domain/pools/states.ts';

type PoolProps = { pool: Pool; volumes: readonly Lun[] };

export function PoolDetails({ id }: { id: ArrayId }) {
  const array = useEntity('arrays', id);
  const volumes = useAll('luns').filter((lun) => lun.array === id);
  if (!array?.pool) return null;
  const { pool } = array;
  return (
    <div className="storage-sharing">
      {pool.gaps.length > 0 && <Jobs pool={pool} />}
      <Summary array={array} pool={pool} volumes={volumes} />
      <Volumes pool={pool} volumes={volumes} />
      <Drives pool={pool} />
    </div>
  );
}

function Summary({ array, pool, volumes }: PoolProps & { array: StorageArray }) {
  const { status, says } = arrayHealth(array);
  const free = Math.max(0, freeMB(pool, volumes));
  const size = free + sumOf(volumes, footprintMB) + pool.fillMB;
  const { length } = pool.servers;
  const present = pool.servers.filter(({ isPresent }) => isPresent).length;
  return (
    <PropertyColumns>
      <PropertyList
        title="Storage pool"
        properties={[
          { name: 'State', value: <StatusBadge status={status} text={says} /> },
          { name: 'Servers', value: `${present} of ${length} present` },
          {
            name: 'Can lose',
            value: formatQuantity(pool.spare, present < length ? 'more server' : 'server'),
          },
        ]}
      />
      <PropertyList
        title="Space"
        properties={[
          {
            name: 'Allocated',
            value: (
              <Usage
                label={`Allocated space of ${array.name}`}
                fraction={1 - free / size}
                text={`${formatMB(free)} free of ${formatMB(size)}`}
              />
            ),
          },
          { name: 'Advised reserve', value: formatMB(reserveMB(length, pool)) },
          { name: 'Repair rate', value: formatRate(pool.repairMBs) },
        ]}
      />
    </PropertyColumns>
  );
}

function Volumes({ pool, volumes }: PoolProps) {
  return (
    <PlainTable
      title="Volumes"
      rows={volumes}
      rowId={({ id }) => id}
      columns={[
        { title: 'Volume', cell: ({ name }) => name },
        { title: 'Resiliency', cell: ({ inPool }) => LAYOUTS[inPool!.resiliency].label },
        {
          title: 'State',
          cell: ({ id, inPool }) => <StatusBadge {...volumeHealth(pool, id, inPool!.state)} />,
        },
        { title: 'Size', numeric: true, cell: ({ sizeMB }) => formatMB(sizeMB) },
        { title: 'Footprint', numeric: true, cell: (lun) => formatMB(footprintMB(lun)) },
      ]}
    />
  );
}

function Drives({ pool }: { pool: Pool }) {
  const nameOf = useNameOf();
  const cache = pool.cacheDrives > 0 ? `, with ${pool.cacheDrives} cache drives in each server` : '';
  return (
    <PlainTable
      title={`Drives: ${pool.media === 'flash' ? 'flash' : 'hard disks'} of ${formatCount(pool.driveGB)} GB${cache}`}
      rows={pool.servers}
      rowId={({ host }) => host}
      columns={[
        { title: 'Server', cell: ({ host }) => nameOf(host) },
        {
          title: 'Working',
          numeric: true,
          cell: (it) => `${it.isPresent ? workingDrives(it) : 0} of ${it.drives}`,
        },
        { title: 'State', cell: (it) => <StatusBadge {...serverHealth(pool, it)} /> },
      ]}
    />
  );
}

function Jobs({ pool }: { pool: Pool }) {
  const nameOf = useNameOf();
  const now = useDatacenter(({ at }) => at);
  const end = pool.healthyAt === null ? '' : `: ${formatDuration(Math.max(0, pool.healthyAt - now))} left`;
  return (
    <PlainTable
      title={`Storage jobs${end}`}
      rows={jobsOf(pool, now)}
      rowId={({ lun }) => lun}
      columns={[
        { title: 'Job', cell: ({ lun }) => `${nameOf(lun)}-Repair` },
        { title: 'For', cell: ({ hosts }) => listed(hosts.map(nameOf)) },
        { title: 'State', cell: ({ state }) => state },
        {
          title: 'Progress',
          cell: ({ lun, doneMB, totalMB }) => (
            <Usage
              label={`Repair of ${nameOf(lun)}`}
              fraction={doneMB / (totalMB || 1)}
              text={`${formatMB(doneMB)} of ${formatMB(totalMB)}`}
            />
          ),
        },
      ]}
    />
  );
}
