/** The one button of the Overview, which takes the next step or opens it. */
import { useState } from 'react';
import { runInSequence } from '../../api/client/action-sequence.ts';
import { usePlanMutation, useSkipTo } from '../../api/client/recovery.ts';
import { useRunAction } from '../../api/client/run-action.tsx';
import { withFlagsInArgs } from '../../domain/outages/plan-flags.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/selectors/rows.ts';
import { requestForm } from '../../store/window/requested-form.ts';
import { Button } from '../../ui/controls/button.tsx';
import type { IconName } from '../../ui/controls/icons.tsx';
import type { ToDoStep } from '../../view-models/problems/to-do.ts';
import { focusSentence } from './overview-band.tsx';
import { PlanDialog } from './plan-dialog.tsx';
import { useRemedy, type Resuming } from './problem-list.tsx';
import { remedyLabel } from './remedies.ts';
import { useToDo } from './use-to-do.ts';

const ICONS: Record<ToDoStep['kind'], IconName> = {
  remedy: 'heal',
  stage: 'heal',
  plan: 'jobs',
  wait: 'step',
  bringBack: 'migrate',
};

const labelOf = (step: ToDoStep, tables: Tables): string => {
  switch (step.kind) {
    case 'remedy':
      return remedyLabel(step.problem.remedy!, tables);
    case 'stage':
      return step.stage.text;
    case 'plan':
      return step.stages.length > 1 ? `Show the ${step.stages.length} steps…` : `${step.stages[0].text}…`;
    case 'wait':
      return 'Skip the wait';
    case 'bringBack':
      return 'Bring machines back…';
  }
};

/** `isQuiet`: another button beside it is blue. */
export function StepButton({ onResume, isQuiet = false }: Resuming & { isQuiet?: boolean }) {
  const { step, isMain, answer } = useToDo();
  const [showsPlan, setShowsPlan] = useState(false);
  const label = useDatacenter(({ tables }) => step && labelOf(step, tables));
  const readOnly = useReadOnly();
  const runAction = useRunAction();
  const applyRemedy = useRemedy(onResume);
  const skipTo = useSkipTo();
  const { mutate: carryOutPlan } = usePlanMutation('carryOutPlan');
  const take = (chosen: ToDoStep) => {
    if (chosen.kind === 'plan') return setShowsPlan(true);
    focusSentence();
    switch (chosen.kind) {
      case 'remedy':
        return applyRemedy(chosen.problem.remedy!);
      case 'stage':
        return chosen.stage.isReady
          ? runInSequence(runAction, chosen.stage.steps.map(withFlagsInArgs))
          : carryOutPlan({ body: { mayRiskData: false } });
      case 'wait':
        return skipTo(chosen.until);
      case 'bringBack':
        return requestForm({ command: 'migrate', vms: chosen.vms, to: chosen.host });
    }
  };
  return (
    <>
      {step && (
        <Button
          look={isMain && !isQuiet ? 'primary' : 'plain'}
          icon={ICONS[step.kind]}
          disabled={(readOnly !== undefined && step.kind !== 'plan') || answer.isOutdated}
          title={readOnly}
          aria-label={step.kind === 'remedy' ? `${label}: ${step.problem.name}` : undefined}
          data-next-step
          // Ignores the second click of a double-click, which would take the step after this one.
          onClick={({ detail }) => detail < 2 && void take(step)}
        >
          {label}
        </Button>
      )}
      {showsPlan && <PlanDialog onClose={() => setShowsPlan(false)} />}
    </>
  );
}
