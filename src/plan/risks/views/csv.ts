/** Lists all cells of an analysis for the CSV export. */
import { SECOND } from '../../../simulation/domain/units.ts';
import { caseLossOf, staysDown, type Analysis, type FailureCase, type CaseCell } from '../model/analysis.ts';
import { caveatsText } from '../model/caveats.ts';
import { originLabel } from '../model/origins.ts';
import { caseCellText, KIND_LABELS, verdictLabel, downReasonsText } from '../model/text.ts';
import { remedyText } from '../model/risk-text.ts';
import type { GridColumn, GridList } from '../../../console/ui/grid/grid-types.ts';
import { NOT_YET } from './verdict.tsx';

type Row = { place: number; failure: FailureCase; cell: CaseCell | null; remedies: string[]; origin: string };

const ofCell = (title: string, value: (cell: CaseCell) => string | number | null): GridColumn<Row> => ({
  id: title,
  title,
  value: ({ cell }) => cell && value(cell),
  // Numbers have no separators, which a spreadsheet in another locale would misread.
  text: ({ cell }) => String((cell && value(cell)) ?? ''),
});

const downedIn = ({ machines, applications }: CaseCell) => [...machines, ...applications];

const COLUMNS: GridColumn<Row>[] = [
  { id: 'kind', title: 'Kind', value: ({ failure }) => KIND_LABELS[failure.kind] },
  { id: 'subject', title: 'Loss of', value: ({ failure }) => failure.subject },
  { id: 'cluster', title: 'Cluster', value: ({ failure }) => failure.cluster },
  { id: 'result', title: 'Result', value: ({ cell }) => (cell ? verdictLabel(cell) : NOT_YET) },
  ofCell('Virtual machines that go down', ({ isCalculated, machines }) =>
    isCalculated ? null : machines.length,
  ),
  ofCell('Virtual machines that stay down', ({ machines }) => machines.filter(staysDown).length),
  ofCell('Longest outage that ends (s)', (cell) =>
    cell.isCalculated ? null : Math.round(caseLossOf(cell).longestMs / SECOND),
  ),
  ofCell('What happens', caseCellText),
  ofCell('What stays down', (cell) =>
    downedIn(cell)
      .filter(staysDown)
      .map(({ name }) => name)
      .join('; '),
  ),
  ofCell('Why', ({ reasons }) => downReasonsText(reasons)),
  { id: 'remedy', title: 'Smallest tested change', value: ({ remedies }) => remedies.join(' ') },
  ofCell('Caveats', ({ caveats }) => caveatsText(caveats)),
  { id: 'origin', title: 'Origin', value: ({ origin }) => origin },
];

export const riskListOf = (name: string, analysis: Analysis): GridList<Row> => {
  const { cases, cells, weakPoints, imported } = analysis;
  const rows = cases.map((failure, place): Row => {
    const cell = cells[place];
    const origin = imported && cell ? originLabel(analysis, failure, cell.reasons) : '';
    return { place, failure, cell, origin, remedies: [] };
  });
  for (const { cases: places, remedy } of weakPoints)
    for (const place of places) if (remedy) rows[place].remedies.push(remedyText(remedy));
  return { label: `${name} weak points`, rows, columns: COLUMNS, getRowId: ({ place }) => String(place) };
};
