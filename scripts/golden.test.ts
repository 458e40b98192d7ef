import { describe, expect, it } from 'vitest';
import type { Scenario } from '../src/domain/scenario.ts';
import { stateHash } from '../src/engine/kernel/hash.ts';
import { plansOf } from '../src/runs/what-if/history.ts';
import { Replay } from '../src/runs/what-if/replay.ts';
import { finished } from '../src/runs/what-if/testing/histories.ts';
import { createLab } from '../src/worker/testing/lab.ts';
import { caseNames, runGolden } from './golden-cases.ts';

const hashInWorker = async (scenario: Scenario): Promise<string> => {
  const console = (await createLab()).window();
  await console.open(scenario);
  await console.transport({ kind: 'advance', ms: scenario.untilMs });
  return (await console.hash()).hash;
};

const hashInCompare = (scenario: Scenario): string => {
  const { original } = plansOf({ scenario, actions: [], at: 0, shown: '' });
  return stateHash(finished(new Replay(original).run(scenario.untilMs)).world);
};

describe('the cases under scenarios/', () => {
  it.each(caseNames())(
    '%s: prints its trace, meets its expectations, and ends alike everywhere',
    async (name) => {
      const { trace, kept, wrong, played } = runGolden(name);
      expect(wrong).toEqual([]);
      expect(trace, 'read the difference, then: npm run golden -- --accept').toBe(kept);
      const { scenario, hash } = played!;
      expect(await hashInWorker(scenario), 'the last state in the worker').toBe(hash);
      expect(hashInCompare(scenario), 'the last state in Compare').toBe(hash);
    },
  );

  it('there are at least twenty-five of them', () => {
    expect(caseNames().length).toBeGreaterThanOrEqual(25);
  });
});
