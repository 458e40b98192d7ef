/** Random actions that set up hosts, host groups and clusters. */
import type { InfrastructureArgs } from '../../domain/infrastructure.ts';
import type { Engine } from '../engine.ts';
import type { Dice } from './dice.ts';

type Orders = {
  [N in keyof InfrastructureArgs]: (
    engine: Engine,
    dice: Dice,
  ) => { name: N; args: InfrastructureArgs[N] } | null;
};

const anyOf = <T extends { id: string }>(table: Record<string, T>, dice: Dice): T['id'] =>
  dice.pick(Object.values(table)).id;

export const INFRASTRUCTURE_ORDERS: Orders = {
  configureHeartbeat: ({ world }, dice) => ({
    name: 'configureHeartbeat',
    args: {
      cluster: anyOf(world.clusters, dice),
      ...(dice.roll() < 0.6 && { delayMs: dice.pick([250, 700, 1_000, 2_000]) }),
      ...(dice.roll() < 0.6 && { threshold: dice.pick([3, 5, 10]) }),
      ...(dice.roll() < 0.3 && { crossSubnetDelayMs: dice.pick([500, 4_000]), crossSubnetThreshold: 4 }),
    },
  }),
  changeNetworkRole: ({ world }, dice) =>
    Object.keys(world.networks).length === 0
      ? null
      : {
          name: 'changeNetworkRole',
          args: { network: anyOf(world.networks, dice), role: dice.pick([0, 1, 3] as const) },
        },
};
