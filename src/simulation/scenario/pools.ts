/**
 * Converts pools between file and scenario. A file lists them separately; a scenario appends them to the arrays, so
 * that all checks and rules for LUNs also apply to their volumes.
 */
import {
  volumeLayoutOf,
  REPAIR_MBS,
  defaultResiliency,
  driveMB,
  LAYOUTS,
  DRIVE_RATES,
} from '../domain/pools/layouts.ts';
import type { Scenario, ScenarioArray, ScenarioLun } from '../domain/scenario.ts';
import type { DatacenterFile, WrittenFile } from './schema/file-schema.ts';
import type { FieldPath } from './problems.ts';
import { sumOf } from '../../lib/format/numbers.ts';

type WrittenPool = NonNullable<WrittenFile['pools']>[number];

type PoolContext = {
  clusters: readonly { name: string; nodes: readonly string[] }[];
  hosts: readonly { name: string; site?: string | undefined; poolDrives?: number | undefined }[];
};

const nodesOf = ({ clusters }: PoolContext, { cluster }: WrittenPool): readonly string[] =>
  clusters.find(({ name }) => name === cluster)?.nodes ?? [];

/** Converts a pool to an array. RAID level and controllers are meaningless for a pool, but every array must have them. */
export const asArray = (file: PoolContext, written: WrittenPool): DatacenterFile['arrays'][number] => {
  const { name, assumed, volumes, repairMBs = REPAIR_MBS[written.media], ...pool } = written;
  const nodes = nodesOf(file, written);
  const site = file.hosts.find((host) => host.name === nodes[0])?.site;
  const disks = sumOf(
    nodes,
    (node) => file.hosts.find((host) => host.name === node)?.poolDrives ?? pool.drives,
  );
  const fallbackResiliency = defaultResiliency(nodes.length);
  const survived = volumes.map(({ resiliency = fallbackResiliency }) => LAYOUTS[resiliency].survives);
  const { writeMBs, readMBs, iops } = DRIVE_RATES[pool.media];
  return {
    name,
    ...(assumed && { assumed }),
    ...(site !== undefined && { site }),
    model: 'Storage Spaces Direct',
    disks,
    raid: 'RAID-10',
    writeMBs: writeMBs * disks,
    readMBs: readMBs * disks,
    iops: iops * disks,
    capacityMB: Math.floor(
      (disks * driveMB(pool)) / volumeLayoutOf(fallbackResiliency, nodes.length, pool).footprint,
    ),
    controllers: 2,
    autoFailback: true,
    persistentReservations: true,
    pool: { ...pool, repairMBs, spare: Math.min(Math.floor(nodes.length / 2), ...survived) },
    luns: volumes.map(({ resiliency = fallbackResiliency, ...volume }) => ({
      ...volume,
      letter: volume.letter ?? null,
      mountedUnder: null,
      kind: 'csv',
      controller: null,
      inPool: volumeLayoutOf(resiliency, Math.max(nodes.length, pool.formerServers ?? 0), pool),
    })),
  };
};

/** The servers of a pool reach it over the networks of their cluster, whatever their `fabric` says. */
export const withPoolsAsArrays = (file: WrittenFile): DatacenterFile => {
  const { pools } = file;
  if (pools === undefined) return file;
  const servers = new Set(pools.flatMap((pool) => nodesOf(file, pool)));
  return {
    ...file,
    hosts: file.hosts.map((host) => (servers.has(host.name) ? { ...host, fabric: 'pool' } : host)),
    arrays: [...file.arrays, ...pools.map((pool) => asArray(file, pool))],
  };
};

/** Translates a path into `arrays` back to the file's path, which is under `pools` for a pool. */
export const writtenPath = ({ arrays }: DatacenterFile, path: FieldPath): FieldPath => {
  const [list, position, field, ...rest] = path;
  if (list !== 'arrays' || typeof position !== 'number' || !arrays[position].pool) return path;
  const first = arrays.findIndex(({ pool }) => pool);
  return [
    'pools',
    position - first,
    ...(field === undefined ? [] : [field === 'luns' ? 'volumes' : field]),
    ...rest,
  ];
};

const asWritten = ({ name, assumed, pool, luns }: ScenarioArray) => {
  const { repairMBs, spare: _, ...settings } = pool!;
  return {
    name,
    ...(assumed && { assumed }),
    ...settings,
    ...(repairMBs !== REPAIR_MBS[settings.media] && { repairMBs }),
    volumes: luns.map((lun) => ({
      name: lun.name,
      sizeMB: lun.sizeMB,
      ...(lun.letter && { letter: lun.letter }),
      resiliency: lun.inPool!.resiliency,
    })),
  };
};

export const storageIn = (
  { arrays }: Pick<Scenario, 'arrays'>,
  write: (lun: ScenarioLun) => object = (lun) => lun,
) => {
  const pools = arrays.filter(({ pool }) => pool).map(asWritten);
  const plain = arrays.flatMap((it) => (it.pool ? [] : { ...it, luns: it.luns.map(write) }));
  return { arrays: plain, ...(pools.length > 0 && { pools }) };
};
