/** Test datacenters with Storage Spaces Direct: Windows Server 2022, a cloud witness, flash drives and no jitter. */
import type { Resiliency } from '../../simulation/domain/pools/pool.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';

export type PoolShape = {
  servers: number;
  /** Sizes are in GB of 10^9 bytes, like drive sizes. */
  volumes?: readonly { gb: number; resiliency?: Resiliency }[];
  vmsPerServer?: number;
  /** Each virtual machine's write rate, in MiB per hour. */
  writes?: number;
  pool?: object;
  cluster?: object;
};

export const mibOf = (gb: number): number => (gb * 1e9) / 2 ** 20;

const NETWORKS = [
  { name: 'LAN', role: 3, subnet: '10.0.0.0/24', purpose: 'parent', gbits: 10 },
  { name: 'Storage A', role: 1, subnet: '10.0.1.0/24', purpose: 'heartbeat', gbits: 25 },
  { name: 'Storage B', role: 1, subnet: '10.0.2.0/24', purpose: 'heartbeat', gbits: 25 },
];

export const poolFile = ({
  servers,
  volumes = [{ gb: 1_000 }],
  vmsPerServer = 1,
  writes = 512,
  ...more
}: PoolShape) => {
  const nodes = Array.from({ length: servers }, (_, i) => `NODE${i + 1}`);
  return {
    format: 'failover-lab/1',
    name: 'Pool',
    timing: { profile: 'reference', jitter: false },
    networks: NETWORKS,
    hosts: nodes.map((name) => ({
      name,
      ramMB: 262_144,
      logicalCpus: 64,
      nics: NETWORKS.map((it) => ({ name: it.name, purpose: it.purpose, network: it.name })),
    })),
    pools: [
      {
        name: 'Pool1',
        cluster: 'CLUSTER1',
        drives: 4,
        driveGB: 2_000,
        volumes: volumes.map(({ gb, ...rest }, i) => ({
          name: `Volume${i + 1}`,
          sizeMB: Math.floor(mibOf(gb)),
          ...rest,
        })),
        ...more.pool,
      },
    ],
    clusters: [
      { name: 'CLUSTER1', os: '2022', quorumModel: 'NCM', randomizeOwners: false, nodes, ...more.cluster },
    ],
    vms: Array.from({ length: servers * vmsPerServer }, (_, i) => ({
      name: `VM${i + 1}`,
      guest: 'windows-2016',
      ramMB: 1_024,
      diskMB: 4_096,
      changesMBPerHour: writes,
      luns: [`Volume${(i % volumes.length) + 1}`],
      on: nodes[i % servers],
    })),
  };
};

export const poolScenario = (shape: PoolShape): Scenario => {
  const read = parseScenario(poolFile(shape));
  if (!read.ok) throw new Error(read.problems.map(({ field, reason }) => `${field}: ${reason}`).join('\n'));
  return read.scenario;
};
