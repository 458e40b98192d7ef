/** Chooses the dialog for a drill, an agenda or results that came in a file or a link. */
import { use } from 'react';
import type { IncomingSource } from '../../console/datacenters/datacenter-files.ts';
import type { ContentReader, DialogTools } from '../../console/routing/slots.ts';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import type { LearnDialog } from './learn-dialog.ts';

const IncomingDrill = lazyComponent(async () => (await import('./trainer/incoming-drill.tsx')).IncomingDrill);
const IncomingAgenda = lazyComponent(
  async () => (await import('./agenda/incoming-agenda.tsx')).IncomingAgenda,
);
const Results = lazyComponent(async () => (await import('./trainer/results.tsx')).Results);

function Drill({ files, from, onClose }: DialogTools & { from: IncomingSource }) {
  return <IncomingDrill exercises={use(files()).exercises} from={from} onClose={onClose} />;
}

/** Several files are a class's results. */
export const readLearnContent: ContentReader<LearnDialog> = async ({ read: { is }, from, chosenFiles }) => {
  if (chosenFiles.length > (is === 'result' ? 0 : 1))
    return (tools) => <Results {...tools} dropped={chosenFiles} />;
  if (is === 'drill') return (tools) => <Drill {...tools} from={from} />;
  if (is !== 'agenda') return null;
  return ({ files, onOpen, onClose }) => (
    <IncomingAgenda files={files} from={from} onLearn={() => onOpen({ kind: 'learn' })} onClose={onClose} />
  );
};
