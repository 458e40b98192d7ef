/** Holds back an action of a running drill until the learner has read the rule that it concerns. */
import { useEffect } from 'react';
import { createStore, useStore } from 'zustand';
import { useExerciseRequest } from '../../../../console/api-hooks/exercise.ts';
import type { ActionRequest } from '../../../../console/api-hooks/client.tsx';
import { ApiProblem } from '../../../../api/client/problem.ts';
import { formatDuration } from '../../../../lib/format/format.ts';
import type { DatacenterState } from '../../../../console/store/datacenter-store.ts';
import { Button } from '../../../../console/ui/controls/button.tsx';
import { Dialog } from '../../../../console/ui/layout/dialog.tsx';
import { drillWarningOf, type DrillWarning } from '../texts/warnings.ts';
import { Caution } from './caution.tsx';

type Held = DrillWarning & { resolve: (isConfirmed: boolean) => void };

/** One click can start an action for each selected row. All of them wait for the same dialog. */
const waiting = createStore<{ held: readonly Held[] }>(() => ({ held: [] }));

const DECLINED = new ApiProblem({
  type: '/problems/declined',
  title: 'Nothing was changed',
  status: 409,
  detail: 'The action was not started.',
  field: null,
  next: 'Close this dialog to go back to the drill.',
});

/** Rejects unless the action needs no warning, or the learner confirms it. */
export const guardInDrill = async (
  state: DatacenterState,
  { name, fields }: ActionRequest,
): Promise<void> => {
  const warning = drillWarningOf(state, name, fields);
  if (!warning) return;
  const isConfirmed = await new Promise<boolean>((resolve) =>
    waiting.setState(({ held }) => ({ held: [...held, { ...warning, resolve }] })),
  );
  if (!isConfirmed) throw DECLINED;
};

const answer = (isConfirmed: boolean) => {
  const { held } = waiting.getState();
  waiting.setState({ held: [] });
  for (const { resolve } of held) resolve(isConfirmed);
};

export function Warnings() {
  const { held } = useStore(waiting);
  const request = useExerciseRequest();
  // The drill can end while the dialog is open.
  useEffect(() => () => answer(false), []);
  const evidence = held.find((one) => one.evidence)?.evidence;
  const unique = (key: 'text' | 'rule') => [...new Set(held.map((one) => one[key]))];
  return (
    <Dialog
      open={held.length > 0}
      title={evidence ? 'Get evidence first?' : 'Does the task need this?'}
      topic="Drill"
      description={unique('text').join(' ')}
      onClose={() => answer(false)}
      buttons={
        <>
          <Button onClick={() => answer(false)}>Cancel</Button>
          <Button look={evidence ? 'plain' : 'danger'} onClick={() => answer(true)}>
            Do it anyway
          </Button>
          {evidence?.map(({ body, text, takes, isPending }, index) => (
            <Button
              key={text}
              look={index === 0 ? 'primary' : 'plain'}
              onClick={() => {
                answer(false);
                if (!isPending) void request(body);
              }}
            >
              {isPending ? 'Wait for the answer' : `${text} (${formatDuration(takes)})`}
            </Button>
          ))}
        </>
      }
    >
      {unique('rule').map((rule) => (
        <Caution key={rule} text={rule} />
      ))}
    </Dialog>
  );
}
