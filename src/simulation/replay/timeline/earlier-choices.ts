/**
 * Makes old histories replay with the automatic choices of the version that recorded them. Only a corrected rule may
 * change what a link plays. So when the product starts to choose differently, add the old behavior here, as an argument
 * of the earlier actions or a setting of their datacenter.
 */
import type { Scenario } from '../../domain/scenario.ts';
import { LATER_FABRICS } from '../../domain/storage/fabrics.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import type { Saved } from '../../protocol/saved.ts';
import type { StoredEntry, Timeline } from './timeline.ts';
import type { Tree } from './tree.ts';

const VERSION_WITH_RATINGS = 18;

const VERSION_WITH_ROUND_ROBIN = 27;

const VERSION_WITH_FREE_DISKS = 37;

/** The steps to reproduce an error have version 0, and are replayed unchanged. */
const isBefore = (version: number, first: number): boolean => version > 0 && version < first;

/**
 * In earlier versions, hosts on later fabrics default to the MPIO policy Fail Over Only, so their history may have cut
 * a standby path.
 */
export const scenarioWithChoices = (version: number, scenario: Scenario): Scenario => {
  const wasFailOverOnly = ({ mpio, fabric }: Scenario['hosts'][number]) =>
    !mpio && fabric !== 'pool' && LATER_FABRICS.includes(fabric);
  if (!isBefore(version, VERSION_WITH_ROUND_ROBIN) || !scenario.hosts.some(wasFailOverOnly)) return scenario;
  const hosts = scenario.hosts.map((host) =>
    wasFailOverOnly(host) ? { ...host, mpio: 'failOverOnly' as const } : host,
  );
  return { ...scenario, hosts };
};

const asChosenIn = <Entry extends JournalEntry>(version: number, entry: Entry): Entry => {
  if (entry.name === 'addNode' && isBefore(version, VERSION_WITH_FREE_DISKS))
    return { ...entry, args: { ...entry.args, noStorage: true } };
  return isBefore(version, VERSION_WITH_RATINGS) &&
    (entry.name === 'evacuateNode' || entry.name === 'startMaintenanceMode')
    ? { ...entry, args: { ...entry.args, byFreeMemory: true } }
    : entry;
};

export const savedWithChoices = (saved: Saved): Saved => ({
  ...saved,
  actions: saved.actions.map((action) => asChosenIn(saved.version, action)),
  ...(saved.branches && {
    branches: saved.branches.map((one) => ({ ...one, past: one.past && savedWithChoices(one.past) })),
  }),
});

export const storedWithChoices = <Stored extends Timeline & { tree?: Tree }>(stored: Stored): Stored => {
  const { entries, tree } = stored;
  const record = {
    ...stored.record,
    scenario: scenarioWithChoices(stored.record.version, stored.record.scenario),
  };
  if (record.version >= VERSION_WITH_FREE_DISKS) return { ...stored, record };
  const all = (some: readonly StoredEntry[]) =>
    some.map((one) => ({ ...one, entry: asChosenIn(record.version, one.entry) }));
  const branches = tree?.branches.map(({ parked, ...branch }) => ({
    ...branch,
    parked: parked && { ...parked, entries: all(parked.entries) },
  }));
  return { ...stored, record, entries: all(entries), tree: tree && { ...tree, branches } };
};
