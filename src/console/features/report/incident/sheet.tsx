/** The report as a page, on the screen and on paper. */
import { Fragment, type ReactNode } from 'react';
import type { ReportLine, PresentStatus, Report } from '../../../../simulation/domain/outages/report.ts';
import { formatCount } from '../../../../lib/format/format.ts';
import { StatusShape } from '../../../ui/controls/status-badge.tsx';
import { Unbroken } from '../../../ui/controls/unbroken.tsx';
import {
  OutageChartLegend,
  OutageChartMarks,
  OutageChartPicture,
} from '../../../components/outage-chart/outage-chart.tsx';
import { SEVERITY_SHAPES } from '../../../components/severity-shapes.ts';
import {
  rowCauseText,
  rowCellsOf,
  reportClockOf,
  LINK_LABEL,
  NO_LINK,
  otherCauseTexts,
  ROW_COLUMNS,
  shownLinesOf,
  STEPS_TITLE,
  withOtherRows,
} from './text.ts';
import { useOnePage } from '../../../components/paper/use-one-page.ts';
import type { IncidentPage } from './use-report.ts';
import '../../../ui/print.css';
import './sheet.css';

/** The page has room for the longest causes of slowness and of applications only. */
const MAX_OTHER_ROWS = 2;
const MAX_OTHER_CAUSES = 3;

export function IncidentSheet({ report, present, text, link }: IncidentPage) {
  const drawn = { chart: report.outageChart, clock: reportClockOf(report) };
  return (
    <article ref={useOnePage()} className="report-sheet ui-printed" aria-label="Incident report">
      <header>
        <span>
          <b>Incident report</b> {report.name}
        </span>
        <span>{text.period}</span>
      </header>
      <div>
        <h3>{text.headline}</h3>
        <p className="report-status">
          {text.status.map(({ label, value, tone }) => (
            <span key={label}>
              {label}: <b data-tone={tone}>{value}</b>{' '}
            </span>
          ))}
        </p>
      </div>
      <dl className="report-figures">
        {text.figures.map(({ label, value, caption, tone }) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>
              <b data-tone={tone}>{value}</b> {caption}
            </dd>
          </div>
        ))}
      </dl>
      {withOtherRows(report.rows, report).length > 0 && <Outages report={report} />}
      {report.outageChart.marks.length + report.outageChart.lanes.length > 0 && (
        <section>
          <div className="report-over">
            <h4>What happened</h4>
            <OutageChartLegend chart={report.outageChart} />
          </div>
          <OutageChartPicture {...drawn} />
          <OutageChartMarks {...drawn} />
        </section>
      )}
      <Boxes {...present} />
      <footer>
        <span>
          Simulated by Failover Lab.{' '}
          {report.machines.length > 0 && 'The CSV file lists every machine that was down. '}
          {report.rows.some(({ otherCauses }) => otherCauses?.length) && (
            <span className="report-shortened">It also has the other causes. </span>
          )}
          {report.untested && `${report.untested} `}
        </span>
        {typeof link === 'string' ? <a href={link}>{LINK_LABEL}</a> : link && NO_LINK[link.because]}
      </footer>
    </article>
  );
}

function Outages({ report }: { report: Report }) {
  return (
    <table className="report-outages">
      <thead>
        <tr>
          <th scope="col">
            <h4>Outages by cause</h4>
          </th>
          {ROW_COLUMNS.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {withOtherRows(report.rows, report, MAX_OTHER_ROWS).map((row, place) => (
          <Fragment key={place}>
            <tr data-open={row.to === null}>
              <th scope="row">
                <Unbroken>{rowCauseText(row)}</Unbroken>
              </th>
              {rowCellsOf(row, report).map((cell, column) => (
                <td key={column} data-column={ROW_COLUMNS[column]}>
                  {cell}
                </td>
              ))}
            </tr>
            <OtherCauses texts={otherCauseTexts(row)} />
          </Fragment>
        ))}
      </tbody>
    </table>
  );
}

function OtherCauses({ texts }: { texts: readonly string[] }) {
  if (texts.length === 0) return null;
  return (
    <tr className="report-others">
      <td colSpan={ROW_COLUMNS.length + 1}>
        {texts.slice(0, MAX_OTHER_CAUSES).map((text, place) => (
          <p key={place}>
            <Unbroken>{text}</Unbroken>
          </p>
        ))}
        {texts.length > MAX_OTHER_CAUSES && <p>and {formatCount(texts.length - MAX_OTHER_CAUSES)} more</p>}
      </td>
    </tr>
  );
}

function Boxes({ problems, prospect, steps, outlook, hasSummary }: PresentStatus) {
  const hasAdvice = prospect.length + steps.length + outlook.length > 0;
  if (problems.length === 0 && !hasAdvice) return null;
  return (
    <div className="report-boxes">
      {problems.length > 0 && (
        <section className="report-wrong" aria-label="What is wrong now">
          <h4>What is wrong now</h4>
          <Lines lines={problems} markOf={({ severity }) => <StatusShape {...SEVERITY_SHAPES[severity]} />} />
        </section>
      )}
      {hasAdvice && (
        <section className={hasSummary ? 'report-summarized' : undefined} aria-label="What to do">
          <h4>What to do</h4>
          {prospect && (
            <p>
              <Unbroken>{prospect}</Unbroken>
            </p>
          )}
          {steps.length > 0 && <p>{STEPS_TITLE}</p>}
          <Lines lines={steps} markOf={(_, place) => <span className="ui-muted">{place + 1}.</span>} />
          {outlook && (
            <p className="ui-muted">
              <Unbroken>{outlook}</Unbroken>
            </p>
          )}
        </section>
      )}
    </div>
  );
}

type LinesProps<L> = { lines: readonly L[]; markOf: (line: L, place: number) => ReactNode };

function Lines<L extends ReportLine>({ lines, markOf }: LinesProps<L>) {
  const shown = shownLinesOf(lines);
  return (
    <ul>
      {shown.map((line, place) => (
        <li key={place}>
          {markOf(line, place)}
          <span>
            <Unbroken>{line.text}</Unbroken>{' '}
            {line.reason && (
              <span className="report-reason">
                <Unbroken>{line.reason}</Unbroken>
              </span>
            )}
          </span>
        </li>
      ))}
      {lines.length > shown.length && (
        <li className="ui-muted">and {formatCount(lines.length - shown.length)} more</li>
      )}
    </ul>
  );
}
