/** The section Incident of the Report: a period, and one page about it. */
import { useState } from 'react';
import { useDatacenter } from '../../store/hooks.tsx';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { ProgressBar } from '../../ui/controls/progress-bar.tsx';
import { PeriodFields } from './period-fields.tsx';
import { reportText } from './report-text.ts';
import { Sheet } from './sheet.tsx';
import { usePeriod } from './use-period.ts';
import { useReport, type ReportTools } from './use-report.ts';

const MACHINES_ON_ONE_PAGE = 16;

/** `whole` is the page once its changes have been tested. Nothing is calculated while the section is not wanted. */
export const useIncidentSection = (isWanted: boolean, at: number | undefined, tools: ReportTools) => {
  const { period, incident, fields } = usePeriod(at);
  const { state, draft } = useReport(isWanted ? period : null, incident, tools);
  const savings = 'value' in state ? state.value : null;
  // A reader cannot see what a link contains, and the browser's own Print would keep it in a PDF.
  const isReal = useDatacenter(({ datacenter }) => datacenter?.realNames === true);
  const [wantsLink, setWantsLink] = useState(false);
  const page =
    draft && !('error' in state)
      ? { ...draft, text: reportText(draft.report, savings), link: isReal && !wantsLink ? null : draft.link }
      : null;
  const link = page && typeof draft?.link === 'string' ? draft.link : '';
  return { fields, state, page, whole: savings && page, link, isReal, wantsLink, setWantsLink };
};

export function IncidentSection(props: ReturnType<typeof useIncidentSection>) {
  const { fields, state, page, isReal, wantsLink, setWantsLink } = props;
  return (
    <>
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
    </>
  );
}
