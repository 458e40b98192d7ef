/** Calculates the drives to buy when a vSAN, which usually keeps two copies, becomes a storage pool with three. */
import { type Design, DRIVE_MB, type HostPool } from '../../../simulation/domain/business-figures/designs.ts';
import { item, type BillLine, billLineOf } from '../model/bill.ts';
import { formatMB, formatQuantity } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { Baseline } from './baseline.ts';
import type { Findings } from '../../../simulation/domain/import/findings.ts';

/** Returns the raw vSAN capacity per host, if the export has it. */
export const vsanHostMB = (name: string | undefined, imported: Findings | undefined): number | undefined =>
  imported?.assumptions.find(({ topic, cluster }) => topic === 'vsan' && cluster === name)?.hasMB;

/**
 * A storage pool's repair reserve: one drive in each of up to four nodes. No export lists the drives, so we assume at
 * least four in a host.
 */
const RESERVE = { nodes: 4, drivesEach: 4 };

const capacityOf = ({ name, hosts: { length } }: HostPool, { imported, spaceOf }: Baseline) => {
  const hostMB = vsanHostMB(name, imported);
  if (hostMB === undefined) return [];
  const reserveMB = Math.min(length, RESERVE.nodes) * Math.min(DRIVE_MB, hostMB / RESERVE.drivesEach);
  const [neededMB, hasMB] = [Math.min(3, length) * (spaceOf.get(name) ?? 0) + reserveMB, length * hostMB];
  // All nodes of a pool get the same drives.
  return { neededMB, hasMB, drives: length * Math.max(0, Math.ceil((neededMB - hasMB) / length / DRIVE_MB)) };
};

export const withPoolDrives = (line: BillLine, { pools }: Design, baseline: Baseline): BillLine => {
  const drives = sumOf(
    pools.flatMap((it) => capacityOf(it, baseline)),
    (it) => it.drives,
  );
  if (drives === 0) return line;
  const { driveToday } = baseline.pricing.money;
  const label = `${formatQuantity(drives, 'drive')} of 3.84 TB for the pool`;
  const added = item('Drive of 3.84 TB for the pool', driveToday, drives);
  return billLineOf(line.key, [...line.items, added], line.now > 0 ? `${line.label}, ${label}` : label);
};

/**
 * Describes the drive capacity needed and left; a departing node takes its drives with it. On VMware, the vSAN stays
 * and matters only if nodes leave.
 */
export const poolCapacityText = ({ pools }: Design, stays: boolean, baseline: Baseline): string | false => {
  const shrinks = ({ name, hosts }: HostPool) =>
    baseline.open.pools.some((it) => it.name === name && it.hosts.length > hosts.length);
  const all = pools.filter((it) => !stays || shrinks(it)).flatMap((it) => capacityOf(it, baseline));
  if (all.length === 0)
    return pools.some(shrinks) && 'The drives of the hosts that we keep hold all machines.';
  return `Our drives are enough. Mirrors, growth and repair reserve take ${formatMB(sumOf(all, (it) => it.neededMB))}; the hosts we keep have ${formatMB(sumOf(all, (it) => it.hasMB))}.`;
};
