/** The largest cluster of Windows Server 2025: 64 nodes and 8,000 virtual machines, opened and losing a node. */
import { MINUTE } from '../src/simulation/domain/units.ts';
import { isServing } from '../src/simulation/domain/machines/vm-status.ts';
import { createEngine, type Engine } from '../src/simulation/engine/engine.ts';
import { parseScenario } from '../src/simulation/scenario/parse.ts';
import { msOf, infoRow, type Row } from './row.ts';

const NODES = 64;
const VMS = 8_000;
const TB = 1_048_576;

const numbered = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) => `${prefix}${String(i + 1).padStart(String(count).length, '0')}`);

const NETWORKS = [
  { name: 'LAN', role: 3, subnet: '10.0.0.0/16', purpose: 'parent', gbits: 25 },
  { name: 'Cluster', role: 1, subnet: '10.1.0.0/16', purpose: 'heartbeat', gbits: 25 },
];

const largeClusterFile = () => {
  const [nodes, volumes] = [numbered('HV', NODES), numbered('Volume', NODES)];
  const nics = NETWORKS.map(({ name, purpose }) => ({ name, purpose, network: name }));
  const luns = volumes.map((name) => ({ name, sizeMB: 8 * TB, kind: 'csv' }));
  const flash = {
    model: 'All-flash array',
    disks: 96,
    raid: 'RAID-6',
    writeMBs: 20_000,
    readMBs: 40_000,
    iops: 2_000_000,
  };
  return {
    format: 'failover-lab/1',
    name: '64 nodes and 8,000 virtual machines',
    startsAt: '2025-03-03T08:00:00',
    networks: NETWORKS,
    hosts: nodes.map((name) => ({
      name,
      model: 'Two-socket server',
      ramMB: TB,
      logicalCpus: 128,
      fabric: 'fc-32g',
      nics,
    })),
    arrays: [{ name: 'FLASH01', ...flash, luns: [{ name: 'Witness', sizeMB: 512 }, ...luns] }],
    clusters: [{ name: 'CLUSTER01', os: '2025', quorumModel: 'NDM', witness: 'Witness', nodes }],
    vms: numbered('VM', VMS).map((name, i) => ({
      name,
      guest: i % 3 === 0 ? 'rhel-9' : 'windows-2025',
      ramMB: 4_096,
      vcpus: 2,
      luns: [volumes[i % NODES]],
      on: nodes[i % NODES],
    })),
  };
};

const open = (file: unknown) => {
  const read = parseScenario(file);
  if (!read.ok) throw new Error(read.problems[0].reason);
  return createEngine(read.scenario);
};

export const largeClusterRows = async (): Promise<Row[]> => {
  const file = largeClusterFile();
  let engine!: Engine;
  const openMs = msOf(() => (engine = open(file)));
  const lossMs = msOf(() => {
    engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:2' } });
    engine.runUntil(15 * MINUTE);
  });
  const available = Object.values(engine.world.vms).filter(isServing).length;
  if (available < VMS)
    throw new Error(`Only ${available} virtual machines are available after the failover.`);
  return [
    infoRow('64 nodes and 8,000 VMs in one cluster, read and built', openMs, 'ms', 'once, in Node'),
    infoRow(
      '  the loss of a node, 15 simulated minutes',
      lossMs,
      'ms',
      'until its 125 VMs are available again',
    ),
  ];
};
