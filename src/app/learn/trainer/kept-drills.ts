/** The drills that were made or received in this browser. Each version stays, because results refer to it. */
import type { Draft } from '../../../domain/learn/draft.ts';
import type { Drill } from '../../../domain/learn/drill.ts';
import { createKeptList } from './kept-list.ts';

/** `draft` is null for a drill that was received. */
export type KeptDrill = { identity: string; file: object; draft: Draft | null };

export const keptDrills = createKeptList<KeptDrill>('drills');

export const keepDrill = async (
  { drill: { title, identity }, file }: { drill: Drill; file: object },
  draft: Draft | null = null,
): Promise<void> => {
  const earlier = (await keptDrills.list()).find((one) => one.identity === identity);
  if (earlier && !draft) return;
  await keptDrills.add(title, { identity, file, draft });
  if (earlier) await keptDrills.remove(earlier.id);
};

export const jsonBlob = (file: object): Blob =>
  new Blob([`${JSON.stringify(file, null, 2)}\n`], { type: 'application/json' });
