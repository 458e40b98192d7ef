import { act, cleanup, renderHook, waitFor } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { chooseFiles, useStageFullScreen } from './windows.ts';

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** A second window that may go full screen only after a key was pressed in it, or the permission was passed on. */
const secondWindow = (canDelegate: boolean) => {
  const state = { isAllowed: false, isFull: false };
  const events = new EventTarget();
  const requestFullscreen = async () => {
    if (!state.isAllowed) throw new TypeError('Permissions check failed');
    state.isFull = true;
  };
  const second = Object.assign(events, {
    navigator: {},
    document: { fullscreenEnabled: true, documentElement: { requestFullscreen } },
    postMessage: (_: unknown, { delegate }: { delegate?: string }) => {
      state.isAllowed = canDelegate && delegate === 'fullscreen';
      events.dispatchEvent(new Event('message'));
    },
  }) as unknown as Window;
  return { state, ...renderHook(() => useStageFullScreen(second)) };
};

it('given a browser that passes the permission on, when F5 is pressed in the first window, then the second goes full screen', async () => {
  const { state, result } = secondWindow(true);
  act(() => result.current.set(true));
  await waitFor(() => expect(state.isFull).toBe(true));
  expect(result.current.hint).toBeNull();
});

it('given a browser that does not, then the presenter is shown where to press F, until that is done', async () => {
  const { state, result } = secondWindow(false);
  act(() => result.current.set(true));
  await waitFor(() => expect(result.current.hint).toMatch(/second window and press F/));
  state.isAllowed = true;
  act(() => result.current.set(true));
  await waitFor(() => expect([state.isFull, result.current.hint]).toEqual([true, null]));
});

it.each([
  ['an iPad', 'Macintosh; Intel Mac OS X', 5, ''],
  ['an iPhone', 'iPhone; CPU iPhone OS', 5, ''],
  ['a Mac', 'Macintosh; Intel Mac OS X', 0, '.json,application/json'],
  ['a Windows tablet', 'Windows NT 10.0', 10, '.json,application/json'],
])('given %s, when story files are chosen, then the kinds are limited only where that works', (...row) => {
  const [, userAgent, maxTouchPoints, accept] = row;
  vi.stubGlobal('navigator', { userAgent, maxTouchPoints });
  const click = vi.spyOn(HTMLInputElement.prototype, 'click').mockReturnValue();
  chooseFiles(window, () => {});
  expect(click.mock.contexts).toMatchObject([{ accept }]);
});
