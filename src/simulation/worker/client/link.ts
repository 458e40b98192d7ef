/** Connects a window to the simulation worker: sends typed requests, and receives frames and status messages. */
import { FailedDownload, isFailedDownload } from '../../../lib/browser/download.ts';
import { messageOf } from '../../../lib/message-of.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { Args, CommandName, Reply } from '../../protocol/commands.ts';
import type { Frame, PlaybackCommand, PlaybackReply, View } from '../../protocol/frames.ts';
import { LIVE } from '../../protocol/frames.ts';
import type {
  CommandMessage,
  Crash,
  FromWorker,
  OpenOptions,
  LinkError,
  LinkStatus,
  OpenResult,
  QueryMessage,
  TimelineMessage,
  ToWorker,
  Welcome,
} from '../../protocol/messages.ts';
import { PROTOCOL_VERSION } from '../../protocol/messages.ts';
import type { Answer, QueryArgs, QueryName } from '../../protocol/queries.ts';
import { createCalls } from './calls.ts';
import { watchHeartbeat } from './heartbeat.ts';
import type { LinkEnvironment } from './environment.ts';
import { readState, type Saved } from '../../protocol/saved.ts';
import type { TimelineArgs, TimelineRequestName, TimelineValue } from '../../protocol/timeline.ts';
import type { WorkerEnd } from './worker-end.ts';

type Result<T> = Promise<{ ok: true; value: T } | LinkError>;

export type Link = {
  send: <N extends CommandName>(
    name: N,
    args: Args<N>,
    idempotencyKey?: string | null,
  ) => Promise<Reply<N> | LinkError>;
  /** The worker stops working on the answer once `signal` aborts. */
  ask: <N extends QueryName>(
    name: N,
    args: QueryArgs<N>,
    view?: View,
    signal?: AbortSignal,
  ) => Result<Answer<N>>;
  transport: (command: PlaybackCommand) => Result<PlaybackReply>;
  timeline: <N extends TimelineRequestName>(name: N, args: TimelineArgs<N>) => Result<TimelineValue<N>>;
  /** `past` is the saved history of the datacenter. */
  open: (
    scenario: Scenario,
    seed: string | null,
    past?: Saved | null,
    openOptions?: OpenOptions,
  ) => Promise<OpenResult>;
  startAgain: (keepSetup?: boolean) => Promise<OpenResult>;
  /**
   * Both return a function that removes the listener. A new listener gets a full frame and the current status at once.
   */
  onFrame: (listener: (frame: Frame) => void) => () => void;
  onStatus: (listener: (status: LinkStatus) => void) => () => void;
};

export type LinkOptions = {
  /** The datacenter to open when nothing is stored. */
  openFirst: () => Promise<Scenario>;
  /** Comes before `openFirst`, and resolves to whether it has opened a datacenter. */
  openCarried?: (open: Link['open']) => Promise<boolean>;
  /** Called just before the reply to any request but a query is delivered. */
  acted?: () => void;
  /** Called while a query takes long, and without a fraction when it has ended. Null: the query cannot tell. */
  progressed?: (name: QueryName, fraction?: number | null) => void;
};

const GONE: LinkError = {
  ok: false,
  error: 'crashed',
  message: 'The simulation worker stopped before it responded. Try again.',
};

/** After this time, a worker or a first datacenter that did not load is requested again. */
const RETRY_MS = 3_000;

export const connectLink = (options: LinkOptions, page: LinkEnvironment): Link => {
  const { openFirst, openCarried, acted, progressed } = options;
  /** The queries without a reply, by call number. `isLong`: the worker has reported progress. */
  const asked = new Map<number, { name: QueryName; isLong: boolean }>();
  const frameListeners = new Set<(frame: Frame) => void>();
  const statusListeners = new Set<(status: LinkStatus) => void>();
  let status: LinkStatus = { kind: 'connecting' };
  /** Requests that were made before the worker was ready. */
  const held: (() => void)[] = [];
  let welcome: Welcome | null = null;
  /** Sequence number of the last frame; null while waiting for a full one. */
  let seq: number | null = null;
  /** Whether the next worker must get the requests that the previous one did not answer. */
  let isRepeating = false;
  let end: WorkerEnd | null = null;
  /** The instant of the past that the window shows, and the one that the next worker has to show again. */
  let pastAt: number | null = null;
  let returnTo: number | null = null;

  const post = (message: ToWorker) => end?.post(message);
  const calls = createCalls((message) => {
    post(message);
    pulse.sent();
  });

  let vms = 0;
  const pulse = watchHeartbeat({
    page,
    vms: () => vms,
    ask: () => void hello(),
    lost: () => {
      if (welcome) lost('The simulation worker does not respond.');
    },
  });

  const setStatus = (next: LinkStatus) => {
    status = next;
    for (const listener of statusListeners) listener(next);
    if (next.kind === 'connecting') return;
    if (isRepeating) calls.repeat();
    isRepeating = false;
    for (const go of held.splice(0)) go();
  };
  const stopped = (message: string, cause?: Crash['cause']) =>
    setStatus({ kind: 'crashed', message, cause, at: 0, reproduction: null, before: null });
  const live = ({ notice }: Welcome) => setStatus({ kind: 'live', notice });

  const settled = () =>
    status.kind === 'connecting' ? new Promise<void>((go) => held.push(go)) : Promise.resolve();

  const resync = () => {
    seq = null;
    post({ type: 'resync' });
  };

  const open: Link['open'] = (scenario, seed, past = null, openOptions) =>
    calls.make((call) => ({ type: 'open', call, scenario, seed, past, ...openOptions }));

  const openAsFirst: Link['open'] = (scenario, seed, past, openOptions) =>
    open(scenario, seed, past, { ...openOptions, isFirst: true });

  const openTheFirst = async () => {
    try {
      if (openCarried && (await openCarried(openAsFirst))) return;
      const reply = await openAsFirst(await openFirst(), null);
      if (reply.ok) return;
      if (reply.error === 'not-loaded') throw new FailedDownload();
      stopped(reply.message);
    } catch (error) {
      const cause = isFailedDownload(error) ? 'download' : undefined;
      stopped(`The first datacenter could not be opened: ${messageOf(error)}`, cause);
      page.after(() => void hello(), RETRY_MS);
    }
  };

  const takeFrame = (frame: Frame) => {
    if (!frame.full && frame.seq !== (seq ?? Number.NaN) + 1) {
      // A frame is missing, so deltas are dropped until a full frame arrives.
      if (seq !== null) resync();
      return;
    }
    seq = frame.seq;
    if (frame.full) vms = frame.changed.vms?.length ?? 0;
    for (const listener of frameListeners) listener(frame);
    pastAt = frame.past ? frame.at : null;
    if (returnTo !== null) {
      const args = { asOf: returnTo };
      returnTo = null;
      void calls.make((call) => ({ type: 'timeline', call, name: 'look', args }));
    }
    if (status.kind === 'connecting' && welcome?.stored) live(welcome);
  };

  const takeWelcome = (next: Welcome) => {
    welcome = next;
    if (next.readOnly !== null) return setStatus({ kind: 'read-only', reason: next.readOnly });
    // A page that resumes from a freeze still has its state, which the next full frame updates.
    if (next.stored && (seq !== null || status.kind === 'live')) return live(next);
    if (status.kind !== 'connecting') setStatus({ kind: 'connecting' });
    if (!next.stored) void openTheFirst();
  };

  const message = (from: FromWorker) => {
    pulse.heard(from.type);
    switch (from.type) {
      case 'welcome':
        return takeWelcome(from);
      case 'frame':
        return takeFrame(from.frame);
      case 'reply':
        if (from.to !== 'query') acted?.();
        return calls.settle(from);
      case 'progress': {
        const query = asked.get(from.query);
        return query && progressed?.(Object.assign(query, { isLong: true }).name, from.fraction);
      }
      case 'crashed':
        return setStatus({ ...from, kind: 'crashed' });
      case 'ping':
        return post({ type: 'pong' });
      case 'busy':
        return;
    }
  };

  const hello = async () => {
    const lock = await page.lock();
    seq = null;
    post({ type: 'hello', version: PROTOCOL_VERSION, lock, isVisible: page.isVisible() });
  };

  const connect = () => {
    welcome = null;
    seq = null;
    pulse.reset();
    let mine = true;
    end = page.startWorker({
      message: (from) => mine && message(from),
      lost: (why, cause) => {
        if (mine) lost(why, cause);
        mine = false;
      },
    });
    void hello();
  };

  /**
   * To be called when the worker was lost. If it had answered before, another one is started, which continues from the
   * journal. Otherwise it is started again only if its script did not arrive.
   */
  const lost = (why: string, cause?: Crash['cause']) => {
    end?.close();
    end = null;
    const wasThere = welcome !== null;
    if (!wasThere) {
      calls.failAll(GONE);
      if (cause === 'download')
        page.after(() => {
          calls.failAll(GONE);
          connect();
        }, RETRY_MS);
      return stopped(why, cause);
    }
    calls.lose(GONE);
    isRepeating = true;
    // Otherwise the window would jump to the present, and the next action would change that instead of a new branch.
    returnTo ??= pastAt;
    setStatus({ kind: 'connecting' });
    connect();
  };

  connect();
  page.onHide(() => post({ type: 'bye' }));
  page.onThaw(() => void hello());
  page.onVisibility((isVisible) => post({ type: 'visibility', isVisible }));

  return {
    send: async <N extends CommandName>(name: N, args: Args<N>, idempotencyKey: string | null = null) => {
      await settled();
      // The signature pairs name and arguments, but a generic cannot build the union of messages.
      return calls.make<Reply<N>>(
        (call) => ({ type: 'command', call, name, args, idempotencyKey }) as CommandMessage,
      );
    },
    ask: async <N extends QueryName>(
      name: N,
      args: QueryArgs<N>,
      view: View = LIVE,
      signal?: AbortSignal,
    ) => {
      await settled();
      let query = 0;
      const cancel = () => post({ type: 'cancel', query });
      const replied = calls.make<{ ok: true; value: Answer<N> }>((call) => {
        asked.set((query = call), { name, isLong: false });
        return { type: 'query', call, name, args, view } as QueryMessage;
      });
      if (signal?.aborted) cancel();
      signal?.addEventListener('abort', cancel);
      const reply = await replied;
      signal?.removeEventListener('abort', cancel);
      if (asked.get(query)!.isLong) progressed?.(name);
      asked.delete(query);
      if (reply.ok && name === 'saved') readState(reply.value as Answer<'saved'>);
      return reply;
    },
    transport: async (command) => {
      await settled();
      return calls.make((call) => ({ type: 'transport', call, order: command }));
    },
    timeline: async (name, args) => {
      await settled();
      return calls.make((call) => ({ type: 'timeline', call, name, args }) as TimelineMessage);
    },
    open: async (...what) => {
      await settled();
      return open(...what);
    },
    startAgain: async (keepSetup) => {
      await settled();
      return calls.make((call) => ({ type: 'startAgain', call, keepSetup }));
    },
    onFrame: (listener) => {
      frameListeners.add(listener);
      if (seq !== null) resync();
      return () => frameListeners.delete(listener);
    },
    onStatus: (listener) => {
      statusListeners.add(listener);
      listener(status);
      return () => statusListeners.delete(listener);
    },
  };
};
