/** The datacenter of a case, with its steps as timed actions. */
import type { PracticeCase, PracticeStep, PracticeWitness } from '../model/practice.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { MINUTE, SECOND, type SimMs } from '../../simulation/domain/units.ts';
import { can } from '../../simulation/domain/versions/versions.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';

/** Whether the steps hit the lowest- or the highest-numbered running nodes. */
export type NodeEnd = 'first' | 'last';

const CLUSTER = 'CLUSTER1';
/** Long enough for a node's isolation to end, and for its virtual machines to start elsewhere. */
const STEP_MS = 6 * MINUTE;

export const timeOfStep = (step: number): SimMs => 5 * SECOND + step * STEP_MS;

const QUORUM: Record<PracticeWitness, object> = {
  none: { quorumModel: 'NM' },
  disk: { quorumModel: 'NDM', witness: 'Witness' },
  share: { quorumModel: 'NFSM', share: '\\\\FS1\\Witness' },
  cloud: { quorumModel: 'NCM' },
};

const WITNESS_FAULTS = {
  none: '',
  disk: 'witnessDiskFail',
  share: 'witnessShareDown',
  cloud: 'cloudKeyChanged',
};

const NETWORKS = [
  { name: 'LAN', role: 3, subnet: '10.10.0.0/24', purpose: 'parent', gbits: 10 },
  { name: 'Cluster', role: 1, subnet: '10.10.1.0/24', purpose: 'heartbeat', gbits: 10 },
];

const namesOf = (nodes: number) => Array.from({ length: nodes }, (_, index) => `NODE${index + 1}`);

/** The hosts that each step hits. */
export const affectedHostsOf = ({ nodes, steps }: PracticeCase, end: NodeEnd): string[][] => {
  const left = end === 'first' ? namesOf(nodes) : namesOf(nodes).toReversed();
  return steps.map(({ count }) => left.splice(0, count).toSorted());
};

const actionsOf = ({ kind }: PracticeStep, hosts: readonly string[], witness: PracticeWitness): object[] => {
  const fault = (name: string, on: object) => ({ do: 'injectFault', fault: name, ...on });
  if (kind === 'witness') return [fault(WITNESS_FAULTS[witness], { cluster: CLUSTER })];
  if (kind === 'split') return [fault('split', { hosts })];
  return hosts.map((host) =>
    kind === 'shutDown' ? { do: 'shutDownHost', host } : fault('nodePowerLoss', { host }),
  );
};

export const scenarioOfCase = (
  one: PracticeCase,
  affectedHosts: readonly (readonly string[])[],
): Scenario => {
  const { os, witness, steps } = one;
  const nodes = namesOf(one.nodes);
  const isOfToday = can(os, 'dynamicQuorum');
  const luns = [
    { name: 'CSV1', sizeMB: 1_048_576, kind: 'csv' },
    ...(witness === 'disk' ? [{ name: 'Witness', sizeMB: 1_024, letter: 'Q' }] : []),
  ];
  const nics = NETWORKS.map(({ name, purpose }) => ({ name, purpose, network: name }));
  const read = parseScenario({
    format: 'failover-lab/1',
    name: 'Quorum practice',
    startsAt: `${isOfToday ? 2025 : 2010}-03-03T08:00:00`,
    networks: NETWORKS,
    hosts: nodes.map((name) => ({ name, install: 'Core', ramMB: 65_536, fabric: 'iscsi-2x1g', nics })),
    arrays: [
      {
        name: 'ARRAY1',
        model: 'Storage array',
        disks: 15,
        raid: 'RAID-10',
        writeMBs: 400,
        readMBs: 800,
        iops: 5_000,
        luns,
      },
    ],
    clusters: [{ name: CLUSTER, os, nodes, ...QUORUM[witness] }],
    vms: nodes.map((on, index) => ({
      name: `VM${index + 1}`,
      guest: isOfToday ? 'windows-2022-core' : 'windows-2008-core',
      ramMB: 2_048,
      diskMB: 40_960,
      luns: ['CSV1'],
      on,
    })),
    orders: steps.flatMap((step, index) =>
      actionsOf(step, affectedHosts[index], witness).map((action) => ({
        at: `${timeOfStep(index)}ms`,
        ...action,
      })),
    ),
  });
  if (!read.ok) throw new Error(`${read.problems[0].field}: ${read.problems[0].reason}`);
  return read.scenario;
};
