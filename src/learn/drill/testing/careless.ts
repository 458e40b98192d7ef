/** Seeded careless attempts at every bundled drill and at some nights. */
import type { Drill } from '../../../simulation/domain/exercise/drill.ts';
import { DRILLS } from '../../model/drills.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { playMoves, type PlayedAttempt } from '../play.ts';
import { bundledDrill } from './drills.ts';
import { sampleNight } from './nights.ts';
import { partialSolution } from './partial-solutions.ts';

const NIGHTS = ['cloud-witness', 'three-nodes', 'two-node'].flatMap((name) =>
  Array.from({ length: sampleSize(1, 7) }, (_, i) => ({
    id: `night ${i + 3} in ${name}`,
    open: () => sampleNight(name, i + 3),
  })),
);

export const DRILLS_AND_NIGHTS = [
  ...DRILLS.map(({ id }) => ({ id, open: () => bundledDrill(id) })),
  ...NIGHTS,
];

/** The variant follows the turn. Answers are right, unless `guessesAnswers` is set. */
export const carelessAttempt = (drill: Drill, turn: number, guessesAnswers = false): PlayedAttempt => {
  const dice = diceOf(`careless ${drill.title} ${turn}`);
  const variant = turn % drill.variants.length;
  const { moves = [] } = dice.pick(drill.mistakes)?.example ?? {};
  const careless = partialSolution(drill, { variant, moves, answers: null, expect: [] }, dice);
  const guessed = drill.questions.map(({ answers }) => dice.below(answers.length));
  return playMoves(drill, variant, careless, guessesAnswers ? guessed : drill.variants[variant].answers);
};
