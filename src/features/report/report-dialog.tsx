/** Report: choose a period, and get one page to print or send. */
import { Button } from '../../ui/button.tsx';
import { CopyButton } from '../../ui/copy-button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { EmptyState } from '../../ui/empty-state.tsx';
import { ProgressBar } from '../../ui/progress-bar.tsx';
import { PeriodFields } from './period-fields.tsx';
import { csvOf, markdownOf } from './report-files.ts';
import { reportText } from './report-text.ts';
import { Sheet } from './sheet.tsx';
import { usePeriod } from './use-period.ts';
import { useReport, type ReportTools } from './use-report.ts';
import './report.css';

const MACHINES_ON_ONE_PAGE = 16;

/** `at`: a time in the incident to begin with; without it, the time that the window shows. */
type ReportDialogProps = { at?: number; tools: ReportTools; onClose: () => void };

export function ReportDialog({ at, tools, onClose }: ReportDialogProps) {
  const { period, fields } = usePeriod(at);
  const { state, draft } = useReport(period, tools);
  const savings = 'value' in state ? state.value : null;
  const page = draft && !('error' in state) ? { ...draft, text: reportText(draft.report, savings) } : null;
  const whole = savings && page;
  const link = typeof page?.link === 'string' ? page.link : '';
  const save = (extension: string, type: string, content: string) =>
    tools.download(`${page?.report.name} report`, new Blob([content], { type }), extension);
  return (
    <Dialog
      title="Report"
      open
      wide
      onClose={onClose}
      buttons={
        <>
          <CopyButton text={link} disabled={link === ''}>
            Copy replay link
          </CopyButton>
          <span className="report-gap" />
          <Button onClick={onClose}>Close</Button>
          <Button disabled={!page} onClick={() => page && save('csv', 'text/csv', csvOf(page.report))}>
            Save as CSV
          </Button>
          <Button
            disabled={!whole}
            onClick={() => whole && save('md', 'text/markdown', markdownOf(whole.text, whole.link))}
          >
            Save as Markdown
          </Button>
          <Button look="primary" disabled={!whole} onClick={() => print()}>
            Print report
          </Button>
        </>
      }
    >
      <PeriodFields {...fields} />
      <div className="report-page">
        {page && <Sheet {...page} isOnePage={page.report.machines.length <= MACHINES_ON_ONE_PAGE} />}
        {'error' in state ? (
          <div role="alert">
            <EmptyState
              icon="error"
              title="The report could not be created"
              action={{ label: 'Try again', run: state.retry }}
            >
              {state.error.message}
            </EmptyState>
          </div>
        ) : (
          !page &&
          !fields.problem && (
            <EmptyState icon="clock" title="Creating the report…">
              <ProgressBar fraction={'progress' in state ? state.progress : 0} label="Report progress" />
            </EmptyState>
          )
        )}
      </div>
      <p role="status" className="ui-visually-hidden">
        {whole && 'The report is ready.'}
      </p>
    </Dialog>
  );
}
