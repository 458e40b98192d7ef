/** Changes the user's own steps, owners and phone numbers. */
import { useRef } from 'react';
import { useRunAction } from '../../../console/api-hooks/run-action.tsx';
import { EMPTY_RUNBOOK, type OwnRunbook } from '../../../simulation/domain/runbook/runbook.ts';
import type { ContinuitySource } from './use-continuity.ts';

/** Resolves to whether the change was accepted. */
export type EditRunbook = (change: (runbook: OwnRunbook) => OwnRunbook) => Promise<boolean>;

/** The action replaces the whole runbook. So edits wait for each other, and each begins from what the worker has. */
export const useRunbookEdits = ({ readSetup }: ContinuitySource): EditRunbook => {
  const runAction = useRunAction();
  const last = useRef(Promise.resolve(true));
  return (change) => {
    last.current = last.current
      .then(readSetup)
      .then(({ runbook = EMPTY_RUNBOOK }) => runAction('setRunbook', change(runbook)))
      .catch(() => false);
    return last.current;
  };
};
