/** Random partial attempts: some steps of a correct solution, some of a mistake, and a few random moves. */
import type { Drill, MistakeExample, DrillMove } from '../../../simulation/domain/exercise/drill.ts';
import { repairObjectsIn, requestFor } from '../../../simulation/domain/exercise/repairs.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import type { Dice } from '../../../simulation/engine/testing/dice.ts';

const OWN_ACTIONS = ['quickMigrate', 'liveMigrate', 'startVm', 'resetVm', 'repair'] as const;

const ownMove = ({ scenario, repairs }: Drill, at: number, dice: Dice): DrillMove[] => {
  const action = dice.pick(OWN_ACTIONS);
  if (action === 'repair') {
    if (repairs.length === 0) return [];
    const { id, of } = dice.pick(repairs);
    return [{ at, repair: of ? requestFor(id, dice.pick(repairObjectsIn(scenario, of))) : id }];
  }
  if (scenario.vms.length === 0) return [];
  const vm = dice.pick(scenario.vms).name;
  if (action === 'startVm' || action === 'resetVm') return [{ at, do: action, vm }];
  return [{ at, do: action, vm, to: dice.pick(scenario.hosts).name }];
};

export const partialSolution = (
  drill: Drill,
  { variant, moves }: MistakeExample,
  dice: Dice,
): DrillMove[] => {
  const { takeoverMs, scenario, variants, mistakes } = drill;
  const seconds = (share: number) => SECOND * dice.below(((scenario.untilMs - takeoverMs) * share) / SECOND);
  const some = (all: readonly DrillMove[], share: number) => {
    const delay = dice.roll() < 0.5 ? 0 : seconds(0.5);
    return all.filter(() => dice.roll() < share).map((move) => ({ ...move, at: move.at + delay }));
  };
  const { solution } = dice.pick([variants[variant], ...(variants[variant].alternatives ?? [])]);
  return [
    ...some(moves, 0.85),
    ...some(solution, dice.roll()),
    ...some(dice.pick(mistakes).example?.moves ?? [], 0.2),
    ...Array.from({ length: dice.below(3) }, () => ownMove(drill, takeoverMs + seconds(0.8), dice)).flat(),
  ].filter(({ at }) => at < scenario.untilMs);
};
