/** What the diagnosis, the plan and Risks say about a pool. */
import { expect, it } from 'vitest';
import type { Fault } from '../domain/faults.ts';
import { MINUTE } from '../domain/units.ts';
import { remedyText } from '../domain/weak-points/weak-point-text.ts';
import { toldDiagnosis } from '../engine/answers/recovery/told.ts';
import { createEngine } from '../engine/engine.ts';
import { inject } from '../engine/testing/run.ts';
import { savedAtStart } from '../runs/weak-points/job.ts';
import { openForCases } from '../runs/weak-points/open.ts';
import { findRemedy } from '../runs/weak-points/remedy.ts';
import { surveyOf } from '../runs/weak-points/survey.ts';
import { poolScenario } from './pool-files.ts';

/** Two minutes pass after each fault. Rebuilding one drive takes an hour. */
const after = (...faults: Fault[]) => {
  const engine = createEngine(poolScenario({ servers: 4, volumes: [{ gb: 9_600 }] }));
  for (const fault of faults) {
    inject(engine, fault);
    engine.runUntil(engine.world.now + 2 * MINUTE);
  }
  return { ...toldDiagnosis(engine.world), pool: engine.world.arrays['array:1'].pool! };
};

const drive = (host: number): Fault => ({ kind: 'driveFailure', host: `host:${host}` });
const power = (host: number): Fault => ({ kind: 'nodePowerLoss', host: `host:${host}` });

it('given a repair of an hour, then the plan waits for it', () => {
  expect(after(drive(1)).plan.outlook).toMatch(/Protection will be .*restored automatically within 5\d min/);
});

it('given a pool without quorum and a long repair, then the plan does not deny what it mends', () => {
  const { plan } = after(drive(1), power(2), power(3));
  expect(plan.lost).toEqual([]);
  expect(plan.outlook).not.toContain('does not mend');
});

it('given that all data is lost, then nothing promises that machines continue or that a server can be spared', () => {
  const { problems, pool } = after(drive(1), drive(2), drive(3));
  expect(problems[0].text).toContain('has lost its data');
  expect(problems.map(({ text }) => text).join()).not.toContain('will continue');
  expect(pool.spare).toBe(0);
});

it('given three servers, then a fourth is the remedy for a loss during maintenance', () => {
  const { testbed, variants } = openForCases(savedAtStart(poolScenario({ servers: 3 })));
  const one = surveyOf(testbed, 0, false).cases.find(({ kind }) => kind === 'maintenance')!;
  const remedy = findRemedy([{ one, excused: [] }], testbed.play(one).reasons, testbed, variants);
  expect(remedyText(remedy)).toMatch(/^Tested: with one more node/);
});
