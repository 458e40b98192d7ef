/** Reads, writes and checks files, in a worker. */
import type { ClusterOs } from '../../domain/versions/cluster-os.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { Saved } from '../../protocol/saved.ts';
import type { JsonFile } from '../../scenario/json-file.ts';
import { onVersion } from '../../scenario/move-to-version.ts';
import { normalizeDatacenter } from '../../scenario/parse.ts';
import { designSum, type Moved } from './designs.ts';
import { readBlob, writeBytes } from './file-bytes.ts';
import { contentOfLink, replayIn } from './link-text.ts';
import { readFile, type ReadFile } from './saved-file.ts';
import { savedFile } from './to-saved-file.ts';
import { moneyOnVersion } from '../../domain/business-figures/on-version.ts';

/**
 * Returns a refusal if the file is a drill, an agenda or a learner's result, which have their own parsers. Otherwise
 * null.
 */
const otherKind = (file: unknown): ReadFile | null => {
  const format = String(Reflect.get(new Object(file), 'format'));
  const is = (['drill', 'agenda', 'result'] as const).find((kind) =>
    format.startsWith(`failover-lab-${kind}/`),
  );
  const next = 'Open it in the console with File, Open.';
  return is
    ? {
        ok: false,
        is,
        problems: [{ field: '', reason: `The file is ${is === 'agenda' ? 'an' : 'a'} ${is}.`, next }],
      }
    : null;
};

const readContent = async (content: JsonFile): Promise<ReadFile> =>
  content.ok ? (otherKind(content.file) ?? readFile(normalizeDatacenter(content.file))) : content;

const NO_SUCH_TIME: ReadFile = {
  ok: false,
  problems: [
    {
      field: 'replay',
      reason: 'This is not a time in the history that the link contains.',
      next: 'Copy the whole link from the report again.',
    },
  ],
};

const readLink = async (hash: string): Promise<ReadFile> => {
  const from = replayIn(hash);
  const read = await readContent(await contentOfLink(hash));
  if (!read.ok || from === undefined) return read;
  const isInHistory = /^\d+$/.test(from) && read.past !== null && Number(from) <= read.past.at;
  return isInHistory ? { ...read, replayFrom: Number(from) } : NO_SUCH_TIME;
};

const move = (original: Scenario, os: ClusterOs): Moved => {
  const moved = onVersion(original, os);
  if ('reason' in moved) return { os, ...moved };
  const { money, leftInList } = moneyOnVersion(original, os);
  const scenario = money ? { ...moved, money } : moved;
  return { os, scenario, sum: designSum(scenario), leftInList };
};

const setupIn = async (bytes: Blob): Promise<Scenario | null> => {
  const read = await readContent(await readBlob(bytes));
  if (!read.ok) return null;
  const { scenario, past } = read;
  if (!past?.state) return scenario;
  const [{ setupOf }, { readWorld }] = await Promise.all([
    import('../setup/setup-of.ts'),
    import('../../engine/stored/read.ts'),
  ]);
  return setupOf(readWorld(past.state, scenario), scenario);
};

export const fileTasks = {
  /** Reads and checks a file that the user chose. */
  read: async (bytes: Blob) => readContent(await readBlob(bytes)),
  /** Checks the value in a request to the API, strictly. */
  check: (file: unknown) => readFile(file),
  /** Reads a datacenter from the hash of a URL. */
  readLink,
  write: (scenario: Scenario, past: Saved) => writeBytes(savedFile(scenario, past)),
  /** Returns the setup of a datacenter that was saved with its state, or null if it cannot be read. */
  setup: setupIn,
  /** Reads a workbook or a delimited text. */
  book: async (bytes: Blob) => (await import('../../../lib/tables/read-book.ts')).readBook(bytes),
  /** Converts a datacenter to each of these versions. */
  move: (scenario: Scenario, to: readonly ClusterOs[]) => to.map((os) => move(scenario, os)),
};
