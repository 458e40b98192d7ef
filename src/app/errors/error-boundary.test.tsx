import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { createDatacenterStore } from '../../console/store/datacenter-store.ts';
import { ErrorBoundary } from './error-boundary.tsx';

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

const Broken = () => {
  throw new Error('no window');
};

it('given an error outside of every part, then it says that the datacenter is kept, and offers a reload and a report', () => {
  // React reports what a boundary has caught, too.
  vi.spyOn(console, 'error').mockImplementation(() => {});
  render(
    <ErrorBoundary store={createDatacenterStore()}>
      <Broken />
    </ErrorBoundary>,
  );
  expect(screen.getByRole('heading', { name: 'The console stopped working' })).toBeTruthy();
  expect(screen.getByText(/^The datacenter is still running and nothing was lost\./)).toBeTruthy();
  expect(screen.getByText('no window')).toBeTruthy();
  expect(screen.getAllByRole('button').map(({ textContent }) => textContent)).toEqual([
    'Reload',
    'Copy report',
  ]);
});
