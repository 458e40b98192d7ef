/**
 * Where the product chooses for the user, a history keeps the way of choosing that it was played with. Only a corrected rule
 * may change what a link plays, so a new way of choosing adds the old one here, as an argument of the earlier actions.
 */
import type { JournalEntry } from '../../protocol/commands.ts';
import type { Saved } from '../../protocol/saved.ts';
import type { StoredEntry, Timeline } from './timeline.ts';
import type { Tree } from './tree.ts';

const VERSION_WITH_RATINGS = 18;

const asChosenIn = <Entry extends JournalEntry>(version: number, entry: Entry): Entry =>
  version < VERSION_WITH_RATINGS && (entry.name === 'evacuateNode' || entry.name === 'startMaintenanceMode')
    ? { ...entry, args: { ...entry.args, byFreeMemory: true } }
    : entry;

export const savedWithChoices = (saved: Saved): Saved => ({
  ...saved,
  actions: saved.actions.map((action) => asChosenIn(saved.version, action)),
  ...(saved.branches && {
    branches: saved.branches.map((one) => ({ ...one, past: one.past && savedWithChoices(one.past) })),
  }),
});

export const storedWithChoices = <Stored extends Timeline & { tree?: Tree }>(stored: Stored): Stored => {
  const { record, entries, tree } = stored;
  if (record.version >= VERSION_WITH_RATINGS) return stored;
  const all = (some: readonly StoredEntry[]) =>
    some.map((one) => ({ ...one, entry: asChosenIn(record.version, one.entry) }));
  const branches = tree?.branches.map(({ parked, ...branch }) => ({
    ...branch,
    parked: parked && { ...parked, entries: all(parked.entries) },
  }));
  return { ...stored, entries: all(entries), tree: tree && { ...tree, branches } };
};
