/** The open datacenter, and the messages and stored records that are made from it. */
import { namesInFilesOf } from '../../domain/import/names-in-files.ts';
import { hasRealNames, isPrivate } from '../../domain/import/real-names.ts';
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

const searched = new WeakMap<object, { length: number; isFound: boolean }>();

/** Every frame asks, so a design is searched once, and a journal only as far as it has grown. */
const isPrivatePart = (part: RunRecord['scenario'] | readonly StoredEntry[] | null | undefined): boolean => {
  // A stored journal may be damaged.
  if (typeof part !== 'object' || part === null) return false;
  const { length = 0, isFound = false } = searched.get(part) ?? {};
  const size = 'length' in part ? part.length : 1;
  if (isFound || length === size) return isFound;
  const isNew = 'length' in part ? isPrivate({}, part.slice(length)) : isPrivate(part);
  searched.set(part, { length: size, isFound: isNew });
  return isNew;
};

/** Applies `isPrivate` to all that a file would have: every branch, what Undo took back, and a state whose actions were lost. */
export const isPrivateWithHistory = ({ record, engine, entries, tree }: Datacenter): boolean =>
  [record.scenario, entries, ...tree.branches.map(({ parked }) => parked?.entries)].some(isPrivatePart) ||
  isPrivate(
    {},
    {
      money: engine?.world.money,
      runbook: engine?.world.runbook,
      proposal: engine?.world.proposal,
      services: engine?.world.services,
    },
  );

/**
 * Returns the index of the next entry. It is not the length of the list, because earlier entries may have been lost.
 */
export const nextIndex = ({ entries }: { entries: readonly StoredEntry[] }): number =>
  (entries.at(-1)?.index ?? -1) + 1;

/** Returns the message for the windows after an internal error, with everything that is needed to reproduce the run. */
export const crashOf = (
  record: RunRecord,
  entries: readonly StoredEntry[],
  { at, message, cause }: Pick<Crash, 'at' | 'message' | 'cause'>,
): Crash => ({
  message,
  at,
  reproduction: { scenario: record.scenario, commands: entries.map(({ entry }) => entry) },
  before: null,
  ...(cause && { cause }),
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
