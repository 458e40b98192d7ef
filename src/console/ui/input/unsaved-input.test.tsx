import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import type { ReactNode } from 'react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { Button } from '../controls/button.tsx';
import { Dialog } from '../layout/dialog.tsx';

afterEach(cleanup);

const opened = async (field: ReactNode) => {
  const onClose = vi.fn<() => void>();
  const dialog = (content: ReactNode) => (
    <Dialog title="Rename" open onClose={onClose} buttons={<Button onClick={onClose}>Cancel</Button>}>
      {content}
    </Dialog>
  );
  const { rerender } = render(dialog(field));
  const input = await screen.findByLabelText<HTMLInputElement>('Field');
  act(() => input.focus());
  const type = () => fireEvent.change(input, { target: { value: '42' } });
  return { onClose, input, type, removeField: () => rerender(dialog(null)) };
};

const escape = () => fireEvent.keyDown(document.activeElement!, { key: 'Escape' });
const clickBeside = () => {
  const backdrop = document.querySelector('.ui-backdrop')!;
  for (const send of [fireEvent.pointerDown, fireEvent.mouseDown, fireEvent.mouseUp, fireEvent.click])
    send(backdrop);
};
const dropFile = () => fireEvent.drop(document.body, { dataTransfer: { types: ['Files'] } });
const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }));
const question = () => screen.queryByRole('group', { name: 'Discard what you entered?' });
const TEXT = <input aria-label="Field" />;

describe('a dialog with typed input', () => {
  it.each([
    ['Escape', escape],
    ['a click beside it', clickBeside],
    ['a dropped file', dropFile],
  ])('when %s would close it, then it asks, and only Discard closes it', async (_, dismiss) => {
    const { onClose, input, type } = await opened(TEXT);
    type();
    dismiss();
    expect(document.activeElement?.textContent).toBe('Keep editing');
    press('Keep editing');
    expect([question(), document.activeElement, input.value]).toEqual([null, input, '42']);
    dismiss();
    expect(onClose).not.toHaveBeenCalled();
    press('Discard');
    expect(onClose).toHaveBeenCalledOnce();
  });

  it('when Escape is pressed twice, then the input is kept', async () => {
    const { onClose, type } = await opened(<textarea aria-label="Field" />);
    type();
    escape();
    escape();
    expect(question()).toBeNull();
    expect(onClose).not.toHaveBeenCalled();
  });

  it('when the page is left, then the browser is made to ask, but not before typing or after closing', async () => {
    const asks = () => !dispatchEvent(new Event('beforeunload', { cancelable: true }));
    const { type } = await opened(TEXT);
    expect(asks()).toBe(false);
    type();
    expect(asks()).toBe(true);
    cleanup();
    expect(asks()).toBe(false);
  });

  it('when the field was submitted and is gone, then Escape closes it', async () => {
    const { onClose, type, removeField } = await opened(TEXT);
    type();
    removeField();
    escape();
    expect(onClose).toHaveBeenCalledOnce();
  });

  it('when the input is only a search, then a click beside it closes it', async () => {
    const { onClose, type } = await opened(<input type="search" aria-label="Field" />);
    type();
    clickBeside();
    expect(onClose).toHaveBeenCalledOnce();
  });
});
