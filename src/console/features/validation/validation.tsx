/** "Validate This Cluster": the report of the validation wizard, with best practices added. */
import { useEffect, useState } from 'react';
import { useValidation } from '../../api-hooks/one-time-answers.ts';
import type { ClusterId } from '../../../simulation/domain/ids.ts';
import { useAll, useNameOf } from '../../store/hooks.tsx';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { ToolButton } from '../../ui/controls/tool-button.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { ValidationReportView } from './report.tsx';
import type { ShowPracticeProps } from './tests.tsx';
import '../../ui/print.css';
import './validation.css';

type Links = Pick<ViewProps, 'goTo'> & ShowPracticeProps;

const useValidated = (id: ClusterId) => {
  const { data, error, refetch } = useValidation(id);
  return { name: useNameOf()(id), report: data, error, refetch };
};

type ValidatedProps = Links & { validated: ReturnType<typeof useValidated>; short: boolean };

function Validated({ validated: { name, report, error, refetch }, ...props }: ValidatedProps) {
  if (error)
    return (
      <EmptyState
        title={`${name} could not be validated`}
        icon="warning"
        action={{ label: `Validate ${name} again`, run: () => void refetch() }}
      >
        {error.detail} {error.next}
      </EmptyState>
    );
  if (!report) return <EmptyState icon="cluster" title={`Validating ${name}…`} />;
  return <ValidationReportView report={report} name={name} {...props} />;
}

function OnlyFindings({ short, onChange }: { short: boolean; onChange: (short: boolean) => void }) {
  return (
    <label className="validation-option">
      <input type="checkbox" checked={short} onChange={() => onChange(!short)} />
      Show only findings
    </label>
  );
}

type TabProps = Links & Pick<ViewProps, 'tab' | 'onTab'> & { cluster: ClusterId; onReport: () => void };

/** The Validation tab in the details of a cluster. */
export function ValidationTab({ cluster, tab, onTab, onReport, ...links }: TabProps) {
  const validated = useValidated(cluster);
  const short = tab === 'findings';
  const again = () => void validated.refetch();
  return (
    <>
      <div className="validation-tools">
        <OnlyFindings short={short} onChange={(only) => onTab(only ? 'findings' : 'validation')} />
        <ToolButton action={{ id: 'again', label: 'Validate again', icon: 'refresh', run: again }} />
        <ToolButton action={{ id: 'report', label: 'Report…', icon: 'print', run: onReport }} />
      </div>
      <Validated validated={validated} short={short} {...links} />
    </>
  );
}

type SectionProps = Links & { onReady?: (isReady: boolean) => void; isShort?: boolean };

/** The Validation section of the Report, with every cluster. */
export function ValidationSection({ onReady, isShort = false, ...links }: SectionProps) {
  const clusters = useAll('clusters');
  const [short, setShort] = useState(isShort);
  const [done, setDone] = useState<readonly ClusterId[]>([]);
  const isReady = clusters.length > 0 && clusters.every(({ id }) => done.includes(id));
  useEffect(() => onReady?.(isReady), [onReady, isReady]);
  if (clusters.length === 0) return <EmptyState icon="cluster" title="No cluster to validate" />;
  return (
    <>
      <OnlyFindings short={short} onChange={setShort} />
      {clusters.map(({ id }) => (
        <OfCluster key={id} id={id} short={short} setDone={setDone} {...links} />
      ))}
    </>
  );
}

type OfClusterProps = Links & {
  id: ClusterId;
  short: boolean;
  setDone: (change: (done: readonly ClusterId[]) => readonly ClusterId[]) => void;
};

function OfCluster({ id, setDone, ...props }: OfClusterProps) {
  const validated = useValidated(id);
  const isDone = validated.report !== undefined;
  useEffect(() => {
    if (isDone) setDone((done) => [...done, id]);
  }, [isDone, id, setDone]);
  return <Validated validated={validated} {...props} />;
}
