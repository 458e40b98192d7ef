/** Replays the history of a branch on a separate engine. */
import type { Scenario } from '../../domain/scenario.ts';
import type { SimMs } from '../../domain/units.ts';
import { step, type Engine } from '../../engine/wiring/core.ts';
import { createPlayer, type Step } from '../play/player.ts';
import { decompressedText } from './packing.ts';
import { snapshotsUntil } from './snapshots.ts';
import type { Checkpoint, Position, StoredEntry, TimelineParts } from './timeline.ts';
import type { Branch } from './tree.ts';

/** A branch with everything that is needed to replay it, whether it is current or not. */
export type BranchHistory = {
  scenario: Scenario;
  branch: Branch;
  entries: readonly StoredEntry[];
  end: Position;
};

/** An engine, and the number of entries that it has executed. */
export type Cursor = { engine: Engine; entries: number };

export const positionOf = ({ engine, entries }: Cursor): Position => ({ at: engine.world.now, entries });

/** Returns the position after everything that happened at an instant. */
export const positionAt = ({ entries, end }: BranchHistory, at: SimMs): Position => ({
  at,
  entries: entries.find(({ entry }) => entry.at > at)?.index ?? end.entries,
});

/** Opens the last readable snapshot at or before a position. Returns null if there is none. */
export const cursorBefore = async (
  parts: TimelineParts,
  { scenario, branch }: BranchHistory,
  to: Position,
): Promise<Cursor | null> => {
  for (const { text, entries } of snapshotsUntil(branch, to).reverse()) {
    try {
      return {
        engine: parts.reopenEngine(JSON.parse(await decompressedText(text)) as Checkpoint['state'], scenario),
        entries,
      };
    } catch {
      // This snapshot is damaged, but an earlier one leads to the same position.
    }
  }
  return null;
};

const stepOf = (cursor: Cursor, { index, entry }: StoredEntry): Step => ({
  at: entry.at,
  take: (engine) => {
    engine.order(entry.name, entry.args);
    cursor.entries = index + 1;
  },
});

/**
 * Returns an engine that advances the cursor: it replays each entry at its time, and never passes `limit`. A refused
 * action is skipped, which can happen only where the branch says that a replay may differ.
 */
export const replaying = (cursor: Cursor, entries: readonly StoredEntry[], limit: () => Position): Engine => {
  const { engine } = cursor;
  const steps: Step[] = [];
  const player = createPlayer(engine, steps);
  const first = entries.findLastIndex(({ index }) => index < cursor.entries) + 1;
  /** Gives the player the entries before the limit, which advances while the present runs. Returns the limit. */
  const extend = (): Position => {
    const end = limit();
    for (let i = first + steps.length; i < entries.length && entries[i].index < end.entries; i += 1)
      steps.push(stepOf(cursor, entries[i]));
    return end;
  };
  const nextAt = () => {
    const end = extend();
    const at = player.nextAt();
    return at === null || at > end.at ? null : at;
  };
  const runUntil = (wanted: SimMs) => {
    const end = extend();
    const at = Math.min(wanted, end.at);
    player.runUntil(at);
    // Entries that were lost count, too.
    if (at === end.at) cursor.entries = end.entries;
  };
  const stepOrEnd = () => {
    if (!step(engine.world, nextAt, runUntil)) runUntil(limit().at);
    return true;
  };
  return { ...engine, nextAt, runUntil, step: stepOrEnd };
};
