/** The preparations for an upgrade: first those that are missing, then, folded, those that are met. */
import type { Preparation } from '../../simulation/domain/hosts/preparations.ts';
import { formatQuantity } from '../../lib/format/format.ts';
import { StatusShape } from '../ui/controls/status-badge.tsx';
import './forecast-warnings.css';

function Row({ text, problem, isRequired }: Preparation) {
  const severity = isRequired ? 'serious' : 'warning';
  return (
    <li data-severity={problem && severity}>
      {problem === null && <StatusShape status="good" title="Met" />}
      {problem !== null && (
        <StatusShape status={isRequired ? 'error' : 'warning'} title={isRequired ? 'Required' : 'Warning'} />
      )}
      <span>{problem ?? text}</span>
    </li>
  );
}

const rowsOf = (preparations: readonly Preparation[]) => (
  <ul>
    {preparations.map((it) => (
      <Row key={it.kind} {...it} />
    ))}
  </ul>
);

/** `refused` is the reason that the dialog already shows for its refusal, which is not repeated. */
export function UpgradePreparations({
  of,
  refused,
}: {
  of: readonly Preparation[];
  refused: string | undefined;
}) {
  if (of.length === 0) return null;
  const met = of.filter(({ problem }) => problem === null);
  const missing = of.filter(({ problem }) => problem !== null && !(refused && problem.startsWith(refused)));
  return (
    <div className="forecast-warnings" role="group" aria-label="Preparations">
      {missing.length > 0 && rowsOf(missing)}
      {met.length > 0 && (
        <details>
          <summary>
            {met.length} of {formatQuantity(of.length, 'preparation')} met
          </summary>
          {rowsOf(met)}
        </details>
      )}
    </div>
  );
}
