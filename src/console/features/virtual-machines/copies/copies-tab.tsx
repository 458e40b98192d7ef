/** The copies of a virtual machine on one time axis, with the moment of the damage. A click goes back to a copy. */
import { Fragment, useState } from 'react';
import { useAnswer } from '../../../api-hooks/use-current.ts';
import type { CopyList, ListedCopy } from '../../../../simulation/domain/backup/copies.ts';
import { COPY_LABELS, copyName } from '../../../../simulation/domain/backup/copy-text.ts';
import { isFrozen } from '../../../../simulation/domain/outages/freezes.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { copyLossText } from '../../../../simulation/domain/array-replication/loss.ts';
import type { SimMs } from '../../../../simulation/domain/units.ts';
import { useClockText, type ClockText } from '../../../store/clock.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { CopyDialog } from './copy-dialog.tsx';
import './copies.css';

type Moment = { at: SimMs; label: string; isDamage: boolean };
type Mark = Moment | ListedCopy;

/** A drill hides the encryption, but an administrator knows since when the virtual machine has been unavailable. */
const damageOf = ({ encryptedAt }: CopyList, vm: Vm): Moment[] => {
  if (encryptedAt !== null) return [{ at: encryptedAt, label: 'Encryption', isDamage: true }];
  const outage = isFrozen(vm) ? null : vm.outage;
  return outage && !outage.planned ? [{ at: outage.from, label: 'Outage began', isDamage: true }] : [];
};

const leadOf = (list: CopyList, best: ListedCopy | undefined, vm: Vm, clock: ClockText): string => {
  if (best)
    return `The newest clean copy is ${copyName(best, { clock })}, which loses ${copyLossText(best)}.`;
  if (list.encryptedAt !== null) return `${vm.name} has no copy from before the encryption.`;
  return list.copies.length > 0
    ? 'Choose a copy to see what going back to it loses.'
    : `${vm.name} has no copy.`;
};

const expiryText = ({ access, expiresAt }: ListedCopy, now: SimMs, clock: ClockText): string => {
  if (access === 'afterBackup') return 'Backing up';
  if (expiresAt === null) return '';
  return expiresAt > now ? `Until ${clock(expiresAt)}` : 'Being replaced';
};

type CopyMarkProps = { copy: ListedCopy; list: CopyList; onChoose: (id: string) => void };

function CopyMark({ copy, list, onChoose }: CopyMarkProps) {
  const clock = useClockText();
  const state = copy.isClean === false ? 'encrypted' : copy.id === list.best ? 'best' : undefined;
  const isMarkedClean = copy.isClean === true && list.encryptedAt !== null;
  return (
    <button type="button" className="copy-mark" data-state={state} onClick={() => onChoose(copy.id)}>
      <strong>{clock(copy.at)}</strong> <span>{COPY_LABELS[copy.kind]}</span>{' '}
      <span className="copy-state">{state === 'encrypted' ? 'Encrypted' : isMarkedClean && 'Clean'}</span>{' '}
      <span className="ui-muted">{expiryText(copy, list.at, clock)}</span>
    </button>
  );
}

/** The gaps between the marks share the free width in proportion to time, so that no mark covers another. */
function Axis({ list, vm, onChoose }: Omit<CopyMarkProps, 'copy'> & { vm: Vm }) {
  const clock = useClockText();
  const now: Moment = { at: list.at, label: 'Now', isDamage: false };
  const marks: Mark[] = [now, ...list.copies, ...damageOf(list, vm)].toSorted((a, b) => b.at - a.at);
  return (
    <div className="copy-axis" role="group" aria-label={`Copies of ${vm.name}, newest first`}>
      {marks.map((mark, i) => (
        <Fragment key={'id' in mark ? mark.id : mark.label}>
          {i > 0 && <span className="copy-gap" style={{ flexGrow: marks[i - 1].at - mark.at }} />}
          {'id' in mark ? (
            <CopyMark copy={mark} list={list} onChoose={onChoose} />
          ) : (
            <span className="copy-moment" data-damage={mark.isDamage || undefined}>
              <strong>{clock(mark.at)}</strong> <span>{mark.label}</span>
            </span>
          )}
        </Fragment>
      ))}
    </div>
  );
}

export function CopiesTab({ vm }: { vm: Vm }) {
  const { data: list, error } = useAnswer('copies', { params: { vm: vm.id } });
  const clock = useClockText();
  const [chosen, setChosen] = useState<string | null>(null);
  if (!list) return <p className="ui-muted">{error ? 'The copies could not be loaded.' : 'Loading…'}</p>;
  const best = list.copies.find(({ id }) => id === list.best);
  return (
    <div className="copies">
      <div className="copies-lead">
        <p>{leadOf(list, best, vm, clock)}</p>
        {best && <Button onClick={() => setChosen(best.id)}>Go back to this copy…</Button>}
      </div>
      {list.copies.length > 0 && <Axis list={list} vm={vm} onChoose={setChosen} />}
      {chosen !== null && <CopyDialog vm={vm.id} copy={chosen} onClose={() => setChosen(null)} />}
    </div>
  );
}
