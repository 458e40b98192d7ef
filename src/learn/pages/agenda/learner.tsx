/** Asks who is working, and credits the open lesson or drill to that learner. */
import { useEffect, useEffectEvent } from 'react';
import { LearnerDialog } from '../../views/agenda/learner-dialog.tsx';
import { useDatacenter } from '../../../console/store/hooks.tsx';
import { Button } from '../../../console/ui/controls/button.tsx';
import {
  beginAgenda,
  chooseAgenda,
  followOpenItem,
  isBegunHere,
  mustAskForLearner,
  useAgenda,
  useAgendas,
} from './agenda-store.ts';
import { openItemOf } from './open-item.ts';

/** A new learner gets the agenda of this HTML file, or else the one that was begun last. */
export function AskForLearner({ onChosen, onClose }: { onChosen?: () => void; onClose: () => void }) {
  const { agendas, offered } = useAgendas();
  const latest = offered ?? agendas.toSorted((a, b) => b.begunAt.localeCompare(a.begunAt))[0];
  return (
    <LearnerDialog
      agenda={latest}
      begun={agendas}
      onContinue={(id) => {
        chooseAgenda(id, offered);
        onChosen?.();
      }}
      onBegin={(name) => {
        beginAgenda(name, latest);
        onChosen?.();
      }}
      onClose={onClose}
      otherButton={<Button onClick={() => chooseAgenda(null)}>Learn without an agenda</Button>}
    />
  );
}

/** `onLearn` leads a learner who has just been chosen away from the lesson or drill of another. */
export function OpenItemFollower({ onLearn }: { onLearn: () => void }) {
  const open = openItemOf(useDatacenter(({ exercise }) => exercise));
  const isLoaded = useAgenda() !== undefined;
  const mustAsk = useAgendas(mustAskForLearner);
  const chosen = useAgendas((state) => state.chosen);
  const follow = useEffectEvent(() => open && isLoaded && !mustAsk && followOpenItem(open));
  const { item, turn, isAtStart, result } = open ?? {};
  useEffect(() => void follow(), [item, turn, isAtStart, result?.mark, isLoaded, mustAsk, chosen]);
  const onChosen = () => open && !open.isAtStart && !isBegunHere(useAgendas.getState(), open) && onLearn();
  return open && mustAsk && <AskForLearner onChosen={onChosen} onClose={() => chooseAgenda(null)} />;
}
