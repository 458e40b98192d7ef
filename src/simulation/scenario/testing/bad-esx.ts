import type { BadFile } from './bad-file.ts';
import type { Change } from './small-file.ts';

const host = (index: number, esx: object): Change => [
  `hosts[${index}]`,
  { name: `ESX${index}`, ramMB: 8_192, esx },
];
const datastore: Change = ['arrays[0].luns[1].kind', 'vmfs'];
const onEsx: Change[] = [
  host(2, {}),
  ['vms[1].on', 'NODE2'],
  ['vms[0].on', 'ESX2'],
  ['arrays[0].luns[1].letter', null],
];

export const BAD_ESX: BadFile[] = [
  {
    given: 'an ESX host in a failover cluster',
    changes: [host(2, {}), ['clusters[0].nodes[2]', 'ESX2']],
    field: 'hosts[2].esx',
    says: 'ESX2 runs VMware ESX, so it cannot be a node of the failover cluster CLUSTER1. Remove ESX2 from the "nodes" of CLUSTER1. A VMware cluster is named in "esx".',
  },
  {
    given: 'VMware HA without a cluster',
    changes: [host(2, { ha: true })],
    field: 'hosts[2].esx.ha',
    says: 'VMware HA needs a cluster. Add "cluster", or remove this field.',
  },
  {
    given: 'a VMware cluster of two VirtualCenter servers',
    changes: [host(2, { cluster: 'HA' }), host(3, { cluster: 'HA', virtualCenter: 'VC02' })],
    field: 'hosts[3].esx.virtualCenter',
    says: 'ESX3 and ESX2 are in the same VMware cluster, but differ in "virtualCenter". Enter the same value for all hosts of the cluster.',
  },
  {
    given: 'a virtual machine of ESX on a plain LUN',
    changes: onEsx,
    field: 'vms[0].luns[0]',
    says: 'SQL01 is on the ESX host ESX2, but LUN1 is not a VMFS datastore. Change the "kind" of the LUN to "vmfs".',
  },
  {
    given: 'a virtual machine of Hyper-V on a datastore',
    changes: [host(2, {}), datastore, ['arrays[0].luns[1].letter', null]],
    field: 'vms[0].luns[0]',
    says: 'LUN1 is a VMFS datastore, which the Hyper-V host NODE1 cannot read. Choose another LUN.',
  },
  {
    given: 'a virtual machine of ESX with a setting of Hyper-V',
    changes: [...onEsx, datastore, ['vms[0].dvd', { iso: 'vmguest.iso' }]],
    field: 'vms[0].dvd',
    says: 'SQL01 is on the ESX host ESX2, but this setting is only for Hyper-V. Remove this field.',
  },
  {
    given: 'an ESX host with a version of Windows',
    changes: [host(2, {}), ['hosts[2].os', '2008']],
    field: 'hosts[2].os',
    says: 'ESX2 runs VMware ESX instead of Windows Server. Remove this field.',
  },
  {
    given: 'a VMware cluster with the name of a failover cluster',
    changes: [host(2, { cluster: 'CLUSTER1' })],
    field: 'hosts[2].esx.cluster',
    says: 'The name CLUSTER1 is already used. Give the VMware cluster its own name.',
  },
  {
    given: 'a differencing disk on ESX',
    changes: [...onEsx, datastore, ['vms[0].disks', [{ type: 'differencing', parent: 'LUN1' }]]],
    field: 'vms[0].disks',
    says: 'SQL01 is on the ESX host ESX2, but this setting is only for Hyper-V. Use fixed or dynamic disks.',
  },
  {
    given: 'a datastore of two VirtualCenter servers',
    changes: [
      ...onEsx,
      datastore,
      host(3, { virtualCenter: 'VC02' }),
      ['vms[1].on', 'ESX3'],
      ['vms[1].luns', ['LUN1']],
      ['arrays[0].luns[1].sizeMB', 204_800],
    ],
    field: 'vms[1].luns[0]',
    says: 'LUN1 is already a datastore of VC01. Use a different datastore for each VirtualCenter server.',
  },
  {
    given: 'a datastore without an ESX host',
    changes: [['arrays[0].luns[3]', { name: 'DS', sizeMB: 102_400, kind: 'vmfs' }]],
    field: 'arrays[0].luns[3].kind',
    says: 'DS is a VMFS datastore, which only ESX hosts can use. Add "esx" to a host, or remove this field.',
  },
  {
    given: 'a datastore with a drive letter',
    changes: [host(2, {}), ['arrays[0].luns[3]', { name: 'DS', sizeMB: 102_400, kind: 'vmfs', letter: 'S' }]],
    field: 'arrays[0].luns[3].letter',
    says: 'A VMFS datastore has no drive letter. Remove this field.',
  },
  {
    given: 'a VirtualCenter server with a long name',
    changes: [['orders', [{ at: '1s', do: 'addVirtualCenter', name: 'V'.repeat(41) }]]],
    field: 'orders[0].name',
    says: `The value is "${'V'.repeat(41)}". A name of at most 40 characters is needed.`,
  },
  {
    given: 'an ESX host without memory for its virtual machine',
    changes: [
      ...onEsx,
      datastore,
      ['hosts[2].ramMB', 2_048],
      ['vms[0].ramMB', 1_024],
      ['vms[0].usedMB', null],
    ],
    field: 'hosts[2].ramMB',
    says: 'ESX2 has 2048 MB of memory, but ESX and the running virtual machines need 3104 MB. Give the host more memory, or move some virtual machines to other hosts.',
  },
];
