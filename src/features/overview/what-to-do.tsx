/** One cause, one button, and one line on what the button changes. Further problems are folded. */
import { useState } from 'react';
import { formatCount, formatQuantity } from '../../lib/format/format.ts';
import { useDatacenter, useNameOf } from '../../store/hooks.tsx';
import { requestForm } from '../../store/window/requested-form.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { StatusShape } from '../../ui/controls/status-badge.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { SEVERITY_SHAPES } from '../../components/severity-shapes.ts';
import { TRYING } from '../../view-models/problems/plan-offer.ts';
import { failoverLeads, type ReturnedHost } from '../../view-models/problems/to-do.ts';
import { failoversOf } from './failover-button.tsx';
import { PlanDialog } from './plan-dialog.tsx';
import { ProblemList, type Resuming } from './problem-list.tsx';
import { Section } from './section.tsx';
import { StepButton } from './step-button.tsx';
import { useToDo } from './use-to-do.ts';

type WhatToDoProps = Pick<ViewProps, 'goTo'> & Resuming & { onFaults: () => void; isQuiet: boolean };

export function WhatToDo({ goTo, onResume, onFaults, isQuiet }: WhatToDoProps) {
  const { step, cause, line, problems, isPlanPending } = useToDo();
  const [showsAll, setShowsAll] = useState(false);
  const faults = useDatacenter(({ tables }) => tables.faults.size);
  if (!step && problems.length === 0 && line === '') return null;
  // A problem that puts data at risk is never folded.
  const shown = problems.filter((it) => it.id === cause?.id || it.isPinned || it.isGrave);
  const folded = problems.filter((it) => !shown.includes(it));
  // Counts the faults only if each has a row. Otherwise rows of other problems would be mistaken for the faults.
  const isCounted = faults > 0 && problems.filter((it) => it.remedy?.name === 'healFault').length === faults;
  const offered = step?.kind === 'remedy' ? step.problem.id : undefined;
  return (
    <Section
      title={step || isPlanPending ? 'What to do' : 'What is wrong'}
      link={isCounted && { label: formatQuantity(faults, 'active fault'), run: onFaults }}
    >
      {step?.kind === 'bringBack' && <Returned {...step} goTo={goTo} />}
      <ProblemList
        problems={shown}
        hasRemedy={({ id }) => (showsAll || !(step || isPlanPending)) && id !== offered}
        {...{ goTo, onResume }}
      />
      <StepButton {...{ onResume, isQuiet }} />
      <Effect />
      {folded.length > 0 && (
        <button
          type="button"
          className="ui-link overview-fold"
          aria-expanded={showsAll}
          onClick={() => setShowsAll(!showsAll)}
        >
          {formatCount(folded.length)} {shown.length > 0 ? 'more' : 'other'}{' '}
          {folded.length === 1 ? 'problem' : 'problems'}
        </button>
      )}
      {showsAll && (
        <ProblemList problems={folded} hasRemedy={({ id }) => id !== offered} {...{ goTo, onResume }} />
      )}
    </Section>
  );
}

function Returned({ host, name, vms, isEmpty, goTo }: ReturnedHost & Pick<ViewProps, 'goTo'>) {
  return (
    <p className="overview-problem">
      <StatusShape {...SEVERITY_SHAPES.note} />
      <span className="overview-text">
        <LinkButton onClick={() => goTo('hosts', host)}>{name}</LinkButton> is back,{' '}
        {isEmpty ? 'but empty' : `without ${formatCount(vms.length)} of its machines`}
      </span>
    </p>
  );
}

/** The line below the button, with links to the rest of the forecast and to a failover that does not lead. */
function Effect() {
  const { step, line, plan, answer, isPlanPending } = useToDo();
  const [showsPlan, setShowsPlan] = useState(false);
  const isRunning = useDatacenter(({ planned }) => planned.length > 0);
  const nameOf = useNameOf();
  if (answer.error)
    return (
      <p role="alert">
        The plan could not be made. {answer.error.detail}{' '}
        <LinkButton onClick={answer.retry}>Try again</LinkButton>
      </p>
    );
  const hasDetails =
    isRunning || (step?.kind !== 'plan' && plan?.helpsMachines && plan.outlook !== plan.effect);
  const failovers = plan ? failoversOf(plan, nameOf).slice(failoverLeads(plan) ? 1 : 0) : [];
  return (
    <div className="overview-reason" aria-busy={isPlanPending || answer.isOutdated}>
      <p>
        {isPlanPending && !step ? TRYING : line}{' '}
        {hasDetails && <LinkButton onClick={() => setShowsPlan(true)}>Details…</LinkButton>}
      </p>
      {failovers.map(({ label, form }) => (
        <p key={label}>
          <LinkButton onClick={() => requestForm(form)}>{label}</LinkButton>
        </p>
      ))}
      {showsPlan && <PlanDialog onClose={() => setShowsPlan(false)} />}
    </div>
  );
}
