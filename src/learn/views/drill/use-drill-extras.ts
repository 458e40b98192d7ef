/** Puts the evidence and repairs of the running drill on the objects of the console. */
import { useMemo } from 'react';
import { useExerciseRequest } from '../../../console/api-hooks/exercise.ts';
import { useFilledExtras, type ObjectExtras } from '../../../console/components/picture/object-extras.tsx';
import { allMenus, cardGroupsOn, menusOn, useDrillOffers } from './texts/request-actions.ts';
import { tagOn } from './texts/tags.ts';

export const useDrillExtras = (): void => {
  const offers = useDrillOffers();
  const send = useExerciseRequest();
  const extras = useMemo(
    (): ObjectExtras | null =>
      offers && {
        menusOn: (id) => menusOn(offers, id, send),
        cardGroupsOn: (id) => cardGroupsOn(offers, id, send),
        all: () => allMenus(offers, send, true),
        tagOn,
      },
    [offers, send],
  );
  useFilledExtras(extras);
};
