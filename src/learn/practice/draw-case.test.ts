import { expect, it } from 'vitest';
import { HIGHEST_LEVEL, OUTCOMES, type PracticeCase, type PracticeOutcome } from '../model/practice.ts';
import { sampleSize } from '../../testing/sample-size.ts';
import { affectedHostsOf } from './case-file.ts';
import { drawCase } from './draw-case.ts';
import { playCase } from './play-case.ts';

/** The answer by pencil, from Microsoft's rules and without the engine. */
const byPencil = ({ os, nodes, witness, steps }: PracticeCase): PracticeOutcome => {
  const isDynamic = os !== '2008R2';
  let [left, hasWitness, outcome] = [nodes, witness !== 'none', 'runs' as PracticeOutcome];
  for (const { kind, count } of steps) {
    const isEven = left % 2 === 0;
    const withoutVote = isDynamic && isEven && !hasWitness ? 1 : 0;
    const witnessVotes = hasWitness && (!isDynamic || isEven) ? 1 : 0;
    const total = isDynamic ? left - withoutVote + witnessVotes : nodes + (witness === 'none' ? 0 : 1);
    const survivors = kind === 'split' ? Math.max(count, left - count) : left - count;
    const best = survivors + (kind === 'witness' ? 0 : witnessVotes);
    const keeps = (votes: number) => votes * 2 > total;
    if (isDynamic && kind !== 'powerLoss') outcome = 'runs';
    else if (keeps(best - withoutVote)) outcome = 'runs';
    else outcome = keeps(best) ? 'depends' : 'stops';
    left -= count;
    hasWitness &&= kind !== 'witness';
  }
  return outcome;
};

const levels = Array.from({ length: HIGHEST_LEVEL }, (_, index) => index + 1);
const casesOf = (level: number, count: number) =>
  Array.from({ length: count }, (_, number) => drawCase({ level, number }));

it.each(levels)(
  'given cases of level %i, then the simulation and a count by pencil agree, and the votes are reported',
  (level) => {
    for (const { os, nodes, witness, steps, outcome, shown, otherwise } of casesOf(
      level,
      sampleSize(3, 80),
    )) {
      const one = { os, nodes, witness, steps };
      expect({ ...one, outcome }).toEqual({ ...one, outcome: byPencil(one) });
      expect(otherwise !== null).toBe(outcome === 'depends');
      const last = shown.steps.at(-1)!;
      expect(last.events.map(({ text }) => text).join()).toMatch(last.runs ? /^/ : /lost quorum/);
    }
  },
  600_000,
);

it('given many cases, then no answer is right in most of them', () => {
  const outcomes = casesOf(2, sampleSize(12, 100)).map(({ outcome }) => outcome);
  const counts = OUTCOMES.map((outcome) => outcomes.filter((one) => one === outcome).length);
  expect(Math.max(...counts) / outcomes.length).toBeLessThan(0.6);
}, 600_000);

it('given the same level and number, then the case is the same', () => {
  expect(drawCase({ level: 1, number: 7 })).toEqual(drawCase({ level: 1, number: 7 }));
});

it('given that the owner of the witness is lost, then a count without the witness is marked', () => {
  const one: PracticeCase = {
    os: '2025',
    nodes: 8,
    witness: 'disk',
    steps: [{ kind: 'powerLoss', count: 2 }],
  };
  const firstSteps = (['first', 'last'] as const).map(
    (end) => playCase(one, affectedHostsOf(one, end)).steps[0],
  );
  expect(firstSteps.map(({ events, isWitnessLeftOut }) => [events[0].text, isWitnessLeftOut])).toEqual([
    [expect.stringContaining(' more kept quorum: 6 of 9 votes, 5 needed'), true],
    [expect.stringContaining(' more kept quorum: 7 of 9 votes, 5 needed'), false],
  ]);
});
