import type { BadFile } from './bad-file.ts';
import type { Change } from './small-file.ts';

const pool = (name: string, volume: string) => ({
  name,
  cluster: 'CLUSTER1',
  drives: 4,
  driveGB: 2_000,
  volumes: [{ name: volume, sizeMB: 102_400 }],
});

const many = Array.from({ length: 17 }, (_, i) => `NODE${i + 1}`);

/** Builds a case from the small file with a pool added to its cluster. */
const bad = (given: string, changes: Change[], field: string, says: string): BadFile => ({
  given,
  changes: [
    ['clusters[0]', { name: 'CLUSTER1', os: '2022', quorumModel: 'NCM', nodes: ['NODE1', 'NODE2'] }],
    ['pools', [pool('Pool1', 'Volume1')]],
    ['vms[0].luns', ['Volume1']],
    ...changes,
  ],
  field,
  says,
});

const OTHER_RESILIENCY = 'Choose another resiliency, or remove this field.';

const ROWS: Parameters<typeof bad>[] = [
  [
    'a pool in 2012 R2',
    [
      ['clusters[0].os', '2012R2'],
      ['clusters[0].quorumModel', 'NM'],
    ],
    'pools[0].cluster',
    'Storage Spaces Direct needs Windows Server 2016 or later, but CLUSTER1 runs Windows Server 2012 R2. Change the "os" of the cluster to "2016" or later, or use an array.',
  ],
  [
    'a pool of one server',
    [
      ['clusters[0].nodes', ['NODE1']],
      ['orders', []],
      ['expect', []],
    ],
    'clusters[0].nodes',
    'A storage pool needs 2 to 16 servers, but CLUSTER1 has 1. Add a node.',
  ],
  [
    'a pool of 17 servers',
    [
      ['hosts', [...many, 'ALONE'].map((name) => ({ name, ramMB: 16_384 }))],
      ['clusters[0].nodes', many],
    ],
    'clusters[0].nodes',
    'A storage pool needs 2 to 16 servers, but CLUSTER1 has 17. Divide the nodes among several clusters.',
  ],
  [
    'a pool with a witness disk',
    [
      ['clusters[0].quorumModel', 'NDM'],
      ['clusters[0].witness', 'Witness'],
    ],
    'clusters[0].quorumModel',
    'CLUSTER1 uses Storage Spaces Direct, which does not support a witness disk. Choose a cloud witness (NCM) or a file share witness (NFSM).',
  ],
  [
    'two pools in a cluster',
    [['pools[1]', pool('Pool2', 'Volume2')]],
    'pools[1].cluster',
    'CLUSTER1 already has the pool Pool1. List all volumes in one pool.',
  ],
  [
    'a pool on the Standard edition',
    [['hosts[1].edition', 'Standard']],
    'hosts[1].edition',
    'Storage Spaces Direct needs the Datacenter edition. Enter "Datacenter".',
  ],
  [
    'a server of a pool that is off',
    [['hosts[1].power', 'off']],
    'hosts[1].power',
    'NODE2 is a server of Pool1, and a pool begins with all of its servers. Remove this field, and shut the host down with a timed action.',
  ],
  [
    'a pool in two sites',
    [
      ['sites', [{ name: 'East' }, { name: 'West' }]],
      ['hosts[0].site', 'East'],
      ['hosts[1].site', 'West'],
      ['hosts[2].site', 'East'],
      ['arrays[0].site', 'East'],
    ],
    'hosts[1].site',
    'The servers of Pool1 are in different sites, which is not simulated. Put all nodes of the cluster in one site.',
  ],
  [
    'a server of a pool with an iSCSI port',
    [
      ['networks[2]', { name: 'SAN', role: 0, subnet: '10.0.2.0/24', purpose: 'storage' }],
      ['hosts[0].nics[1]', { name: 'SAN', purpose: 'storage', network: 'SAN' }],
    ],
    'hosts[0].nics[1].purpose',
    'NODE1 is a server of Pool1, whose traffic uses the networks of the cluster instead of iSCSI. Give this port and its network the purpose "heartbeat", and the network the role 1.',
  ],
  [
    'one cache drive',
    [['pools[0].cacheDrives', 1]],
    'pools[0].cacheDrives',
    'A cache needs at least 2 drives in each server. Enter 2 or more.',
  ],
  [
    'hard disks without a cache',
    [['pools[0].media', 'hardDisks']],
    'pools[0].cacheDrives',
    'A pool of hard disks needs a cache. Enter 2 or more.',
  ],
  [
    'a cache before three drives',
    [
      ['pools[0].drives', 3],
      ['pools[0].cacheDrives', 2],
    ],
    'pools[0].drives',
    'A pool with a cache needs at least 4 capacity drives in each server. Enter 4 or more, or use flash drives without a cache.',
  ],
  [
    'nesting on two drives',
    [
      ['pools[0].drives', 2],
      ['pools[0].volumes[0].resiliency', 'nestedMirror'],
    ],
    'pools[0].volumes[0].resiliency',
    `Nested two-way mirror is simulated only with at least 4 drives in each server, and the pool has 2. ${OTHER_RESILIENCY}`,
  ],
  [
    'parity on two servers',
    [['pools[0].volumes[0].resiliency', 'dualParity']],
    'pools[0].volumes[0].resiliency',
    `Dual parity needs at least 4 servers, and the pool has 2. ${OTHER_RESILIENCY}`,
  ],
  [
    'nesting on three servers',
    [
      ['clusters[0].nodes[2]', 'ALONE'],
      ['vms[1].luns', ['Volume1']],
      ['pools[0].volumes[0].resiliency', 'nestedMirror'],
    ],
    'pools[0].volumes[0].resiliency',
    `Nested two-way mirror needs exactly 2 servers, and the pool has 3. ${OTHER_RESILIENCY}`,
  ],
  [
    'volumes that do not fit into their pool',
    [['pools[0].volumes[0].sizeMB', 8_000_000]],
    'pools[0].volumes',
    'With their copies, the volumes take 16,000,000 MB, but the drives of Pool1 have 15,258,789 MB. Make the volumes smaller, or give the servers more or larger drives.',
  ],
  [
    'a LUN of an array beside a pool',
    [['vms[0].luns', ['LUN1']]],
    'vms[0].luns[0]',
    'SQL01 runs in CLUSTER1, whose only storage is Pool1. Choose a volume of Pool1.',
  ],
  [
    'a volume of a pool outside its cluster',
    [['vms[1].luns', ['Volume1']]],
    'vms[1].luns[0]',
    'Volume1 is a volume of Pool1, which only CLUSTER1 can use. Choose another LUN, or a node of CLUSTER1.',
  ],
];

export const BAD_POOLS: BadFile[] = ROWS.map((row) => bad(...row));
