import type { BadFile } from './bad-file.ts';

export const BAD_HOST_GROUPS: BadFile[] = [
  {
    given: 'a host group with the name of the root',
    changes: [['hostGroups', [{ name: 'All Hosts' }]]],
    field: 'hostGroups[0].name',
    says: 'Another host group already has the name All Hosts. Choose a different name.',
  },
  {
    given: 'a host group that is its own parent',
    changes: [['hostGroups', [{ name: 'Berlin', parent: 'Berlin' }]]],
    field: 'hostGroups[0].parent',
    says: 'No host group with the name Berlin is listed before Berlin. List the parent first, or remove this field for All Hosts.',
  },
  {
    given: 'a node in a host group without its cluster',
    changes: [['hostGroups', [{ name: 'Berlin', hosts: ['NODE1'] }]]],
    field: 'hostGroups[0].hosts[0]',
    says: 'NODE1 is a node of CLUSTER1, and all nodes are in the host group of their cluster. List CLUSTER1 under "clusters" instead.',
  },
  {
    given: 'a cluster in two host groups',
    changes: [['hostGroups', ['Berlin', 'Paris'].map((name) => ({ name, clusters: ['CLUSTER1'] }))]],
    field: 'hostGroups[1].clusters[0]',
    says: 'CLUSTER1 is already in the host group Berlin. Remove this entry.',
  },
  {
    given: 'a node with another version of Windows than its cluster',
    changes: [['hosts[0].os', '2008R2']],
    field: 'clusters[0].nodes[0]',
    says: 'NODE1 runs Windows Server 2008 R2, but CLUSTER1 runs Windows Server 2008. Remove "os" from NODE1, or give the cluster the same version.',
  },
  {
    given: 'an action that sets a heartbeat that is too slow',
    changes: [['orders', [{ at: '1s', do: 'configureHeartbeat', cluster: 'CLUSTER1', delay: '5s' }]]],
    field: 'orders[0].delay',
    says: 'The value is "5s". A time from 0.25s to 2s is needed.',
  },
];
