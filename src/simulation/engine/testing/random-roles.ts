/** Random priorities, sets, affinity and migration settings for clusters that have them. */
import {
  AFFINITIES,
  BALANCING_LEVELS,
  BALANCING_MODES,
  CLUSTER_ROLE_NEEDS,
  READY_WHEN,
  ROLE_NEEDS,
  TRANSPORTS,
  type ClusterRoles,
  type Role,
} from '../../domain/roles/settings.ts';
import type { ClusterOs } from '../../domain/versions/cluster-os.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { can, type Capability } from '../../domain/versions/versions.ts';
import type { Engine } from '../engine.ts';
import type { Dice } from './dice.ts';

const some = <T extends object>(
  all: T,
  needs: Record<keyof T, Capability>,
  os: ClusterOs | undefined,
  dice: Dice,
) =>
  Object.fromEntries(
    Object.entries(all).filter(([field]) => can(os, needs[field as keyof T]) && dice.roll() < 0.4),
  ) as Partial<T>;

const clusterRoles = (os: ClusterOs | undefined, dice: Dice): Partial<ClusterRoles> => {
  const all: ClusterRoles = {
    liveMigrations: 1 + dice.below(3),
    transport: dice.pick(TRANSPORTS),
    storageMigrations: 1 + dice.below(2),
    drainOnShutdown: dice.roll() < 0.5,
    preferredOwnerWaitSeconds: dice.pick([0, 30]),
    hardAntiAffinity: dice.roll() < 0.8,
    balancing: dice.pick(BALANCING_MODES),
    balancingLevel: dice.pick(BALANCING_LEVELS),
  };
  return some(all, CLUSTER_ROLE_NEEDS, os, dice);
};

const SETS = ['Directory', 'Databases', 'Applications'];

/** Draws role settings. A set depends only on earlier sets. */
const role = (os: ClusterOs | undefined, dice: Dice): Partial<Role> => {
  const tier = dice.below(SETS.length);
  const all: Omit<Role, 'moveType'> = {
    priority: dice.pick(['high', 'high', 'low', 'low', 'none'] as const),
    protectedNetwork: false,
    inSet: SETS[tier]!,
    needsSets: SETS.slice(0, tier),
    readyWhen: dice.pick(READY_WHEN),
    readyDelaySeconds: dice.pick([0, 45]),
    affinityRule: { name: 'Rule', type: dice.pick(AFFINITIES), hard: dice.roll() < 0.5 },
  };
  return some(all, ROLE_NEEDS, os, dice);
};

export const addRoles = ({ clusters: [cluster], vms }: Scenario, dice: Dice): void => {
  if (!can(cluster!.os, 'priorities')) return;
  cluster!.roleSettings = clusterRoles(cluster!.os, dice);
  // Virtual machines that share a LUN may be one group, with one set of settings.
  const settings = new Map(vms.map(({ luns }) => [luns[0], role(cluster!.os, dice)]));
  for (const vm of vms) if (cluster!.nodes.includes(vm.on)) Object.assign(vm, settings.get(vm.luns[0]));
};

export const configureRoles = ({ world }: Engine, dice: Dice) => {
  const clusters = Object.values(world.clusters);
  if (clusters.length === 0) return null;
  const { id, os } = dice.pick(clusters);
  const settings = can(os, 'priorities') ? clusterRoles(os, dice) : { drainOnShutdown: false };
  return { name: 'configureRoles', args: { cluster: id, ...settings } } as const;
};
