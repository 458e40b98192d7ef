import type { BadFile } from './bad-file.ts';

export const BAD_CLUSTERS: BadFile[] = [
  {
    given: 'an assumption about a cluster that does not exist',
    changes: [['assumptions', [{ topic: 'witness', cluster: 'OTHER' }]]],
    field: 'assumptions[0].cluster',
    says: 'There is no cluster with the name OTHER. Use a name that the file defines: CLUSTER1.',
  },
  {
    given: 'two nodes that share only a network without heartbeats',
    changes: [
      ['networks[0].role', 0],
      ['hosts[1].nics', [{ name: 'Public', purpose: 'parent', network: 'LAN' }]],
    ],
    field: 'clusters[0].nodes[1]',
    says: 'NODE2 and NODE1 have no common network that the cluster can use, so they cannot exchange heartbeats. Connect both hosts to the same network, with role 1 or 3.',
  },
  {
    given: 'a quorum model of a later Windows',
    changes: [['clusters[0].quorumModel', 'NFM']],
    field: 'clusters[0].quorumModel',
    says: 'The value is "NFM". It must be one of: NM, NDM, NFSM, DO, NCM.',
  },
  {
    given: 'a cloud witness in 2008',
    changes: [
      ['clusters[0].quorumModel', 'NCM'],
      ['clusters[0].witness', undefined],
    ],
    field: 'clusters[0].quorumModel',
    says: 'CLUSTER1 runs Windows Server 2008, which has no cloud witness. That came with Windows Server 2016. Set "os" to "2016" or later, or choose NFSM.',
  },
  {
    given: 'a resiliency period in 2008',
    changes: [['clusters[0].resiliencyPeriodSeconds', 10]],
    field: 'clusters[0].resiliencyPeriodSeconds',
    says: 'This setting needs a cluster with Windows Server 2016 or later. Remove this field, or change the "os" of the cluster to "2016" or later.',
  },
  {
    given: 'an SMB share in 2008',
    changes: [['arrays[0].luns[1].kind', 'smb']],
    field: 'vms[0].luns[0]',
    says: 'LUN1 is an SMB share, which needs Windows Server 2012 R2 or later. Change the "os" of the cluster, or the "kind" of the LUN.',
  },
  {
    given: 'a priority in 2008',
    changes: [['vms[0].priority', 'high']],
    field: 'vms[0].priority',
    says: 'The field "priority" needs Windows Server 2012 R2 or later, and the cluster runs Windows Server 2008. Remove this field, or change "os" of the cluster.',
  },
  {
    given: 'a set that needs itself',
    changes: [
      ['clusters[0].os', '2022'],
      ['vms[0].inSet', 'Data'],
      ['vms[0].needsSets', ['Data']],
    ],
    field: 'vms[0].needsSets',
    says: 'The set Data would have to start before itself. Remove one of the sets that start first.',
  },
  {
    given: 'a setting of the votes in 2008',
    changes: [['clusters[0].dynamicQuorum', true]],
    field: 'clusters[0].dynamicQuorum',
    says: 'CLUSTER1 runs Windows Server 2008, which has no dynamic quorum. That came with Windows Server 2012 R2. Set "os" to "2012R2" or later, or remove this field.',
  },
  {
    given: 'a tie that a stranger loses',
    changes: [
      ['clusters[0].os', '2022'],
      ['clusters[0].lowerPriorityNode', 'NODE9'],
    ],
    field: 'clusters[0].lowerPriorityNode',
    says: 'NODE9 is not a node of CLUSTER1. Enter one of its nodes.',
  },
  {
    given: 'no node with a vote',
    changes: [
      ['clusters[0].os', '2022'],
      ['clusters[0].nodesWithoutVote', ['NODE1', 'NODE2']],
    ],
    field: 'clusters[0].nodesWithoutVote',
    says: 'No node of CLUSTER1 has a vote. Remove a node from this list.',
  },
  {
    given: 'a witness LUN that is not there',
    changes: [['clusters[0].witness', 'LUN9']],
    field: 'clusters[0].witness',
    says: 'There is no LUN with the name LUN9. Use a name that the file defines: Witness, LUN1, LUN2, Tiny.',
  },
  {
    given: 'a witness LUN that is too small',
    changes: [['clusters[0].witness', 'Tiny']],
    field: 'clusters[0].witness',
    says: 'Tiny is smaller than 512 MB. Make the witness LUN 512 MB or larger.',
  },
  {
    given: 'Node and Disk Majority without a disk',
    changes: [['clusters[0].witness', null]],
    field: 'clusters[0].witness',
    says: 'Node and Disk Majority needs a witness disk. Enter the name of a LUN of 512 MB or more, or choose NM.',
  },
  {
    given: 'Node and File Share Majority without a share',
    changes: [
      ['clusters[0].quorumModel', 'NFSM'],
      ['clusters[0].witness', null],
    ],
    field: 'clusters[0].share',
    says: 'Node and File Share Majority needs a file share witness. Enter the path of a share on a server outside of the cluster, such as \\\\FS1\\Witness, or choose NM.',
  },
  {
    given: 'Node Majority with a disk',
    changes: [['clusters[0].quorumModel', 'NM']],
    field: 'clusters[0].witness',
    says: 'Node Majority does not use a witness disk. Remove this field, or choose NDM.',
  },
  {
    given: 'a cluster without nodes',
    changes: [['clusters[0].nodes', []]],
    field: 'clusters[0].nodes',
    says: 'The value is an empty list. A list of 1 to 64 entries is needed.',
  },
  {
    given: 'a node that is no host',
    changes: [['clusters[0].nodes[1]', 'NODE9']],
    field: 'clusters[0].nodes[1]',
    says: 'There is no host with the name NODE9. Use a name that the file defines: NODE1, NODE2, ALONE.',
  },
  {
    given: 'a node that is there twice',
    changes: [['clusters[0].nodes[1]', 'NODE1']],
    field: 'clusters[0].nodes[1]',
    says: 'NODE1 is already a node of CLUSTER1. Remove this entry. List each host only once and in one cluster.',
  },
  {
    given: 'more nodes than a cluster can have',
    changes: [['clusters[0].nodes', Array.from({ length: 65 }, () => 'NODE1')]],
    field: 'clusters[0].nodes',
    says: 'The value is a list with 65 entries. A list of 1 to 64 entries is needed.',
  },
  {
    given: 'a heartbeat that is too slow',
    changes: [['clusters[0].heartbeat', { delay: '5s' }]],
    field: 'clusters[0].heartbeat.delay',
    says: 'The value is 5s. Enter a time from 250ms to 2s.',
  },
  {
    given: 'a heartbeat threshold that is too low',
    changes: [['clusters[0].heartbeat', { threshold: 1 }]],
    field: 'clusters[0].heartbeat.threshold',
    says: 'The value is 1. A whole number from 3 to 120 is needed.',
  },
  {
    given: 'a heartbeat threshold of a later version',
    changes: [['clusters[0].heartbeat', { threshold: 20 }]],
    field: 'clusters[0].heartbeat.threshold',
    says: 'The value is 20, but Windows Server 2008 allows at most 10. Enter a whole number from 3 to 10, or choose a later "os".',
  },
  {
    given: 'a cluster that would have no quorum',
    changes: [
      ['hosts[1].power', 'off'],
      ['hosts[0].power', 'off'],
      ['vms[0].on', 'ALONE'],
      ['orders', []],
      ['expect', []],
    ],
    field: 'clusters[0].nodes',
    says: 'CLUSTER1 would start without quorum: it would have 0 of 3 votes and needs 2. Turn on more hosts of this cluster.',
  },
  {
    given: 'a witness that another cluster has',
    changes: [
      ['clusters[1]', { name: 'CLUSTER2', nodes: ['ALONE'], quorumModel: 'NDM', witness: 'Witness' }],
    ],
    field: 'clusters[1].witness',
    says: 'Witness is already the witness of CLUSTER1. Use a different witness disk for each cluster.',
  },
  {
    given: 'a heartbeat between subnets that is too slow',
    changes: [['clusters[0].crossSubnet', { delay: '5s' }]],
    field: 'clusters[0].crossSubnet.delay',
    says: 'The value is 5s. Enter a time from 250ms to 4s.',
  },
];
