/** Answers queries. A long query runs in slices, between which the simulation runs and other requests come in. */
import { messageOf } from '../../lib/message-of.ts';
import type { Sliced } from '../../lib/slices.ts';
import type { PlaybackState } from '../protocol/frames.ts';
import { gestureIn } from '../protocol/gesture.ts';
import type { LinkError, QueryMessage } from '../protocol/messages.ts';
import type { Answer, HistoryQueryName, QueryArgs, QueryName } from '../protocol/queries.ts';
import { timedActionIndexIn } from '../replay/timeline/timed-action-key.ts';
import type { Clock, EngineParts } from './environment.ts';
import type { SessionState } from './session/session.ts';

type Reply = { ok: true; value: Answer<QueryName> } | LinkError;
type Query = Exclude<QueryMessage, { name: HistoryQueryName }>;

const SLICE_MS = 15;

const no = (error: LinkError['error'], message: string): Reply => ({ ok: false, error, message });

/** A query reports how far it is once it has run this long, and then at this interval. */
const [QUIET_MS, REPORT_MS] = [1_000, 250];

/** Who waits for a query. `fraction` never decreases. */
export type QueryWatch = { isCanceled: () => boolean; onProgress: (fraction: number | null) => void };

const CANCELED = new Error('Nobody waits for the answer.');

/** The first slice runs before this returns, so the answer is about the instant of the call. */
export const inSlices = async <T>(clock: Clock, work: Sliced<T>, watch?: QueryWatch): Promise<T> => {
  let [until, reportsAt] = [clock.now() + SLICE_MS, clock.now() + QUIET_MS];
  let fraction: number | null = null;
  for (let step = work.next(); ; step = work.next()) {
    if (step.done) return step.value;
    if (typeof step.value === 'number') fraction = Math.max(fraction ?? 0, step.value);
    if (clock.now() < until) continue;
    if (clock.now() >= reportsAt) {
      watch?.onProgress(fraction);
      reportsAt = clock.now() + REPORT_MS;
    }
    await new Promise<void>((resume) => clock.schedule(resume, 0));
    // Thrown inside the work, so that it lets go of its snapshot.
    if (watch?.isCanceled()) work.throw(CANCELED);
    until = clock.now() + SLICE_MS;
  }
};

/** Returns the start of the last gesture, which can have several actions, and the steps that its plan has yet to take. */
const gestureOf = ({ entries, planned, record, engine }: SessionState): QueryArgs<'film'> => {
  const gesture = gestureIn(entries.at(-1)?.key ?? null);
  const first = gesture === null ? undefined : entries.find(({ key }) => gestureIn(key) === gesture);
  // In the past, the plan may not have been started yet.
  const isPlanned = (record.plannedBy?.at ?? 0) <= engine!.world.now;
  return { since: first?.entry.at, planned: isPlanned ? planned : [] };
};

/** What a file does in its first instant, such as the faults that an import has found, is its state and has no film. */
const isAtStart = ({ entries }: SessionState): boolean =>
  entries.every(({ entry, key }) => entry.at === 0 && timedActionIndexIn(key) !== null);

/** Queries change nothing, so read-only windows can send them too. */
export const answerQuery = async (
  { parts, clock }: { parts: EngineParts; clock: Clock },
  state: SessionState | null,
  transport: PlaybackState,
  { name, args }: Query,
  watch?: QueryWatch,
): Promise<Reply> => {
  if (watch?.isCanceled()) return no('canceled', CANCELED.message);
  if (!state) return no('no-datacenter', 'No datacenter is open.');
  const { engine, info, entries, crash } = state;
  if (!engine) return no('crashed', crash?.message ?? 'The simulation stopped.');
  const [datacenter, at] = [info, engine.world.now];
  if (name === 'summary') return { ok: true, value: { datacenter, at, transport } };
  try {
    if (name === 'film' && isAtStart(state)) return { ok: true, value: null };
    if (name === 'film')
      return { ok: true, value: await inSlices(clock, parts.answer(engine, name, gestureOf(state)), watch) };
    if (name !== 'state')
      return { ok: true, value: await inSlices(clock, parts.answer(engine, name, args), watch) };
    const commands = entries.map(({ entry }) => entry);
    const hash = await inSlices(clock, parts.stateHash(engine.world));
    return { ok: true, value: { datacenter, at, hash, transport, commands } };
  } catch (cause) {
    return no(cause === CANCELED ? 'canceled' : 'crashed', messageOf(cause));
  }
};

type Turn = { watches: QueryWatch[]; reply: Promise<Reply> };

/**
 * Returns a function that serializes equal queries: those that arrive while one runs share the next answer. A view that
 * queries after each event would otherwise start them faster than they finish. A turn ends when all its queries are canceled.
 */
export const takingTurns = () => {
  const lines = new Map<string, { running: Turn; next?: Turn }>();
  const run = (key: string, watches: QueryWatch[], answer: (watch: QueryWatch) => Promise<Reply>): Turn => {
    const reply = answer({
      isCanceled: () => watches.every((it) => it.isCanceled()),
      onProgress: (fraction) => watches.forEach((it) => it.onProgress(fraction)),
    }).finally(() => {
      if (!lines.get(key)!.next) lines.delete(key);
    });
    lines.set(key, { running: { watches, reply } });
    return { watches, reply };
  };
  return ({ name, args }: Query, watch: QueryWatch, answer: Parameters<typeof run>[2]): Promise<Reply> => {
    const key = JSON.stringify([name, args]);
    const line = lines.get(key);
    if (!line) return run(key, [watch], answer).reply;
    const watches: QueryWatch[] = [];
    line.next ??= { watches, reply: line.running.reply.then(() => run(key, watches, answer).reply) };
    line.next.watches.push(watch);
    return line.next.reply;
  };
};
