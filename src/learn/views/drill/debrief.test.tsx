import { act, cleanup, fireEvent, screen, within } from '@testing-library/react';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { newAttempt, type Attempt } from '../../../simulation/domain/exercise/attempt.ts';
import type { Drill } from '../../../simulation/domain/exercise/drill.ts';
import { newDrillSession } from '../../model/drill-session.ts';
import type { DrillSession } from '../../../simulation/domain/exercise/exercise.ts';
import { NO_PROGRESS } from '../../model/progress.ts';
import { createJudge, solutionAttemptOf } from '../../drill/judge.ts';
import { carelessAttempt, DRILLS_AND_NIGHTS } from '../../drill/testing/careless.ts';
import { bundledDrill } from '../../drill/testing/drills.ts';
import { eachNth, sampleSize } from '../../../testing/sample-size.ts';
import { shownDrill } from '../../worker/drill/shown.ts';
import { openConsole } from '../../../console/features/faults/testing/console.tsx';
import { recordScore, setProgress } from '../progress-store.ts';
import { wordsIn } from './debrief-notes.ts';
import { Debrief } from './debrief.tsx';

afterEach(cleanup);

const NEXT = 'Next: Users cannot reach SQL Server';

const show = (drill: Drill, attempt: Attempt, more: Partial<DrillSession> = {}) => {
  const { exercise } = newDrillSession(drill, null, attempt.variant);
  const session = { ...exercise, attempt, ...more };
  const shown = shownDrill(session, drill.scenario.untilMs, createJudge(drill));
  const onShow = vi.fn<(at: number) => void>();
  openConsole(drill.scenario).render(
    <Debrief
      drill={shown}
      debrief={shown.debrief!}
      onShow={onShow}
      next={{ label: NEXT, run() {} }}
      onAgain={() => {}}
    >
      form
    </Debrief>,
  );
  const dialog = screen.getByRole('dialog', { name: 'Debrief' });
  return { dialog, onShow, review: shown.review!, verdict: shown.debrief!.verdict };
};

const blueIn = (dialog: HTMLElement) =>
  Array.from(dialog.querySelectorAll('.ui-primary'), (one) => one.textContent);

describe.each(eachNth(6, DRILLS_AND_NIGHTS))('given careless attempts at $id', ({ open }) => {
  it.each(Array.from({ length: sampleSize(1, 4) }, (_, turn) => turn))(
    'then debrief %i has 200 words and 8 controls at most, and accounts for every point and danger',
    (turn) => {
      const drill = open();
      const { dialog, review, verdict } = show(drill, carelessAttempt(drill, turn, true).attempt);
      const text = dialog.innerHTML.replaceAll(/<[^>]*>/g, ' ');
      expect(wordsIn(text)).toBeLessThanOrEqual(200);
      expect(dialog.querySelectorAll('a, button:not(.debrief-mark)').length).toBeLessThanOrEqual(8);
      expect(dialog.querySelectorAll('.debrief-flag').length).toBeLessThanOrEqual(3);
      expect(blueIn(dialog)).toHaveLength(1);
      expect(review.lost.reduce((left, { points }) => left - points, 100)).toBe(verdict.score);
      expect(dialog.querySelectorAll('[data-dangerous]')).toHaveLength(
        verdict.mistakes.filter(({ dangerous }) => dangerous).length,
      );
    },
  );
});

it('given a disaster without a runbook, then the debrief compares with the solution, and says when it struck', () => {
  const drill = bundledDrill('two-backups-are-left');
  const { dialog } = show(drill, solutionAttemptOf(drill, 0));
  expect(dialog.textContent).toContain('The failure struck at 01:00.');
  expect(dialog.textContent).not.toMatch(/runbook/i);
});

describe('given a database that users cannot reach', () => {
  const drill = bundledDrill('sql-is-unreachable');
  const solved = solutionAttemptOf(drill, 0);
  const guessed = { ...solved, evidence: [] };

  it('when the attempt failed, then blue is the retry, and its flag opens that moment in the console', () => {
    const { dialog, onShow } = show(drill, guessed);
    expect(blueIn(dialog)).toEqual([expect.stringContaining('Try again from')]);
    fireEvent.click(within(dialog).getByRole('button', { name: /This failed the drill/ }));
    expect(onShow.mock.calls).toEqual([[solved.actions[0].at]]);
    expect(screen.queryByRole('dialog')).toBeNull();
  });

  it.each([{}, { resumesAt: drill.takeoverMs }])(
    'when it passed with %j, then the panel says whether that is only practice',
    (more) => {
      const { dialog } = show(drill, solved, more);
      fireEvent.click(within(dialog).getByRole('button', { name: /^Close/ }));
      const { textContent } = screen.getByRole('group', { name: 'Result' });
      expect(textContent.includes('Practice, not recorded')).toBe('resumesAt' in more);
    },
  );

  it('when a trainer opens the result, then it can be replayed, but not retried or saved', () => {
    const { dialog } = show(drill, guessed, { learner: 'Ada' });
    expect(blueIn(dialog)).toEqual(['Replay']);
    expect(dialog.textContent).not.toMatch(/Try again|Save result/);
  });

  it('when it passed with a wrong answer, then the right one is shown at once, and blue is the next step', () => {
    const right = drill.variants[0].answers[1];
    const { dialog } = show(drill, { ...solved, answers: solved.answers.with(1, +!right) });
    expect(dialog.textContent).toContain(`The right answer: ${drill.questions[1].answers[right].text}`);
    expect(blueIn(dialog)).toEqual([NEXT]);
  });

  it('when hints cost more than was earned, then the points lost add up to 100', () => {
    const { review } = show(drill, { ...newAttempt(0), hints: 2, finishedAt: solved.finishedAt });
    expect(review.lost.reduce((sum, { points }) => sum + points, 0)).toBe(100);
  });

  it('when the score cannot be stored, then the debrief says so', () => {
    // Test files share their globals, and the progress that is held in memory.
    let stored: string | null = null;
    const storage = {
      getItem: () => stored,
      setItem: vi.fn<Storage['setItem']>((_, text) => (stored = text)),
    };
    vi.stubGlobal('localStorage', storage);
    setProgress(NO_PROGRESS);
    onTestFinished(() => {
      setProgress(NO_PROGRESS);
      vi.unstubAllGlobals();
    });
    const { dialog } = show(drill, solved);
    expect(dialog.textContent).not.toContain('could not store');
    storage.setItem.mockImplementationOnce(() => {
      throw new DOMException('', 'QuotaExceededError');
    });
    act(() => recordScore('empty-a-host', 100));
    expect(dialog.textContent).toContain('could not store your score');
  });
});
