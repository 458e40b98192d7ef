/** *Keep in the runbook*: the only way in which an exercise changes the open datacenter. */
import { useCallback, useEffect, useState } from 'react';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { useRunAction } from '../../console/api-hooks/run-action.tsx';
import { trackChange, type LazyFiles } from '../../console/datacenters/lazy-files.ts';
import { RUNBOOK_LIMITS } from '../../simulation/domain/failures/runbook.ts';
import { withBlockingStep, withFirstService } from './model/changes.ts';
import type { RoomAnswer, Tabletop } from './model/tabletop.ts';

type Keeps = NonNullable<RoomAnswer['keeps']>;

const isKeptIn = (setup: Scenario, { strike }: Tabletop, keeps: Keeps): boolean =>
  'first' in keeps
    ? setup.services?.at(0)?.name === keeps.first
    : (setup.runbook?.steps ?? []).some(
        ({ text, minutes, failures }) =>
          text === keeps.text && minutes === keeps.minutes && failures.includes(strike.failure),
      );

/** `keep` rejects with a message for the facilitator. `isKept` asks the open datacenter, where Undo may have taken it back. */
export const useKeep = (files: LazyFiles, isAtEnd: boolean) => {
  const runAction = useRunAction();
  const [open, setOpen] = useState<Scenario | null>(null);
  const read = useCallback(() => files().then((opened) => opened.setup()), [files]);
  useEffect(() => {
    // Keeping a decision reports a failure.
    if (isAtEnd) read().then(setOpen, () => {});
  }, [isAtEnd, read]);
  const enter = async ({ name, strike }: Tabletop, keeps: Keeps): Promise<void> => {
    const opened = await files();
    const setup = await opened.setup();
    if (setup.name !== name) throw new Error(`This exercise is about ${name}. Open that datacenter first.`);
    if ('first' in keeps) {
      const edited = withFirstService(setup, keeps.first);
      if (edited.services![0].name !== keeps.first) throw new Error(`${keeps.first} is no longer a service.`);
      await trackChange(opened.designs.saveSetup(edited));
      return;
    }
    const runbook = withBlockingStep(setup.runbook, keeps, strike.failure);
    if (runbook.steps.length > RUNBOOK_LIMITS.steps)
      throw new Error('The runbook is full. Remove a step first.');
    if (!(await runAction('setRunbook', runbook))) throw new Error('The runbook could not be changed.');
  };
  return {
    keep: (tabletop: Tabletop, keeps: Keeps) => enter(tabletop, keeps).then(read).then(setOpen),
    isKept: (tabletop: Tabletop, keeps: Keeps) =>
      open?.name === tabletop.name && isKeptIn(open, tabletop, keeps),
  };
};
