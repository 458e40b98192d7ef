import { cleanup, fireEvent, screen, waitFor } from '@testing-library/react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { kill } from '../../../simulation/engine/testing/run.ts';
import { FaultsPanel } from './faults-panel.tsx';
import { openConsole } from './testing/console.tsx';

afterEach(cleanup);

const opened = (...killed: string[]) => {
  const console = openConsole({ nodes: 4, vmsPerNode: 1 });
  for (const name of killed) kill(console.engine, name);
  console.show();
  const onInject = vi.fn<() => void>();
  console.render(<FaultsPanel onInject={onInject} onClose={vi.fn<() => void>()} />);
  return { ...console, onInject };
};

const button = (name: string) => screen.getByRole<HTMLButtonElement>('button', { name });

describe('the faults in effect', () => {
  it('given none, then it says so, and the way to one is there', () => {
    const { onInject } = opened();
    expect(screen.getByText('No active faults')).toBeTruthy();
    expect(screen.queryByRole('button', { name: 'Heal everything' })).toBeNull();
    fireEvent.click(button('Inject a fault…'));
    expect(onInject).toHaveBeenCalledTimes(1);
  });

  it('given two, when one is healed, then the other stays', async () => {
    const { engine } = opened('NODE2', 'NODE3');
    expect(screen.getByText('2 active faults')).toBeTruthy();
    fireEvent.click(button('Restore power: NODE2'));
    await waitFor(() => expect(screen.queryByRole('button', { name: 'Restore power: NODE2' })).toBeNull());
    expect(Object.keys(engine.world.faults)).toEqual(['fault:2']);
  });

  it('given several, when everything is healed, then none is left and it says how many there were', async () => {
    const { engine } = opened('NODE2', 'NODE3');
    fireEvent.click(button('Heal everything'));
    await waitFor(() => expect(screen.getByText('2 faults healed.')).toBeTruthy());
    expect(engine.world.faults).toEqual({});
    expect(screen.getByText('No active faults')).toBeTruthy();
  });
});
