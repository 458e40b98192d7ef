/** The one button that leads on from a lesson, a debrief or the practice. */
import { itemKeyOf } from '../model/item.ts';
import { useProgress } from '../views/progress-store.ts';
import { nextOf, learnStepsOf } from '../views/topics/steps.ts';
import type { OpenedDialog } from './learn-dialog.ts';
import { useAgenda } from './agenda/agenda-store.ts';
import { itemsWith } from './agenda/offers.ts';
import { useOwnDrills } from './trainer/use-own-drills.ts';

/**
 * Names the next step of the path or the agenda, and starts it. `current` is the id of the open lesson or drill. If
 * that is still the next step, or none is left, the button opens Learn.
 */
export const useNextStep = (onOpen: (dialog: OpenedDialog) => void, current?: string) => {
  const { progress } = useProgress();
  const agenda = useAgenda();
  const { data: own } = useOwnDrills(Boolean(agenda));
  const steps = learnStepsOf(itemsWith(own), progress, agenda);
  // An agenda keeps its trainer's order. It may contain the user's own drills, so its next step is unknown until they are
  // read.
  const next = (agenda ? own && nextOf(steps) : nextOf(steps, current))?.item;
  return next && itemKeyOf(next) !== current
    ? { label: `Next: ${next.title}`, run: () => onOpen({ kind: 'learn', asked: itemKeyOf(next) }) }
    : { label: 'Continue in Learn', run: () => onOpen({ kind: 'learn' }) };
};
