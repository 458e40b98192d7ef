/** Binds a text field to the note in a guest. Typed text stays as a draft until the guest has it. */
import { useEffect, useEffectEvent, useState } from 'react';
import type { GuestReading } from '../../simulation/domain/connect/guest.ts';
import { checkNoteLength, type NoteInput } from '../../simulation/domain/connect/note.ts';
import type { VmId } from '../../simulation/domain/ids.ts';
import { refusalText } from '../../simulation/domain/refusals.ts';
import { useReadOnly } from '../store/selectors/rows.ts';
import { call } from '../../api/client/call.ts';
import { useClient } from './client.tsx';
import { newKey } from './commands.ts';
import { useRunAction } from './run-action.tsx';
import type { ApiProblem } from '../../api/client/problem.ts';
import { endTyping, sendBatch, sendTyped } from '../../api/client/typing.ts';

/** `of` identifies the guest that was typed into. A reboot, another machine or a jump in time discards the draft. */
type Draft = { of: string; text: string; state: 'sending' | 'sent' | 'refused'; problem?: string };

export const useNote = (vm: VmId, { note, bootedAt, screen }: GuestReading): NoteInput | undefined => {
  const { apiFetch, view, scope } = useClient();
  const runAction = useRunAction();
  const readOnly = useReadOnly();
  const [draft, setDraft] = useState<Draft | null>(null);
  const of = `${scope} ${vm} ${bootedAt}`;
  // The answer can arrive before the frame with the text.
  if (draft && (draft.of !== of || (draft.state === 'sent' && draft.text === note.text))) setDraft(null);

  const type = (text: string): void => {
    const tooLong = checkNoteLength(text);
    if (tooLong) {
      const { reason, next } = refusalText(tooLong);
      return setDraft({ of, text, state: 'refused', problem: `${reason} ${next}` });
    }
    const typed: Draft = { of, text, state: 'sending' };
    const end = (outcome: Partial<Draft>) =>
      setDraft((now) => (now === typed ? { ...now, ...outcome } : now));
    setDraft(typed);
    sendTyped((gesture) =>
      call(apiFetch, 'writeNote', { fields: { vm, note: text }, gesture, idempotencyKey: newKey() }).then(
        () => end({ state: 'sent' }),
        ({ detail }: ApiProblem) => end({ state: 'refused', problem: detail }),
      ),
    );
  };

  // Resends keystrokes that were refused because the guest had just been paused, once it resumes.
  const sendAgain = useEffectEvent(() => {
    if (draft?.state === 'refused') type(draft.text);
  });
  useEffect(() => {
    if (screen === 'desktop') queueMicrotask(sendAgain);
  }, [screen]);
  useEffect(() => {
    addEventListener('beforeunload', sendBatch);
    return () => {
      removeEventListener('beforeunload', sendBatch);
      void endTyping();
    };
  }, [vm]);

  // Read-only in the past: the first keystroke would open "Continue from here", and the rest would go into that dialog.
  if (readOnly !== undefined || view.asOf !== 'live') return undefined;
  return {
    text: draft?.text ?? note.text,
    problem: draft?.problem,
    type,
    send: sendBatch,
    end: () => void endTyping(),
    save: () => void runAction('saveNote', { vm }),
  };
};
