import { expect, it } from 'vitest';
import type { DrillMove } from '../../simulation/domain/exercise/drill.ts';
import { MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { explainedVerdict } from './costliest.ts';
import { attemptOf, judge } from './judge.ts';
import { bundledDrill } from './testing/drills.ts';

const drill = bundledDrill('the-replica-is-encrypted');
const vm = 'VM-FS01';

it('given a refused failover and then a planned one, then the debrief names the lost points, and blames no refused step', () => {
  const moves: DrillMove[] = [
    { at: drill.takeoverMs + SECOND, do: 'failOverVm', vm, point: 1 },
    { at: drill.takeoverMs + MINUTE, do: 'plannedFailover', vm, shutDown: true, reverse: true, start: true },
  ];
  const { remaining, costliest } = judge(drill, attemptOf(drill, 0, moves, []), explainedVerdict);
  expect(remaining?.join(' ')).toMatch(
    /the recovery point of 10:00:00 was clean, but it is gone now\. The newest clean copy is the backup of 22:00:00 yesterday, which loses 12 h 12 min of work/,
  );
  expect(costliest?.text ?? '').not.toContain('10:30:01');
});

it('given the solution, then no encrypted data is reported', () => {
  const { solution, answers } = drill.variants[0];
  expect(judge(drill, attemptOf(drill, 0, solution, answers)).remaining).toBeUndefined();
});
