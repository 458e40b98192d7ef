/** The report as a page, on the screen and on paper. */
import { momentText } from '../../store/clock.ts';
import { Icon } from '../../ui/controls/icons.tsx';
import { Unbroken } from '../../ui/controls/unbroken.tsx';
import { ChronicleKey, ChronicleMarks, ChroniclePicture } from '../../widgets/chronicle/chronicle.tsx';
import type { Page } from './report-parcels.ts';
import { adviceDetail, adviceRows, LINK_LABEL, NO_LINK } from './report-text.ts';
import { useOnePage } from './use-one-page.ts';
import '../../ui/print.css';
import { withinLimit } from './word-limit.ts';
import type { Remark } from '../../domain/outages/report.ts';

export function Sheet(page: Page) {
  const { report, text, link } = page;
  const { lead, rows, unprotected, marks, advice } = withinLimit(page);
  const drawn = {
    chronicle: { ...report.chronicle, marks },
    clock: (at: number) => momentText(report.startsAt, at, 0),
  };
  return (
    <article ref={useOnePage()} className="report-sheet ui-printed" aria-label="Incident report">
      <header>
        <span>
          <b>Incident report</b> {report.name}
        </span>
        <span>{text.period}</span>
      </header>
      <div>
        <h3>
          <Unbroken>{text.headline}</Unbroken>
        </h3>
        <p className="report-lead">
          <Unbroken>{lead}</Unbroken>
        </p>
      </div>
      <dl className="report-figures">
        {text.figures.map(({ label, value, caption, isBad }) => (
          <div key={label} data-bad={isBad}>
            <dt>{label}</dt>
            <dd>
              <b>{value}</b> {caption}
            </dd>
          </div>
        ))}
      </dl>
      {rows.length > 0 && (
        <dl className="report-rows">
          {rows.map((row) => (
            <div key={row.label}>
              <dt>{row.label}</dt>
              <dd>
                <Unbroken>{row.text}</Unbroken>
              </dd>
            </div>
          ))}
        </dl>
      )}
      {report.chronicle.marks.length + report.chronicle.lanes.length > 0 && (
        <section>
          <div className="report-over">
            <h4>What happened</h4>
            <ChronicleKey chronicle={report.chronicle} />
          </div>
          <ChroniclePicture {...drawn} />
          <ChronicleMarks
            {...drawn}

            isPlain={!text.headline.includes(report.harms.at(0)?.cause ?? '')}
          />
        </section>
      )}
      <Lessons report={report} advice={advice} unprotected={unprotected} />
      <footer>
        <span>Simulated by Failover Lab. </span>
        {typeof link === 'string' ? <a href={link}>{LINK_LABEL}</a> : link && NO_LINK[link.because]}
      </footer>
    </article>
  );
}

type LessonsProps = Pick<Page, 'report' | 'advice'> & { unprotected: readonly Remark[] };

function Lessons({ report, advice, unprotected }: LessonsProps) {
  return (
    <div className="report-lessons">
      {unprotected.length > 0 && (
        <section className="report-unprotected">
          <h4>Still unprotected</h4>
          {unprotected.map(({ title, detail }) => (
            <p key={title}>
              <Icon name="warning" />
              <span>
                <b>
                  <Unbroken>{title}</Unbroken>
                </b>{' '}
                <Unbroken>{detail}</Unbroken>
              </span>
            </p>
          ))}
        </section>
      )}
      {advice === undefined && <p className="ui-muted">Testing changes…</p>}
      {advice && (
        <section>
          <h4>What would have helped</h4>
          <p>
            <b>{advice.title}</b> {adviceDetail(advice, report)}
          </p>
          <div className="report-replayed">
            {adviceRows(advice, report).map(({ label, share, text }) => (
              <div key={label}>
                <span className="ui-muted">{label}</span>
                <svg aria-hidden="true" width={`${34 * share}%`} height="13" />
                {text}
              </div>
            ))}
          </div>
        </section>
      )}
    </div>
  );
}
