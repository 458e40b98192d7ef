import { cleanup } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { ESSENTIALS, type DrillMove } from '../../../../simulation/domain/exercise/drill.ts';
import { HOUR } from '../../../../simulation/domain/units.ts';
import { newDrillSession } from '../../../model/drill-session.ts';
import { attemptOf, createJudge, judge } from '../../../drill/judge.ts';
import { bundledDrill } from '../../../drill/testing/drills.ts';
import { shownDrill } from '../../../worker/drill/shown.ts';
import { openConsole } from '../../../../console/features/faults/testing/console.tsx';
import { Rules } from './rules.tsx';

afterEach(cleanup);

it('given a disaster without a runbook, then the rules name the harm that fails it, and no grace', () => {
  const drill = bundledDrill('two-backups-are-left');
  const [{ solution, answers }] = drill.variants;
  const left = { at: drill.scenario.untilMs - HOUR, do: 'pauseNode', host: 'HV1' } as DrillMove;
  const { missed } = judge(drill, attemptOf(drill, 0, [...solution, left], answers));
  const shown = shownDrill(newDrillSession(drill, null, 0).exercise, drill.takeoverMs, createJudge(drill));
  openConsole(drill.scenario).render(<Rules drill={shown} />);
  expect(missed!.map(({ text }) => text)).toEqual([ESSENTIALS.harm]);
  expect(document.body.textContent).toMatch(new RegExp(`${ESSENTIALS.harm}.*leave a node paused`));
  expect(document.body.textContent).not.toContain('runbook');
});

it('given a drill, then the rules price the reset of a healthy machine as the score does', () => {
  const drill = bundledDrill('bring-a-host-back');
  const at = drill.takeoverMs;
  const { rows } = judge(drill, attemptOf(drill, 0, [{ at, do: 'resetVm', vm: 'VM-SQL01' }], []));
  const shown = shownDrill(newDrillSession(drill, null, 0).exercise, at, createJudge(drill));
  openConsole(drill.scenario).render(<Rules drill={shown} />);
  const price = /healthy host or virtual machine costs (\d+)/.exec(document.body.textContent)?.[1];
  expect(-Number(price)).toBe(rows.find(({ text }) => text === '1 needless restart')?.points);
});
