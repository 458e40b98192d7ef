import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Action } from '../menus/action.ts';
import { PaneEntriesContext } from './column.ts';
import { Panes } from './panes.tsx';
import { ViewLayout } from './view-layout.tsx';

beforeEach(() => localStorage.clear());
afterEach(cleanup);

const view = (details?: React.ReactNode, run = () => {}) => (
  <ViewLayout
    title="Hosts"
    main={<input aria-label="Grid" />}
    details={details}
    sections={[{ title: 'NODE1', actions: [{ id: 'pause', label: 'Pause Node', run }] }]}
  />
);

describe('the frame of a view', () => {
  it('names its panes', () => {
    const run = vi.fn<() => void>();
    render(view(<p>Details of NODE1</p>, run));
    expect(screen.getByRole('region', { name: 'Hosts' })).toBeTruthy();
    expect(screen.getByRole('region', { name: 'Details' }).textContent).toContain('NODE1');
    fireEvent.click(screen.getByRole('button', { name: 'Pause Node' }));
    expect(run).toHaveBeenCalledOnce();
  });

  it('keeps the grid, its focus and what it holds when details come and go', () => {
    const { rerender } = render(view(null));
    const grid = screen.getByRole('textbox', { name: 'Grid' });
    grid.focus();
    rerender(view(<p>NODE1</p>));
    rerender(view());
    rerender(view(null));
    expect(screen.getByRole('textbox', { name: 'Grid' })).toBe(grid);
    expect(document.activeElement).toBe(grid);
  });

  it('says what the details pane waits for, and has none where a view has no details', () => {
    const { rerender } = render(view(null));
    expect(screen.getByRole('region', { name: 'Details' }).textContent).toContain('Select a row');
    rerender(view());
    expect(screen.queryByRole('region', { name: 'Details' })).toBeNull();
  });
});

describe('the actions pane', () => {
  it('given that it was collapsed, when a view is opened again, then it is still collapsed', () => {
    const entries: Action[] = [];
    render(<PaneEntriesContext value={(given) => entries.push(...given)}>{view()}</PaneEntriesContext>);
    act(() => entries.find(({ label }) => label === 'Actions')!.run!());
    cleanup();
    render(view());
    expect(screen.queryByText('Pause Node')).toBeNull();
    fireEvent.click(screen.getByRole('button', { name: 'Expand the Actions pane' }));
    expect(screen.getByText('Pause Node')).toBeTruthy();
    fireEvent.click(screen.getByRole('button', { name: 'Collapse the Actions pane' }));
    expect(screen.queryByText('Pause Node')).toBeNull();
  });
});

describe('the bar between panes', () => {
  it.each([
    ['left', 'ArrowRight', '33'],
    ['left', 'ArrowLeft', '27'],
    ['right', 'ArrowLeft', '33'],
    ['bottom', 'ArrowUp', '35'],
    ['bottom', 'ArrowLeft', '30'],
    ['bottom', 'End', '75'],
    ['left', 'Home', '8'],
  ] as const)(
    'given a %s pane stored with 30 percent, when %s is pressed, then it keeps %s',
    (side, key, share) => {
      for (const direction of ['horizontal', 'vertical'])
        localStorage.setItem(`ui.panes.tree.${direction}`, '{"tree":30,"view":70}');
      const panes = (
        <Panes id="tree" side={side} size="200px" pane="a">
          b
        </Panes>
      );
      const bar = () => screen.getByRole('separator', { name: 'Size of the tree pane' });
      render(panes);
      fireEvent.keyDown(bar(), { key });
      cleanup();
      render(panes);
      expect(bar().getAttribute('aria-valuenow')).toBe(share);
    },
  );
});
