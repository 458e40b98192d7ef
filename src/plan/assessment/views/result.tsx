/**
 * The result of an assessment: the verdict with the button that creates the datacenter, the sizing of the hosts, and
 * utilization before and after.
 */
import { useOpening, type OpenOther } from '../../../console/api-hooks/opening.ts';
import type { Assessment, ConsolidationPlan, Utilization } from '../model/assessment.ts';
import { OS_KEYS, OS_NAMES } from '../../../simulation/domain/versions/cluster-os.ts';
import { assessedPriceText, type ConsolidationPrice } from '../model/price.ts';
import { assessmentHeadlineOf, sizingStepsOf } from '../model/text.ts';
import { formatCount, formatPercent, formatQuantity } from '../../../lib/format/format.ts';
import { Bar } from '../../../console/ui/controls/bar.tsx';
import { Button } from '../../../console/ui/controls/button.tsx';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';
import { PlainTable, type TableColumn } from '../../../console/ui/controls/plain-table.tsx';
import { AssessmentChoice } from './choice.tsx';
import type { HostsInput } from '../model/hosts.ts';

export type OpenFileProps = { openFile: OpenOther<Blob>; onOpened: () => void };
type VerdictProps = OpenFileProps & {
  assessment: Assessment;
  datacenter: Blob | string;
  price: ConsolidationPrice | null;
  isBusy: boolean;
};

export function AssessmentVerdict({
  assessment,
  datacenter,
  price,
  isBusy,
  openFile,
  onOpened,
}: VerdictProps) {
  const { start, problem, isLost, isPending, kept } = useOpening(openFile, onOpened);
  const isPossible = typeof datacenter !== 'string';
  return (
    <header className="assessment-verdict">
      <h3 aria-live="polite">{assessmentHeadlineOf(assessment)}</h3>
      {price && assessment.plan && <p aria-live="polite">{assessedPriceText(price, assessment.plan)}</p>}
      {assessment.candidates > 0 && (
        <p>
          <Button
            look={isLost ? 'danger' : 'primary'}
            disabled={!isPossible || isBusy || isPending}
            onClick={() => isPossible && void start(datacenter)}
          >
            {isPending ? 'Creating…' : isLost ? 'Create it anyway' : 'Create this datacenter'}
          </Button>
          <span className="ui-muted">{isPossible ? kept : datacenter}</span>
        </p>
      )}
      {problem !== null && <FormProblem>{problem}</FormProblem>}
    </header>
  );
}

type HostsProps = { assessment: Assessment; given: HostsInput; onChange: (hosts: HostsInput) => void };

export function AssessedHosts({ assessment, given, onChange }: HostsProps) {
  const { os = assessment.os } = given;
  return (
    <section aria-label="Hosts needed">
      <h4>Hosts needed</h4>
      <div className="assessment-choices">
        <AssessmentChoice
          label="Version"
          value={os}
          options={OS_KEYS.map((it) => [it, OS_NAMES[it]] as const)}
          onChange={(next) => onChange({ os: next })}
        />
      </div>
      {assessment.plan && (
        <ul className="assessment-working">
          {sizingStepsOf(assessment, assessment.plan).map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      )}
    </section>
  );
}

const MEASURES: readonly { key: keyof Utilization; title: string }[] = [
  { key: 'computers', title: 'Computers' },
  { key: 'cpuAverage', title: 'CPU, average' },
  { key: 'cpuBusiest', title: 'CPU, busiest hour' },
  { key: 'memory', title: 'Memory' },
];

const columnOf = (title: string, use: Utilization): TableColumn<(typeof MEASURES)[0]> => ({
  title,
  cell: ({ key }) =>
    key === 'computers' ? (
      formatCount(use[key])
    ) : (
      <span className="assessment-share">
        {formatPercent(use[key])} <Bar fraction={use[key]} />
      </span>
    ),
});

export function BeforeAndAfter({ assessment, plan }: { assessment: Assessment; plan: ConsolidationPlan }) {
  const physical = assessment.servers.length - plan.candidates;
  const lost = formatQuantity(plan.after.computers - plan.afterLoss.computers, 'host');
  return (
    <section aria-label="Utilization">
      <PlainTable
        title="Utilization by the candidates"
        rows={MEASURES}
        rowId={({ key }) => key}
        columns={[
          { title: 'Measure', cell: ({ title }) => title },
          columnOf('Before', plan.before),
          columnOf('After', plan.after),
          columnOf(`With ${lost} lost`, plan.afterLoss),
        ]}
      />
      {physical > 0 && (
        <p className="ui-form-hint">
          {formatQuantity(physical, 'server stays', 'servers stay')} physical. All{' '}
          {formatCount(assessment.servers.length)} use {formatPercent(assessment.cpuAverage, 1)} of their
          processors on average.
        </p>
      )}
    </section>
  );
}
