/**
 * The stages of a rolling update or upgrade. Each stage is one step of the job, and the script has lines for each of its
 * tasks, so the two cannot differ in what they do or in its order.
 */
import { OS_NAMES, type ClusterOs } from '../versions/cluster-os.ts';
import type { AfterUpdate } from './updates.ts';

export type RollingTask =
  | 'approveUpdates'
  | 'checkUpgradable'
  /** Every other node is Up, and the volumes of a pool are healthy. */
  | 'checkCluster'
  | 'drain'
  | 'installUpdates'
  /** Virtual machines without a role cannot leave their host. */
  | 'stopLocalVms'
  | 'startStorageMaintenance'
  | 'runSetup'
  | 'restart'
  | 'startLocalVms'
  | 'awaitJoin'
  | 'readLog'
  | 'stopStorageMaintenance'
  | 'resume'
  | 'awaitFailback'
  | 'awaitRepair'
  | 'checkResult'
  | 'moveBack';

export type RollingStage = { title: string; tasks: RollingTask[] };

export type RollingPlan = {
  /** The version that an upgrade installs; null for an update. */
  upgradeTo: ClusterOs | null;
  /** Whether the cluster drains each node and fails its roles back. Otherwise each virtual machine is moved. */
  drains: boolean;
  hasPool: boolean;
  afterward: AfterUpdate;
};

export type RollingNode = { name: string; restarts: boolean };

const stage = (title: string, ...tasks: (RollingTask | false)[]): RollingStage => ({
  title,
  tasks: tasks.filter((task) => task !== false),
});

export const openingStage = ({ upgradeTo }: RollingPlan): RollingStage =>
  upgradeTo
    ? stage('Check that the cluster can spare a node', 'checkUpgradable')
    : stage('Approve the updates in WSUS', 'approveUpdates');

/** Returns the stages of one node: four if it restarts, otherwise one. */
export const turnStages = (plan: RollingPlan, { name, restarts }: RollingNode): RollingStage[] => {
  const { upgradeTo, drains, hasPool, afterward } = plan;
  const install = `Install updates on ${name}`;
  if (!restarts) return [stage(install, 'checkCluster', 'installUpdates')];
  // Only a member reaches a shared volume. But until 2008 R2, a node may need its own domain controller to join.
  const comesBack: RollingTask[] = drains ? ['awaitJoin', 'startLocalVms'] : ['startLocalVms', 'awaitJoin'];
  const stopsStorage = hasPool && upgradeTo !== null;
  return [
    stage(`Pause and ${drains ? 'drain' : 'empty'} ${name}`, 'checkCluster', 'drain'),
    ...(upgradeTo
      ? [
          stage(`Start Setup on ${name}`, 'stopLocalVms', stopsStorage && 'startStorageMaintenance'),
          stage(`Install ${OS_NAMES[upgradeTo]} on ${name}`, 'runSetup', ...comesBack),
        ]
      : [
          stage(install, 'installUpdates'),
          stage(`Restart ${name}`, 'stopLocalVms', 'restart', ...comesBack),
        ]),
    stage(
      `Check and resume ${name}${hasPool ? ', and wait for the repair of the pool' : ''}`,
      'readLog',
      stopsStorage && 'stopStorageMaintenance',
      'resume',
      drains && afterward !== 'stay' && 'awaitFailback',
      hasPool && 'awaitRepair',
    ),
  ];
};

export const movesBack = (
  { drains, afterward }: Pick<RollingPlan, 'drains' | 'afterward'>,
  nodes: readonly { restarts: boolean }[],
): boolean => !drains && afterward !== 'stay' && nodes.some(({ restarts }) => restarts);

export const closingStages = (plan: RollingPlan, nodes: readonly RollingNode[]): RollingStage[] => [
  stage(
    `Check that all nodes ${plan.upgradeTo ? `run ${OS_NAMES[plan.upgradeTo]}` : 'have the same updates'}`,
    'checkResult',
  ),
  ...(movesBack(plan, nodes) ? [stage('Move virtual machines back', 'moveBack')] : []),
];

/** Returns the stages in the order of the job's steps. `nodes` are in the order of their turns. */
export const rollingStages = (plan: RollingPlan, nodes: readonly RollingNode[]): RollingStage[] => [
  openingStage(plan),
  ...nodes.flatMap((node) => turnStages(plan, node)),
  ...closingStages(plan, nodes),
];

/** Returns the actions that follow the job of an upgrade, in their order. None of them can be undone. */
export const finalActions = ({ hasPool }: Pick<RollingPlan, 'hasPool'>) =>
  ['updateFunctionalLevel', ...(hasPool ? (['updateStoragePool'] as const) : [])] as const;

/** From 2012 R2 on, the node with the fewest roles goes first. */
export const inTurnOrder = <N>(nodes: readonly N[], rolesOn: (node: N) => number): N[] =>
  nodes.toSorted((a, b) => rolesOn(a) - rolesOn(b));

/** How long the job and its script wait for a move or for a node to join. It is our own estimate. */
export const STAGE_TIMEOUT_MINUTES = 15;

/** How long a node stays paused after it has joined, unless another node is lost. It is our own estimate. */
export const READ_LOG_SECONDS = 60;
