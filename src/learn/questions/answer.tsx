/**
 * Shows a question and its answer while its datacenter is open and unchanged. It counts as watched once the result is
 * reached.
 */
import { useEffect, useState } from 'react';
import { recordWatched } from '../views/progress-store.ts';
import { QuestionBand } from './question-band.tsx';
import { questionNamed } from './questions.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import type { OpenedDialog } from '../pages/learn-dialog.ts';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';

export function Answer({ files, onOpen }: { files: LazyFiles; onOpen: (dialog: OpenedDialog) => void }) {
  const run = useDatacenter(({ datacenter }) => datacenter?.run);
  const question = questionNamed(useDatacenter(({ datacenter }) => datacenter?.name));
  const [checkedIn, setChecked] = useState<number | null>(null);
  const [hiddenIn, hideIn] = useState<typeof run | null>(null);
  useEffect(() => {
    if (!question || run === undefined) return;
    // The answer stays hidden if the datacenter cannot be verified as unchanged.
    void files()
      .then(async ({ isBundled }) => (await isBundled()) && setChecked(run))
      .catch(() => {});
  }, [files, question, run]);
  const isOver = useDatacenter(({ at }) => question !== undefined && at >= question.resultAt);
  useEffect(() => {
    if (question && isOver && checkedIn === run) recordWatched('question', question.id);
  }, [question, isOver, checkedIn, run]);
  if (!question || checkedIn !== run || hiddenIn === run) return null;
  return (
    <QuestionBand
      question={question}
      onCompare={(request) => onOpen({ kind: 'compare', ...request })}
      onRehearse={() => onOpen({ kind: 'orders', on: 'cluster:1', command: 'upgradeCluster', to: '2025' })}
      onMore={() => onOpen({ kind: 'learn' })}
      onHide={() => hideIn(run)}
    />
  );
}
