/** Storage Spaces Direct in random datacenters. Nothing is drawn for a datacenter without a pool. */
import { POOL_ACTIONS } from '../../domain/actions/storage.ts';
import { OS_KEYS } from '../../domain/versions/cluster-os.ts';
import { POOL_FAULTS } from '../../domain/faults/pool-faults.ts';
import { LAYOUTS, RESILIENCIES, whyNotOffered } from '../../domain/pools/layouts.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { can } from '../../domain/versions/versions.ts';
import type { CommandName } from '../../protocol/commands.ts';
import { asArray } from '../../scenario/pools.ts';
import { poolsIn } from '../hardware/pools.ts';
import type { World } from '../kernel/world.ts';
import { diceOf, type Dice } from './dice.ts';

/** Replaces the only cluster's array with a pool. The smallest drives leave little or no reserve. */
export const moveToPool = (scenario: Scenario, dice: Dice, seed: string): void => {
  const cluster = scenario.clusters[0]!;
  const os = dice.pick(OS_KEYS.filter((key) => can(key, 'storagePools')));
  const quorumModel = dice.pick(['NM', 'NFSM', 'NFSM'] as const);
  Object.assign(cluster, {
    os,
    quorumModel,
    witness: null,
    share: quorumModel === 'NM' ? null : 'FS1 Witness',
  });
  const offered = RESILIENCIES.filter(
    (it) => whyNotOffered(it, { servers: cluster.nodes.length, drives: 4, os }) === null,
  );
  const volumes = ['Volume1', 'Volume2'].map((name) => ({
    name,
    sizeMB: cluster.nodes.length * 163_840,
    resiliency: dice.pick(offered),
  }));
  const media = dice.pick(['flash', 'hardDisks'] as const);
  const cacheDrives = media === 'flash' ? dice.pick([0, 2]) : 2;
  const needsFour = cacheDrives > 0 || volumes.some(({ resiliency }) => LAYOUTS[resiliency].isNested);
  const count = needsFour ? 4 : diceOf(`${seed}/drives`).pick([2, 2, 3, 4]);
  const drives = { media, drives: count, driveGB: Math.ceil(dice.pick([1_400, 8_000]) / count), cacheDrives };
  scenario.arrays = [asArray(scenario, { name: 'Pool1', cluster: cluster.name, ...drives, volumes })];
  for (const host of scenario.hosts) host.fabric = 'pool';
  for (const vm of scenario.vms)
    Object.assign(vm, { luns: [dice.pick(volumes).name], changesMBPerHour: dice.pick([512, 20_000]) });
};

export const poolFault = (world: World, dice: Dice) =>
  poolsIn(world).length > 0 && dice.roll() < 0.35
    ? dice.pick(Object.keys(POOL_FAULTS) as (keyof typeof POOL_FAULTS)[])
    : null;

/** Extra faults, because a volume is at risk only when several coincide. */
const MORE_FAULTS = Array.from({ length: 10 }, () => 'injectFault' as const);

/** Returns the extra actions for the mix of a datacenter with a pool. */
export const poolActions = (world: World): CommandName[] =>
  poolsIn(world).length > 0 ? [...(Object.keys(POOL_ACTIONS) as CommandName[]), ...MORE_FAULTS] : [];
