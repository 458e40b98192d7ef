/** What a random run did can be written down as a datacenter file, and the file does the same again. */
import { describe, expect, it } from 'vitest';
import type { TimedAction } from '../../simulation/domain/scenario.ts';
import { randomRun } from '../../simulation/engine/testing/random-run.ts';
import { randomScenario, type Size } from '../../simulation/engine/testing/random-scenario.ts';
import { runCase } from '../../simulation/replay/conditions/run-case.ts';
import { fileOf, named, scenarioIn } from './case-file.ts';
import { sampleSize } from '../sample-size.ts';

const seeds = (length: number, size: Size) => Array.from({ length }, (_, i) => [`file-${i}`, size] as const);
const SEEDS = [...seeds(sampleSize(3, 60), 'small'), ...seeds(sampleSize(1, 30), 'pool')];

describe.each(SEEDS)('the random run of seed %s, %s', (seed, size) => {
  it('given its datacenter as a file, when it is read, then nothing is missing or different', () => {
    const scenario = randomScenario(seed, size);
    const read = scenarioIn(fileOf(scenario));
    expect(read).toMatchObject(scenario);
    // With the defaults that the reader put in there is nothing left to add.
    expect(scenarioIn(fileOf(read))).toEqual(read);
  });

  it('given its actions in the file, when the file runs, then it ends in the same state', () => {
    const orders: TimedAction[] = [];
    const run = randomRun(seed, {
      size,
      heal: true,
      hear: (engine, entry) => void orders.push(named(engine, entry)),
    });
    const file = fileOf({ ...randomScenario(seed, size), seed, orders, untilMs: run.now });
    expect(runCase(scenarioIn(file))).toMatchObject({ hash: run.hash, wrong: [] });
  });
});
