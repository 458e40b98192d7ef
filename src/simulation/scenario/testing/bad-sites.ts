import type { BadFile } from './bad-file.ts';
import type { Change } from './small-file.ts';

const link = (name: string, ...between: string[]) => ({ name, between, mbits: 100, km: 10 });

const ALL_IN_A: Change[] = [
  ['sites', [{ name: 'A' }, { name: 'B' }]],
  ...['hosts[0]', 'hosts[1]', 'hosts[2]', 'arrays[0]'].map((place): Change => [`${place}.site`, 'A']),
];

const bad = (given: string, change: Change, field: string, says: string): BadFile => ({
  given,
  changes: [...ALL_IN_A, change],
  field,
  says,
});

export const BAD_SITES: BadFile[] = [
  bad(
    'two sites with one name',
    ['sites', [{ name: 'A' }, { name: 'A' }]],
    'sites[1].name',
    'Another site already has the name A. Choose a different name.',
  ),
  bad(
    'a host in an unknown site',
    ['hosts[1].site', 'C'],
    'hosts[1].site',
    'There is no site with the name C. Use a name that the file defines: A, B.',
  ),
  bad(
    'a host in no site',
    ['hosts[1].site', undefined],
    'hosts[1].site',
    'The datacenter has sites, but NODE2 is in none of them. Add "site".',
  ),
  bad(
    'a link within a site',
    ['siteLinks', [link('WAN', 'A', 'A')]],
    'siteLinks[0].between',
    'Both ends of the link are in A. Name two different sites.',
  ),
  bad(
    'two links between two sites',
    ['siteLinks', [link('WAN', 'A', 'B'), link('Spare', 'B', 'A')]],
    'siteLinks[1].between',
    'The link WAN already connects B and A. Remove this link, and add its bandwidth to the other one.',
  ),
  bad(
    'a virtual machine far from its LUN',
    ['hosts[2].site', 'B'],
    'vms[1].on',
    'ALONE is in B and cannot reach LUN2, which is in A. Choose a host and LUNs in the same site.',
  ),
  bad(
    'a witness disk for two sites',
    ['hosts[1].site', 'B'],
    'clusters[0].witness',
    'NODE2 is in B and cannot reach Witness, which is in A. Use a file share witness (NFSM) for a cluster in several sites.',
  ),
  bad(
    'a site for a server that is a virtual machine',
    ['servers', [{ name: 'DC1', vm: 'DEV01', site: 'A' }]],
    'servers[0].site',
    'DEV01 is a virtual machine, so it is in the site of its host. Remove this field.',
  ),
  {
    given: 'a shared volume for two sites',
    changes: [
      ...ALL_IN_A,
      ['hosts[1].site', 'B'],
      ['clusters[0]', { name: 'CLUSTER1', quorumModel: 'NM', nodes: ['NODE1', 'NODE2'] }],
      ['arrays[0].luns[1].kind', 'cluster-file-system'],
    ],
    field: 'vms[0].luns',
    says: 'NODE2 is in B and cannot reach LUN1, which is in A. Use plain LUNs for a cluster in several sites, or Cluster Shared Volumes with Windows Server 2016 or later.',
  },
];
