/** The section Incident of the Report: one page about the whole history. */
import { useState } from 'react';
import { useDatacenter } from '../../store/hooks.tsx';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { ProgressBar } from '../../ui/controls/progress-bar.tsx';
import { Sheet } from './sheet.tsx';
import { useReport, type ReportTools } from './use-report.ts';

/** `whole` is the page once its changes have been tested. Nothing is calculated while the section is not wanted. */
export const useIncidentSection = (isWanted: boolean, tools: ReportTools) => {
  const { state, draft } = useReport(isWanted, tools);
  const advice = 'value' in state ? state.value : undefined;
  // A reader cannot see what a link contains, and the browser's own Print would keep it in a PDF.
  const isReal = useDatacenter(({ datacenter }) => datacenter?.realNames === true);
  const [wantsLink, setWantsLink] = useState(false);
  const page =
    draft && !('error' in state)
      ? { ...draft, advice, link: isReal && !wantsLink ? null : draft.link }
      : null;
  const link = page && typeof draft?.link === 'string' ? draft.link : '';
  return { state, page, whole: advice === undefined ? null : page, link, isReal, wantsLink, setWantsLink };
};

export function IncidentSection(props: ReturnType<typeof useIncidentSection>) {
  const { state, page, isReal, wantsLink, setWantsLink } = props;
  return (
    <>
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
        {page && <Sheet {...page} />}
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
          !page && (
            <EmptyState icon="clock" title="Creating the report…">
              <ProgressBar fraction={'progress' in state ? state.progress : 0} label="Report progress" />
            </EmptyState>
          )
        )}
      </div>
    </>
  );
}
