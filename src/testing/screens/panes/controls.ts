/** Uses the controls of a pane by the beginnings of their labels. */
import { fireEvent } from '@testing-library/react';
import { allIn, openDialog } from '../clicks.ts';

const CONTROL =
  'button, summary, option, input, [role=tab], [role^=menuitem], [role=option], [role=button], [role=gridcell]:first-child, tbody tr';

const labelOf = (control: HTMLElement): string =>
  (control.getAttribute('aria-label') ?? ((control as HTMLInputElement).labels?.[0] ?? control).textContent)
    .replaceAll(/\s+/g, ' ')
    .trim();

const controls = () =>
  allIn(allIn(document, '[role=menu]').at(-1) ?? openDialog() ?? document, CONTROL).filter(
    (one) => !one.matches(':disabled, [aria-disabled=true]'),
  );

/** `step` is a label, or `label = text` for a field. Returns false if there is no such control. */
export const operate = (step: string): boolean => {
  const [label, value] = step.split(' = ');
  const control = controls().find((one) => labelOf(one).startsWith(label));
  if (!control) return false;
  if (value) fireEvent.change(control, { target: { value } });
  else if (control instanceof HTMLOptionElement)
    fireEvent.change(control.closest('select')!, { target: { value: control.value } });
  else {
    fireEvent.mouseDown(control);
    fireEvent.click(control);
  }
  return true;
};
