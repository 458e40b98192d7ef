/** The validation report in the Create Cluster dialog: its result and findings, and all tests on demand. */
import type { ClusterProposal } from '../../../../simulation/domain/clusters/cluster-proposal.ts';
import {
  byResult,
  type ValidationResult,
  type ValidationTest,
} from '../../../../simulation/domain/validation.ts';
import {
  countsText,
  scopeText,
  validationSummaryText,
} from '../../../../simulation/domain/validation/report-text.ts';
import { StatusBadge, type Status } from '../../../ui/controls/status-badge.tsx';

const RESULT_STATUSES: Record<ValidationResult, Status> = {
  Failed: 'error',
  Warning: 'warning',
  Success: 'good',
  'Not applicable': 'idle',
};

function Tests({ tests }: { tests: readonly ValidationTest[] }) {
  return (
    <ul className="hosts-findings">
      {tests.map(({ name, result, says, findings, ...scope }) => (
        <li key={name}>
          <StatusBadge status={RESULT_STATUSES[result]} text={result} />
          <span>
            <strong>{name}</strong> <span className="ui-muted">({scopeText(scope)})</span>
          </span>
          {says !== null && <p className="ui-muted">{says}</p>}
          {findings.map(({ text, next }) => (
            <p key={text}>
              {text} <span className="ui-muted">{next}</span>
            </p>
          ))}
        </li>
      ))}
    </ul>
  );
}

export function DraftValidation({ report }: { report: ClusterProposal['validation'] }) {
  const tests = report.tests.toSorted(byResult);
  const isFinding = ({ result }: ValidationTest) => result === 'Failed' || result === 'Warning';
  return (
    <>
      <div role="status">
        <p>
          <StatusBadge status={RESULT_STATUSES[report.result]} text={report.result} />{' '}
          <span className="ui-muted">({countsText(report)})</span>
        </p>
        <p>{validationSummaryText(report)}</p>
      </div>
      {tests.some(isFinding) && <Tests tests={tests.filter(isFinding)} />}
      <details>
        <summary>Show the other tests</summary>
        <Tests tests={tests.filter((test) => !isFinding(test))} />
      </details>
    </>
  );
}
