/** Describes a drill from a file or a link, before it begins. */
import { useCallback, useState } from 'react';
import { useOpening } from '../../../console/api-hooks/opening.ts';
import type { Drill } from '../../../simulation/domain/exercise/drill.ts';
import { Prose } from '../../views/prose.tsx';
import { DRILL_NOT_STORED } from '../../views/trainer/not-stored.ts';
import { askTrainer } from '../../trainer/client.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';
import type { IncomingSource } from '../../../console/datacenters/datacenter-files.ts';
import { ReadingDialog, RefusedDialog, useRead } from '../../../console/datacenters/reading.tsx';
import type { Exercises } from '../../../console/datacenters/exercises.ts';
import { beginDrill } from './begin-drill.ts';
import { saveDrill } from './saved-drills.ts';

type IncomingDrillProps = { exercises: Exercises; from: IncomingSource; onClose: () => void };

export function IncomingDrill({ exercises, from, onClose }: IncomingDrillProps) {
  const read = useRead(
    useCallback(() => askTrainer('readDrill', [from.type === 'link' ? from.hash : from.bytes]), [from]),
  );
  if (read === null) return <ReadingDialog from={from} onClose={onClose} />;
  if (!read.ok) return <RefusedDialog from={from} problems={read.problems} onClose={onClose} />;
  return <Confirm {...read} exercises={exercises} onClose={onClose} />;
}

function Confirm(props: Omit<IncomingDrillProps, 'from'> & { drill: Drill; file: object }) {
  const { drill, file, exercises, onClose } = props;
  const { start, problem, isLost, isPending } = useOpening(async (_: null, keep) => {
    await saveDrill(props);
    return beginDrill(exercises, file, keep);
  }, onClose);
  const [isWaiting, setWaiting] = useState(false);
  const keepForLater = async () =>
    (await saveDrill(props).catch(() => false)) ? onClose() : setWaiting(true);
  return (
    <Dialog
      title={`Drill: ${drill.title}`}
      open
      onClose={onClose}
      description="The drill is added to Learn. Your datacenter is kept, and comes back when you leave."
      buttons={
        <>
          <Button onClick={onClose}>{isWaiting ? 'Close' : 'Cancel'}</Button>
          <Button onClick={() => void keepForLater()}>Keep for later</Button>
          {/* oxlint-disable-next-line jsx-a11y/no-autofocus -- Enter opens the drill */}
          <Button
            look="primary"
            autoFocus
            aria-disabled={isPending}
            onClick={() => !isPending && void start(null)}
          >
            Open the drill{isLost && ' anyway'}
          </Button>
        </>
      }
    >
      <Prose text={drill.story} />
      {isWaiting && <FormProblem>{DRILL_NOT_STORED} Keep its file or link.</FormProblem>}
      {problem !== null && <FormProblem>{problem}</FormProblem>}
    </Dialog>
  );
}
