/** The report as a page, on the screen and on paper. */
import type { NoLink } from '../../domain/outages/report.ts';
import { formatQuantity } from '../../format/format.ts';
import { LINK_LABEL, NO_LINK, type ReportText, type Table } from './report-text.ts';
import { scaleDown, useOnePage } from './use-one-page.ts';
import '../../ui/print.css';

const MOST_ROWS = 500;

type SheetProps = { text: ReportText; link: string | NoLink | null; isOnePage: boolean };

export function Sheet({ text, link, isOnePage }: SheetProps) {
  return (
    <article
      ref={useOnePage(isOnePage ? scaleDown : null)}
      className="report-sheet ui-printed"
      aria-label="Incident report"
    >
      <h3>{text.title}</h3>
      <p className="ui-muted">{text.period}</p>
      <p className="report-summary">{text.summary}</p>
      {text.sections.map(({ title, table, items = [], note }) => (
        <section key={title}>
          <h4>{title}</h4>
          {table && <Rows title={title} {...table} />}
          {items.length > 0 && (
            <ul>
              {items.map((item) => (
                <li key={item}>{item}</li>
              ))}
            </ul>
          )}
          {note && <p className="ui-muted">{note}</p>}
        </section>
      ))}
      {link !== null && (
        <p className="report-link">
          {typeof link === 'object' ? NO_LINK[link.because] : <a href={link}>{LINK_LABEL}</a>}
        </p>
      )}
    </article>
  );
}

function Rows({ title, columns, rows }: Table & { title: string }) {
  return (
    <>
      <table aria-label={title}>
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, MOST_ROWS).map(([first, ...cells], place) => (
            <tr key={place}>
              <th scope="row">
                <span>{first}</span>
              </th>
              {cells.map((cell, column) => (
                <td key={column}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > MOST_ROWS && (
        <p className="ui-muted">
          The Markdown and CSV files have {formatQuantity(rows.length - MOST_ROWS, 'more row')}.
        </p>
      )}
    </>
  );
}
