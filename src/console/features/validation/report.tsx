/** Shows the report on one page, with the worst results first. */
import { useId } from 'react';
import type { ValidationReport } from '../../../simulation/domain/validation.ts';
import {
  countsText,
  sectionsOf,
  validationSummaryText,
} from '../../../simulation/domain/validation/report-text.ts';
import type { ValidationSection } from '../../../simulation/domain/validation/report-text.ts';
import { dateText, useTimeText } from '../../store/clock.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { Explained } from '../../ui/text/explained.tsx';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { PlainTable, type TableColumn } from '../../ui/controls/plain-table.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { TestResult, STATUSES } from './result.tsx';
import { Tests, type ShowPracticeProps } from './tests.tsx';

type ReportProps = Pick<ViewProps, 'goTo'> &
  ShowPracticeProps & {
    report: ValidationReport;
    name: string;
    /** Show only tests with findings. */
    short: boolean;
  };

export function ValidationReportView({ report, name, short, goTo, onShow }: ReportProps) {
  const startsAt = useDatacenter(({ datacenter }) => datacenter?.startsAt);
  const clock = useTimeText();
  const headings = useId();
  const found = report.tests.filter(({ findings }) => findings.length > 0);
  const shown = sectionsOf(short ? found : report.tests);
  const headingOf = (category: string): string => `${headings}${category}`;
  const columns: TableColumn<ValidationSection>[] = [
    {
      title: 'Name',
      cell: ({ category }) =>
        shown.some((section) => section.category === category) ? (
          // Focusing the heading scrolls it into view, and the next Tab continues from there.
          <LinkButton onClick={() => document.getElementById(headingOf(category))?.focus()}>
            {category}
          </LinkButton>
        ) : (
          category
        ),
    },
    { title: 'Result', cell: ({ result }) => <TestResult result={result} /> },
    { title: 'Tests', cell: countsText },
  ];
  return (
    <article className="validation ui-printed" aria-label={`Validation report of ${name}`}>
      <header className="validation-head">
        <h3>
          <Explained word="validation">Failover Cluster Validation Report</Explained>: {name}
        </h3>
        <p role="status" className={`validation-verdict ui-status-${STATUSES[report.result]}`}>
          <TestResult result={report.result} />
          <span>{validationSummaryText(report)}</span>
        </p>
        <p className="ui-muted">
          Tested on {startsAt && dateText(startsAt, report.at)} {clock(report.at)}: {countsText(report)}.
          Validation does not change anything in the datacenter.
        </p>
      </header>
      <PlainTable
        title="Results by category"
        rows={sectionsOf(report.tests)}
        columns={columns}
        rowId={({ category }) => category}
      />
      {shown.length === 0 && <p>There are no findings.</p>}
      {shown.map(({ category, tests }) => (
        <section key={category} aria-labelledby={headingOf(category)}>
          <h4 id={headingOf(category)} tabIndex={-1}>
            {category}
          </h4>
          <Tests tests={tests} cluster={report.cluster} goTo={goTo} onShow={onShow} />
        </section>
      ))}
    </article>
  );
}
