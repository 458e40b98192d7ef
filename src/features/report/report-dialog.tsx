/** Report: choose a period, and get one page to print or send. */
import { useState } from 'react';
import { useDatacenter } from '../../store/hooks.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { CopyOut } from '../../ui/door/copy-out.tsx';
import { useLetOut } from '../../ui/door/use-let-out.ts';
import { EmptyState } from '../../ui/empty-state.tsx';
import { ProgressBar } from '../../ui/progress-bar.tsx';
import { PeriodFields } from './period-fields.tsx';
import { csvParcel, markdownParcel, neutralReplayLink, printParcel } from './report-parcels.ts';
import { reportText } from './report-text.ts';
import { Sheet } from './sheet.tsx';
import { usePeriod } from './use-period.ts';
import { useReport, type ReportTools } from './use-report.ts';
import './report.css';

const MACHINES_ON_ONE_PAGE = 16;

/** `at`: a time in the incident to begin with; without it, the time that the window shows. */
type ReportDialogProps = { at?: number; tools: ReportTools; onClose: () => void };

export function ReportDialog({ at, tools, onClose }: ReportDialogProps) {
  const { period, incident, fields } = usePeriod(at);
  const { state, draft } = useReport(period, incident, tools);
  const savings = 'value' in state ? state.value : null;
  const letOut = useLetOut();
  // A reader cannot see what a link contains, and the browser's own Print would keep it in a PDF.
  const isReal = useDatacenter(({ datacenter }) => datacenter?.realNames === true);
  const [wantsLink, setWantsLink] = useState(false);
  const page =
    draft && !('error' in state)
      ? { ...draft, text: reportText(draft.report, savings), link: isReal && !wantsLink ? null : draft.link }
      : null;
  const whole = savings && page;
  const link = page && typeof draft?.link === 'string' ? draft.link : '';
  return (
    <Dialog
      title="Report"
      open
      wide
      onClose={onClose}
      buttons={
        <>
          <CopyOut
            kind="replayLink"
            text={link}
            disabled={link === ''}
            neutral={() => neutralReplayLink(page!, tools)}
          >
            Copy replay link
          </CopyOut>
          <span className="report-gap" />
          <Button onClick={onClose}>Close</Button>
          <Button disabled={!page} onClick={() => page && letOut(csvParcel(page))}>
            Save as CSV
          </Button>
          <Button disabled={!whole} onClick={() => whole && letOut(markdownParcel(whole, tools))}>
            Save as Markdown
          </Button>
          <Button look="primary" disabled={!whole} onClick={() => whole && letOut(printParcel(whole, tools))}>
            Print report
          </Button>
        </>
      }
    >
      <PeriodFields {...fields} />
      {isReal && (
        <label className="report-option">
          <input
            type="checkbox"
            checked={wantsLink}
            onChange={({ target }) => setWantsLink(target.checked)}
          />
          Include the replay link. It contains the whole datacenter, not only this incident.
        </label>
      )}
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
