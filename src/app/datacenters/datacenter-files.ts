/**
 * Opens and saves datacenters: files, links, and those that are kept in this browser. Before another datacenter replaces the
 * open one, that one is kept.
 */
import { chooseFile } from './choose-file.ts';
import { download } from './download.ts';
import { fastForward } from './fast-forward.ts';
import type { NoLink, Period } from '../../domain/report.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { FileQuestion } from '../../runs/files/answer.ts';
import { askFiles } from '../../runs/files/file-worker.ts';
import type { ReadFile } from '../../runs/files/saved-file.ts';
import { REPLAY_MARK } from '../../runs/files/link-start.ts';
import { createShelf, type Kept } from '../../runs/files/shelf.ts';
import type { Link } from '../../link/link.ts';
import type { TransportOrder, View } from '../../protocol/frames.ts';
import type { LinkError } from '../../protocol/messages.ts';
import type { QueryArgs } from '../../protocol/queries.ts';
import type { Saved } from '../../protocol/saved.ts';
import type { DatacenterStore } from '../../store/datacenter-store.ts';
import { allVmsIn } from '../../store/vm-rows.ts';
import { momentText } from '../../store/clock.ts';
import { formatCount } from '../../ui/format.ts';
import { readStored, writeStored } from '../../ui/stored.ts';

/** The source of a datacenter: a file that the user chose, or a link. */
export type Incoming = Extract<FileQuestion, { type: 'read' | 'link' }>;
export type Found = Extract<ReadFile, { ok: true }>;

export type DatacenterFiles = {
  /** Downloads the open datacenter as a file. */
  download: () => Promise<void>;
  /** The datacenter file that the open datacenter started with. */
  file: () => Promise<object>;
  /** A link that opens the datacenter in any browser or replays a period of it, or the reason why none can. */
  link: (replay?: Period) => Promise<string | NoLink>;
  /** Whether the open datacenter started as one that the app can always open again. */
  isBundled: () => Promise<boolean>;
  /** Lets the user choose a file. Browsers allow this only after a click. */
  choose: (take: (file: File) => void) => void;
  read: (from: Incoming) => Promise<ReadFile>;
  /** Opens another datacenter. With `keep`, stores the open one first, and rejects if the browser cannot store it. */
  open: (found: Found, keep: boolean) => Promise<{ ok: true } | LinkError>;
  /** The same, and then plays its incident: from `replayFrom`, or else from the beginning. */
  play: DatacenterFiles['open'];
  /** The same with the content of a file. */
  openFile: (bytes: Blob, keep: boolean) => Promise<{ ok: true } | { ok: false; message: string }>;
  /** Keeps the open datacenter, runs a scenario to its end, and pauses there. */
  openAtEnd: (scenario: Scenario) => Promise<{ ok: true } | LinkError>;
  /** The datacenters that are kept in this browser. */
  kept: () => Promise<Kept[]>;
  openKept: (id: number) => Promise<ReadFile | LinkError>;
  duplicate: (one: Kept) => Promise<void>;
  rename: (id: number, name: string) => Promise<void>;
  remove: (id: number) => Promise<void>;
  /** Stores the open datacenter before another one replaces it. */
  keepOpen: () => Promise<void>;
};

/** Remembers which kept datacenter is open, so that it is updated instead of being stored twice. */
const KEPT_AS = 'failover-lab.kept-as';
type KeptAs = { run: number; id: number };
const keptAs = (run: number): number | undefined => {
  const stored = readStored(KEPT_AS) as KeptAs | undefined;
  return stored?.run === run ? stored.id : undefined;
};

const loadBundled = () => import('./bundled.ts');

/** Only a datacenter that comes with the app, and in which the user did nothing, can be had again. If in doubt, it is kept. */
const isExpendable = async (scenario: Scenario, { actions, branches }: Saved): Promise<boolean> =>
  !branches &&
  actions.every(({ order }) => order !== undefined) &&
  loadBundled().then(
    ({ isBundled }) => isBundled(scenario),
    () => false,
  );

const failed = ({ message }: LinkError): never => {
  throw new Error(message);
};

export const createDatacenterFiles = (link: Link, store: DatacenterStore, base: URL): DatacenterFiles => {
  const shelf = createShelf(() => indexedDB, `failover-lab kept ${base.pathname}`);

  const savedOf = async (args: QueryArgs<'saved'>, view?: View) => {
    const saved = await link.ask('saved', args, view);
    return saved.ok ? saved.value : failed(saved);
  };
  const write = (saved: { scenario: Scenario; past: Saved }) => askFiles({ type: 'write', ...saved });

  const stateLine = (): string => {
    const state = store.getState();
    const { vms, serving } = allVmsIn(state);
    const time = momentText(state.datacenter?.startsAt ?? '', state.at, 0);
    return `${formatCount(serving)} of ${formatCount(vms)} virtual machines available at ${time}`;
  };

  const keepOpen = async () => {
    const run = store.getState().datacenter?.run;
    if (run === undefined) return;
    const id = keptAs(run);
    // The list describes the present.
    if (store.getState().past) await link.timeline('look', { asOf: 'live' });
    const { scenario, past } = await savedOf({ withState: true });
    if (id === undefined && (await isExpendable(scenario, past))) return;
    const about = { name: scenario.name, keptAt: new Date().toISOString(), state: stateLine() };
    const bytes = await write({ scenario, past });
    const before = (await shelf.list()).find((one) => one.id === id);
    const key = await shelf.keep({ ...about, name: before?.name ?? about.name }, bytes, id);
    writeStored(KEPT_AS, { run, id: key } satisfies KeptAs);
  };

  const replace = async ({ scenario, past }: Found) => link.open(scenario, null, past);
  const open = async (found: Found, keep: boolean) => {
    if (keep) await keepOpen();
    return replace(found);
  };

  const openAtEnd = async (scenario: Scenario) => {
    await keepOpen();
    const opened = await link.open(scenario, null, null);
    if (!opened.ok) return opened;
    await link.transport({ kind: 'pause' });
    const saved = await link.ask('saved', { withState: false });
    return saved.ok
      ? link.transport({ kind: 'advance', ms: Math.max(0, scenario.untilMs - saved.value.past.at) })
      : saved;
  };

  const play = async (found: Found, keep: boolean) => {
    if (keep) await keepOpen();
    const opened = await replace(found);
    if (!opened.ok) return opened;
    const { scenario, past, replayFrom: from = 0 } = found;
    const control = (order: TransportOrder) => link.timeline('replay', order);
    if (past) await link.timeline('look', { asOf: from });
    fastForward(
      store,
      { ...opened.value, from, to: past?.at ?? scenario.untilMs },
      (speed) => void control({ kind: 'speed', speed }),
    );
    await control({ kind: 'speed', speed: 1 });
    await control({ kind: 'play' });
    return opened;
  };

  const openScenario = async () => (await savedOf({ withState: false })).scenario;

  return {
    download: async () => {
      const saved = await savedOf({ withState: true });
      download(saved.scenario.name, await write(saved));
    },
    file: async () => (await import('../../scenario/to-file.ts')).toFile(await openScenario()),
    isBundled: async () => (await loadBundled()).isBundled(await openScenario()),
    link: async (replay) => {
      const view = replay && { branch: store.getState().branch, asOf: replay.to };
      const saved = await savedOf({ withState: false, testsActions: true }, view);
      if (!saved.past.exact) return { because: 'not-repeatable' };
      const { linkText } = await import('../../runs/files/link-text.ts');
      const hash = await linkText(await write(saved));
      return hash === null
        ? { because: 'too-large' }
        : base.href + hash + (replay ? REPLAY_MARK + replay.from : '');
    },
    choose: chooseFile,
    read: askFiles,
    open,
    play,
    openAtEnd,
    openFile: async (bytes, keep) => {
      const read = await askFiles({ type: 'read', bytes });
      if (read.ok) return open(read, keep);
      const [{ field, reason, next }] = read.problems;
      return { ok: false, message: `${field === '' ? '' : `${field}: `}${reason} ${next}` };
    },
    kept: shelf.list,
    openKept: async (id) => {
      const bytes = await shelf.fileOf(id);
      if (bytes === null)
        return failed({
          ok: false,
          error: 'storage-failed',
          message: 'This datacenter was deleted in another window.',
        });
      const read = await askFiles({ type: 'read', bytes });
      if (!read.ok) return read;
      const opened = await open(read, true);
      if (!opened.ok) return opened;
      writeStored(KEPT_AS, { run: opened.value.run, id } satisfies KeptAs);
      return read;
    },
    duplicate: async ({ id, ...about }) => {
      const bytes = await shelf.fileOf(id);
      if (bytes) await shelf.keep({ ...about, name: `${about.name} (copy)` }, bytes);
    },
    rename: shelf.rename,
    remove: shelf.remove,
    keepOpen,
  };
};
