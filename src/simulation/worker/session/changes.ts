/** Changes the stored parts of the open datacenter, first in memory and then in the journal. */
import type { Exercise } from '../../domain/exercise/exercise.ts';
import type { RunRecord, StoredEntry } from '../../replay/timeline/timeline.ts';
import type { Tree } from '../../replay/timeline/tree.ts';
import type { FullRecord } from '../persistence/journal.ts';
import type { SessionContext } from './context.ts';
import { checkpointOf, clockMarkOf, nextIndex, type Datacenter, type PlaybackSetting } from './datacenter.ts';

/** A change by the user that is not part of the simulated history. */
export type Revision = { tree: Tree } | { name: string };

/** Returns everything that should be stored. Without an engine it returns null, so that the stored data stay. */
export const fullRecordOf = ({ parts, current, playbackSetting }: SessionContext): FullRecord | null => {
  if (!current?.engine) return null;
  const { record, entries, tree } = current;
  return {
    record,
    entries,
    tree,
    checkpoint: checkpointOf(parts, current),
    mark: clockMarkOf(current, playbackSetting()),
  };
};

/** Adds an accepted action to the journal. */
export const appendAction = async (
  ctx: SessionContext,
  datacenter: Datacenter,
  action: Pick<StoredEntry, 'entry' | 'key' | 'reply'>,
): Promise<void> => {
  const stored = { run: datacenter.record.run, index: nextIndex(datacenter), ...action };
  datacenter.entries.push(stored);
  await ctx.recorder.append(stored);
};

export const setTree = async ({ current, recorder }: SessionContext, tree: Tree): Promise<void> => {
  if (current) current.tree = tree;
  await recorder.tree(tree);
};

export const setRecord = async (
  { current, recorder }: SessionContext,
  change: (record: RunRecord) => Partial<RunRecord>,
): Promise<void> => {
  if (!current) return;
  current.record = { ...current.record, ...change(current.record) };
  await recorder.record(current.record);
};

export const setExercise = (
  ctx: SessionContext,
  exercise: Exercise,
  setting?: PlaybackSetting,
): Promise<void> =>
  ctx.gate.during(() => {
    const stored = setRecord(ctx, () => ({ exercise }));
    if (setting) ctx.opened(ctx.current!.engine, setting);
    return stored;
  });

export const revise = (ctx: SessionContext, change: Revision): Promise<void> => {
  ctx.revision += 1;
  if ('tree' in change) return setTree(ctx, change.tree);
  if (ctx.current?.engine) ctx.current.engine.world.datacenter.name = change.name;
  return setRecord(ctx, ({ scenario }) => ({ scenario: { ...scenario, name: change.name } }));
};
