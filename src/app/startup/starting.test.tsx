import { act, render, screen } from '@testing-library/react';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Starting } from './starting.tsx';

it('given a start that does not end, when 20 seconds have passed, then the page says what to do', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  render(<Starting />);
  act(() => void vi.advanceTimersByTime(19_999));
  expect(screen.getByRole('status').textContent).toBe('Starting the datacenter…');
  act(() => void vi.advanceTimersByTime(1));
  expect(screen.getByRole('status').textContent).toContain('Quit the browser');
});
