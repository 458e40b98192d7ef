/** Plays the history of a branch again, on an engine of its own. */
import type { Scenario } from '../../domain/scenario.ts';
import type { SimMs } from '../../domain/units.ts';
import { step, type Engine } from '../../engine/core.ts';
import { unpacked } from './packing.ts';
import { snapshotsUntil } from './snapshots.ts';
import type { Checkpoint, Position, StoredEntry, TimelineParts } from './timeline.ts';
import type { Branch } from './tree.ts';

/** A branch with everything that is needed to replay it, whether it is current or not. */
export type Line = { scenario: Scenario; branch: Branch; entries: readonly StoredEntry[]; end: Position };

/** An engine, and the number of entries that it has carried out. */
export type Cursor = { engine: Engine; entries: number };

export const positionOf = ({ engine, entries }: Cursor): Position => ({ at: engine.world.now, entries });

/** Returns the position after everything that happened at an instant. */
export const positionAt = ({ entries, end }: Line, at: SimMs): Position => ({
  at,
  entries: entries.find(({ entry }) => entry.at > at)?.index ?? end.entries,
});

/** Opens the last readable snapshot that is not after a position, or else the beginning. */
export const cursorBefore = async (
  parts: TimelineParts,
  { scenario, branch }: Line,
  to: Position,
): Promise<Cursor> => {
  for (const { text, entries } of snapshotsUntil(branch, to).reverse()) {
    try {
      return {
        engine: parts.reopenEngine(JSON.parse(await unpacked(text)) as Checkpoint['state'], scenario),
        entries,
      };
    } catch {
      // Damaged: an earlier one leads to the same position.
    }
  }
  return { engine: parts.createEngine(scenario), entries: 0 };
};

/**
 * Returns an engine that moves the cursor: it repeats the entries as their time comes, and never passes `limit`. An action
 * that is refused now is left out, which can happen only where the branch says that a replay may differ.
 */
export const replaying = (cursor: Cursor, entries: readonly StoredEntry[], limit: () => Position): Engine => {
  const { engine } = cursor;
  let place = entries.findLastIndex(({ index }) => index < cursor.entries) + 1;
  const nextEntryAt = (): SimMs =>
    place < entries.length && entries[place].index < limit().entries ? entries[place].entry.at : Infinity;
  const nextAt = () => {
    const at = Math.min(engine.nextAt() ?? Infinity, nextEntryAt());
    return at > limit().at ? null : at;
  };
  const runUntil = (wanted: SimMs) => {
    const end = limit();
    const at = Math.min(wanted, end.at);
    for (; nextEntryAt() <= at; place += 1) {
      const { index, entry } = entries[place];
      engine.runUntil(entry.at);
      engine.order(entry.name, entry.args);
      cursor.entries = index + 1;
    }
    engine.runUntil(at);
    // Entries that were lost count, too.
    if (at === end.at) cursor.entries = end.entries;
  };
  const stepOrEnd = () => {
    if (!step(engine.world, nextAt, runUntil)) runUntil(limit().at);
    return true;
  };
  return { ...engine, nextAt, runUntil, step: stepOrEnd };
};
