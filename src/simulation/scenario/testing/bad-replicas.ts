import type { BadFile } from './bad-file.ts';
import type { Change } from './small-file.ts';

/** Builds a case from the small file, with the cluster replicating SQL01 to the standalone host. */
const bad = (given: string, changes: Change[], field: string, says: string): BadFile => ({
  given,
  changes: [
    ['clusters[0].os', '2022'],
    ['clusters[0].replicaBroker', 'BROKER1'],
    ['hosts[2].os', '2022'],
    ['hosts[2].replicaServer', { lun: 'LUN2' }],
    ['vms[0].replica', { to: 'ALONE' }],
    ...changes,
  ],
  field,
  says,
});

const ROWS: Parameters<typeof bad>[] = [
  [
    'replicas on a LUN of the other end',
    [['hosts[2].replicaServer.lun', 'LUN1']],
    'hosts[2].replicaServer.lun',
    'LUN1 has virtual machines that are not on ALONE. Name another LUN.',
  ],
  [
    'replicas of a cluster on a plain LUN',
    [['clusters[0].replicaServer', { lun: 'LUN1' }]],
    'clusters[0].replicaServer.lun',
    'LUN1 cannot hold the replicas of CLUSTER1. Name a shared volume for a cluster, and a plain LUN for a single host.',
  ],
  [
    'a replica server on 2008',
    [['hosts[2].os', undefined]],
    'hosts[2]',
    'ALONE has no Hyper-V Replica. Set "os" to 2012R2 or later.',
  ],
  [
    'a cluster that receives replicas without a broker',
    [
      ['clusters[0].replicaBroker', undefined],
      ['clusters[0].replicaServer', {}],
    ],
    'clusters[0].replicaServer',
    'CLUSTER1 cannot accept replicas without a broker. Give the cluster "replicaBroker" and "replicaServer".',
  ],
  [
    'a replica in the cluster of its primary',
    [['vms[0].replica.to', 'CLUSTER1']],
    'vms[0].replica.to',
    'CLUSTER1 cannot receive a replica of SQL01. Name another cluster or single host that has "replicaServer".',
  ],
  [
    'a cluster that sends replicas without a broker',
    [['clusters[0].replicaBroker', undefined]],
    'vms[0].replica',
    'CLUSTER1 cannot send replicas. It needs 2012R2 or later, and a cluster needs "replicaBroker".',
  ],
  [
    'a replica of a pass-through disk',
    [
      ['arrays[0].luns[4]', { name: 'Raw', sizeMB: 61_440 }],
      ['vms[0].luns', ['LUN1', 'Raw']],
      ['vms[0].disks', [{ type: 'fixed' }, { type: 'pass-through' }]],
    ],
    'vms[0].replica',
    'SQL01 has a pass-through disk, which cannot be replicated. Remove "replica".',
  ],
  [
    'a node that accepts replicas apart from its cluster',
    [
      ['hosts[0].os', '2022'],
      ['hosts[0].replicaServer', {}],
    ],
    'hosts[0].replicaServer',
    'NODE1 cannot accept replicas without a broker. Give the cluster "replicaBroker" and "replicaServer".',
  ],
  [
    'a replica on an unknown server',
    [['vms[0].replica.to', 'NOWHERE']],
    'vms[0].replica.to',
    'There is no cluster or host with the name NOWHERE. Use a name that the file defines: NODE1, NODE2, ALONE, CLUSTER1.',
  ],
  [
    'a replica on an unknown LUN',
    [['vms[0].replica.lun', 'NOWHERE']],
    'vms[0].replica.lun',
    'There is no LUN with the name NOWHERE. Use a name that the file defines: Witness, LUN1, LUN2, Tiny.',
  ],
  [
    'a replica on the LUN of its primary',
    [['vms[0].replica.lun', 'LUN1']],
    'vms[0].replica.lun',
    'LUN1 has virtual machines that are not on ALONE. Name another LUN.',
  ],
  [
    'a replica on a host that accepts none',
    [['hosts[2].replicaServer', undefined]],
    'vms[0].replica.to',
    'ALONE cannot receive a replica of SQL01. Name another cluster or single host that has "replicaServer".',
  ],
  [
    'a replica without a LUN',
    [['hosts[2].replicaServer', {}]],
    'vms[0].replica',
    'The replica of SQL01 has no LUN. Add "lun" here or to the replica server.',
  ],
];

export const BAD_REPLICAS: BadFile[] = ROWS.map((row) => bad(...row));
