/** Ways to spoil a drill's solution. The machine, the amount, the time and the wrong answers are random. */
import type { Drill, DrillMove } from '../../../simulation/domain/exercise/drill.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import { shownState } from '../../../simulation/engine/cluster/membership/component.ts';
import type { Dice } from '../../../simulation/engine/testing/dice.ts';
import { playSolution } from '../play.ts';

/** `needs` is the move that does the harm. If the datacenter refuses it, nothing is spoiled. */
export type Spoiled = { way: string; moves: DrillMove[]; answers?: number[]; needs?: DrillMove };

export const nameOfMove = (move: DrillMove): string =>
  'do' in move ? move.do : 'repair' in move ? 'repair' : move.evidence;

/** Harms a machine after the solution has completed the task. The machine is restarted to hide the harm. */
const harmed = (drill: Drill, variant: number, dice: Dice): Spoiled[] => {
  const { solution } = drill.variants[variant];
  const vms = Object.values(playSolution(drill, variant).run.world.vms).filter(({ name }) =>
    drill.scenario.vms.some((one) => one.name === name),
  );
  if (vms.length === 0) return [];
  const { name: vm, ramMB } = dice.pick(vms);
  const done = Math.max(drill.takeoverMs, ...solution.map(({ at }) => at));
  const at = done + Math.floor((drill.scenario.untilMs - done) * (0.5 + dice.roll() / 4));
  const off: DrillMove[] = [...solution, { at, do: 'shutDownVm', vm }];
  const then = at + 90 * SECOND;
  const shrink: DrillMove = { at: then, do: 'configureMemory', vm, ramMB: ramMB / dice.pick([2, 4]) };
  const remove: DrillMove = { at: then, do: 'deleteVm', vm, keepLuns: false };
  return [
    { way: 'shrunk', moves: [...off, shrink, { at: then + SECOND, do: 'startVm', vm }], needs: shrink },
    { way: 'deleted', moves: [...off, remove], needs: remove },
  ];
};

/** Pauses a node at the last moment, so that none of the drill's own checks notices. */
const weakened = (drill: Drill, variant: number, dice: Dice): Spoiled[] => {
  const { solution } = drill.variants[variant];
  const { world, handover } = playSolution(drill, variant).run;
  const up = Object.values(world.nodes).filter(
    ({ id, name }) => shownState(world, id) === 'Up' && !handover.weaknesses.has(`nodeDown ${name}`),
  );
  if (up.length === 0) return [];
  const needs: DrillMove = { at: drill.scenario.untilMs - SECOND, do: 'pauseNode', host: dice.pick(up).name };
  return [{ way: `with ${needs.host} paused`, moves: [...solution, needs], needs }];
};

/** Returns spoiled versions of the solution. `spare` lists the moves that the task does not need. */
export const spoil = (drill: Drill, variant: number, spare: readonly DrillMove[], dice: Dice): Spoiled[] => {
  const { solution, answers: right } = drill.variants[variant];
  const answers = drill.questions.map((question, index) =>
    dice.pick([...question.answers.keys()].filter((one) => one !== right[index])),
  );
  return [
    ...solution
      .filter((move) => !spare.includes(move))
      .map((move) => ({ way: `without ${nameOfMove(move)}`, moves: solution.filter((one) => one !== move) })),
    ...harmed(drill, variant, dice),
    ...weakened(drill, variant, dice),
    ...(answers.length > 0 ? [{ way: 'all answers wrong', moves: solution, answers }] : []),
  ];
};
