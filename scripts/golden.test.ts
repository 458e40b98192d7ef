import { describe, expect, it } from 'vitest';
import type { Scenario } from '../src/domain/scenario.ts';
import { stateHash } from '../src/engine/kernel/hash.ts';
import { plansOf } from '../src/runs/what-if/history.ts';
import { Replay } from '../src/runs/what-if/replay.ts';
import { finished } from '../src/runs/what-if/testing/histories.ts';
import { createLab } from '../src/worker/testing/lab.ts';
import { eachNth } from '../src/testing/sample-size.ts';
import { caseNames, runGolden, type Golden } from './golden-cases.ts';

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
  const ends = new Map<string, Golden['played']>();

  it.each(caseNames())('%s: prints its trace and meets its expectations', (name) => {
    const { trace, kept, wrong, played } = runGolden(name);
    expect(wrong).toEqual([]);
    expect(trace, 'read the difference, then: npm run golden -- --accept').toBe(kept);
    ends.set(name, played);
  });

  it.each(eachNth(3, caseNames()))('%s: ends alike everywhere', async (name) => {
    const { scenario, hash } = ends.get(name) ?? runGolden(name).played!;
    expect(await hashInWorker(scenario), 'the last state in the worker').toBe(hash);
    expect(hashInCompare(scenario), 'the last state in Compare').toBe(hash);
  });

  it('there are at least twenty-five of them', () => {
    expect(caseNames().length).toBeGreaterThanOrEqual(25);
  });
});
