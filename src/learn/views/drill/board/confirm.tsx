import type { ShownDrill } from '../../../../simulation/domain/exercise/exercise.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { Button } from '../../../../console/ui/controls/button.tsx';
import { Dialog } from '../../../../console/ui/layout/dialog.tsx';
import { openQuestionsOf } from '../texts/next-step.ts';
import { Caution } from './caution.tsx';
import { checkStateText } from './goals.tsx';

const TEXTS = {
  finish: {
    title: 'Finish the drill',
    description:
      'The rest of the time passes at once. Jobs and repairs that are under way continue, but you cannot act or answer any more.',
    label: 'Finish and show the score',
  },
  again: {
    title: 'Start the drill again',
    description: 'This attempt ends without a score. The next one can have another cause.',
    label: 'Discard the attempt and start again',
  },
  leave: {
    title: 'Leave the drill',
    description: 'This attempt ends without a score, and your own datacenter opens again.',
    label: 'Discard the attempt and leave',
  },
};

export type ConfirmationKind = keyof typeof TEXTS;

type ConfirmProps = {
  asked: ConfirmationKind;
  drill: ShownDrill;
  onConfirm: () => void;
  onClose: () => void;
};

const repairsUnderWay = ({ repairs, endMs }: ShownDrill): string[] =>
  repairs.flatMap(({ text, endsAt, outcome }) => {
    if (outcome !== null || endsAt === null) return [];
    return endsAt > endMs
      ? `The repair "${text}" will not end in time.`
      : `The repair "${text}" is still under way. To act on its result, keep working.`;
  });

/** Names what is still open, and the rules that are judged only at the end. */
function BeforeFinishing({ drill }: { drill: ShownDrill }) {
  const unanswered = openQuestionsOf(drill);
  const open = [
    ...repairsUnderWay(drill),
    ...drill.checks
      .filter(({ state }) => state === 'open')
      .map((check) => `${checkStateText(check)}: ${check.text.replaceAll('*', '')}.`),
    ...(unanswered > 0
      ? [
          `${formatQuantity(unanswered, 'question is', 'questions are')} not answered yet. That fails the drill.`,
        ]
      : []),
  ];
  return (
    <>
      {open.map((text) => (
        <Caution key={text} text={text} />
      ))}
      {!drill.disaster?.runbook && drill.repairs.length + drill.work.length > 0 && (
        <p>To pass, every fault that can be repaired must be repaired, even if everything runs again.</p>
      )}
      {!drill.disaster?.runbook && (
        <p>
          Unless the task needs it, leaving a paused node, a weakened setting or a checkpoint behind fails the
          drill.
        </p>
      )}
    </>
  );
}

/** Asks for confirmation before an attempt ends, because that cannot be undone. */
export function Confirm({ asked, drill, onConfirm, onClose }: ConfirmProps) {
  const { title, description, label } = TEXTS[asked];
  const confirm = () => {
    onClose();
    onConfirm();
  };
  return (
    <Dialog
      open
      title={title}
      description={description}
      onClose={onClose}
      buttons={
        <>
          <Button onClick={onClose}>Keep working</Button>
          <Button look={asked === 'finish' ? 'primary' : 'danger'} onClick={confirm}>
            {label}
          </Button>
        </>
      }
    >
      {asked === 'finish' && <BeforeFinishing drill={drill} />}
    </Dialog>
  );
}
