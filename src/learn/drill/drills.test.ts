import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { DRILLS } from '../model/drills.ts';
import { explainedVerdict } from './costliest.ts';
import { judge, solutionAttemptOf } from './judge.ts';
import { proveDrill } from './prove.ts';
import { bundledDrill } from './testing/drills.ts';

it('given the list of drills, then it names every file in public/drills', () => {
  const files = readdirSync(`${import.meta.dirname}/../../../public/drills`);
  expect(DRILLS.map(({ id }) => `${id}.json`).toSorted()).toEqual(files.toSorted());
});

describe.each(DRILLS)('given the drill $title', ({ id, title, level, takes }) => {
  const drill = bundledDrill(id);

  it('then it matches its entry in the list, and has three hints and a solution in words', () => {
    expect(drill).toMatchObject({ title, level, takes, hints: { length: 3 } });
    for (const { steps } of drill.variants) expect(steps).not.toEqual([]);
  });

  it('when it is played, then solutions score 100, alternatives pass, careless learners and dangerous moves fail, mistakes get their feedback and claims hold', () => {
    const { trials, examples, untrue } = proveDrill(drill);
    expect(untrue).toEqual([]);
    for (const { solution, idle } of trials) expect([solution.score, idle.passed]).toEqual([100, false]);
    expect(examples.map(({ verdict }) => verdict.mistakes[0].title)).toEqual(
      drill.mistakes.map((one) => one.title),
    );
    const dangerous = examples.filter((_, index) => drill.mistakes[index].dangerous);
    const failing = [...trials.flatMap(({ careless }) => careless), ...dangerous];
    expect(failing.filter(({ verdict }) => verdict.passed)).toEqual([]);
    for (const { verdict } of examples) expect(verdict.mistakes[0].feedback).not.toMatch(/[{}]/);
  });

  it('when the solution is stored as an attempt with all hints, then it passes with 70', () => {
    const stored = JSON.parse(JSON.stringify(solutionAttemptOf(drill, drill.variants.length - 1)));
    expect(judge(drill, { ...stored, hints: 3 }, explainedVerdict)).toMatchObject({
      score: 70,
      passed: true,
      costliest: null,
    });
  });
});
