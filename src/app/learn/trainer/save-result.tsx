import { use } from 'react';
import type { ShownDrill } from '../../../domain/learn/exercise.ts';
import { ResultForm } from '../../../features/learn/trainer/result-form.tsx';
import { askTrainer } from '../../../runs/trainer/ask.ts';
import { useDatacenter } from '../../../store/hooks.tsx';
import { download } from '../../../ui/download.ts';
import type { FilesLater } from '../../datacenters/files-later.ts';
import { valueOf } from '../../datacenters/my-datacenters.ts';
import { jsonBlob } from './kept-drills.ts';

/** Saves the result of the finished drill. An attempt that continues after its debrief has none. */
export function SaveResult({ files }: { files: FilesLater }) {
  const { link } = use(files()).exercises;
  const drill = useDatacenter(({ exercise }) => (exercise?.kind === 'drill' ? exercise : null));
  const save = async ({ identity, title, debrief }: ShownDrill, learner: string) => {
    const { scenario } = valueOf(await link.ask('saved', { withState: false }));
    const result = await askTrainer('writeResult', {
      learner,
      savedAt: new Date().toISOString(),
      drill: { identity, title },
      score: debrief!.verdict.score,
      attempt: debrief!.attempt,
      scenario,
    });
    download(`${result.learner} - ${title}`, jsonBlob(result), 'result.json');
  };
  return drill?.debrief && !drill.isRetry && <ResultForm save={(learner) => save(drill, learner)} />;
}
