import { act, cleanup, fireEvent, renderHook, screen, within } from '@testing-library/react';
import { useState } from 'react';
import { afterEach, expect, it, vi } from 'vitest';
import type { LessonId } from '../../model/course.ts';
import type { LessonPosition } from '../../../simulation/domain/exercise/exercise.ts';
import { LESSONS } from '../../model/lessons/all.ts';
import { NO_PROGRESS } from '../../model/progress.ts';
import { requestedEvidenceIn, stateOf } from '../../lesson/progress.ts';
import { Learner } from '../../lesson/testing/learner.ts';
import { drawer } from '../../../console/store/window/drawer.ts';
import { openConsole } from '../../../console/features/faults/testing/console.tsx';
import { setProgress, useProgress } from '../progress-store.ts';
import type { LessonGuide } from './guide.ts';
import { LessonPanel } from './lesson-panel.tsx';

afterEach(cleanup);

const RESERVE = 'how-many-nodes-may-fail';

/** The panel of a lesson in whose datacenter nothing was done. Returns the places to which it moves. */
const show = async (id: LessonId, start: Partial<LessonPosition>, isOutdated = false) => {
  const { history } = new Learner(id);
  const places: LessonPosition[] = [];
  const guide = {
    stateOf: async (one, since) => stateOf(one, history, since),
    inquire: async (seat, asked) => requestedEvidenceIn(history, seat, asked).text,
    moveTo: async (place) => void places.push(place),
    isOutdated: async () => isOutdated,
  } as LessonGuide;
  function Window() {
    'use no memo';
    const [view, setView] = useState('overview');
    const place = { step: 1, since: 0, guess: 0, answers: [], ...start };
    const props = {
      id,
      place,
      guide,
      view,
      next: { label: 'Next: A host dies', run: () => {} },
      onLeave: () => {},
    };
    return (
      <>
        <button type="button" onClick={() => setView('validation')}>
          Validation
        </button>
        <LessonPanel {...props} shows={(spot) => spot.view === view} onShow={(spot) => setView(spot.view)} />
      </>
    );
  }
  openConsole({ nodes: 2, vmsPerNode: 1 }).render(<Window />);
  await act(async () => {});
  return places;
};

const click = (name: string) => fireEvent.click(screen.getByRole('button', { name }));
const run = (text: string) => act(() => drawer.setState({ ran: { text } }));

it.each([
  ['Validation', []],
  ['Do it for me', [[1]]],
])('given a step that only looks, then it ends when %s opens the report', async (name, helped) => {
  const places = await show(RESERVE, {});
  screen.getByRole('heading', { name: 'Do' });
  screen.getByRole('button', { name: 'Do it for me', description: 'Leaves the lesson incomplete' });
  click(name);
  await screen.findByRole('heading', { name: 'See' });
  expect(screen.queryByRole('heading', { name: 'Do' })).toBeNull();
  expect(places.map((place) => place.helped)).toEqual(helped);
});

it('given a step that only looks, then its command ends it, and neither an earlier input nor another one does', async () => {
  run('Test-Cluster');
  const places = await show(RESERVE, {});
  click('Put into the prompt');
  expect(drawer.getState()).toMatchObject({ isOpen: true, offered: { text: 'Test-Cluster', runs: false } });
  run('Get-ClusterNode');
  screen.getByRole('heading', { name: 'Do' });
  run('test-cluster | Format-List');
  await screen.findByRole('heading', { name: 'See' });
  expect(places).toEqual([]);
});

it.each([
  [[], { lessons: [RESERVE], watched: [] }],
  [[2], { lessons: [], watched: [RESERVE] }],
])(
  'given Do it for me did the steps %j, when the check is answered, then the progress is %j',
  async (helped, progress) => {
    setProgress(NO_PROGRESS);
    await show(RESERVE, { step: 4, helped });
    click(LESSONS[RESERVE].check.answers[0].text);
    expect(renderHook(useProgress).result.current.progress).toMatchObject(progress);
  },
);

it('given a lesson that an earlier release began with another datacenter, then it offers only to start again', async () => {
  await show(RESERVE, {}, true);
  screen.getByRole('button', { name: 'Start the lesson again' });
  expect(screen.queryByRole('heading', { name: 'Do' })).toBeNull();
});

it('given the check of a lesson, when it is shown again, then its answers can be in another order', async () => {
  const orderWith = async (...ranks: number[]) => {
    vi.spyOn(Math, 'random').mockImplementation(() => ranks.pop() ?? 0.5);
    await show(RESERVE, { step: 4 });
    const order = within(screen.getByRole('list'))
      .getAllByRole('button')
      .map(({ textContent }) => textContent);
    cleanup();
    return order;
  };
  const rising = Array.from({ length: 100 }, (_, n) => n / 100);
  expect(await orderWith(...rising)).toEqual(['Two', 'None', 'One']);
  expect(await orderWith(...rising.toReversed())).toEqual(['One', 'None', 'Two']);
});

it('given a step that asks for evidence, then a silent controller leaves it open, and the call ends it', async () => {
  await show('forcing-quorum', { step: 2 });
  click('Ask the management controller of HV-A1');
  await screen.findByText(/^No answer/);
  expect(screen.queryByRole('heading', { name: 'See' })).toBeNull();
  click('Call room A');
  await screen.findByRole('heading', { name: 'See' });
});

it('given a completed lesson, then the next step is all that it offers', async () => {
  await show('what-a-cluster-is', { step: 6, answers: [0] });
  const labels = [...document.querySelectorAll('.ui-button, .ui-link')].map((one) => one.textContent);
  expect(labels).toEqual(['Back to the explanation', 'Next: A host dies']);
});
