/** The whole window around a list: what a key draws before the paint, and what input finds that comes before the rest. */
import { act, cleanup, screen, waitFor } from '@testing-library/react';
import { Profiler } from 'react';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { openConsole } from '../console/features/faults/testing/console.tsx';
import { NoticesProvider } from '../console/ui/layout/notices.tsx';
import { Window } from './window/window.tsx';

afterEach(cleanup);

type Fiber = { child: Fiber | null; sibling: Fiber | null; alternate: Fiber | null; flags: number };

/** React marks each component whose function it has called. */
const PERFORMED_WORK = 1;

/** Counts the components of the last commit, as React's developer tools do. A part that was skipped keeps its children. */
const drawnIn = (fiber: Fiber): number => {
  let count = fiber.flags & PERFORMED_WORK;
  if (fiber.child !== fiber.alternate?.child)
    for (let child = fiber.child; child; child = child.sibling) count += drawnIn(child);
  return count;
};

const files = () => new Promise<never>(() => {});

const openList = async () => {
  history.replaceState(null, '', '#/virtual-machines?selected=vm:1');
  const drawn: { count: number; root?: { current: Fiber } } = { count: 0 };
  const lab = openConsole({ nodes: 4, vmsPerNode: 5 });
  lab.show({ branch: 'main', branches: [{ id: 'main', name: 'Main', forkedAt: 0 }] });
  const { container } = lab.render(
    <Profiler id="window" onRender={() => (drawn.count += drawn.root ? drawnIn(drawn.root.current) : 0)}>
      <NoticesProvider>
        <Window apiMode={() => 'page'} files={files} />
      </NoticesProvider>
    </Profiler>,
  );
  const key = Object.keys(container).find((name) => name.startsWith('__reactContainer'))!;
  drawn.root = (Reflect.get(container, key) as { stateNode: { current: Fiber } }).stateNode;
  const grid = await screen.findByLabelText('Virtual machines', { selector: '[role=grid]' });
  await waitFor(() => expect(document.querySelector('[role=tablist]')).not.toBeNull());
  await act(async () => grid.focus());
  // `act` would draw everything at once. Without it, React schedules its work as in a browser.
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', false);
  onTestFinished(() => void vi.unstubAllGlobals());
  drawn.count = 0;
  return { grid, drawn };
};

/** Returns before the next task, which is the earliest that a browser paints. */
const give = async (target: Element, event: Event) => {
  target.dispatchEvent(event);
  for (let turn = 0; turn < 10; turn += 1) await Promise.resolve();
};

const press = (target: Element, key: string, shiftKey = false) =>
  give(target, new KeyboardEvent('keydown', { key, shiftKey, bubbles: true, cancelable: true }));

const selectedIn = (grid: HTMLElement) =>
  [...grid.querySelectorAll('[aria-selected=true]')].map((row) => /VM\d\d/.exec(row.textContent)![0]);

const actionsText = () => document.querySelector('.ui-actions-pane')!.textContent;

it('given a list, when an arrow key is pressed, then at most 40 components are drawn before the paint, and the address is up to date', async () => {
  const { grid, drawn } = await openList();
  await press(grid, 'ArrowDown');
  expect(selectedIn(grid)).toEqual(['VM02']);
  expect(location.hash).toBe('#/virtual-machines?selected=vm:2');
  expect(drawn.count).toBeGreaterThan(2);
  expect(drawn.count).toBeLessThanOrEqual(40);
  await expect.poll(actionsText).toContain('VM02');
});

it('given a selection that only the list shows so far, when more input comes, then its handler finds the whole window up to date', async () => {
  const { grid } = await openList();
  await press(grid, 'ArrowDown');
  expect(actionsText()).toContain('VM01');
  let found = '';
  addEventListener('keydown', () => (found = actionsText()), { once: true });
  await press(document.body, 'F2');
  expect(found).toContain('VM02');
});

it('given keys that come faster than the window is drawn, then none is lost', async () => {
  const { grid } = await openList();
  await press(grid, 'ArrowDown');
  await press(grid, 'ArrowDown', true);
  await press(grid, 'ArrowDown', true);
  await expect.poll(actionsText).toContain('3 virtual machines');
  expect(selectedIn(grid)).toEqual(['VM02', 'VM03', 'VM04']);
});

it('given a selection that only the list shows so far, when the address changes as by Back, then the address wins', async () => {
  const { grid } = await openList();
  await press(grid, 'ArrowDown');
  history.replaceState(null, '', '#/virtual-machines?selected=vm:5');
  dispatchEvent(new HashChangeEvent('hashchange'));
  await expect.poll(actionsText).toContain('VM05');
  expect(selectedIn(grid)).toEqual(['VM05']);
  expect(location.hash).toBe('#/virtual-machines?selected=vm:5');
});

it('given the filter, when a text is typed, then the box and the address have it before the paint, and the rows follow', async () => {
  const { grid, drawn } = await openList();
  const box = screen.getByLabelText<HTMLInputElement>('Filter');
  Reflect.set(HTMLInputElement.prototype, 'value', 'vm07', box);
  await give(box, new Event('input', { bubbles: true }));
  expect([box.value, location.hash]).toEqual(['vm07', '#/virtual-machines?selected=vm:1&q=vm07']);
  expect(drawn.count).toBeLessThanOrEqual(5);
  await expect.poll(() => selectedIn(grid)).toEqual(['VM07']);
  expect(grid.querySelectorAll('[role=row]')).toHaveLength(2);
});
