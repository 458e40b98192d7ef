import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { OpenOther } from '../../../console/api-hooks/opening.ts';
import type { NightChoice } from './next-night.ts';
import { OnCallDialog } from './on-call-dialog.tsx';

afterEach(cleanup);

const DATACENTERS = ['Mine', 'Sample'].map((name) => ({ id: name, name }));

const show = (answer: Awaited<ReturnType<OpenOther<NightChoice>>> = { ok: true }) => {
  const begin = vi.fn<OpenOther<NightChoice>>(async () => answer);
  const onClose = vi.fn<() => void>();
  const share = ({ datacenter, night }: NightChoice) => <p>{`Link to ${night} in ${datacenter}`}</p>;
  render(
    <QueryClientProvider client={new QueryClient()}>
      <OnCallDialog datacenters={DATACENTERS} begin={begin} share={share} onClose={onClose} />
    </QueryClientProvider>,
  );
  return { begin, onClose };
};

const enter = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } });
const press = (name: string | RegExp) => fireEvent.click(screen.getByRole('button', { name }));

describe('given the dialog On call', () => {
  it('when a night is begun, then the next one is proposed the next time', async () => {
    const { begin, onClose } = show();
    enter('Datacenter', 'Sample');
    enter('Night', '41');
    press('Begin night 41');
    await waitFor(() => expect(onClose).toHaveBeenCalled());
    expect(begin.mock.calls).toEqual([[{ datacenter: 'Sample', night: 41 }, true]]);
    cleanup();
    show();
    expect(screen.getByLabelText('Night')).toHaveProperty('value', '42');
    expect(screen.getByLabelText('Datacenter')).toHaveProperty('value', 'Sample');
  });

  it.each(['', '0', '1.5', '1000000', 'one'])(
    'when the night is "%s", then nothing begins, and it says why',
    (text) => {
      const { begin } = show();
      enter('Night', text);
      press(/^Begin night/);
      expect(screen.getByRole('alert').textContent).toBe('Enter a whole number from 1 to 999999.');
      expect(begin).not.toHaveBeenCalled();
    },
  );

  it('when no night is possible, then the reason stays until another datacenter is chosen', async () => {
    const { onClose } = show({ ok: false, message: 'Nothing runs.' });
    press(/^Begin night/);
    expect((await screen.findByRole('alert')).textContent).toBe('Nothing runs.');
    enter('Datacenter', 'Sample');
    expect([screen.queryByRole('alert'), onClose.mock.calls]).toEqual([null, []]);
  });

  it('when the night changes, then the link to the one before is gone', () => {
    show();
    enter('Datacenter', 'Mine');
    enter('Night', '5');
    press('Send to a class…');
    screen.getByText('Link to 5 in Mine');
    enter('Night', '6');
    expect(screen.queryByText(/^Link to/)).toBeNull();
  });
});
