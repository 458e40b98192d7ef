import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { useCutInput } from './cut-input.ts';
import { NoticeBar } from '../layout/notice-lines.tsx';
import { NoticesProvider } from '../layout/notices.tsx';

afterEach(cleanup);

function Field() {
  useCutInput();
  return <input maxLength={10} defaultValue="12345" />;
}

it.each([
  { pasted: 6, selected: 0, told: 'The text was cut This field takes at most 10 characters.' },
  { pasted: 5, selected: 0, told: '' },
  { pasted: 10, selected: 5, told: '' },
])(
  'given 5 of 10 characters, $selected selected, when $pasted are pasted, then a cut is reported',
  ({ pasted, selected, told }) => {
    render(
      <NoticesProvider>
        <Field />
        <NoticeBar />
      </NoticesProvider>,
    );
    const field = screen.getByRole<HTMLInputElement>('textbox');
    field.setSelectionRange(0, selected);
    fireEvent(field, new InputEvent('beforeinput', { bubbles: true, data: 'x'.repeat(pasted) }));
    expect(screen.getByRole('region', { name: 'Notices' }).textContent.trim()).toBe(told);
  },
);
