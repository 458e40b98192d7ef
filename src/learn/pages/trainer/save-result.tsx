import { use } from 'react';
import type { ShownDrill } from '../../../simulation/domain/exercise/exercise.ts';
import type { DrillResult } from '../../model/result.ts';
import { isPrivate } from '../../../simulation/domain/import/real-names.ts';
import { useEarlierScore } from '../../views/drill/earlier-score.ts';
import { ResultForm } from '../../views/trainer/result-form.tsx';
import { askTrainer } from '../../trainer/client.ts';
import { useDatacenter } from '../../../console/store/hooks.tsx';
import { exportData } from '../../../console/ui/export/export-data.ts';
import type { LazyFiles } from '../../../console/datacenters/lazy-files.ts';
import { valueOrThrow } from '../../../console/datacenters/my-datacenters.ts';
import { useIsReported } from '../../scorm/reporting.ts';
import { chosenAgenda, useAgenda } from '../agenda/agenda-store.ts';
import { browserLearnerId } from '../agenda/learner-id.ts';
import { savedDrills, resultExportContent } from './saved-drills.ts';

const asFile = (result: DrillResult) => resultExportContent(result, result.drill.title);

const neutralFile = async (original: DrillResult) => {
  const kept = (await savedDrills.list()).find(({ identity }) => identity === original.drill.identity);
  const { result, names } = await askTrainer('neutralResult', [original, kept?.file ?? null]);
  return { ...asFile(result), names };
};

/** Saves the result of the finished drill. An attempt that continues after its debrief has none. */
export function SaveResult({ files }: { files: LazyFiles }) {
  const { link } = use(files()).exercises;
  const drill = useDatacenter(({ exercise }) => (exercise?.kind === 'drill' ? exercise : null));
  const agenda = useAgenda();
  const isReported = useIsReported();
  const recorded = useEarlierScore(drill)?.score;
  const save = async ({ id, identity, title, turn, debrief, disaster }: ShownDrill, learner: string) => {
    const { scenario } = valueOrThrow(await link.ask('saved', { withState: false }));
    const result = await askTrainer('writeResult', [
      {
        learner,
        learnerId: chosenAgenda()?.learnerId ?? browserLearnerId(),
        savedAt: new Date().toISOString(),
        drill: { identity, title },
        score: recorded ?? debrief!.verdict.score,
        isEarlier: recorded !== undefined,
        isDisaster: id === null && disaster !== undefined,
        attempts: turn + 1,
        attempt: debrief!.attempt,
        scenario,
      },
    ]);
    const exportRequest = {
      isReal: isPrivate(scenario),
      real: () => asFile(result),
      neutral: () => neutralFile(result),
    };
    return (await exportData({ kind: 'result', ...exportRequest })) === 'sent';
  };
  if (!drill?.debrief || drill.isRetry) return null;
  if (agenda?.items.includes(drill.id ?? drill.identity))
    return (
      <p>
        This drill is on your agenda.{' '}
        {!isReported && 'When you have finished the agenda, open Learn and choose Hand in.'}
      </p>
    );
  return <ResultForm label="Save result" save={(learner) => save(drill, learner)} />;
}
