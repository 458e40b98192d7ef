/** Which lessons prepare for being on call in a datacenter, by its version of Windows Server and its design. */
import { storesOf } from '../../simulation/domain/backup/stores.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { can, type Capability } from '../../simulation/domain/versions/versions.ts';
import type { LessonId } from './course.ts';
import { TOPICS } from './topics.ts';

type Fits = (setup: Scenario) => boolean;

const hasCluster: Fits = ({ clusters }) => clusters.length > 0;

const clusterCan =
  (capability: Capability): Fits =>
  ({ clusters }) =>
    clusters.some(({ os }) => can(os, capability));

/** Whether the nodes of one cluster differ in something. */
const nodesDifferIn =
  (field: 'site' | 'os'): Fits =>
  ({ clusters, hosts }) => {
    const byName = new Map(hosts.map((host) => [host.name, host[field]]));
    return clusters.some(({ nodes, os }) => {
      const values = nodes.map((name) => byName.get(name) ?? (field === 'os' ? os : undefined));
      return new Set(values).size > 1;
    });
  };

const clusterHasArray: Fits = (setup) => hasCluster(setup) && setup.arrays.some(({ pool }) => !pool);

const hasMachinesOnPlainLuns: Fits = ({ arrays, clusters, vms }) => {
  const nodes = new Set(clusters.flatMap((cluster) => cluster.nodes));
  const used = new Set(vms.flatMap(({ on, luns }) => (nodes.has(on) ? luns : [])));
  return arrays.some(({ luns }) =>
    luns.some(({ name, kind = 'plain' }) => kind === 'plain' && used.has(name)),
  );
};

const isStillToBuild: Fits = ({ hosts }) => hosts.some(({ bare, lacks }) => bare || lacks?.length);

const FITS: Record<LessonId, Fits> = {
  'what-a-cluster-is': hasCluster,
  'what-a-failover-costs': hasCluster,
  'quick-and-live-migration': hasCluster,
  // A cluster that can drain and update itself has the next lesson instead.
  'maintenance-and-patching': ({ clusters }) => clusters.some(({ os }) => !can(os, 'clusterAwareUpdating')),
  'drain-and-update': clusterCan('clusterAwareUpdating'),
  checkpoints: ({ hosts }) => hosts.some(({ esx }) => !esx),
  'upgrading-a-cluster': nodesDifferIn('os'),
  'a-new-virtual-machine': ({ vms }) => vms.length === 0,
  'building-a-cluster': isStillToBuild,
  'from-bare-hosts': isStillToBuild,
  'why-quorum': hasCluster,
  'the-witness': ({ clusters }) =>
    clusters.some(({ quorumModel, nodes }) => quorumModel !== 'NM' || nodes.length % 2 === 0),
  'votes-that-adapt': clusterCan('dynamicQuorum'),
  'how-many-nodes-may-fail': ({ clusters }) => clusters.some(({ nodes }) => nodes.length > 2),
  'two-of-everything': clusterHasArray,
  'one-disk-one-owner': hasMachinesOnPlainLuns,
  'guest-clusters': ({ guestClusters = [] }) => guestClusters.length > 0,
  'reading-events': hasCluster,
  // Its cmdlets are those of the module Hyper-V and of draining, which came together.
  'the-same-in-powershell': clusterCan('drain'),
  'domain-controllers': ({ servers = [] }) =>
    servers.some(({ vm, roles }) => vm && roles.includes('directory')),
  'forcing-quorum': nodesDifferIn('site'),
  'storage-spaces-direct': ({ arrays }) => arrays.some(({ pool }) => pool),
  'hyper-v-replica': ({ vms }) => vms.some(({ replica }) => replica),
  'backups-that-survive': (setup) => storesOf(setup).length > 0,
  'coming-from-vsphere': ({ hosts }) => hosts.some(({ esx }) => esx),
};

/** Returns the lessons in the order of the topics. */
export const lessonsFor = (setup: Scenario): LessonId[] =>
  TOPICS.flatMap(({ lesson = [] }) => lesson as readonly LessonId[]).filter((id) => FITS[id](setup));
