/** One table of a file as it was understood: what its rows are, and the column of each fact. Both can be corrected. */
import { useState, type ComponentType } from 'react';
import { ROW_KINDS, type InventoryTable, type InventoryTableChoices } from '../inventory/inventory.ts';
import { offeredColumnsIn, tableText } from '../inventory/review-text.ts';
import type { TableChoices } from '../../../lib/tables/fields.ts';
import type { TableReading } from '../../../lib/tables/records.ts';
import { FormRow } from '../../../console/ui/controls/form-row.tsx';

export type ColumnsComponent = ComponentType<{
  fields: InventoryTable['fields'];
  reading: TableReading;
  choices: TableChoices;
  onChange: (choices: TableChoices) => void;
}>;

type ReadTableProps = {
  table: InventoryTable;
  /** The table needs a look, because its file was not read. */
  isNeeded: boolean;
  choices: InventoryTableChoices;
  Columns: ColumnsComponent;
  onChange: (choices: InventoryTableChoices) => void;
};

const ROW_LABELS = { machines: 'Machines', hosts: 'Hosts', none: 'Not to be read' };

export function ReadTable({ table, isNeeded, choices, Columns, onChange }: ReadTableProps) {
  const { rows, form, fields, reading } = table;
  const [isOpen, setOpen] = useState(reading !== null && (isNeeded || offeredColumnsIn(table).length > 0));
  return (
    <details
      className="import-table"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{tableText(table)}</summary>
      {isOpen && (
        <FormRow label="The rows are">
          {(control) => (
            <select
              {...control}
              value={choices.rows ?? rows}
              // The columns of one kind of row mean nothing for another.
              onChange={({ target }) => onChange({ rows: ROW_KINDS.find((it) => it === target.value) })}
            >
              {(rows === 'other' || choices.rows) && (
                <option value="other">{choices.rows ? 'As recognized' : form}</option>
              )}
              {ROW_KINDS.map((kind) => (
                <option key={kind} value={kind}>
                  {ROW_LABELS[kind]}
                </option>
              ))}
            </select>
          )}
        </FormRow>
      )}
      {isOpen && reading && (
        <Columns fields={fields} reading={reading} choices={choices} onChange={onChange} />
      )}
    </details>
  );
}
