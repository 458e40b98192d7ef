/** Checks that each pool is one that Windows Server could build, and that its volumes fit (R-1500 to R-1502). */
import { OS_NAMES } from '../../domain/versions/cluster-os.ts';
import { witnessKind } from '../../domain/clusters/quorum.ts';
import {
  driveMB,
  footprintMB,
  LAYOUTS,
  minDrives,
  POOL_SERVERS,
  whyNotOffered,
} from '../../domain/pools/layouts.ts';
import { can, versionWith } from '../../domain/versions/versions.ts';
import { formatCount } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { checkKnown } from './check-names.ts';
import type { FileIndex, ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';

type PoolArray = DatacenterFile['arrays'][number];
type Cluster = DatacenterFile['clusters'][number];
type Checked = {
  file: DatacenterFile;
  array: PoolArray;
  position: number;
  cluster: Cluster;
  report: ReportProblem;
};

const serversOf = ({ pool }: PoolArray, { nodes }: Cluster): number =>
  Math.max(nodes.length, pool!.formerServers ?? 0);

const checkCluster = ({ file, array, position, cluster, report }: Checked): void => {
  const at = ['clusters', file.clusters.indexOf(cluster)];
  const { name, os, nodes, quorumModel } = cluster;
  const first = versionWith('storagePools');
  if (!can(os, 'storagePools'))
    report(
      ['arrays', position, 'cluster'],
      `Storage Spaces Direct needs ${OS_NAMES[first]} or later, but ${name} runs ${OS_NAMES[os]}.`,
      `Change the "os" of the cluster to "${first}" or later, or use an array.`,
    );
  if (serversOf(array, cluster) < POOL_SERVERS.min || nodes.length > POOL_SERVERS.max)
    report(
      [...at, 'nodes'],
      `A storage pool needs ${POOL_SERVERS.min} to ${POOL_SERVERS.max} servers, but ${name} has ${nodes.length}.`,
      nodes.length < POOL_SERVERS.min ? 'Add a node.' : 'Divide the nodes among several clusters.',
    );
  if (witnessKind(quorumModel) === 'disk')
    report(
      [...at, 'quorumModel'],
      `${name} uses Storage Spaces Direct, which does not support a witness disk.`,
      'Choose a cloud witness (NCM) or a file share witness (NFSM).',
    );
  const other = file.arrays.find(({ pool }) => pool?.cluster === name)!;
  if (other !== array)
    report(
      ['arrays', position, 'cluster'],
      `${name} already has the pool ${other.name}.`,
      'List all volumes in one pool.',
    );
};

const checkServers = ({ file, array, cluster, report }: Checked): void =>
  file.hosts.forEach(({ name, edition, power, site, nics }, i) => {
    if (!cluster.nodes.includes(name)) return;
    const port = nics.findIndex(({ purpose }) => purpose === 'storage');
    if (edition === 'Standard')
      report(
        ['hosts', i, 'edition'],
        'Storage Spaces Direct needs the Datacenter edition.',
        'Enter "Datacenter".',
      );
    if (power === 'off')
      report(
        ['hosts', i, 'power'],
        `${name} is a server of ${array.name}, and a pool begins with all of its servers.`,
        'Remove this field, and shut the host down with a timed action.',
      );
    if (site !== array.site)
      report(
        ['hosts', i, 'site'],
        `The servers of ${array.name} are in different sites, which is not simulated.`,
        'Put all nodes of the cluster in one site.',
      );
    if (port >= 0)
      report(
        ['hosts', i, 'nics', port, 'purpose'],
        `${name} is a server of ${array.name}, whose traffic uses the networks of the cluster instead of iSCSI.`,
        'Give this port and its network the purpose "heartbeat", and the network the role 1.',
      );
  });

const checkCache = ({ array, position, report }: Checked): void => {
  const { media, drives, cacheDrives } = array.pool!;
  if (cacheDrives === 1 || (cacheDrives === 0 && media === 'hardDisks'))
    report(
      ['arrays', position, 'cacheDrives'],
      cacheDrives === 1
        ? 'A cache needs at least 2 drives in each server.'
        : 'A pool of hard disks needs a cache.',
      'Enter 2 or more.',
    );
  const minimum = minDrives(cacheDrives > 0 || media === 'hardDisks');
  if (drives < minimum)
    report(
      ['arrays', position, 'drives'],
      `A pool with a cache needs at least ${minimum} capacity drives in each server.`,
      `Enter ${minimum} or more, or use flash drives without a cache.`,
    );
};

const checkVolumes = ({ array, position, cluster, report }: Checked): void => {
  const { os } = cluster;
  array.luns.forEach(({ inPool }, l) => {
    const why = whyNotOffered(inPool!.resiliency, {
      servers: serversOf(array, cluster),
      drives: array.pool!.drives,
      os,
    });
    if (why !== null)
      report(
        ['arrays', position, 'luns', l, 'resiliency'],
        `${LAYOUTS[inPool!.resiliency].label} ${why}.`,
        'Choose another resiliency, or remove this field.',
      );
  });
  const [neededMB, sizeMB] = [sumOf(array.luns, footprintMB), array.disks * driveMB(array.pool!)];
  if (neededMB > sizeMB && array.pool!.formerServers === undefined)
    report(
      ['arrays', position, 'luns'],
      `With their copies, the volumes take ${formatCount(Math.ceil(neededMB))} MB, but the drives of ${array.name} have ${formatCount(Math.floor(sizeMB))} MB.`,
      'Make the volumes smaller, or give the servers more or larger drives.',
    );
};

/** Its volumes serve only its own cluster, and that cluster has no other disks. */
const checkUsers = ({ file, array, cluster, report }: Checked): void => {
  const own = new Set(array.luns.map(({ name }) => name));
  file.vms.forEach(({ name, on, luns }, i) => {
    const isInside = cluster.nodes.includes(on);
    const n = luns.findIndex((lun) => own.has(lun) !== isInside);
    if (n >= 0)
      report(
        ['vms', i, 'luns', n],
        isInside
          ? `${name} runs in ${cluster.name}, whose only storage is ${array.name}.`
          : `${luns[n]} is a volume of ${array.name}, which only ${cluster.name} can use.`,
        isInside ? `Choose a volume of ${array.name}.` : `Choose another LUN, or a node of ${cluster.name}.`,
      );
  });
};

export const checkPools = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void =>
  file.arrays.forEach((array, position) => {
    const name = array.pool?.cluster;
    if (
      name === undefined ||
      !checkKnown(name, index.clusters, 'cluster', ['arrays', position, 'cluster'], report)
    )
      return;
    const checked = { file, array, position, cluster: index.clusters.get(name)!, report };
    for (const check of [checkCluster, checkServers, checkCache, checkVolumes, checkUsers]) check(checked);
  });
