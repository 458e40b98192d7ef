/** The drills that were created or received in this browser. Every version is retained, because results refer to it. */
import type { Draft } from '../../model/draft.ts';
import type { Drill } from '../../../simulation/domain/exercise/drill.ts';
import { createStoredList, isUnstored } from './stored-list.ts';

/** `draft` is null for a drill that was received. */
export type SavedDrill = { identity: string; file: object; draft: Draft | null };

export const savedDrills = createStoredList<SavedDrill>('drills');

/** Saves a drill without duplicating it, and returns whether the browser has stored it with this draft. */
export const saveDrill = async (
  { drill: { title, identity }, file }: { drill: Drill; file: object },
  draft: Draft | null = null,
): Promise<boolean> => {
  const copies = async () => (await savedDrills.list()).filter((one) => one.identity === identity);
  const isThis = (one: SavedDrill) => !draft || JSON.stringify(one.draft) === JSON.stringify(draft);
  if (!(await copies()).some(isThis)) await savedDrills.add(title, { identity, file, draft });
  const all = await copies();
  const stored = all.find((one) => isThis(one) && !isUnstored(one));
  // Earlier copies are removed only once this one is stored.
  if (stored) for (const one of all) if (one !== stored) await savedDrills.remove(one.id);
  return stored !== undefined;
};

export const jsonBlob = (file: object): Blob =>
  new Blob([`${JSON.stringify(file, null, 2)}\n`], { type: 'application/json' });

/** Names the file of a learner's results. `about` is the title of the drill or of the agenda. */
export const resultExportContent = (file: { learner: string }, about: string) => ({
  title: `${file.learner} - ${about}`,
  file: jsonBlob(file),
  extension: 'result.json',
});
