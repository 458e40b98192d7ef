import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { newDrillSession } from '../../../model/drill-session.ts';
import { SECOND } from '../../../../simulation/domain/units.ts';
import { createJudge } from '../../../drill/judge.ts';
import { fixedDrill } from '../../../drill/testing/drills.ts';
import type { NextStep } from '../texts/next-step.ts';
import { shownDrill } from '../../../worker/drill/shown.ts';
import { openConsole } from '../../../../console/features/faults/testing/console.tsx';
import { Confirm } from './confirm.tsx';
import { Steps } from './tools.tsx';

afterEach(cleanup);

const nothing = () => {};

it.each<NextStep | null>([
  null,
  { kind: 'skip', to: SECOND, awaited: 'repair' },
  { kind: 'answer' },
  { kind: 'again' },
  { kind: 'finish' },
])('given the next step %j, then Finish is the second of two buttons', (next) => {
  const on = { again: nothing, answer: nothing, finish: nothing };
  openConsole({ nodes: 2, vmsPerNode: 1 }).render(<Steps next={next} on={on} />);
  expect(screen.getAllByRole('button').map((one) => one.textContent === 'Finish…')).toEqual([false, true]);
  expect(document.querySelectorAll('.ui-primary')).toHaveLength(next ? 1 : 0);
});

it.each([
  ['is under way', 'takeover', 1, /is still under way/],
  ['would end after the drill', 'end', 1, /will not end in time/],
  ['has ended', 'takeover', 1_000_000, /^(?!.*The repair)/],
] as const)('given a repair that %s, then Finish says what becomes of it', (_, from, waited, says) => {
  const drill = fixedDrill('sql-is-unreachable');
  const { exercise } = newDrillSession(drill, null, 0);
  const at = from === 'end' ? drill.scenario.untilMs - SECOND : drill.takeoverMs;
  const attempt = { ...exercise.attempt, repairs: [{ at, repair: drill.repairs[0].id }] };
  const now = Math.min(at + waited, drill.scenario.untilMs - 1);
  const shown = shownDrill({ ...exercise, attempt, isStarted: true }, now, createJudge(drill));
  openConsole(drill.scenario).render(
    <Confirm asked="finish" drill={shown} onConfirm={nothing} onClose={nothing} />,
  );
  expect(screen.getByRole('dialog').textContent).toMatch(says);
});
