/** The name and the size of each virtual machine of a new datacenter. */
import { appLabel } from '../../../simulation/domain/machines/guests.ts';
import { planned } from '../../../simulation/domain/new-datacenter/machines.ts';
import { hardwareOffersFor } from '../../../simulation/domain/new-datacenter/offers.ts';
import type { LocatedProblem } from '../../../simulation/domain/new-datacenter/reading.ts';
import type { FormValues, OwnValues } from '../../../simulation/domain/new-datacenter/values.ts';
import { formatMB } from '../../../lib/format/format.ts';
import { PlainTable, type TableColumn } from '../../ui/controls/plain-table.tsx';

type Props = {
  values: FormValues;
  problems: readonly LocatedProblem[];
  onChange: (change: Partial<FormValues>) => void;
};
type Row = ReturnType<typeof planned>[number] & { problem: LocatedProblem | undefined };

const GB = 1_024;
const sizesFor = (os: FormValues['os']) => {
  const { vmGB, vcpus, diskGB } = hardwareOffersFor(os);
  return {
    ramMB: { title: 'Memory', text: formatMB, options: vmGB.map((n) => n * GB) },
    vcpus: { title: 'Processors', text: String, options: vcpus },
    diskMB: { title: 'Disk', text: formatMB, options: diskGB.map((n) => n * GB) },
  };
};

export function MachineTable({ values, problems, onChange }: Props) {
  const change = ({ defaultName }: Row, own: Partial<OwnValues>) =>
    onChange({ own: { ...values.own, [defaultName]: { ...values.own[defaultName], ...own } } });
  const sizeColumn = (field: keyof ReturnType<typeof sizesFor>): TableColumn<Row> => {
    const { title, text, options } = sizesFor(values.os)[field];
    return {
      title,
      cell: (row) => (
        <select
          aria-label={`${title} of ${row.defaultName}`}
          value={row[field]}
          onChange={(event) => change(row, { [field]: Number(event.target.value) })}
        >
          {[...new Set([...options, row[field]])]
            .sort((a, b) => a - b)
            .map((size) => (
              <option key={size} value={size}>
                {text(size)}
              </option>
            ))}
        </select>
      ),
    };
  };
  const columns: TableColumn<Row>[] = [
    { title: 'Role', cell: appLabel },
    { title: 'Name', cell: (row) => <Name row={row} onName={(name) => change(row, { name })} /> },
    ...(['ramMB', 'vcpus', 'diskMB'] as const).map(sizeColumn),
  ];
  const rows = (values.bare ? [] : planned(values)).map((machine, i) => ({
    ...machine,
    problem: problems.find(({ field }) => field.startsWith(`vms[${i}]`)),
  }));
  const other = problems.find(({ field }) => field !== 'name' && !field.startsWith('vms['));
  return (
    <div className="draft-table">
      <p role="status" className="draft-problem">
        {other && `${other.reason} ${other.next}`}
      </p>
      <PlainTable
        title="Names and sizes"
        rows={rows}
        columns={columns}
        rowId={({ defaultName }) => defaultName}
        emptyText="Choose how many virtual machines of each role you need on the Form tab."
      />
    </div>
  );
}

function Name({ row: { name, defaultName, problem }, onName }: { row: Row; onName: (name: string) => void }) {
  const id = `draft-problem-${defaultName}`;
  return (
    <>
      <input
        type="text"
        aria-label={`Name of ${defaultName}`}
        autoComplete="off"
        spellCheck={false}
        aria-invalid={problem?.field.endsWith('.name') ?? false}
        aria-describedby={id}
        value={name}
        onChange={(event) => onName(event.target.value)}
      />
      <span id={id} className="draft-problem">
        {problem && `${problem.reason} ${problem.next}`}
      </span>
    </>
  );
}
