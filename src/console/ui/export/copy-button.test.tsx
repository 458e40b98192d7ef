import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { CopyButton } from './copy-button.tsx';

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

const withClipboard = (clipboard: Pick<Clipboard, 'writeText'> | undefined) =>
  vi.spyOn(navigator, 'clipboard', 'get').mockReturnValue(clipboard as Clipboard);
const press = () => fireEvent.click(screen.getByRole('button', { name: 'Copy report' }));

it('given a clipboard, when the button is pressed, then the text is copied, and another text is not said to be', async () => {
  const writeText = vi.fn<Clipboard['writeText']>(async () => {});
  withClipboard({ writeText });
  const { rerender } = render(<CopyButton text="first">Copy report</CopyButton>);
  press();
  expect(await screen.findByText('Copied')).toBeTruthy();
  expect(writeText).toHaveBeenCalledWith('first');
  rerender(<CopyButton text="second">Copy report</CopyButton>);
  expect(screen.queryByText('Copied')).toBeNull();
});

it.each([
  ['no clipboard, as over plain http', undefined],
  ['a browser that refuses', { writeText: () => Promise.reject(new Error('NotAllowedError')) }],
])('given %s, when the button is pressed, then the text is shown and selected', async (_, clipboard) => {
  withClipboard(clipboard);
  render(<CopyButton text="the report">Copy report</CopyButton>);
  press();
  expect(await screen.findByText('Selected. Press Ctrl+C to copy.')).toBeTruthy();
  expect(getSelection()?.toString()).toBe('the report');
});
