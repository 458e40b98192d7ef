/**
 * Copies the browser's stored datacenter to My datacenters, because it failed to open intact and is about to be
 * overwritten. The copy is a saved file with the remaining actions, and its field `stored` has all the rest as it was
 * found.
 */
import { reproductionOf } from '../../protocol/saved.ts';
import { timedActionIndexIn } from '../timeline/timed-action-key.ts';
import type { Timeline } from '../timeline/timeline.ts';
import { writeBytes } from './file-bytes.ts';
import { SAVED_FORMAT, savedFile } from './to-saved-file.ts';
import { myDatacentersStore } from './file-store.ts';

/** `timeline` is null if the record is missing. `at` is the simulated time that was reached. */
export type DamagedDatacenter = { timeline: Timeline | null; at: number; stored: unknown };

const NOTHING_READABLE = { name: 'Damaged datacenter', file: { format: SAVED_FORMAT } };

const readablePart = ({ timeline, at }: DamagedDatacenter) => {
  if (!timeline) return NOTHING_READABLE;
  try {
    const { scenario, version } = timeline.record;
    const commands = timeline.entries.map(({ entry, key }) => ({
      ...entry,
      order: timedActionIndexIn(key) ?? undefined,
    }));
    const steps = reproductionOf({ commands }, Math.max(at, commands.at(-1)?.at ?? 0));
    return { name: scenario.name.trim(), file: savedFile(scenario, { ...steps, version }) };
  } catch {
    // Damaged values may not match their types.
    return NOTHING_READABLE;
  }
};

/** `basePath` is the base path of the app. */
export const saveDamagedDatacenter = async (basePath: string, damaged: DamagedDatacenter): Promise<void> => {
  const { name, file } = readablePart(damaged);
  const bytes = await writeBytes({ ...file, stored: damaged.stored });
  await myDatacentersStore(basePath).add(
    { name, keptAt: new Date().toISOString(), state: '', unopened: true },
    bytes,
  );
};
