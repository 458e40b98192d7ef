/** Entries ask the engine while they are shown. */
import { cleanup, screen, waitFor, act } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { ClientProvider } from '../console/api-hooks/client.tsx';
import { accepted } from '../simulation/engine/testing/run.ts';
import { openConsole } from '../console/features/faults/testing/console.tsx';
import { LIVE } from '../simulation/protocol/frames.ts';
import { ActionList } from '../console/ui/menus/action-list.tsx';
import { Checking } from './checking.tsx';

afterEach(cleanup);

it('given an entry, then it is enabled until the answer is there, and follows the datacenter', async () => {
  const { engine, render, runUntil } = openConsole({ nodes: 2, vmsPerNode: 1 });
  render(<ActionList title="VM01" actions={[{ id: 'start', label: 'Start', asks: 'startVm vm:1' }]} />);
  const entry = screen.getByRole('button', { name: 'Start' });
  expect(entry.getAttribute('aria-disabled')).toBe('false');
  await waitFor(() => expect(entry.title).toMatch(/^VM01 is Running\./));
  accepted(engine, 'turnOffVm', { vm: 'vm:1' });
  runUntil(60_000);
  await waitFor(() => expect(entry.getAttribute('aria-disabled')).toBe('false'));
});

const START = { id: 'start', label: 'Start', asks: 'startVm vm:1' };
const RESUME = { id: 'resume', label: 'Resume', asks: 'resumeNode host:1' };

const disabled = () => document.querySelectorAll('[aria-disabled=true]').length;

const watched = (answers = true) => {
  const lab = openConsole({ nodes: 2, vmsPerNode: 1 });
  const apiFetch = vi.fn<typeof lab.apiFetch>((...request) =>
    answers ? lab.apiFetch(...request) : Promise.reject(new Error('no answer')),
  );
  const lists = (areShown: boolean) => (
    <ClientProvider client={{ apiFetch, view: LIVE, run: 1 }}>
      <Checking>
        {areShown && <ActionList title="One" actions={[START]} />}
        {areShown && <ActionList title="Two" actions={[START, RESUME]} />}
      </Checking>
    </ClientProvider>
  );
  const { rerender } = lab.render(lists(true));
  return { apiFetch, show: (areShown: boolean) => rerender(lists(areShown)) };
};

it('given two lists, then one request asks for both, and no answer outlasts them', async () => {
  const { apiFetch, show } = watched();
  await waitFor(() => expect(disabled()).toBe(3));
  expect(apiFetch).toHaveBeenCalledTimes(1);
  await act(async () => show(false));
  show(true);
  expect(disabled()).toBe(0);
  await waitFor(() => expect(disabled()).toBe(3));
});

it('given a request that fails, then no entry is disabled', async () => {
  const { apiFetch } = watched(false);
  await expect.poll(() => apiFetch.mock.settledResults.at(0)?.type).toBe('rejected');
  expect(disabled()).toBe(0);
});
