/** Leads files that are no datacenter, drill, agenda or result to the import, if they are an inventory. */
import { isFailedDownload } from '../../lib/browser/download.ts';
import type { ContentReader } from '../../console/routing/slots.ts';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { isInventory, readAsInventory } from './inventories.ts';

const Import = lazyComponent(async () => (await import('./import.tsx')).Import);

export const readInventory: ContentReader = async ({ read, chosenFiles }) => {
  if (read.is || chosenFiles.length === 0) return null;
  const answer = await readAsInventory(chosenFiles).catch((error: unknown) =>
    isFailedDownload(error) ? Promise.reject(error) : null,
  );
  if (!answer || !isInventory(answer, read.problems)) return null;
  return ({ files, goTo, onClose }) => (
    <Import {...{ files, goTo, onClose }} given={chosenFiles} first={answer} />
  );
};
