/** The open datacenter, and the messages and stored records that are made from it. */
import { hasRealNames } from '../domain/real-names.ts';
import type { Engine } from '../engine/wiring/core.ts';
import type { JournalEntry } from '../protocol/commands.ts';
import type { DatacenterInfo, Transport } from '../protocol/frames.ts';
import type { FromWorker } from '../protocol/messages.ts';
import type { Checkpoint, RunRecord, StoredEntry } from '../runs/timeline/timeline.ts';
import type { Tree } from '../runs/timeline/tree.ts';
import type { Proctor } from './drill/proctor.ts';
import type { EngineParts } from './environment.ts';
import type { ClockMark } from './journal.ts';
import type { Planned } from './planned.ts';

export type Crash = Extract<FromWorker, { type: 'crashed' }>;
export type Tempo = Pick<Transport, 'mode' | 'speed'>;

export type Datacenter = {
  record: RunRecord;
  engine: Engine | null;
  /** Entries are only ever added, so code that is storing the list also sees entries that arrive meanwhile. */
  entries: StoredEntry[];
  tree: Tree;
  crash: Crash | null;
  /** Missing if there is no engine. */
  plan?: Planned;
  proctor?: Proctor;
};

export const infoOf = ({ record }: Datacenter): DatacenterInfo => {
  const { name, description, startsAt, seed, timing } = record.scenario;
  const marked = hasRealNames(record.scenario) && { realNames: true as const };
  return { name, description, startsAt, seed, timing, ...marked, run: record.run };
};

const commandsOf = ({ entries }: Datacenter): JournalEntry[] => entries.map(({ entry }) => entry);

/**
 * Returns the index of the next entry. It is not the length of the list, because earlier entries may have been lost.
 */
export const nextIndex = ({ entries }: { entries: readonly StoredEntry[] }): number =>
  (entries.at(-1)?.index ?? -1) + 1;

/** Returns the message for the windows after an internal error, with everything that is needed to reproduce the run. */
export const crashOf = (datacenter: Datacenter, at: number, message: string): Crash => ({
  type: 'crashed',
  message,
  at,
  reproduction: { scenario: datacenter.record.scenario, commands: commandsOf(datacenter) },
});

/**
 * Returns null after an internal error: nothing more is stored, so a reload continues shortly before the error and
 * reproduces it.
 */
const running = (datacenter: Datacenter | null) =>
  datacenter?.engine && !datacenter.crash ? { ...datacenter, engine: datacenter.engine } : null;

export const checkpointOf = (
  parts: Pick<EngineParts, 'storedForm'>,
  datacenter: Datacenter | null,
): Checkpoint | null => {
  const its = running(datacenter);
  return its && { run: its.record.run, entries: nextIndex(its), state: parts.storedForm(its.engine.world) };
};

export const markOf = (datacenter: Datacenter | null, tempo: Tempo): ClockMark | null => {
  const its = running(datacenter);
  return its && { run: its.record.run, at: its.engine.world.now, entries: nextIndex(its), ...tempo };
};
