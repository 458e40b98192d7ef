/**
 * Detects needless restarts, which a learner tries in the hope that they help. Each costs
 * as much as a useless repair.
 */
import { hitHosts } from '../../simulation/domain/terms/console-status.ts';
import type { Drill, DrillMove } from '../../simulation/domain/exercise/drill.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import type { TimedAction } from '../../simulation/domain/scenario.ts';
import { named } from '../../simulation/engine/checks/names.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import type { Tally } from '../../simulation/replay/conditions/tally.ts';
import { evaluateConditions } from './criterion-status.ts';

/** Whether taking a healthy object down counts as needless. */
export type RestartRule = (power: Power) => boolean;

type Power = { of: 'vm' | 'host'; name: string; step: 'restart' | 'stop' | 'start' };

const STEPS: Partial<Record<TimedAction['do'], Omit<Power, 'name'>>> = {
  resetVm: { of: 'vm', step: 'restart' },
  turnOffVm: { of: 'vm', step: 'stop' },
  shutDownVm: { of: 'vm', step: 'stop' },
  startVm: { of: 'vm', step: 'start' },
  restartHost: { of: 'host', step: 'restart' },
  shutDownHost: { of: 'host', step: 'stop' },
  startHost: { of: 'host', step: 'start' },
};

const powerIn = (action: TimedAction): Power | undefined => {
  if (action.do === 'onlineGroup') return { of: 'vm', name: action.group, step: 'start' };
  const known = STEPS[action.do];
  return known && { ...known, name: Reflect.get(action, known.of) };
};

/** Whether a virtual machine is available, or a host has no fault and, if it is clustered, is Up. */
const isHealthy = (world: World, tally: Tally, { of, name }: Power): boolean => {
  if (of === 'vm') {
    const vm = named(world, 'vms', name);
    return Boolean(vm && isServing(vm));
  }
  const host = named(world, 'hosts', name);
  if (!host || hitHosts(Object.values(world.faults)).has(host.id)) return false;
  return (
    host.cluster === null || evaluateConditions(world, tally, [{ host: host.name, node: 'Up' }]).share === 1
  );
};

/**
 * Whether a move of a solution takes this object down. For a reset of a virtual machine, only another reset counts:
 * shutting the guest down does not excuse it.
 */
const takesDown = (move: DrillMove, { of, name, step }: Power): boolean => {
  if (!('do' in move)) return false;
  if (of === 'host' && (move.do === 'updateCluster' || move.do === 'upgradeCluster')) return true;
  if (of === 'vm' && step === 'restart') return move.do === 'resetVm' && move.vm === name;
  if (of === 'vm' && (move.do === 'plannedFailover' || move.do === 'saveVm')) return move.vm === name;
  const other = powerIn(move);
  return other?.of === of && other.name === name && other.step !== 'start';
};

/**
 * Returns the rule for needless restarts. A restart is not needless if the solution or an alternative also takes its
 * object down. A stop followed by a start counts as a restart. The virtual machines that the learner created are exempt.
 */
export const restartRuleOf = (drill: Drill, variant: number): RestartRule => {
  const { solution, alternatives = [] } = drill.variants[variant];
  const moves = [...solution, ...alternatives.flatMap((one) => one.solution)];
  const counts = ({ of, name }: Power) => of === 'host' || drill.scenario.vms.some((vm) => vm.name === name);
  return (power) => counts(power) && !moves.some((move) => takesDown(move, power));
};

/** Collects the needless restarts of a run, by the index of the action that took the object down. */
export const watchRestarts = (world: World, counts: RestartRule = () => false) => {
  const needless = new Set<number>();
  const stopped = new Map<string, number>();
  /** Must be called before an action runs. The caller invokes the returned function if the action is accepted. */
  const before = (tally: Tally, action: TimedAction): (() => void) | undefined => {
    const power = powerIn(action);
    if (!power) return undefined;
    const [key, index] = [`${power.of} ${power.name}`, tally.orders.size];
    if (power.step === 'start') return stopped.has(key) ? () => needless.add(stopped.get(key)!) : undefined;
    if (!counts(power) || !isHealthy(world, tally, power)) return undefined;
    return () => (power.step === 'stop' ? stopped.set(key, index) : needless.add(index));
  };
  return { needless, before };
};
