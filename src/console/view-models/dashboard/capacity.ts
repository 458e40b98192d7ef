/** The capacity of an array or a pool as blocks. */
import { footprintMB, freeMB, LAYOUTS } from '../../../simulation/domain/pools/layouts.ts';
import type { Lun, StorageArray } from '../../../simulation/domain/records/hardware.ts';
import { formatMB, formatQuantity } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { isGone } from '../picture/luns.ts';
import type { Block } from './blocks.ts';

const blockOf = (lun: Lun, selected: string | null, tables: Tables): Block => {
  const { id, name, sizeMB, inPool } = lun;
  const isFailed = isGone(lun, tables);
  const look = id === selected ? 'chosen' : isFailed ? 'failed' : 'plain';
  const tip = `${name}, ${formatMB(sizeMB)}${isFailed ? ', no access' : ''}`;
  if (!inPool) return { id, name, sizeMB, look, tip };
  const { resiliency, footprint } = inPool;
  // Parity has no whole copies.
  const copies = resiliency.endsWith('Mirror') ? footprint : 1;
  return {
    id,
    name,
    look,
    copies,
    sizeMB: footprintMB(lun),
    tip: `${tip}, ${LAYOUTS[resiliency].label.toLowerCase()}, takes ${formatMB(footprintMB(lun))}`,
  };
};

export const capacityBlocks = (array: StorageArray, selected: string | null, tables: Tables) => {
  const { pool, capacityMB, raid, disks } = array;
  const luns = array.luns.flatMap((id) => tables.luns.get(id) ?? []);
  const blocks = luns.map((lun) => blockOf(lun, selected, tables));
  if (pool?.fillMB)
    blocks.push({
      id: 'fill',
      name: 'Other data',
      look: 'reserved',
      sizeMB: pool.fillMB,
      tip: `Other data, ${formatMB(pool.fillMB)}`,
    });
  const usedMB = sumOf(blocks, ({ sizeMB }) => sizeMB);
  const spareMB = Math.max(0, pool ? freeMB(pool, luns) : capacityMB - usedMB);
  const parts = pool
    ? [
        formatQuantity(pool.servers.length, 'server'),
        formatQuantity(
          sumOf(pool.servers, ({ drives }) => drives),
          'drive',
        ),
      ]
    : [raid, formatQuantity(disks, 'disk')];
  return {
    blocks,
    spareMB,
    sizeMB: usedMB + spareMB,
    about: [formatMB(pool ? usedMB + spareMB : capacityMB), ...parts].join(' · '),
  };
};
