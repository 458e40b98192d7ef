/** Scores follow understanding, and feedback is true. `drills.test.ts` has the careless learners and the alternatives. */
import { describe, expect, it } from 'vitest';
import type { Drill, Mistake } from '../../simulation/domain/exercise/drill.ts';
import { DRILLS } from '../model/drills.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { formatFileDuration } from '../../simulation/scenario/schema/duration.ts';
import { changed } from '../../simulation/scenario/testing/small-file.ts';
import { eachNth, sampleSize } from '../../testing/sample-size.ts';
import { playMoves, playSolution } from './play.ts';
import { claimsIn, claimsOf, falseFeedback, unclaimed, unusedClaims, type Claim } from './testing/claims.ts';
import { bundledDrill, drillFrom, fixedDrillJson } from './testing/drills.ts';
import { partialSolution } from './testing/partial-solutions.ts';
import { drillVerdictOf } from './verdict.ts';

const TRIES_FOR_EACH = 15;

/** Plays partial solutions until so many have got the feedback of the mistake, or one has got a false one. */
const tryFeedback = (
  drill: Drill,
  claims: Claim[],
  { title, example, variants }: Mistake,
  wanted: number,
) => {
  let shown = 0;
  for (let turn = 0; shown < wanted && turn < Math.max(60, wanted * TRIES_FOR_EACH); turn += 1) {
    const dice = diceOf(`${title} ${turn}`);
    const variant = dice.roll() < 0.5 ? example!.variant : dice.pick(variants ?? [...drill.variants.keys()]);
    const moves = partialSolution(drill, { ...example!, variant }, dice).toSorted((a, b) => a.at - b.at);
    const played = playMoves(drill, variant, moves, drill.variants[variant].answers);
    const verdict = drillVerdictOf(drill, played);
    const untrue = falseFeedback(drill, claims, played.attempt, verdict);
    const written = moves.map((move) => JSON.stringify({ ...move, at: formatFileDuration(move.at) }));
    if (untrue.length > 0) return { untrue, variant, moves: written };
    shown += Number(verdict.mistakes.some((one) => one.title === title));
  }
  return { shown };
};

const drills = DRILLS.map(({ id }) => ({ id, drill: bundledDrill(id) }));
const sampled = eachNth(
  7,
  drills.flatMap(({ drill }) => drill.mistakes),
);

for (const { id, drill } of drills)
  describe(`given the drill ${id}`, () => {
    const claims = claimsOf(id);

    it('then each sentence that reports what happened has a claim, and each claim has its sentence', () => {
      expect({ unclaimed: unclaimed(drill, claims), unused: unusedClaims(drill, claims) }).toEqual({
        unclaimed: [],
        unused: [],
      });
    });

    it('when the solution comes with a dangerous answer, then it fails', () => {
      const passing = drill.questions.flatMap(({ answers }, question) =>
        answers.flatMap(({ text, dangerousIn = [] }, answer) =>
          dangerousIn.flatMap((variant) => {
            const { run, attempt } = playSolution(drill, variant);
            const given = { ...attempt, answers: attempt.answers.with(question, answer) };
            return drillVerdictOf(drill, { run, attempt: given }).passed ? text : [];
          }),
        ),
      );
      expect(passing).toEqual([]);
    });

    for (const mistake of drill.mistakes.filter((one) => sampled.includes(one)))
      it(`when partial solutions get the feedback "${mistake.title}", then it is true`, () => {
        const wanted = sampleSize(2, 20);
        expect(tryFeedback(drill, claims, mistake, wanted)).toEqual({ shown: wanted });
      });
  });

describe('given feedback that claims more than its conditions', () => {
  const feedback = 'The node was paused, and nothing moved. Evacuate it.';
  const drill = drillFrom(changed(fixedDrillJson('empty-a-host'), ['mistakes[3].feedback', feedback]));

  it('when it has no claim, then its report is listed, and its advice is not', () => {
    expect(
      unclaimed({ ...drill, mistakes: [drill.mistakes[3]] }, claimsIn({ 'but not emptied': 'given' })),
    ).toEqual(['The node was paused, and nothing moved.']);
  });

  it('when partial solutions are played, then one of them shows that it is false', () => {
    const claims = claimsIn({ 'nothing moved': [{ host: 'HVNODE02', machines: 4 }] });
    expect(tryFeedback(drill, claims, drill.mistakes[3], 20)).toMatchObject({
      untrue: [expect.stringMatching(/^"nothing moved": HVNODE02: machines is \d, not 4$/)],
    });
  });
});
