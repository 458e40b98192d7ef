import { act, cleanup, fireEvent, screen, within } from '@testing-library/react';
import { useState } from 'react';
import { afterEach, expect, it, vi } from 'vitest';
import type { LessonId } from '../../../domain/learn/course.ts';
import { stateOf } from '../../../runs/lesson/follow.ts';
import { Learner } from '../../../runs/lesson/testing/learner.ts';
import { openConsole } from '../../faults/testing/console.tsx';
import type { Guide } from './guide.ts';
import { LessonPanel } from './lesson-panel.tsx';

afterEach(cleanup);

/** The panel of a lesson in whose datacenter nothing was done. */
const show = (id: LessonId, step: number) => {
  const { history } = new Learner(id);
  const guide = { stateOf: async (one, since) => stateOf(one, history, since) } as Guide;
  function Window() {
    'use no memo';
    const [view, setView] = useState('overview');
    const place = { step, since: 0, guess: 0, answers: [] };
    const props = { id, place, guide, view, onLearn: () => {}, onLeave: () => {} };
    return (
      <>
        <button type="button" onClick={() => setView('validation')}>
          Validation
        </button>
        <LessonPanel {...props} onShow={(spot) => setView(spot.view)} />
      </>
    );
  }
  openConsole({ nodes: 2, vmsPerNode: 1 }).render(<Window />);
};

it.each(['Validation', 'Do it for me'])(
  'given lesson 10, then its first step ends only when %s opens the report',
  async (name) => {
    show('how-many-nodes-may-fail', 1);
    await act(async () => {});
    screen.getByRole('heading', { name: 'Do' });
    fireEvent.click(screen.getByRole('button', { name }));
    await screen.findByText('Room for the loss of a node');
    expect(screen.queryByRole('heading', { name: 'Do' })).toBeNull();
  },
);

it('given the check of a lesson, when it is shown again, then its answers can be in another order', () => {
  const orderWith = (...ranks: number[]) => {
    vi.spyOn(Math, 'random').mockImplementation(() => ranks.pop() ?? 0.5);
    show('the-witness', 4);
    const order = within(screen.getByRole('list'))
      .getAllByRole('button')
      .map(({ textContent }) => textContent);
    cleanup();
    return order;
  };
  const rising = Array.from({ length: 100 }, (_, n) => n / 100);
  expect(orderWith(...rising)).toEqual(['None', 'Two', 'One, as before']);
  expect(orderWith(...rising.toReversed())).toEqual(['One, as before', 'Two', 'None']);
});
