/** Changes the user's own steps, contacts and notes, and stores what is typed until it is entered. */
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useRunAction } from '../../../console/api-hooks/run-action.tsx';
import { useDatacenter } from '../../../console/store/hooks.tsx';
import { typedDrafts, type RunbookDraftAbout } from '../../../console/store/window/typed-drafts.ts';
import { holdLock } from '../../../lib/browser/locks.ts';
import { isEqualJson } from '../../../lib/merge.ts';
import { EMPTY_RUNBOOK, type OwnRunbook } from '../../../simulation/domain/failures/runbook.ts';
import type { TableSource } from '../../risks/views/table/use-table.ts';

export type EditRunbook = Pick<TableSource, 'startDraft'> & {
  /** Resolves to whether the runbook now has the change. `change` returns null if the user must be asked first. */
  apply: (change: (runbook: OwnRunbook) => OwnRunbook | null) => Promise<boolean>;
};

/** The action replaces the whole runbook. So the edits of all windows take turns, and each begins from what the worker has. */
export const useRunbookEdits = ({ readSetup, startDraft }: TableSource): EditRunbook => {
  const runAction = useRunAction();
  const last = useRef(Promise.resolve(true));
  const send: EditRunbook['apply'] = async (change) => {
    const { runbook = EMPTY_RUNBOOK } = await readSetup();
    const next = change(runbook);
    return next !== null && (isEqualJson(next, runbook) || runAction('setRunbook', next));
  };
  return {
    startDraft,
    apply: (change) => {
      last.current = last.current
        .then(() => holdLock('failover-lab runbook'))
        .then((release) => send(change).finally(release))
        .catch(() => false);
      return last.current;
    },
  };
};

type Typed = Pick<RunbookDraftAbout, 'text' | 'form'>;

/** Stores what is typed into a field or a dialog. `onContinue` gets the draft of this field that the user goes on with. */
export const useFieldDraft = (edit: EditRunbook, field: string, onContinue: (left: Typed) => void) => {
  const [writer] = useState(edit.startDraft);
  const name = useDatacenter(({ datacenter }) => datacenter?.name ?? '');
  const isWanted = useStore(typedDrafts, ({ continued }) => continued?.field === field);
  const now = useRef({ keys: 0, isShown: true, saving: Promise.resolve(true) });
  const keep = ({ text, form }: Typed) => {
    now.current.keys += 1;
    void writer.write({ kind: 'runbook', name, address: location.hash, field, text, form });
  };
  const takeOver = useEffectEvent(() => {
    const { continued } = typedDrafts.getState();
    if (continued?.field !== field) return;
    typedDrafts.setState({ continued: null });
    writer.takeOver(continued);
    keep(continued);
    onContinue(continued);
  });
  useEffect(() => takeOver(), [isWanted]);
  useEffect(() => {
    const state = now.current;
    state.isShown = true;
    return () => {
      state.isShown = false;
      // A text that is on its way into the runbook must not be offered back.
      void state.saving.then(() => state.isShown || writer.leave());
    };
  }, [writer]);
  /** Applies the change, and ends the draft unless the user has typed on. */
  const save: EditRunbook['apply'] = (change) => {
    const { keys } = now.current;
    now.current.saving = edit.apply(change).then((isSaved) => {
      if (isSaved && keys === now.current.keys) void writer.discard();
      return isSaved;
    });
    return now.current.saving;
  };
  return { keep, save, discard: () => void writer.discard() };
};
