/** One cell of a sheet, with the reason why it was refused. */
import type { ReactNode } from 'react';
import { AppGlyph } from '../../../components/picture/app-glyph.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Icon } from '../../../ui/controls/icons.tsx';
import { CHECKED, UNCHECKED, type CellRefusal } from '../draft/table.ts';
import { useCellFocus, type CellControl } from './cell-input.tsx';
import type { ShownCell } from './sheet-view.ts';

export function CellText({ cell: { field, text, refusal, isRefused } }: { cell: ShownCell }) {
  const isAssumed = field?.isAssumed && !isRefused && text !== '';
  return (
    <span className={isAssumed ? 'setup-text setup-assumed' : 'setup-text'} title={text} data-may-cut>
      {refusal ? <Icon name="error" /> : field?.app && <AppGlyph app={field.app} />}
      {isAssumed && '~'}
      {text}
    </span>
  );
}

type CheckProps = Pick<CellControl, 'label' | 'onEnter'> & { cell: ShownCell; control: CellControl | null };

/** `control` is set in the selected cell, whose box is the one that takes the focus. */
export function CheckCell({ label, cell, control, onEnter }: CheckProps) {
  const input = useCellFocus(control?.onFocused);
  return (
    <input
      ref={input}
      type="checkbox"
      tabIndex={control ? 0 : -1}
      aria-label={label}
      aria-invalid={cell.refusal !== undefined}
      aria-describedby={control?.describedBy}
      checked={cell.text === CHECKED}
      onChange={({ target }) => onEnter(target.checked ? CHECKED : UNCHECKED)}
      onKeyDown={(event) => control?.onKey(event, null)}
    />
  );
}

type RefusalProps = {
  id?: string;
  refusal: CellRefusal;
  className: string;
  inSheet?: true;
  onRepair: () => void;
};

export function RefusalNote({
  id,
  refusal: { reason, next, repair },
  className,
  inSheet,
  onRepair,
}: RefusalProps): ReactNode {
  return (
    <div id={id} className={className} role="alert" data-floating={inSheet || undefined}>
      <span>
        <b>{reason}</b> {next}
      </span>
      {repair && (
        <Button
          {...(inSheet && { tabIndex: -1, 'aria-keyshortcuts': 'Control+Enter' })}
          onMouseDown={(event) => event.preventDefault()}
          onClick={onRepair}
        >
          {repair.label}
          {inSheet && <kbd aria-hidden="true">Ctrl+Enter</kbd>}
        </Button>
      )}
    </div>
  );
}
