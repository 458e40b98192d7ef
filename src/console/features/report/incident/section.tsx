/** The Incident section of the Report: one page about the whole history. */
import { useState } from 'react';
import { ProofProgress } from '../../../components/proof-progress.tsx';
import { useDatacenter } from '../../../store/hooks.tsx';
import { EmptyState } from '../../../ui/controls/empty-state.tsx';
import { ProgressBar } from '../../../ui/controls/progress-bar.tsx';
import { IncidentSheet } from './sheet.tsx';
import { useReport, type ReportTools } from './use-report.ts';

/** Nothing is calculated unless `isWanted`. */
export const useIncidentSection = (isWanted: boolean, tools: ReportTools) => {
  const { state, page: whole, testing } = useReport(isWanted, tools);
  // With private data the link is opt-in: a reader cannot see what it contains, and the browser's Print would keep it in
  // a PDF.
  const isReal = useDatacenter(({ isPrivate }) => isPrivate);
  const [wantsLink, setWantsLink] = useState(false);
  const page = whole && { ...whole, link: isReal && !wantsLink ? null : whole.link };
  const link = typeof whole?.link === 'string' ? whole.link : '';
  return { state, page, testing, link, isReal, wantsLink, setWantsLink };
};

export function IncidentSection(props: ReturnType<typeof useIncidentSection>) {
  const { state, page, testing, isReal, wantsLink, setWantsLink } = props;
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
      <ProofProgress {...testing} />
      <div className="report-page">
        {page && <IncidentSheet {...page} />}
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
