/** What a trainer sees: the editor of a drill, and the results of a class. */
import { useEffect } from 'react';
import type { LazyFiles } from '../../../console/datacenters/lazy-files.ts';
import { EditorSide } from '../../../learn/pages/trainer/editor.tsx';
import { Results } from '../../../learn/pages/trainer/results.tsx';
import { NEW_DRAFT } from '../../../learn/model/draft.ts';
import { attemptScenarioOf } from '../../../simulation/domain/exercise/drill.ts';
import { openDraft, useDrillDraft } from '../../../learn/views/trainer/draft-store.ts';
import { solutionAttemptOf } from '../../../learn/drill/judge.ts';
import { bundledDrill } from '../../../learn/drill/testing/drills.ts';
import { writeResult } from '../../../learn/trainer/result-file.ts';
import { AROUND, type Pane } from './pane.ts';

function NewDrill({ files }: { files: LazyFiles }) {
  useEffect(() => openDraft(NEW_DRAFT), []);
  return useDrillDraft().isOpen && <EditorSide files={files} />;
}

/** Ada tries twice, and Ben has edited his score. */
const CLASS = [
  { learner: 'Ada', score: 0, attempt: { repairs: [], answers: [null, null] } },
  { learner: 'Ben', score: 95, attempt: { hints: 2 } },
  { learner: 'Ada', score: 90, attempt: { hints: 1 } },
  { learner: 'Cleo', score: 100, attempt: {} },
];

const resultsOf = (id: string): File[] => {
  const drill = bundledDrill(id);
  const solved = solutionAttemptOf(drill, 1);
  return CLASS.map(({ attempt, ...given }, index) => {
    const result = writeResult({
      ...given,
      savedAt: new Date(2025, 0, 3 + index, 9 + index).toISOString(),
      drill: { identity: drill.identity, title: drill.title },
      attempt: { ...solved, ...attempt },
      scenario: attemptScenarioOf(drill, 0),
    });
    return new File([JSON.stringify(result)], `${given.learner}.json`);
  });
};

export const TRAINER_PANES: Record<string, Pane> = {
  'drill-editor': (_, __, files) => <NewDrill files={files} />,
  'drill-results': ([id], _, files) => <Results {...AROUND} files={files} dropped={resultsOf(id)} />,
};
