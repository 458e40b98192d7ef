/** Entries ask the engine while they are shown. */
import { cleanup, screen, waitFor } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { accepted } from '../engine/testing/run.ts';
import { openConsole } from '../features/faults/testing/console.tsx';
import { LIVE } from '../protocol/frames.ts';
import { ActionList } from '../ui/menus/action-list.tsx';
import { EngineChecker } from './checker.ts';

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

const watched = (answers = true) => {
  const lab = openConsole({ nodes: 2, vmsPerNode: 1 });
  const transporter = vi.fn<typeof lab.transporter>((...request) =>
    answers ? lab.transporter(...request) : Promise.reject(new Error('no answer')),
  );
  const checker = new EngineChecker({ transporter, view: LIVE, store: lab.store, scope: '' });
  return { ...lab, transporter, checker };
};

it('given two lists, then one request asks for both, and no answer outlasts them', async () => {
  const { checker, transporter } = watched();
  const stops = [['startVm vm:1'], ['startVm vm:1', 'pauseNode host:1']].map((asks) =>
    checker.watch(asks, () => {}),
  );
  await expect.poll(() => checker.verdicts().size).toBe(2);
  expect(transporter).toHaveBeenCalledTimes(1);
  for (const stop of stops) stop();
  await expect.poll(() => checker.verdicts().size).toBe(0);
});

it('given a request that fails, then no entry is disabled', async () => {
  const { checker, transporter } = watched(false);
  const stop = checker.watch(['startVm vm:1'], () => {});
  await expect.poll(() => transporter.mock.settledResults.at(0)?.type).toBe('rejected');
  expect(checker.verdicts().size).toBe(0);
  stop();
});
