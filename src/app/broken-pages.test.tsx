import { cleanup, fireEvent, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { openConsole } from '../features/faults/testing/console.tsx';
import { NoticesProvider } from '../ui/notices.tsx';
import { Crashed } from './broken-pages.tsx';

afterEach(cleanup);

it('given a simulation that stopped, when Start over is pressed, then it asks before it deletes the history', async () => {
  openConsole({ nodes: 2, vmsPerNode: 1 }).render(
    <NoticesProvider>
      <Crashed status={{ kind: 'crashed', message: 'A file is missing.', at: 0, reproduction: null }} />
    </NoticesProvider>,
  );
  fireEvent.click(screen.getByRole('button', { name: 'Start over…' }));
  expect((await screen.findByRole('dialog')).textContent).toContain('will be permanently deleted');
});
