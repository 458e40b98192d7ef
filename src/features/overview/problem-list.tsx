import { useRef, useState } from 'react';
import { actionsOf } from '../../explain/remedy.ts';
import type { Remedy, Trouble } from '../../explain/trouble.ts';
import { troubles } from '../../explain/troubles.ts';
import type { Severity } from '../../domain/diagnosis/warning-text.ts';
import type { HostId } from '../../domain/ids.ts';
import { orderInTurn } from '../../client/in-turn.ts';
import { useOrder } from '../../client/order.tsx';
import { useClockText } from '../../store/clock.ts';
import { useAll, useDatacenter, useStore } from '../../store/hooks.tsx';
import { useDerived } from '../../store/rows.ts';
import { Bar } from '../../ui/bar.tsx';
import { Button } from '../../ui/button.tsx';
import { formatQuantity } from '../../format/format.ts';
import { LinkButton } from '../../ui/link-button.tsx';
import { StatusShape, type Status } from '../../ui/status-badge.tsx';
import type { ViewProps } from '../../ui/view-props.ts';
import { progressOf } from './problem-progress.ts';
import { placeOfProblem, remedyLabel } from './remedies.ts';
import { Section } from './section.tsx';

/** More would push everything else out of sight. */
const MOST = 8;

const SHAPES: Record<Severity, { status: Status; title: string }> = {
  serious: { status: 'error', title: 'Critical' },
  warning: { status: 'warning', title: 'Warning' },
  note: { status: 'info', title: 'Information' },
};

type ProblemListProps = Pick<ViewProps, 'goTo'> & {
  onFaults: () => void;
  onResume: (host: HostId) => void;
  readOnly: string | undefined;
};

export function ProblemList({ goTo, onFaults, onResume, readOnly }: ProblemListProps) {
  const faults = useAll('faults').length;
  const all = useDerived(troubles);
  const order = useOrder();
  const heading = useRef<HTMLHeadingElement>(null);
  const [showsAll, showAll] = useState(false);
  const store = useStore();
  const repair = async (remedy: Remedy) => {
    // The button goes with its problem, and would take the focus along.
    heading.current?.focus();
    if (remedy.name === 'resumeNode') return onResume(remedy.args.host);
    await orderInTurn(order, actionsOf(remedy, store.getState().tables));
  };
  return (
    <Section
      ref={heading}
      title="Current problems"
      link={faults > 0 && { label: formatQuantity(faults, 'active fault'), run: onFaults }}
    >
      {all.length === 0 && <p className="ui-muted">None</p>}
      <ul>
        {(showsAll ? all : all.slice(0, MOST)).map((trouble) => (
          <ProblemLine
            key={trouble.id}
            trouble={trouble}
            goTo={goTo}
            onRepair={(remedy) => void repair(remedy)}
            readOnly={readOnly}
          />
        ))}
      </ul>
      {all.length > MOST && (
        <p className="overview-row">
          <LinkButton onClick={() => showAll(!showsAll)}>
            {showsAll ? 'Show fewer problems' : `Show all ${all.length} problems`}
          </LinkButton>
        </p>
      )}
    </Section>
  );
}

type ProblemLineProps = Omit<ProblemListProps, 'onFaults' | 'onResume'> & {
  trouble: Trouble;
  onRepair: (remedy: Remedy) => void;
};

function ProblemLine({ trouble, goTo, onRepair, readOnly }: ProblemLineProps) {
  const clock = useClockText();
  const state = useDatacenter((all) => all);
  const progress = progressOf(trouble, state);
  const { name, text, severity, since, reason, remedy } = trouble;
  const link = <LinkButton onClick={() => goTo(...placeOfProblem(trouble, state.veiled))}>{name}</LinkButton>;
  if (progress)
    return (
      <li className="overview-row">
        <StatusShape status="busy" title="Recovering" />
        <span className="overview-text">
          {link} {progress.text}
        </span>
        <Bar tone="busy" fraction={progress.fraction} label={`Recovery of ${name}`} />
        <span className="overview-left ui-quiet">{progress.left}</span>
      </li>
    );
  const label = remedy && remedyLabel(remedy, state.tables);
  return (
    <li className="overview-row">
      <StatusShape {...SHAPES[severity]} />
      <span className="overview-text">
        {link} {text}{' '}
        {since !== null && (
          <time className="overview-since ui-quiet" title={`Since ${clock(since)}`}>
            ({clock(since)})
          </time>
        )}
        {reason && <span className="overview-reason">{reason}</span>}
      </span>
      {remedy && (
        <Button
          disabled={readOnly !== undefined}
          aria-label={`${label}: ${name}`}
          onClick={() => onRepair(remedy)}
        >
          {label}
        </Button>
      )}
    </li>
  );
}
