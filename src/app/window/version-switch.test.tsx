import { act, fireEvent, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { VersionsContext } from '../../console/api-hooks/versions-context.ts';
import type { DatacenterState } from '../../console/store/datacenter-store.ts';
import { NoticeBar } from '../../console/ui/layout/notice-lines.tsx';
import { openMarkedConsole } from '../../console/datacenters/testing/marked-console.tsx';
import { VersionSwitch } from './version-switch.tsx';

afterEach(() => vi.unstubAllGlobals());

const showWith = async (state: Partial<DatacenterState>) => {
  const { show, later, store } = await openMarkedConsole();
  show(
    <VersionsContext value={later}>
      <VersionSwitch />
      <NoticeBar />
    </VersionsContext>,
  );
  act(() => store.setState(state));
};

it('given a window that cannot write, when 2025 is clicked, then it is gray and gives the reason', async () => {
  await showWith({ status: { kind: 'read-only', reason: 'Another window has it.' } });
  const button = screen.getByRole('button', { name: '2025' });
  expect(button.getAttribute('aria-disabled')).toBe('true');
  fireEvent.click(button);
  expect(await screen.findAllByText(/Another window has it/)).not.toHaveLength(0);
});

it('given a lesson, then the version is only a label', async () => {
  await showWith({ exercise: { kind: 'lesson' } as DatacenterState['exercise'] });
  expect(screen.getByRole('group').textContent).toBe('Windows Server2008');
  expect(screen.queryByRole('button')).toBeNull();
});
