import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Scenario } from '../src/simulation/domain/scenario.ts';
import { stateHash } from '../src/simulation/engine/kernel/hash.ts';
import { replayPlansOf } from '../src/simulation/what-if/history.ts';
import { Replay } from '../src/simulation/what-if/replay.ts';
import { finished } from '../src/simulation/what-if/testing/histories.ts';
import { createLab } from '../src/simulation/worker/testing/lab.ts';
import type { CaseFile } from '../src/testing/random-runs/case-file.ts';
import { EXEMPT } from '../src/testing/random-runs/must-reach.ts';
import { playCase } from '../src/testing/random-runs/play-case.ts';
import { eachNth } from '../src/testing/sample-size.ts';
import { caseNames, CASES, runGolden, type Golden } from './golden-cases.ts';

const hashInWorker = async (scenario: Scenario): Promise<string> => {
  const console = (await createLab()).window();
  await console.open(scenario);
  await console.transport({ kind: 'advance', ms: scenario.untilMs });
  return (await console.hash()).hash;
};

const hashInCompare = (scenario: Scenario): string => {
  const { original } = replayPlansOf({ scenario, actions: [], at: 0, shown: '' });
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

  it.each(eachNth(15, caseNames()))('%s: ends alike everywhere', async (name) => {
    const { scenario, hash } = ends.get(name) ?? runGolden(name).played!;
    expect(await hashInWorker(scenario), 'the last state in the worker').toBe(hash);
    expect(hashInCompare(scenario), 'the last state in Compare').toBe(hash);
  });

  it('given what a swarm need not reach, then a scenario has it', () => {
    const played = caseNames().map((name) => ends.get(name) ?? runGolden(name).played!);
    const shown = new Set<unknown>([
      ...played.flatMap(({ told }) => told),
      ...played.flatMap(({ scenario }) => scenario.orders.flatMap((order) => Object.values(order))),
      // `src/simulation/engine/manage/machines/checkpoints.test.ts` and `src/simulation/engine/manage/pro/pro.test.ts` expect these.
      'checkpointFailed',
      'tipNotImplemented',
      // Only stored histories have it.
      'groupStaysOnline',
    ]);
    expect([...EXEMPT.facts, ...EXEMPT.orders, ...EXEMPT.faults].filter((it) => !shown.has(it))).toEqual([]);
  });

  it.each(Object.entries(EXEMPT.sometimes))(
    'given that %s too seldom in a swarm, then %s meets it',
    (met, name) => {
      const file = JSON.parse(readFileSync(`${CASES}/${name}/case.json`, 'utf8')) as CaseFile;
      expect([...playCase(file, { heal: false }).tally.sometimes.keys()]).toContain(met);
    },
  );

  it('there are at least twenty-five of them', () => {
    expect(caseNames().length).toBeGreaterThanOrEqual(25);
  });
});
