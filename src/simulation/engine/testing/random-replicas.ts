/** Hyper-V Replica in random datacenters. Nothing is drawn for a datacenter without it. */
import { readFileSync } from 'node:fs';
import { isDirect, type DirectAction } from '../../domain/actions.ts';
import { JOB_KINDS } from '../../domain/actions/job-labels.ts';
import { REPLICA_ACTIONS, type ReplicaJob } from '../../domain/replica/action-rows.ts';
import { newDatacenterFileOf } from '../../domain/new-datacenter/file.ts';
import { defaultPool } from '../../domain/new-datacenter/pool.ts';
import { withChange, FIRST_VALUES, type FormValues } from '../../domain/new-datacenter/values.ts';
import { FREQUENCIES, REPLICA_ENDS, STARTING_STATES } from '../../domain/replica/replica.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { Args, CommandName } from '../../protocol/commands.ts';
import { parseScenario, parseScenarioText } from '../../scenario/parse.ts';
import type { Engine } from '../engine.ts';
import type { World } from '../kernel/world.ts';
import type { Dice } from './dice.ts';

const SAMPLE = new URL('../../../../public/datacenters/replica.json', import.meta.url);
const coin = (dice: Dice): boolean => dice.roll() < 0.5;
const settings = (dice: Dice) => ({
  frequencySeconds: dice.pick(FREQUENCIES),
  recoveryPoints: dice.pick([0, 4]),
  autoResynchronize: coin(dice),
  connected: dice.roll() < 0.8,
});

/** Sequences of changes to the New datacenter form. */
export const DESIGNS: Partial<FormValues>[][] = [
  [{ os: '2012R2' }, { volumes: 'luns' }],
  [{ os: '2016' }, { volumes: 'smb' }],
  [{ os: '2025' }],
  [{ os: '2022' }, { pool: defaultPool(3) }],
];

export const designed = (seed: string, dice: Dice): Scenario => {
  const secondSite = dice.pick(['replicaHost', 'replicaCluster'] as const);
  const changes = [...dice.pick(DESIGNS), { secondSite }];
  const read = parseScenario(
    newDatacenterFileOf(changes.reduce<FormValues>((all, it) => withChange(all, it), FIRST_VALUES)),
  );
  if (!read.ok) throw new Error(read.problems[0].reason);
  return { ...read.scenario, seed };
};

/** Removes all replication, including the second cluster's broker. */
const removeReplicas = ({ clusters: [, second], vms }: Scenario): void => {
  delete second.replicaBroker;
  delete second.replicaServer;
  for (const vm of vms) delete vm.replica;
};

/** Returns a datacenter with replicas: usually the sample, with small disks so that copies finish within a run. */
export const withReplicas = (seed: string, dice: Dice): Scenario => {
  const read = parseScenarioText(readFileSync(SAMPLE, 'utf8'));
  if (!read.ok) throw new Error('The sample of Hyper-V Replica cannot be read.');
  const { scenario } = read;
  for (const vm of scenario.vms) {
    vm.diskMB = dice.pick([1_024, 4_096]);
    Object.assign(vm.replica!, settings(dice), {
      state: coin(dice) ? 'Replicating' : dice.pick(STARTING_STATES),
    });
  }
  const lot = dice.below(10);
  if (lot < 2) return designed(seed, dice);
  if (lot === 2) Object.assign(scenario.vms[0], { app: 'domain-controller', guest: 'windows-2008-r2' });
  if (lot === 3) removeReplicas(scenario);
  return { ...scenario, seed };
};

type Choice<N extends ReplicaJob> = (engine: Engine, dice: Dice) => { name: N; args: Args<N> } | null;

const onVm =
  <N extends ReplicaJob>(name: N, more: (dice: Dice) => Omit<Args<N>, 'vm'>): Choice<N> =>
  ({ world }, dice) => {
    const vms = Object.values(world.vms);
    return vms.length === 0 ? null : { name, args: { vm: dice.pick(vms).id, ...more(dice) } as Args<N> };
  };

const anyEnd = (dice: Dice) => (coin(dice) ? {} : { end: dice.pick(REPLICA_ENDS) });

const ALL = JOB_KINDS.filter((name) => name in REPLICA_ACTIONS);

type Plain = ReplicaJob & DirectAction;

export const REPLICA_GENERATORS: { [N in ReplicaJob]: Choice<N> } = {
  ...(Object.fromEntries(ALL.filter(isDirect).map((name) => [name, onVm(name as Plain, () => ({}))])) as {
    [N in Plain]: Choice<N>;
  }),
  startInitialReplication: onVm('startInitialReplication', (dice) =>
    dice.pick([{}, { delayMs: 120_000 }, { onMedia: true }]),
  ),
  suspendVmReplication: onVm('suspendVmReplication', anyEnd),
  resumeVmReplication: onVm('resumeVmReplication', anyEnd),
  removeVmReplication: onVm('removeVmReplication', anyEnd),
  addReplicaBroker: ({ world }, dice) => {
    const clusters = Object.values(world.clusters);
    return clusters.length === 0
      ? null
      : { name: 'addReplicaBroker', args: { cluster: dice.pick(clusters).id, name: 'BROKER' } };
  },
  configureReplicaServer: ({ world }, dice) => ({
    name: 'configureReplicaServer',
    args: { host: dice.pick(Object.values(world.hosts)).id, enabled: dice.roll() < 0.8, lun: null },
  }),
  enableReplication: onVm('enableReplication', (dice) => ({
    to: dice.pick([null, 'host:1', 'host:4'] as const),
    lun: null,
    excludedDisks: [],
    start: true,
    ...settings(dice),
  })),
  configureVmReplication: onVm('configureVmReplication', (dice) => ({
    allDisks: coin(dice),
    ...settings(dice),
  })),
  startTestFailover: onVm('startTestFailover', (dice) => ({ point: dice.pick([0, 1]) })),
  plannedFailover: onVm('plannedFailover', (dice) => ({
    shutDown: true,
    reverse: coin(dice),
    start: coin(dice),
  })),
  failOverVm: onVm('failOverVm', (dice) => ({ point: dice.pick([0, 0, 1]), start: coin(dice) })),
  reverseVmReplication: onVm('reverseVmReplication', () => ({ start: true })),
};

/** Returns the extra actions for the mix of a datacenter with replicas. */
export const replicaActions = (world: World): CommandName[] =>
  world.nextId.replica || Object.values(world.clusters).some(({ replicaBroker }) => replicaBroker)
    ? [...ALL, ...ALL, ...ALL, 'failOverVm', 'failOverVm', 'plannedFailover', 'injectFault', 'injectFault']
    : [];
