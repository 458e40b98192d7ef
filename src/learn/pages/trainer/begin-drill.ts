import { newDrillSession } from '../../model/drill-session.ts';
import { askTrainer } from '../../trainer/client.ts';
import type { StartResult, Exercises } from '../../../console/datacenters/exercises.ts';
import { nextTurn } from '../items.ts';
import { jsonBlob } from './saved-drills.ts';

/** Starts the drill in a file, like `Exercises.begin`. */
export const beginDrill = async (exercises: Exercises, file: object, keep: boolean): Promise<StartResult> => {
  const read = await askTrainer('readDrill', [jsonBlob(file)]);
  if (read.ok) return exercises.begin(newDrillSession(read.drill, null, nextTurn(read.drill.identity)), keep);
  const [{ reason, next }] = read.problems;
  return { ok: false, message: `${reason} ${next}` };
};
