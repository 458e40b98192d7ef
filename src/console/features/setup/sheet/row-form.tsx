/** The cells of one row as a form: for the company, and for every row on a phone. */
import { useId, useLayoutEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { FormRow, type RowControl } from '../../../ui/controls/form-row.tsx';
import type { Editor } from '../editor.ts';
import { CHECKED, UNCHECKED, type Column } from '../draft/table.ts';
import { RefusalNote } from './cell.tsx';
import { enter, repair } from './sheet-keys.ts';
import type { SheetView, ShownCell } from './sheet-view.ts';

type FormProps = { editor: Editor; view: SheetView; row: number };

export function RowForm(props: FormProps) {
  return (
    <div className="setup-form">
      {props.view.columns.map((column) => (
        <FormField key={column.id} {...props} column={column} />
      ))}
    </div>
  );
}

export function FormField({ editor, view, row, column }: FormProps & { column: Column }) {
  const [cell, here] = [view.cellAt(row, column), { row, column: column.id }];
  const wrapper = useRef<HTMLDivElement>(null);
  const takesFocus = useStore(
    editor,
    ({ focusIn, cursors: { [view.table.id]: cursor } }) =>
      focusIn === view.table && cursor?.row === row && cursor.column === column.id,
  );
  useLayoutEffect(() => {
    if (!takesFocus) return;
    wrapper.current?.querySelector<HTMLElement>('input, select')?.focus();
    editor.setState({ focusIn: null });
  }, [editor, takesFocus]);
  const reason = cell.refusal?.reason;
  useLayoutEffect(() => {
    if (reason !== undefined) wrapper.current?.scrollIntoView({ block: 'nearest' });
  }, [reason]);
  if (!cell.field) return null;
  return (
    <FormRow label={row < view.rows.length ? column.title : view.table.addLabel!} hint={column.hint}>
      {(control) => (
        <div ref={wrapper}>
          <Control
            control={{ ...control, 'aria-invalid': cell.refusal !== undefined }}
            kind={column.kind}
            cell={cell}
            onEnter={(text) => enter(editor, view, here, text)}
          />
          {cell.refusal && (
            <RefusalNote
              className="setup-problem"
              refusal={cell.refusal}
              onRepair={() => repair(editor, view, here)}
            />
          )}
        </div>
      )}
    </FormRow>
  );
}

type ControlProps = {
  control: RowControl;
  kind: Column['kind'];
  cell: ShownCell;
  onEnter: (text: string) => void;
};

function Control({ control, kind, cell: { field, text, isRefused }, onEnter }: ControlProps) {
  const listId = useId();
  const [typed, setTyped] = useState<string | null>(null);
  const className = field?.isAssumed && !isRefused && typed === null ? 'setup-assumed' : undefined;
  if (kind === 'check')
    return (
      <input
        {...control}
        type="checkbox"
        checked={text === CHECKED}
        onChange={({ target }) => onEnter(target.checked ? CHECKED : UNCHECKED)}
      />
    );
  if (kind === 'choice' && field?.suggest)
    return (
      <select
        {...control}
        className={className}
        value={text}
        onChange={({ target }) => onEnter(target.value)}
      >
        {[...new Set([...field.suggest(''), text])].map((it) => (
          <option key={it} value={it}>
            {it}
          </option>
        ))}
      </select>
    );
  const submit = () => {
    setTyped(null);
    if (typed !== null) onEnter(typed);
  };
  return (
    <>
      <input
        {...control}
        className={className}
        type="text"
        autoComplete="off"
        spellCheck={false}
        list={field?.suggest && listId}
        readOnly={!field?.write}
        value={typed ?? text}
        onFocus={({ target }) => target.select()}
        onChange={({ target }) => setTyped(target.value)}
        onBlur={submit}
        // Before Tab moves on, because the entry can add the next field.
        onKeyDown={({ key }) => (key === 'Enter' || key === 'Tab') && submit()}
      />
      {field?.suggest && (
        <datalist id={listId}>
          {field
            .suggest(typed ?? '')
            .slice(0, 20)
            .map((it) => (
              <option key={it} value={it} aria-label={it} />
            ))}
        </datalist>
      )}
    </>
  );
}
