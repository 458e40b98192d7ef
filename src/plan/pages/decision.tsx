/** Connects the decision paper to the workers that build and simulate its designs. */
import { useDesigns } from '../options/views/use-designs.ts';
import { Paper } from '../options/views/paper/paper.tsx';
import { playDesigns, jobOfDesign } from '../options/worker/client.ts';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import { answeringToolsOf } from './answering-tools.ts';

export function DecisionView({ files, onReady }: { files: LazyFiles; onReady: (isReady: boolean) => void }) {
  return (
    <Paper designs={useDesigns(playDesigns, answeringToolsOf(files))} jobOf={jobOfDesign} onReady={onReady} />
  );
}
