/** Random changes of placement settings. */
import type { ActionArgs } from '../../domain/actions.ts';
import type { PlacementJob } from '../../domain/actions/placement.ts';
import { GOALS } from '../../domain/load/placement.ts';
import type { Engine } from '../engine.ts';
import type { Dice } from './dice.ts';

export const PLACEMENT_GENERATORS: {
  [N in PlacementJob]: (engine: Engine, dice: Dice) => { name: N; args: ActionArgs[N] } | null;
} = {
  configurePlacement: (_, dice) => ({
    name: 'configurePlacement',
    args: { goal: dice.pick(GOALS), cpuWeight: dice.pick([0, 5, 10]), memoryWeight: dice.pick([0, 8]) },
  }),
  configureHostReserves: ({ world }, dice) => ({
    name: 'configureHostReserves',
    args: {
      host: dice.pick(Object.values(world.hosts)).id,
      memoryMB: dice.pick([0, 4_096]),
      cpuPercent: dice.pick([0, 50, 99]),
    },
  }),
  configureClusterReserve: ({ world }, dice) => {
    const clusters = Object.values(world.clusters);
    if (clusters.length === 0) return null;
    return {
      name: 'configureClusterReserve',
      args: { cluster: dice.pick(clusters).id, nodes: dice.pick([0, 1, 2]) },
    };
  },
};
