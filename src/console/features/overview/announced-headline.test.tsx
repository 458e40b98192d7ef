import { act, cleanup } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { createStore, useStore } from 'zustand';
import type { Film } from '../../../simulation/domain/film/film.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { accepted } from '../../../simulation/engine/testing/run.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { AnnouncedHeadline } from './announced-headline.tsx';

const arrived = createStore<{ film: Film | null }>(() => ({ film: null }));
vi.mock('../../api-hooks/film.ts', () => ({ useFilm: () => useStore(arrived).film }));

afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

it('given a film that arrives after the last frame was announced, then its sentence is announced too', () => {
  vi.useFakeTimers();
  const { engine, show, render } = openConsole(productDatacenter('reference'));
  const { container } = render(<AnnouncedHeadline />);
  const announced = () => {
    act(() => void vi.advanceTimersByTime(5_000));
    return container.textContent;
  };
  expect(announced()).toBe('');

  accepted(engine, 'injectFault', { fault: { kind: 'arrayDown', array: 'array:1' } });
  engine.runUntil(20 * MINUTE);
  const [services, work] = [answer(engine, 'serviceTroubles', {}), answer(engine, 'work', {})];
  show({ impact: { services, work, business: answer(engine, 'businessImpact', {}) } });
  expect(announced()).toMatch(/^Down for \d+\smin[^,]*\. /);

  act(() => arrived.setState({ film: answer(engine, 'film', {}) }));
  expect(announced()).toMatch(/^Down for \d+\smin[^,]*, and waiting for you\. /);
});
