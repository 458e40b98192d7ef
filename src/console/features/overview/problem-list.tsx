import { remedyActionsOf } from '../../view-models/problems/remedy.ts';
import type { ProblemRemedy, DatacenterProblem } from '../../view-models/problems/problem.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import { runInSequence } from '../../api-hooks/action-sequence.ts';
import { useRunAction } from '../../api-hooks/run-action.tsx';
import { useClockText } from '../../store/clock.ts';
import { useDatacenter, useStore } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/selectors/rows.ts';
import { Button } from '../../ui/controls/button.tsx';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { StatusShape } from '../../ui/controls/status-badge.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { SEVERITY_SHAPES } from '../../components/severity-shapes.ts';
import { focusSentence } from './overview-band.tsx';
import { routeOfProblem, remedyLabel } from './remedies.ts';
import { requestForm } from '../../store/window/requested-form.ts';

export type Resuming = { onResume: (host: HostId) => void };
type ListProps = Pick<ViewProps, 'goTo'> & Resuming & { hasRemedies: boolean };

export function ProblemList({ problems, ...props }: ListProps & { problems: readonly DatacenterProblem[] }) {
  return (
    problems.length > 0 && (
      <ul>
        {problems.map((trouble) => (
          <ProblemLine key={trouble.id} trouble={trouble} {...props} />
        ))}
      </ul>
    )
  );
}

function ProblemLine({ trouble, goTo, hasRemedies, onResume }: ListProps & { trouble: DatacenterProblem }) {
  const clock = useClockText();
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const { name, text, severity, since, reason } = trouble;
  return (
    <li className="overview-problem">
      <StatusShape {...SEVERITY_SHAPES[severity]} />
      <span className="overview-text" title={since === null ? undefined : `Since ${clock(since)}`}>
        <LinkButton onClick={() => goTo(...routeOfProblem(trouble, isRedacted))}>{name}</LinkButton> {text}
        {reason && <span className="overview-reason">{reason}</span>}
      </span>
      {hasRemedies && <RemedyButton trouble={trouble} onResume={onResume} />}
    </li>
  );
}

/** Returns a function that applies a remedy, or opens its dialog. */
const useRemedy = (onResume: Resuming['onResume']) => {
  const runAction = useRunAction();
  const store = useStore();
  return async (remedy: ProblemRemedy): Promise<void> => {
    if (remedy.name === 'resumeNode') return onResume(remedy.args.host);
    if (remedy.name === 'resyncReplication')
      return requestForm({ command: remedy.name, on: remedy.args.array });
    await runInSequence(runAction, remedyActionsOf(remedy, store.getState().tables));
  };
};

function RemedyButton({ trouble: { name, remedy }, onResume }: Resuming & { trouble: DatacenterProblem }) {
  const applyRemedy = useRemedy(onResume);
  const readOnly = useReadOnly();
  const label = useDatacenter(({ tables }) => remedy && remedyLabel(remedy, tables));
  return (
    remedy && (
      <Button
        disabled={readOnly !== undefined}
        title={readOnly}
        aria-label={`${label}: ${name}`}
        // Ignores the second click of a double-click, because the next row moves up between the two clicks.
        onClick={({ detail }) => {
          if (detail > 1) return;
          focusSentence();
          void applyRemedy(remedy);
        }}
      >
        {label}
      </Button>
    )
  );
}
