/** Says in a debrief whether its score counts for the agenda, and where it is kept. */
import type { ShownDrill } from '../../../simulation/domain/exercise/exercise.ts';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';
import { PlatformNote } from '../../scorm/platform-note.tsx';
import { isOnPlatform } from './agenda-database.ts';
import { chosenAgenda, isBegunHere, useAgendas } from './agenda-store.ts';

export function StorageProblem() {
  const isStored = useAgendas((state) => state.isStored || !chosenAgenda(state));
  return (
    !isStored && (
      <FormProblem>
        This browser could not store your attempts. Save the file with your result before you close this page.
      </FormProblem>
    )
  );
}

export function ResultNote({ drill: { id, identity, turn } }: { drill: ShownDrill }) {
  const item = id ?? identity;
  const isListed = useAgendas((state) => chosenAgenda(state)?.items.includes(item));
  const isOwn = useAgendas((state) => isBegunHere(state, { item, turn }));
  if (isListed === false) return null;
  if (isListed && !isOwn)
    return (
      <p role="status">
        {isOnPlatform()
          ? 'This drill was begun in an earlier session, and adds nothing to your grade.'
          : 'This drill was not begun on your agenda, and adds nothing to it.'}{' '}
        For a score that counts, choose Start again.
      </p>
    );
  return (
    <>
      <PlatformNote />
      <StorageProblem />
    </>
  );
}
