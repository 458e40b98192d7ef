import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import type { ReactNode } from 'react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { lazyComponent, lazyValue } from './lazy.tsx';
import { AboutProvider, DialogPart, Part } from './part.tsx';

beforeEach(() => {
  // React reports what a boundary has caught, too.
  vi.spyOn(console, 'error').mockImplementation(() => {});
});
afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const tryAgain = () => fireEvent.click(screen.getByRole('button', { name: 'Try again' }));

describe('a part that breaks', () => {
  let isBroken = true;
  const Details = () => {
    if (isBroken) throw new Error('no such disk');
    return <p>Details</p>;
  };
  const window = (about: string) => (
    <AboutProvider value={about}>
      <p>The rest</p>
      <Part name="The details pane">
        <Details />
      </Part>
    </AboutProvider>
  );
  beforeEach(() => {
    isBroken = true;
  });

  it('given an error, then only this part is missing, and says so', () => {
    render(window('VM01'));
    expect(screen.getByText('The rest')).toBeTruthy();
    expect(screen.getByRole('alert').textContent).toMatch(
      /^The details pane could not be shown\..*no such disk/,
    );
  });

  it('given an error, when it is tried again, then the part is back, or it says that it failed again', () => {
    render(window('VM01'));
    tryAgain();
    expect(screen.getByText(/^This part failed again\./)).toBeTruthy();
    isBroken = false;
    tryAgain();
    expect(screen.getByText('Details')).toBeTruthy();
  });

  it('given an error, when the person selects something else, then the error is left behind', () => {
    const { rerender } = render(window('VM01'));
    isBroken = false;
    rerender(window('VM01'));
    expect(screen.queryByText('Details')).toBeNull();
    rerender(window('VM02'));
    expect(screen.getByText('Details')).toBeTruthy();
  });

  it('given a dialog, then its place is taken by one that can be closed', () => {
    const onClose = vi.fn<() => void>();
    render(
      <DialogPart title="Migrate" onClose={onClose}>
        <Details />
      </DialogPart>,
    );
    expect(screen.getByRole('dialog', { name: 'Migrate' }).textContent).toContain(
      'This dialog could not be shown.',
    );
    fireEvent.click(screen.getByRole('button', { name: 'Close' }));
    expect(onClose).toHaveBeenCalledOnce();
  });
});

describe('a part that is loaded later', () => {
  const Details = () => <p>Details</p>;
  const withServer = (answers: () => boolean) =>
    vi.stubGlobal('fetch', async () => {
      if (!answers()) throw new TypeError('Failed to fetch');
      return new Response();
    });
  const show = (load: () => Promise<typeof Details>) => {
    const DetailsLater = lazyComponent(load);
    render(
      <Part name="The details pane">
        <DetailsLater />
      </Part>,
    );
  };

  it('given a chunk that failed, when it is tried again, then the part is missing until the chunk arrives', async () => {
    const load = vi.fn<() => Promise<typeof Details>>().mockRejectedValue(new TypeError('Failed to fetch'));
    show(load);
    expect((await screen.findByRole('alert')).textContent).toMatch(/^The details pane could not be loaded\./);
    await act(async () => tryAgain());
    expect(screen.getByRole('alert').textContent).toMatch(/^The details pane could not be loaded\./);
    load.mockResolvedValue(Details);
    tryAgain();
    expect(await screen.findByText('Details')).toBeTruthy();
    expect(load).toHaveBeenCalledTimes(3);
  });

  it('given a chunk that failed, then a reload is offered, and done only while the server responds', async () => {
    let isUp = false;
    withServer(() => isUp);
    const reload = vi.spyOn(location, 'reload').mockImplementation(() => {});
    show(() => Promise.reject(new TypeError('Failed to fetch')));
    fireEvent.click(await screen.findByRole('button', { name: 'Reload' }));
    await screen.findByText(/^Not reloaded/);
    expect(reload).not.toHaveBeenCalled();
    isUp = true;
    fireEvent.click(screen.getByRole('button', { name: 'Reload' }));
    await expect.poll(() => reload).toHaveBeenCalledOnce();
  });
});

describe('a value that is loaded later', () => {
  const show = (load: () => Promise<{ unit: string }>) => {
    const [useUnits, UnitsMissing] = lazyValue(load);
    const Memory = () => <p>{`4 ${useUnits()?.unit ?? '…'}`}</p>;
    const Units = () => useUnits()?.unit ?? <UnitsMissing />;
    render(
      <>
        <Memory />
        <Part name="The units">
          <Units />
        </Part>
      </>,
    );
  };

  it('given a part that needs it, then the part is drawn at once, and again when the value is loaded', async () => {
    show(async () => ({ unit: 'GB' }));
    expect(screen.getByText('4 …')).toBeTruthy();
    expect(await screen.findByText('4 GB')).toBeTruthy();
    expect(await screen.findByText('GB')).toBeTruthy();
  });

  it('given a chunk that failed, then only the part that cannot do without it is missing, until it is tried again', async () => {
    let isUp = false;
    show(async () => {
      if (!isUp) throw new TypeError('Failed to fetch');
      return { unit: 'GB' };
    });
    expect((await screen.findByRole('alert')).textContent).toContain('The units could not be loaded.');
    expect(screen.getByText('4 …')).toBeTruthy();
    isUp = true;
    await act(async () => tryAgain());
    expect(screen.getByText('4 GB')).toBeTruthy();
    expect(screen.getByText('GB')).toBeTruthy();
  });
});

it.each([
  ['part', (lazy: ReactNode) => <Part name="The list">{lazy}</Part>],
  [
    'dialog',
    (lazy: ReactNode) => (
      <DialogPart title="Kill" onClose={() => {}}>
        {lazy}
      </DialogPart>
    ),
  ],
])('given a %s that is loading, when its code arrives, then it is shown without a timer', async (_, wrap) => {
  const { promise, resolve } = Promise.withResolvers<() => ReactNode>();
  const Lazy = lazyComponent(() => promise);
  render(wrap(<Lazy />));
  // Inside `act`, React does not hold a fallback.
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', false);
  resolve(() => <p>Loaded</p>);
  for (let task = 0; task < 20; task += 1) await new Promise(setImmediate);
  expect(screen.queryByText('Loaded')).not.toBeNull();
});
