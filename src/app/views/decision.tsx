/** Connects the decision paper to the workers that build and simulate its designs. */
import { useDesigns } from '../../api/client/use-designs.ts';
import { Paper } from '../../features/report/decision/paper.tsx';
import { jobOfDesign, playDesigns } from '../../analysis/cost/client.ts';
import type { LazyFiles } from '../datacenters/lazy-files.ts';
import { answeringToolsOf } from './answering-tools.ts';

export function DecisionView({ files, onReady }: { files: LazyFiles; onReady: (isReady: boolean) => void }) {
  return (
    <Paper designs={useDesigns(playDesigns, answeringToolsOf(files))} jobOf={jobOfDesign} onReady={onReady} />
  );
}
