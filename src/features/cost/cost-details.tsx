/** What stands behind the columns: the folds of the page Cost, which the Report prints open. */
import { changeValue } from '../../domain/money/change-value.ts';
import type { PlanText } from '../../domain/money/plan-text.ts';
import type { CostPlan, DesignCosts } from '../../domain/money/plan.ts';
import { sinceEarlierText } from '../../domain/money/side-by-side.ts';
import { trialText } from '../../domain/weak-points/weak-point-text.ts';
import { StatusShape } from '../../ui/controls/status-badge.tsx';
import { DesignTable } from './cost-tables.tsx';
import { useImportedCosts, useLastChange } from './use-datacenter-file.ts';

export type Costed = { plan: CostPlan & PlanText; earlier?: DesignCosts | undefined };

function Sentences({ label, texts }: { label: string; texts: readonly string[] }) {
  return (
    <ul className="cost-reasons" aria-label={label}>
      {texts.map((text) => (
        <li key={text}>{text}</li>
      ))}
    </ul>
  );
}

export function LastChange({ plan, earlier }: Costed) {
  const change = useLastChange();
  if (!earlier || !change) return null;
  const { caveats } = changeValue(earlier, plan, change.changes);
  return (
    <p>
      <b>Changed: {trialText(change)}.</b>{' '}
      {[sinceEarlierText(earlier.designs[0], plan), ...caveats].join(' ')}
    </p>
  );
}

export function AllCosts({ plan, earlier }: Costed) {
  return (
    <>
      <DesignTable plan={plan} earlier={earlier} />
      <Sentences label="Reasons" texts={[plan.breakEven, ...plan.reasons]} />
    </>
  );
}

export function ImportedCosts() {
  const text = useImportedCosts();
  return (
    text !== '' && (
      <p role="note">
        <StatusShape status="warning" title="Warning" /> {text}
      </p>
    )
  );
}

const TERMS =
  'A host is one computer that runs many virtual machines. A single server runs one workload without virtualization. In a cluster, hosts stand in for each other. Downtime is that of the average virtual machine.';

export function Assumptions({ plan }: Costed) {
  return <Sentences label="Assumptions" texts={[TERMS, ...plan.assumptions]} />;
}
