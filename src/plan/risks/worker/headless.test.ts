import { describe, expect, it } from 'vitest';
import { stateHash } from '../../../simulation/engine/kernel/hash.ts';
import { randomScenario } from '../../../simulation/engine/testing/random-scenario.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { fileOf, scenarioIn } from '../../../testing/random-runs/case-file.ts';
import { sampleSize, eachNth } from '../../../testing/sample-size.ts';
import { randomHistory } from '../../../simulation/what-if/testing/histories.ts';
import { savedOf } from './job.ts';
import { analyze } from './testing/analyze.ts';
import { claimsOf, headlessCells } from './testing/headless-cell.ts';

/** Every second one is analyzed after 45 minutes of random actions and faults, in the middle of whatever they began. */
const datacenterOf = (number: number) => {
  const seed = `weak-points-${number}`;
  if (number % 2 === 1) return randomHistory(seed);
  const file = scenarioIn(fileOf(randomScenario(seed)));
  return { file, engine: createEngine(file), history: { scenario: file, actions: [] } };
};

describe('the cells of a random datacenter', () => {
  it.each(Array.from({ length: sampleSize(2, 100) }, (_, number) => number))(
    'given datacenter %i, then each equals a headless run, and the datacenter is unchanged',
    (number) => {
      const { file, engine, history } = datacenterOf(number);
      const hash = stateHash(engine.world);
      const saved = savedOf(history.scenario, engine.world, history.actions);
      const sent = JSON.stringify(saved);
      const { cases, cells, startsAt, isComplete } = analyze({ saved });
      expect([isComplete, stateHash(engine.world), JSON.stringify(saved) === sent]).toEqual([
        true,
        hash,
        true,
      ]);

      const headless = headlessCells(file, startsAt, Math.max(...cells.map((cell) => cell!.endsAt)));
      for (const [place, cell] of cells.entries())
        expect(cell!.verdict, `${cases[place].subject}: ${cell!.remark}`).not.toBe('unknown');
      // The fixed sample has each verdict of each kind of failure.
      const alike = Map.groupBy(cases.keys(), (place) => `${cases[place].kind} ${cells[place]!.verdict}`);
      for (const place of [...alike.values()].flatMap((places) => eachNth(8, places)))
        expect(claimsOf(cells[place]!), `loss of ${cases[place].subject}`).toEqual(headless(cells[place]!));
    },
  );
});
