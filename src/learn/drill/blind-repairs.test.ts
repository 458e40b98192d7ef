/** Where the task is to find a cause, requesting repairs without looking must fail, even with the right answers. */
import { describe, expect, it } from 'vitest';
import type { Drill, DrillMove } from '../../simulation/domain/exercise/drill.ts';
import { DRILLS } from '../model/drills.ts';
import { repairObjectsIn, repairIn, requestFor } from '../../simulation/domain/exercise/repairs.ts';
import { playMoves } from './play.ts';
import { bundledDrill } from './testing/drills.ts';
import { drillVerdictOf } from './verdict.ts';

const repairsIn = (moves: readonly DrillMove[]): string[] =>
  moves.flatMap((move) => ('repair' in move ? move.repair : []));

const everyRepair = ({ repairs, scenario }: Drill): string[] =>
  repairs.flatMap(({ id, of }) =>
    of ? repairObjectsIn(scenario, of).map((name) => requestFor(id, name)) : id,
  );

/** The cheapest way to cover every cause: one repair of each kind that a solution needs, on the right object. */
const oneOfEachKind = (drill: Drill, variant: number): string[] => {
  const needed = [drill.variants[variant], ...drill.variants].flatMap(({ solution }) => repairsIn(solution));
  return [...Map.groupBy(needed, (id) => repairIn(drill, id)!.heals.fault).values()].map(([first]) => first);
};

/** Requests the repairs at the takeover, and otherwise acts and answers as the solution does, but without evidence. */
const blindly = (drill: Drill, variant: number, requests: readonly string[]) => {
  const { solution, answers } = drill.variants[variant];
  const moves = [
    ...requests.map((repair) => ({ at: drill.takeoverMs, repair })),
    ...solution.filter((move) => 'do' in move),
  ];
  return drillVerdictOf(drill, playMoves(drill, variant, moves, answers));
};

const WITH_REPAIRS = DRILLS.filter(({ id }) => bundledDrill(id).repairs.length > 0);

describe.each(WITH_REPAIRS)('given the drill $title', ({ id }) => {
  const drill = bundledDrill(id);

  it.each([...drill.variants.keys()])(
    'when repairs are requested blindly in variant %i, then it is failed',
    (variant) => {
      expect(blindly(drill, variant, everyRepair(drill)).passed).toBe(false);
      const covering = oneOfEachKind(drill, variant);
      const isGuess = covering.length > repairsIn(drill.variants[variant].solution).length;
      expect(isGuess && blindly(drill, variant, covering).passed).toBe(false);
    },
  );
});
