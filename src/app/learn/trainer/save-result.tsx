import { use } from 'react';
import type { ShownDrill } from '../../../domain/learn/exercise.ts';
import type { Result } from '../../../domain/learn/result.ts';
import { hasRealNames } from '../../../domain/real-names.ts';
import { ResultForm } from '../../../features/learn/trainer/result-form.tsx';
import { askTrainer } from '../../../runs/trainer/ask.ts';
import { useDatacenter } from '../../../store/hooks.tsx';
import { letOut } from '../../../ui/export/let-out.ts';
import type { FilesLater } from '../../datacenters/files-later.ts';
import { valueOf } from '../../datacenters/my-datacenters.ts';
import { jsonBlob, keptDrills } from './kept-drills.ts';

const asFile = (result: Result) => ({
  title: `${result.learner} - ${result.drill.title}`,
  file: jsonBlob(result),
  extension: 'result.json',
});

const neutralFile = async (original: Result) => {
  const kept = (await keptDrills.list()).find(({ identity }) => identity === original.drill.identity);
  const { result, names } = await askTrainer('neutralResult', original, kept?.file ?? null);
  return { ...asFile(result), names };
};

/** Saves the result of the finished drill. An attempt that continues after its debrief has none. */
export function SaveResult({ files }: { files: FilesLater }) {
  const { link } = use(files()).exercises;
  const drill = useDatacenter(({ exercise }) => (exercise?.kind === 'drill' ? exercise : null));
  const save = async ({ identity, title, turn, debrief }: ShownDrill, learner: string) => {
    const { scenario } = valueOf(await link.ask('saved', { withState: false }));
    const result = await askTrainer('writeResult', {
      learner,
      savedAt: new Date().toISOString(),
      drill: { identity, title },
      score: debrief!.verdict.score,
      attempts: turn + 1,
      attempt: debrief!.attempt,
      scenario,
    });
    const parcel = {
      isReal: hasRealNames(scenario),
      real: () => asFile(result),
      neutral: () => neutralFile(result),
    };
    return (await letOut({ kind: 'result', ...parcel })) === 'sent';
  };
  return drill?.debrief && !drill.isRetry && <ResultForm save={(learner) => save(drill, learner)} />;
}
