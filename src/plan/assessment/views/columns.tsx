/** How the table was read: its sheet, headings, decimal mark, columns and units. Each guess can be corrected. */
import { useState } from 'react';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import type { AmountFormat, TableChoices } from '../../../lib/tables/fields.ts';
import type { DecimalMark } from '../../../lib/tables/numbers.ts';
import type { TableReading } from '../../../lib/tables/records.ts';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { AssessmentChoice, type ChoiceOption } from './choice.tsx';
import './assessment.css';

/** `assumed` describes the default that replaces a missing value. `offered`: the unused columns that could hold it. */
type ShownField = {
  label: string;
  required?: true;
  amount?: Partial<AmountFormat>;
  assumed?: string;
  offered?: readonly number[];
  /** Why the chosen column is not read. */
  refusal?: string;
};

type ColumnsProps = {
  fields: Readonly<Record<string, ShownField>>;
  reading: TableReading;
  /** The number of rows without a value, by field. */
  empty?: Partial<Record<string, number>>;
  choices: TableChoices;
  onChange: (choices: TableChoices) => void;
};

const MARKS: ChoiceOption<DecimalMark | null>[] = [
  [null, 'As the numbers show'],
  ['.', 'Point: 1,024.5'],
  [',', 'Comma: 1.024,5'],
];

const headingRows = (present: number): ChoiceOption<number>[] =>
  Array.from(new Set([...Array(21).keys(), present]), (row) => [row, row === 0 ? 'None' : `Row ${row}`]);

function TableSettings({ reading, choices, onChange }: ColumnsProps) {
  return (
    <div className="assessment-choices">
      {reading.sheets.length > 1 && (
        <AssessmentChoice
          label="Sheet"
          value={choices.sheet ?? reading.sheet}
          options={[...reading.sheets.entries()]}
          onChange={(sheet) => onChange({ sheet })}
        />
      )}
      <AssessmentChoice
        label="Headings"
        value={choices.headingRow ?? reading.headingRow}
        options={headingRows(reading.headingRow)}
        onChange={(headingRow) => onChange({ ...choices, headingRow })}
      />
      <AssessmentChoice
        label="Decimal mark"
        value={choices.decimalMark ?? reading.decimalMark}
        options={MARKS}
        onChange={(mark) => onChange({ ...choices, decimalMark: mark ?? undefined })}
      />
    </div>
  );
}

const isInvalid = ({ required, refusal }: ShownField, column: number | null): boolean =>
  refusal !== undefined || (required === true && column === null);

/** A refusal replaces the notes, because the values of its column are not read. */
const noteOf = ({ refusal }: ShownField, notes: readonly unknown[]): string =>
  refusal ?? notes.filter(Boolean).join(' ');

function FieldRow({
  entry: [key, field],
  reading: { columns, titles, units },
  empty: emptyCells = {},
  choices,
  onChange,
}: ColumnsProps & { entry: [string, ShownField] }) {
  const chosen = choices.columns?.[key];
  const column = chosen === undefined ? columns[key] : chosen;
  const [unit, empty] = [units[key], emptyCells[key]];
  const { [key]: _, ...otherUnits } = choices.units ?? {};
  const choose = (place: number | null) =>
    onChange({ ...choices, columns: { ...choices.columns, [key]: place }, units: otherUnits });
  const notes = [
    column !== null && titles[column]?.examples.join(' · '),
    unit?.from === 'values' && '(The unit is guessed from the values.)',
    column === null && (field.required ? 'Required.' : field.assumed && `Assumed: ${field.assumed}.`),
    column !== null && empty && `Assumed in ${formatQuantity(empty, 'empty cell')}: ${field.assumed}.`,
  ];
  return (
    <tr>
      <th scope="row">{field.label}</th>
      <td>
        <AssessmentChoice
          inTable
          label={`Column for ${field.label}`}
          value={column}
          isInvalid={isInvalid(field, column)}
          options={[
            [null, 'No column'],
            ...titles.map(({ title }, place): ChoiceOption<number> => [place, title]),
          ]}
          onChange={choose}
        />
      </td>
      <td>
        {unit && (
          <AssessmentChoice
            inTable
            label={`Unit of ${field.label}`}
            value={choices.units?.[key] ?? unit.name}
            options={field.amount!.units!.map(({ name }): ChoiceOption<string> => [name, name])}
            onChange={(name) => onChange({ ...choices, units: { ...otherUnits, [key]: name } })}
          />
        )}
      </td>
      <td className="ui-muted">
        {noteOf(field, notes)}
        {field.offered?.map((place) => (
          <p key={place}>
            <LinkButton label={`Use ${titles[place].title} for ${field.label}`} onClick={() => choose(place)}>
              Use {titles[place].title}
            </LinkButton>{' '}
            {titles[place].examples.join(' · ')}
          </p>
        ))}
      </td>
    </tr>
  );
}

/** Lists the guesses, assumptions and unused columns that the user should check before trusting the result. */
const caveatsOf = ({ fields, reading: { columns, titles, units }, empty = {} }: ColumnsProps): string[] => {
  const entries = Object.entries(fields);
  const unused = titles.filter(
    ({ examples }, place) => examples.length > 0 && !Object.values(columns).includes(place),
  );
  const guessed = entries.filter(([key]) => units[key]?.from === 'values').map(([, { label }]) => label);
  // Empty cells are normal in these two fields: most servers have no obstacle, and most tables no role.
  const assumed = entries.filter(([key]) => empty[key] && key !== 'role' && key !== 'obstacle');
  return [
    guessed.length > 0 && `Units guessed for ${listed(guessed)}.`,
    assumed.length > 0 && `Values assumed for ${listed(assumed.map(([, { label }]) => label))}.`,
    unused.length > 0 && `Not used: ${listed(unused.map(({ title }) => title))}.`,
  ].filter((caveat) => caveat !== false);
};

export function ColumnTable(props: ColumnsProps) {
  return (
    <>
      <TableSettings {...props} />
      <table className="ui-table assessment-columns" aria-label="Columns and units">
        <thead>
          <tr>
            {['Field', 'Column', 'Unit', 'Values'].map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {Object.entries(props.fields).map((entry) => (
            <FieldRow key={entry[0]} entry={entry} {...props} />
          ))}
        </tbody>
      </table>
    </>
  );
}

export function Columns({ startsOpen, ...props }: ColumnsProps & { startsOpen: boolean }) {
  const [isOpen, setOpen] = useState(startsOpen);
  const caveats = caveatsOf(props);
  return (
    <details
      className="assessment-details"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>
        <b>Columns and units.</b> {caveats.join(' ') || 'Every column is in use.'}
      </summary>
      <ColumnTable {...props} />
    </details>
  );
}
