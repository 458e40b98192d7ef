/** Says in a debrief whether its score counts for the agenda, and where it is kept. */
import { useSyncExternalStore } from 'react';
import type { HeldWrites } from '../../../lib/browser/held-writes.ts';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import type { ShownDrill } from '../../../simulation/domain/exercise/exercise.ts';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';
import { PlatformNote } from '../../scorm/platform-note.tsx';
import { isOnPlatform } from './agenda-database.ts';
import { chosenAgenda, isBegunHere, useAgendas } from './agenda-store.ts';

/** The window says so too, but behind the dialogs in which a learner spends the agenda. */
function HeldAttempts({ writes }: { writes: HeldWrites }) {
  const held = useSyncExternalStore(writes.subscribe, writes.held);
  const store = () => void writes.agree().catch(() => useAgendas.setState({ isStored: false }));
  return (
    held === 'all' && (
      <FormProblem>
        Closing this page loses your progress. Stored data about this datacenter could be read by other files
        on this computer. <LinkButton onClick={store}>Store it anyway</LinkButton>
      </FormProblem>
    )
  );
}

export function StorageProblem() {
  const hasAgenda = useAgendas((state) => chosenAgenda(state) !== undefined);
  const writes = globalThis.heldWrites;
  const isStored = useAgendas((state) => state.isStored) || !hasAgenda;
  if (isStored) return hasAgenda && writes && <HeldAttempts writes={writes} />;
  return (
    <FormProblem>
      This browser could not store your attempts. Save the file with your result before you close this page.
    </FormProblem>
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
