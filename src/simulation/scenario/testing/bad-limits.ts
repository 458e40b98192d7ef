import type { BadFile } from './bad-file.ts';

const crowd = (n: number) =>
  Array.from({ length: n }, (_, i) => ({
    name: `VM${i}`,
    guest: 'windows-2008-core',
    ramMB: 64,
    diskMB: 100,
    luns: [`L${i}`],
    on: 'NODE1',
  }));
const SEVENTEEN = Array.from({ length: 17 }, (_, i) => `NODE${i + 1}`);
const room = (n: number) => Array.from({ length: n }, (_, i) => ({ name: `L${i}`, sizeMB: 1_024 }));

export const BAD_LIMITS: BadFile[] = [
  {
    given: 'a node without failover clustering',
    changes: [['hosts[1].edition', 'Standard']],
    field: 'hosts[1].edition',
    says: 'NODE2 is a node of CLUSTER1, but Windows Server 2008 Standard does not include failover clustering. Choose Enterprise or Datacenter, or remove the host from the cluster.',
  },
  {
    given: 'more memory than the edition uses',
    changes: [
      ['hosts[2].edition', 'Standard'],
      ['hosts[2].ramMB', 65_536],
    ],
    field: 'hosts[2].ramMB',
    says: 'ALONE has 65536 MB of memory, but Windows Server 2008 Standard supports at most 32768 MB. Choose Enterprise or Datacenter, or reduce the memory.',
  },
  {
    given: 'more processors than Hyper-V uses',
    changes: [['hosts[0].logicalCpus', 32]],
    field: 'hosts[0].logicalCpus',
    says: 'NODE1 has 32 logical processors, but Hyper-V in Windows Server 2008 supports at most 24. Enter 24 or fewer, or change the "os" of the cluster to a later version.',
  },
  {
    given: 'more virtual machines than a host runs',
    changes: [
      ['arrays[0].luns', [{ name: 'Witness', sizeMB: 1_024 }, ...room(129)]],
      ['vms', crowd(129)],
      ['hosts[0].logicalCpus', 16],
      ['hosts[0].ramMB', 65_536],
      ['orders', []],
      ['expect', []],
    ],
    field: 'hosts[0].name',
    says: '129 virtual machines are running on NODE1, which supports at most 128. Move some of them to other hosts, or set their "state" to "off".',
  },
  {
    given: 'too many virtual processors',
    changes: [
      ['arrays[0].luns', [{ name: 'Witness', sizeMB: 1_024 }, ...room(20)]],
      ['vms', crowd(20)],
      ['hosts[0].logicalCpus', 2],
      ['orders', []],
      ['expect', []],
    ],
    field: 'hosts[0].logicalCpus',
    says: 'The running virtual machines on NODE1 have 20 virtual processors. With 2 logical processors, the host can run at most 16. Give the host more logical processors, or move some virtual machines to other hosts.',
  },
  {
    given: 'more virtual processors than any later host runs',
    changes: [
      ['arrays[0].luns', [{ name: 'Witness', sizeMB: 1_024 }, ...room(33)]],
      ['vms', crowd(33).map((vm) => ({ ...vm, guest: 'windows-2022', vcpus: 64 }))],
      ['clusters[0].os', '2022'],
      ['hosts[0].logicalCpus', 64],
      ['orders', []],
      ['expect', []],
    ],
    field: 'hosts[0].logicalCpus',
    says: 'The running virtual machines on NODE1 have 2112 virtual processors. With 64 logical processors, the host can run at most 2048. Move some virtual machines to other hosts.',
  },
  {
    given: 'a host with the memory of a later version',
    changes: [['hosts[0].ramMB', 2_097_152]],
    field: 'hosts[0].ramMB',
    says: 'The value is 2097152, but Windows Server 2008 supports at most 1,048,576. Enter 1048576 or less, or choose a later "os".',
  },
  {
    given: 'a cluster with the nodes of a later version',
    changes: [
      ['hosts', [...SEVENTEEN, 'ALONE'].map((name) => ({ name, ramMB: 16_384 }))],
      ['clusters[0].nodes', SEVENTEEN],
    ],
    field: 'clusters[0].nodes',
    says: 'CLUSTER1 has 17 nodes, but Windows Server 2008 supports at most 16. Remove some nodes, or choose a later "os".',
  },
  {
    given: 'an integration component that there is none of',
    changes: [['vms[0].integrationServices', 'most']],
    field: 'vms[0].integrationServices',
    says: 'The value is "most". True, false or an object with true or false for each service is needed.',
  },
  {
    given: 'a virtual machine with more memory than the edition takes',
    changes: [
      ['hosts[2].edition', 'Standard'],
      ['hosts[2].ramMB', 32_768],
      ['vms[1].ramMB', 65_536],
      ['vms[1].state', 'off'],
      ['arrays[0].luns[2].sizeMB', 262_144],
    ],
    field: 'vms[1].ramMB',
    says: 'DEV01 has 65536 MB of memory. On Windows Server 2008 Standard, a virtual machine can have at most 32768 MB. Reduce the memory, or choose another edition for the host.',
  },
];
