/** Shows a question and its answer for as long as its datacenter is open and unchanged. */
import { useEffect, useState } from 'react';
import { QuestionBand } from '../features/questions/question-band.tsx';
import { questionNamed } from '../features/questions/questions.ts';
import { useDatacenter } from '../store/hooks.tsx';
import type { Opened } from './dialogs.tsx';
import type { FilesLater } from './datacenters/files-later.ts';

export function Answer({ files, onOpen }: { files: FilesLater; onOpen: (dialog: Opened) => void }) {
  const run = useDatacenter(({ datacenter }) => datacenter?.run);
  const question = questionNamed(useDatacenter(({ datacenter }) => datacenter?.name));
  const [shownIn, showIn] = useState<number | null>(null);
  useEffect(() => {
    if (!question || run === undefined) return;
    // An answer that cannot be checked is not shown.
    void files()
      .then(async ({ isBundled }) => (await isBundled()) && showIn(run))
      .catch(() => {});
  }, [files, question, run]);
  if (!question || shownIn !== run) return null;
  return (
    <QuestionBand
      question={question}
      onCompare={(request) => onOpen({ kind: 'compare', ...request })}
      onMore={() => onOpen({ kind: 'questions' })}
      onHide={() => showIn(null)}
    />
  );
}
