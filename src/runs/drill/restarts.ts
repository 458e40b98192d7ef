/** Restarts that a learner tries in the hope that they help. From the third format, each costs what a useless repair costs. */
import { hitHosts } from '../../domain/console-status.ts';
import type { Drill, Move } from '../../domain/learn/drill.ts';
import { isServing } from '../../domain/machines/vm-status.ts';
import type { ScenarioOrder } from '../../domain/scenario.ts';
import { named } from '../../engine/checks/names.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Tally } from '../conditions/tally.ts';
import { lookAt } from './standing.ts';

/** Whether an action is about to restart a host that has no fault, or to reset a virtual machine that serves its users. */
export const restartsHealthy = (world: World, tally: Tally, order: ScenarioOrder): boolean => {
  if (order.do === 'resetVm') {
    const vm = named(world, 'vms', order.vm);
    return Boolean(vm && isServing(vm));
  }
  const host = order.do === 'restartHost' && named(world, 'hosts', order.host);
  if (!host || hitHosts(Object.values(world.faults)).has(host.id)) return false;
  return host.cluster === null || lookAt(world, tally, [{ host: host.name, node: 'Up' }]).share === 1;
};

const takesDown = (move: Move, order: ScenarioOrder): boolean => {
  if (!('do' in move)) return false;
  if (order.do === 'resetVm') return move.do === 'resetVm' && move.vm === order.vm;
  if (move.do === 'updateCluster') return true;
  const isPower = move.do === 'restartHost' || move.do === 'shutDownHost';
  return isPower && order.do === 'restartHost' && move.host === order.host;
};

/** Whether a restart is part of the task: one of the sound solutions takes its object down, too. */
export const isAskedFor = (variant: Drill['variants'][number], order: ScenarioOrder): boolean =>
  [variant, ...(variant.alternatives ?? [])].some(({ solution }) =>
    solution.some((move) => takesDown(move, order)),
  );
