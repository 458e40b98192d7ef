import { expect, it, vi } from 'vitest';
import { Profiler } from 'react';
import { openConsole } from '../features/faults/testing/console.tsx';
import { useStore } from './hooks.tsx';
import { useTables } from './use-tables.ts';

function First() {
  return <p>{useTables().vms.get('vm:1')!.name}</p>;
}

function All() {
  return <p>{Array.from(useTables().vms.values(), ({ name }) => name).join()}</p>;
}

function Unsubscribed() {
  return <p>{useStore().getState().at}</p>;
}

it('given a change, then only the components that have read it are drawn again', () => {
  const { engine, render, show } = openConsole({ nodes: 2, vmsPerNode: 1 });
  const onRender = vi.fn<() => void>();
  const first = render(
    <Profiler id="first" onRender={onRender}>
      <First />
    </Profiler>,
  ).container;
  const all = render(<All />).container;
  engine.order('configureVm', { vm: 'vm:2', name: 'B' });
  show();
  expect([all.textContent, onRender.mock.calls.length]).toEqual(['VM01,B', 1]);
  engine.order('configureVm', { vm: 'vm:1', name: 'A' });
  show();
  expect([all.textContent, first.textContent]).toEqual(['A,B', 'A']);
});

it('given a component that calls getState() while it is drawn, then that is refused', () => {
  const { render } = openConsole({ nodes: 2, vmsPerNode: 1 });
  expect(() => render(<Unsubscribed />)).toThrow('during rendering');
});
