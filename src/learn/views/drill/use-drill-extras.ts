/** Puts the evidence and repairs of the running drill on the objects of the console. */
import { useMemo } from 'react';
import { useExerciseRequest } from '../../../console/api-hooks/exercise.ts';
import { useFilledExtras, type ObjectExtras } from '../../../console/components/picture/object-extras.tsx';
import { allMenus, cardGroupsOn, menusOn, useDrillOffers } from './texts/request-actions.ts';
import { tagOn } from './texts/tags.ts';
import { failoverOn, useRecoverySteps, type RecoveryTools } from './texts/recovery-steps.ts';
import { useRunAction } from '../../../console/api-hooks/run-action.tsx';

export const useDrillExtras = (onOpen: RecoveryTools['onOpen']): void => {
  const steps = useRecoverySteps();
  const run = useRunAction();
  const offers = useDrillOffers();
  const send = useExerciseRequest();
  const extras = useMemo(
    (): ObjectExtras | null =>
      offers && {
        menusOn: (id) => [...failoverOn(steps, { run, onOpen }, id), ...menusOn(offers, id, send)],
        cardGroupsOn: (id) => [...failoverOn(steps, { run, onOpen }, id), ...cardGroupsOn(offers, id, send)],
        all: () => allMenus(offers, send, true),
        tagOn,
      },
    [offers, send, steps, run, onOpen],
  );
  useFilledExtras(extras);
};
