/** The open datacenter, and the messages and stored records that are made from it. */
import { namesInFilesOf } from '../../domain/import/names-in-files.ts';
import { hasPrivateEntries, hasRealNames } from '../../domain/import/real-names.ts';
import type { Engine } from '../../engine/wiring/core.ts';
import type { DatacenterInfo, PlaybackState } from '../../protocol/frames.ts';
import type { Crash } from '../../protocol/messages.ts';
import type { Checkpoint, RunRecord, StoredEntry } from '../../replay/timeline/timeline.ts';
import type { Tree } from '../../replay/timeline/tree.ts';
import type { DrillController } from './drills.ts';
import type { EngineParts } from '../environment.ts';
import type { ClockMark } from '../persistence/journal.ts';
import type { PlanRunner } from './planned.ts';

export type PlaybackSetting = Pick<PlaybackState, 'mode' | 'speed'>;

export type Datacenter = {
  record: RunRecord;
  engine: Engine | null;
  /** Entries are only ever added, so code that is storing the list also sees entries that arrive meanwhile. */
  entries: StoredEntry[];
  tree: Tree;
  crash: Crash | null;
  /** The entries that were left out to get back before an internal error, including an action that threw. */
  lost?: StoredEntry[];
  /** Missing if there is no engine. */
  plan?: PlanRunner;
  drillController?: DrillController;
};

export const infoOf = ({ record, engine }: Datacenter): DatacenterInfo => {
  const { name, description, startsAt, seed, timing, orders } = record.scenario;
  const marked = hasRealNames(record.scenario) && { realNames: true as const };
  // Without an engine, the stored design may be damaged.
  const eventsAt = record.exercise || !engine ? [] : orders.map(({ at }) => at).sort((a, b) => a - b);
  const scheduled = eventsAt.length > 0 && { eventsAt };
  const namesInFiles = namesInFilesOf(record.scenario);
  const imported = namesInFiles && { namesInFiles, firstVmNames: record.scenario.vms.map((vm) => vm.name) };
  return { name, description, startsAt, seed, timing, ...marked, ...imported, ...scheduled, run: record.run };
};

const searched = new WeakMap<readonly unknown[], { length: number; isFound: boolean }>();

/** Every frame asks, so each list is searched only as far as it has grown. */
const hasMoneyIn = (list: readonly unknown[] | undefined): boolean => {
  if (!Array.isArray(list)) return false;
  const { length = 0, isFound = false } = searched.get(list) ?? {};
  if (isFound || length === list.length) return isFound;
  searched.set(list, { length: list.length, isFound: hasPrivateEntries(list.slice(length)) });
  return hasMoneyIn(list);
};

/** Whether money or a runbook was entered at any time, on any branch: a file has the whole history, even what Undo has taken back. */
export const hasMoneyInHistory = ({ record, engine, entries, tree }: Datacenter): boolean =>
  hasPrivateEntries(
    [record.scenario, engine?.world].map((it) => ({ money: it?.money, runbook: it?.runbook })),
  ) ||
  hasMoneyIn(record.scenario.orders) ||
  hasMoneyIn(entries) ||
  tree.branches.some(({ parked }) => hasMoneyIn(parked?.entries));

/**
 * Returns the index of the next entry. It is not the length of the list, because earlier entries may have been lost.
 */
export const nextIndex = ({ entries }: { entries: readonly StoredEntry[] }): number =>
  (entries.at(-1)?.index ?? -1) + 1;

/** Returns the message for the windows after an internal error, with everything that is needed to reproduce the run. */
export const crashOf = (
  record: RunRecord,
  entries: readonly StoredEntry[],
  { at, message }: Pick<Crash, 'at' | 'message'>,
): Crash => ({
  message,
  at,
  reproduction: { scenario: record.scenario, commands: entries.map(({ entry }) => entry) },
  before: null,
  ...(record.exercise && { isExercise: true }),
});

const running = (datacenter: Datacenter | null) =>
  datacenter?.engine ? { ...datacenter, engine: datacenter.engine } : null;

export const checkpointOf = (
  parts: Pick<EngineParts, 'storedForm'>,
  datacenter: Datacenter | null,
): Checkpoint | null => {
  const its = running(datacenter);
  return its && { run: its.record.run, entries: nextIndex(its), state: parts.storedForm(its.engine.world) };
};

export const clockMarkOf = (
  datacenter: Datacenter | null,
  playbackSetting: PlaybackSetting,
): ClockMark | null => {
  const its = running(datacenter);
  return (
    its && { run: its.record.run, at: its.engine.world.now, entries: nextIndex(its), ...playbackSetting }
  );
};
