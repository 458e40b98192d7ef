/** The steps from bare hosts to a clustered virtual machine, and a datacenter's progress through them. */
import { isUnfinished, lacks } from '../../../simulation/domain/hosts/bare.ts';
import type { Host, Lun } from '../../../simulation/domain/records/hardware.ts';
import { sessionPorts } from '../../../simulation/domain/storage/fabrics.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { Tables } from '../../store/datacenter-store.ts';

export const BUILD_STEPS = {
  hosts: 'Set up the hosts',
  luns: 'Create the LUNs',
  format: 'Format the disks',
  cluster: 'Create the cluster',
  machine: 'Add a virtual machine',
};

export type BuildStep = keyof typeof BUILD_STEPS;

export const iscsiPorts = ({ fabric, nics }: Host): Host['nics'] =>
  fabric.startsWith('iscsi') ? nics.filter(({ purpose }) => purpose === 'storage') : [];

/** Whether a host is set up for clustering. One storage path is enough, because the user may have chosen that. */
export const isReady = (host: Host): boolean =>
  !lacks(host, 'clustering') &&
  !lacks(host, 'switch') &&
  (iscsiPorts(host).length === 0 || (sessionPorts(host).length > 0 && !lacks(host, 'claim')));

/** Says which nodes are not fully set up, or that they lack only a second path; null if there are none. */
export const unfinishedText = (hosts: readonly Host[]): string | null => {
  const unfinished = hosts.filter((it) => it.node && isUnfinished(it));
  if (unfinished.length === 0) return null;
  const names = listed(unfinished.map(({ name }) => name));
  const [is, has] = unfinished.length === 1 ? ['is', 'has'] : ['are', 'have'];
  return unfinished.every((it) => isReady(it) && sessionPorts(it).length === 1)
    ? `${names} ${has} only one path to the array.`
    : `${names} ${is} not fully set up.`;
};

/** The LUNs that can hold virtual machines, the largest first. */
export const dataLuns = ({ luns }: Tables): Lun[] =>
  [...luns.values()].filter(({ witness }) => !witness).toSorted((a, b) => b.sizeMB - a.sizeMB);

/** Returns the running job that creates the cluster or a virtual machine. Its step is in progress. */
export const buildJobIn = ({ jobs }: Tables) =>
  [...jobs.values()].find(
    ({ state, kind }) => state === 'running' && (kind === 'createCluster' || kind === 'createVm'),
  );

/** Returns which steps are done. Two ready hosts are enough for a cluster, so the user may leave others out. */
export const doneSteps = (tables: Tables): Record<BuildStep, boolean> => {
  const [hosts, luns] = [[...tables.hosts.values()], [...tables.luns.values()]];
  const hasCluster = tables.clusters.size > 0;
  return {
    hosts: hosts.filter(isReady).length >= Math.min(2, hosts.length),
    luns: dataLuns(tables).length >= (hasCluster ? 1 : 2),
    format: luns.length > 0 && luns.every(({ blank }) => !blank),
    cluster: hasCluster,
    machine: hasCluster && tables.vms.size > 0 && buildJobIn(tables) === undefined,
  };
};
