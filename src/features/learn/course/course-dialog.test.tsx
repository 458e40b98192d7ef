import { act, cleanup, fireEvent, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { COURSE } from '../../../domain/learn/course.ts';
import { DRILLS } from '../../../domain/learn/drills.ts';
import { NO_PROGRESS, progressText } from '../../../domain/learn/progress.ts';
import { readHistory, remember } from '../../../ui/input-history.ts';
import { openConsole } from '../../faults/testing/console.tsx';
import { recordLesson, recordScore, setProgress } from '../progress-store.ts';
import { CourseDialog } from './course-dialog.tsx';
import { nextUp } from './next-up.ts';

const KEY = 'failover-lab progress /';

beforeEach(() => setProgress(NO_PROGRESS));
afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

const show = (asked?: string) => {
  const begin = vi.fn<() => Promise<{ ok: true }>>(async () => ({ ok: true }));
  const props = { asked, begin, openTitle: null, forTrainers: [], chooseFile: () => {}, onClose: () => {} };
  openConsole({ nodes: 2, vmsPerNode: 1 }).render(<CourseDialog {...props} />);
  return begin;
};

const storedByAnotherWindow = (text: string) =>
  act(() => {
    localStorage.setItem(KEY, text);
    dispatchEvent(new StorageEvent('storage', { key: KEY }));
  });

it('given a lesson that another window completed, when a drill is scored here, then both are kept', async () => {
  show();
  storedByAnotherWindow(progressText({ lessons: ['why-quorum'], drills: {} }));
  act(() => recordScore('empty-a-host', 80));
  await screen.findByRole('button', { name: /Empty a host.*Best: 80 of 100/ });
  expect(screen.getByRole('button', { name: 'Continue with lesson 4' })).toBeDefined();
});

it('given commands of a learner who completed nothing, when progress is reset, then they are gone until Undo', async () => {
  remember('Get-VM');
  show();
  fireEvent.click(screen.getByRole('button', { name: 'Progress' }));
  fireEvent.click(await screen.findByRole('menuitem', { name: 'Reset' }));
  const undo = await screen.findByRole('button', { name: 'Undo' });
  expect(readHistory()).toEqual([]);
  fireEvent.click(undo);
  expect(readHistory()).toEqual(['Get-VM']);
});

it('given a browser that stores nothing, then Learn says so, and progress lasts as long as the page', async () => {
  vi.stubGlobal('localStorage', undefined);
  recordLesson('what-a-failover-costs');
  show();
  expect((await screen.findByRole('alert')).textContent).toContain('your progress is lost when you close it');
  screen.getByRole('button', { name: 'Continue with lesson 2' });
});

it('given damaged progress, then Learn says so instead of failing', async () => {
  show();
  storedByAnotherWindow('{"lessons":');
  expect((await screen.findByRole('alert')).textContent).toContain('damaged');
});

it('given an address with an unknown lesson, then the course says so and begins nothing', async () => {
  const begin = show('99');
  expect((await screen.findByRole('alert')).textContent).toContain('does not exist');
  expect(begin).not.toHaveBeenCalled();
});

it('given all lessons are completed, then Continue leads to the drill that is not passed, and then nowhere', () => {
  const lessons = COURSE.map(({ id }) => id);
  const drills = Object.fromEntries(DRILLS.map(({ id }) => [id, 70]));
  expect(nextUp({ lessons, drills: { ...drills, 'empty-a-host': 69 } })).toMatchObject({
    id: 'empty-a-host',
  });
  expect(nextUp({ lessons: lessons.slice(1), drills })).toMatchObject({ id: lessons[0] });
  expect(nextUp({ lessons, drills })).toBeNull();
});
