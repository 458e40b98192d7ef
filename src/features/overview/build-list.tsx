/** The steps that are left until bare hosts are a cluster. */
import type { ActionName } from '../../domain/actions.ts';
import { jobLabel } from '../../domain/actions/job-labels.ts';
import { buildStepsOf } from '../../explain/advice/build-steps.ts';
import { useTables } from '../../store/use-tables.ts';
import { useReadOnly } from '../../store/rows.ts';
import { Icon } from '../../ui/controls/icons.tsx';
import { Section } from './section.tsx';
import './build-list.css';

export function BuildList({ onCommand }: { onCommand: (name: ActionName, on: string | null) => void }) {
  const tables = useTables();
  const steps = buildStepsOf(tables);
  const readOnly = useReadOnly();
  // The job may finish the next step itself, and a machine that is being created is no role yet.
  const job = [...tables.jobs.values()].find(
    ({ state, kind }) => state === 'running' && (kind === 'createCluster' || kind === 'createVm'),
  );
  const current = steps.find(({ next }) => next);
  if (!current?.next) return null;
  const { action, on } = current.next;
  return (
    <Section title="Build the cluster">
      <button
        type="button"
        className="overview-step"
        disabled={readOnly !== undefined || job !== undefined}
        title={readOnly}
        onClick={() => onCommand(action, on?.id ?? null)}
      >
        <b>
          {job ? `Creating the ${job.kind === 'createVm' ? 'machine' : 'cluster'}` : `${jobLabel(action)}…`}
        </b>{' '}
        {on && !job && <small>{on.name}</small>}
      </button>
      <ol className="build-list">
        {steps.map((step) => (
          <li key={step.label} aria-current={step === current ? 'step' : undefined}>
            {step.label} {!step.next && <Icon name="check" size={12} title="done" />}
          </li>
        ))}
      </ol>
    </Section>
  );
}
