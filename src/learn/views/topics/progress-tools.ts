/** Saves, loads and resets the progress, for a computer that several learners share. Their agendas are no part of it. */
import { useState } from 'react';
import {
  isBlank,
  NO_PROGRESS,
  progressText,
  readProgress,
  type LearnerProgress,
  type ReadProgress,
} from '../../model/progress.ts';
import type { Action } from '../../../console/ui/menus/action.ts';
import { download } from '../../../console/ui/export/download.ts';
import { clearHistory, readHistory } from '../../../console/ui/input/input-history.ts';
import { setProgress } from '../progress-store.ts';

/** A real progress file is about one kilobyte. */
const MAX_BYTES = 100_000;

export type ProgressToolResult = { text: string; isProblem?: true; undo?: () => void };

const readFile = async (file: File): Promise<ReadProgress> => {
  if (file.size > MAX_BYTES)
    return { ok: false, reason: 'The file is too large for the progress of a learner.' };
  return file.text().then(readProgress, () => ({ ok: false, reason: 'The file could not be read.' }));
};

export const useProgressTools = (
  progress: LearnerProgress,
  hasAgenda: boolean,
  chooseFile: (take: (file: File) => void) => void,
) => {
  const [outcome, setOutcome] = useState<ProgressToolResult | null>(null);
  const [hasHistory, setHasHistory] = useState(() => readHistory().length > 0);
  const undo = () => {
    setProgress(progress);
    setOutcome({ text: 'The earlier progress was restored.' });
  };
  const replace = (next: LearnerProgress, text: string) => {
    setProgress(next);
    setOutcome({ text, undo: isBlank(progress) ? undefined : undo });
  };
  const reset = () => {
    const restoreHistory = clearHistory();
    setProgress(NO_PROGRESS);
    const undoBoth = () => {
      restoreHistory();
      setHasHistory(hasHistory);
      undo();
    };
    setHasHistory(false);
    setOutcome({
      text: 'Progress was reset, and the PowerShell history was cleared.',
      undo: undoBoth,
    });
  };
  const load = async (file: File) => {
    const read = await readFile(file);
    if (read.ok) return replace(read.progress, `Progress was loaded from ${file.name}.`);
    const next = 'Choose a file that was made with Save to a file.';
    setOutcome({ text: `${file.name} was not loaded. ${read.reason} ${next}`, isProblem: true });
  };
  const save = () => {
    const saved = { ...progress, agenda: undefined };
    download('Failover Lab progress', new Blob([progressText(saved)], { type: 'application/json' }), 'json');
    if (hasAgenda)
      setOutcome({ text: 'The file lacks the attempts for your agenda. To save those, choose Hand in.' });
  };
  const disabled = isBlank(progress) ? 'Nothing has been watched or completed yet.' : undefined;
  const actions: Action[] = [
    { id: 'save', label: 'Save to a file', disabled, run: save },
    { id: 'load', label: 'Load from a file…', run: () => chooseFile((file) => void load(file)) },
    { id: 'reset', label: 'Reset', disabled: hasHistory ? undefined : disabled, run: reset },
  ];
  return { actions, outcome };
};
