/** The trainer's table of results. */
import { useState } from 'react';
import type { OpenOther } from '../../../client/opening.ts';
import type { Intake, Result, ResultRow } from '../../../domain/learn/result.ts';
import { listed } from '../../../domain/text/listed.ts';
import { formatQuantity } from '../../../format/format.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { useIsColumn } from '../../../ui/layout/column.ts';
import { Dialog } from '../../../ui/layout/dialog.tsx';
import { FormProblem } from '../../../ui/controls/form-row.tsx';
import { DataGrid } from '../../../ui/grid/data-grid.tsx';
import { NO_DATACENTER } from '../../../ui/export/open-source.ts';
import { useListExport } from '../../../ui/grid/export-button.tsx';
import type { GridSort } from '../../../ui/grid/grid-types.ts';
import { COLUMNS, EXPORTED_COLUMNS, remarkOf } from './result-columns.tsx';
import { ResultDetails } from './result-details.tsx';
import { useResults, type ResultsDesk } from './use-results.ts';
import './trainer.css';

type ResultsDialogProps = {
  desk: ResultsDesk;
  dropped: readonly File[];
  chooseFiles: (take: (files: File[]) => void) => void;
  /** Opens the attempt of a result in the console. */
  open: OpenOther<Result>;
  onClose: () => void;
};

const ABOUT =
  'Drop the result files of your learners here. Each attempt is played again, which reveals an edited score. This is practice, not a secure exam: a drill contains its solution, and a learner can enter any name.';
const NOT_STORED = 'This browser cannot store the results. Choose Save as CSV before you close this page.';

const HIDDEN_ON_PHONE = ['drill', 'passed'];

const idOf = ({ id }: ResultRow): string => String(id);

const intakeText = ({ added, drills, duplicates }: Intake): string =>
  [
    added > 0 && `Added ${formatQuantity(added, 'result')}.`,
    drills.length > 0 && `Added to My drills: ${listed(drills)}.`,
    duplicates.length > 0 && `Already in the table: ${listed(duplicates)}.`,
  ]
    .filter(Boolean)
    .join(' ');

function RefusedFiles({ refused }: Pick<Intake, 'refused'>) {
  return (
    refused.length > 0 && (
      <div role="alert" className="ui-form-problem trainer-wrap">
        <ul>
          {refused.map(({ name, reason }, place) => (
            <li key={place}>
              <strong>{name}</strong> was not read. {reason}
            </li>
          ))}
        </ul>
      </div>
    )
  );
}

export function ResultsDialog({ desk, dropped, chooseFiles, open, onClose }: ResultsDialogProps) {
  const { rows, isStored, adding, removing } = useResults(desk, dropped);
  const [selection, select] = useState<ReadonlySet<string>>(new Set());
  const [sort, setSort] = useState<GridSort | null>({ column: 'learner', descending: false });
  const [isClearing, setClearing] = useState(false);
  const isColumn = useIsColumn();
  const { save } = useListExport();
  const selected = rows.filter((row) => selection.has(idOf(row)));
  const shown = selected.at(0) ?? rows.find((row) => remarkOf(row) !== '') ?? rows.at(0);
  const remove = (gone: readonly ResultRow[]) => removing.mutate(gone.map(({ id }) => id));
  const clear = () => {
    if (isClearing) remove(rows);
    setClearing(!isClearing);
  };
  const error = adding.error ?? removing.error;
  return (
    <Dialog
      title="Results"
      open
      wide
      onClose={onClose}
      description={ABOUT}
      buttons={
        <>
          <Button disabled={selected.length === 0} onClick={() => remove(selected)}>
            Remove selected
          </Button>
          <Button
            look={isClearing ? 'danger' : 'plain'}
            disabled={rows.length === 0}
            onClick={clear}
            onBlur={() => setClearing(false)}
          >
            {isClearing ? `Remove ${formatQuantity(rows.length, 'result')} permanently` : 'Clear the table'}
          </Button>
          <Button
            disabled={rows.length === 0}
            onClick={() =>
              save({
                label: 'Results',
                rows,
                columns: EXPORTED_COLUMNS,
                getRowId: idOf,
                sort,
                source: NO_DATACENTER,
              })
            }
          >
            Save as CSV
          </Button>
          <Button onClick={onClose}>Close</Button>
          {/* oxlint-disable-next-line jsx-a11y/no-autofocus -- Enter adds more results */}
          <Button look="primary" autoFocus onClick={() => chooseFiles(adding.mutate)}>
            Add files…
          </Button>
        </>
      }
    >
      <p role="status" className="trainer-wrap">
        {adding.isPending ? 'Playing the results again…' : adding.data && intakeText(adding.data)}
      </p>
      {adding.data && <RefusedFiles refused={adding.data.refused} />}
      {error && (
        <FormProblem>
          The table was not changed. {error.message} Check that the server is running, and try again.
        </FormProblem>
      )}
      {!isStored && <FormProblem>{NOT_STORED}</FormProblem>}
      <div className="trainer-results">
        <DataGrid
          source={NO_DATACENTER}
          label="Results"
          noun="result"
          rows={rows}
          columns={COLUMNS}
          hiddenColumns={isColumn ? HIDDEN_ON_PHONE : undefined}
          getRowId={idOf}
          selection={selection}
          onSelectionChange={select}
          sort={sort}
          onSortChange={setSort}
          emptyText="No results yet. Learners save theirs in the debrief of a drill."
        />
      </div>
      {shown && <ResultDetails key={shown.id} row={shown} open={open} onOpened={onClose} />}
    </Dialog>
  );
}
