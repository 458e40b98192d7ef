import { act, cleanup, fireEvent, screen, within } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { MINUTE } from '../../simulation/domain/units.ts';
import { allEntities } from '../../simulation/engine/engine.ts';
import { accepted, inject } from '../../simulation/engine/testing/run.ts';
import { openConsole } from '../../console/features/faults/testing/console.tsx';
import type { Frame } from '../../simulation/protocol/frames.ts';
import { Dialog } from '../../console/ui/layout/dialog.tsx';
import { NoticeBar } from '../../console/ui/layout/notice-lines.tsx';
import { NoticesProvider, useNotify, type Notice } from '../../console/ui/layout/notices.tsx';
import type { Route } from '../../console/routing/routing.ts';
import { useTrueNotices } from './true-notices.ts';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

type WindowProps = { notice: Notice; go: (next: Partial<Route>) => void; hasDialog: boolean };

function Window({ notice, go, hasDialog }: WindowProps) {
  useTrueNotices(go);
  const notify = useNotify();
  return (
    <>
      <button type="button" onClick={() => notify(notice)}>
        Tell
      </button>
      <Dialog title="Faults" open={hasDialog} onClose={() => {}} />
      <NoticeBar />
    </>
  );
}

/** Job 1 saves VM01, which runs on NODE1. */
const showNotice = (notice: Partial<Notice>, hasDialog = false) => {
  const lab = openConsole({ nodes: 2, vmsPerNode: 1 });
  const go = vi.fn<WindowProps['go']>();
  accepted(lab.engine, 'saveVm', { vm: 'vm:1' });
  lab.show();
  const whole: Notice = { kind: 'info', title: 'Title', text: 'Text.', ...notice };
  const window = (isOpen: boolean) => (
    <NoticesProvider>
      <Window notice={whole} go={go} hasDialog={isOpen} />
    </NoticesProvider>
  );
  const { rerender } = lab.render(window(hasDialog));
  fireEvent.click(screen.getByText('Tell'));
  return { ...lab, go, closeDialog: () => rerender(window(false)) };
};

const shown = () => screen.getByRole('region', { name: 'Notices' }).textContent.trim();
const wait = () => act(() => void vi.advanceTimersByTime(10_000));

it('given a notice about a job, then it stays while the job runs, shows its result, and goes', () => {
  vi.useFakeTimers();
  const lab = showNotice({ about: 'job:1', action: { label: 'Show VM01', run: () => {} } });
  wait();
  expect(shown()).toBe('Title Job 1 is running. Show VM01');
  lab.runUntil(10 * MINUTE);
  expect(shown()).toMatch(/^Title Job 1 completed in [\d.]+ s\. Show VM01$/);
  wait();
  expect(shown()).toBe('');
});

it('given a notice about a job, when the job fails, then it says why and leads to the job', async () => {
  const lab = showNotice({ about: 'job:1' });
  inject(lab.engine, { kind: 'nodePowerLoss', host: 'host:1' });
  lab.runUntil(MINUTE);
  await screen.findByText(/^Job 1 failed\. .*NODE1 lost power/);
  fireEvent.click(within(screen.getByRole('alert')).getByText('Show the job'));
  expect(lab.go).toHaveBeenCalledWith(expect.objectContaining({ view: 'jobs', selected: 'job:1' }));
});

it.each<[string, Partial<Frame>, number]>([
  ['another datacenter is opened', {}, 2],
  ['the window jumps in time', { epoch: 1 }, 1],
  ['a drill begins to hide its faults', { isRedacted: true }, 1],
])('given an error, when %s, then it ends', (_, change, run) => {
  const { show, store, engine } = showNotice({ kind: 'error' });
  const whole = { full: true, changed: allEntities(engine.world), datacenter: store.getState().datacenter! };
  show(whole);
  expect(shown()).toBe('Title Text.');
  show({ ...whole, ...change, datacenter: { ...whole.datacenter, run } });
  expect(shown()).toBe('');
});

it('given a notice about a fault, when the fault is healed, then it ends', () => {
  const { engine, show } = showNotice({ about: 'fault:1' });
  inject(engine, { kind: 'nodePowerLoss', host: 'host:2' });
  show();
  expect(shown()).toBe('Title Text.');
  accepted(engine, 'healFault', { fault: 'fault:1' });
  show();
  expect(shown()).toBe('');
});

it('given a notice about this instant, such as that of Undo, when time passes, then it ends', () => {
  const { show, runUntil } = showNotice({ about: 'now' });
  show();
  expect(shown()).toBe('Title Text.');
  runUntil(1);
  expect(shown()).toBe('');
});

it('given a refusal, then it stays until something has happened and it could be read', () => {
  vi.useFakeTimers();
  const { runUntil } = showNotice({ kind: 'error', about: 'now' });
  wait();
  runUntil(MINUTE);
  expect(shown()).toBe('Title Text.');
  wait();
  expect(shown()).toBe('');
});

it('given an open dialog, when an error arises, then the dialog shows it, and afterward the window', () => {
  const { closeDialog } = showNotice({ kind: 'error' }, true);
  expect(screen.getByRole('dialog').contains(screen.getByText('Text.'))).toBe(true);
  closeDialog();
  expect(shown()).toBe('Title Text.');
});
