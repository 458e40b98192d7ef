/** The handlers of the requests that a window expects a reply to. */
import { messageOf } from '../../../lib/message-of.ts';
import { LIVE, type PlaybackCommand, type PlaybackReply } from '../../protocol/frames.ts';
import type {
  CommandMessage,
  LinkError,
  OpenResult,
  QueryMessage,
  ToWorker,
} from '../../protocol/messages.ts';
import { currentOf, FIRST_TREE } from '../../replay/timeline/tree.ts';
import type { Port } from '../environment.ts';
import { answerQuery, type QueryWatch } from '../query.ts';
import type { Result } from '../time-travel/context.ts';
import type { Travel } from '../time-travel/travel.ts';
import type { HostContext } from './context.ts';
import { greetAgain, OTHER_WRITER } from './greeting.ts';
import { checkHealth, pokeFeeds, storePause } from './simulation.ts';

const notLoaded = (cause: unknown): LinkError => ({
  ok: false,
  error: 'not-loaded',
  message: messageOf(cause),
});
const READ_ONLY: LinkError = { ok: false, error: 'read-only', message: OTHER_WRITER };

/** Returns why nothing can be changed now, or null. After an internal error, only the history can still be changed. */
const objection = ({ owner, session }: HostContext, isOfHistory?: boolean): LinkError | null => {
  if (!owner) return READ_ONLY;
  const state = session.current();
  if (!state) return { ok: false, error: 'no-datacenter', message: 'No datacenter is open.' };
  const { crash } = state;
  return crash && !(isOfHistory && crash.before)
    ? { ok: false, error: 'crashed', message: crash.message }
    : null;
};

/** Waits until the code that answers requests is loaded. Returns an error if it cannot be loaded. */
const notReady = async ({ parts }: HostContext, withReplicas = false): Promise<LinkError | null> => {
  try {
    await parts.ready(undefined, withReplicas);
    return null;
  } catch (cause) {
    return notLoaded(cause);
  }
};

export const handleCommand = async (host: HostContext, message: CommandMessage) => {
  const no = (await notReady(host, message.name === 'enableReplication')) ?? objection(host);
  if (no) return no;
  host.playback.catchUp();
  const world = host.session.current()?.engine?.world;
  const nextEventId = world?.nextFact;
  const reply = host.session.command(message);
  if (world?.nextFact !== nextEventId) host.playback.endFilm();
  pokeFeeds(host);
  host.autosaver.soon();
  return reply;
};

export const handlePlayback = async (
  host: HostContext,
  command: PlaybackCommand,
): Promise<Result<PlaybackReply>> => {
  const { session, playback, autosaver } = host;
  const no = objection(host) ?? session.current()?.drillController?.refusesClock(command);
  if (no) return no;
  const found = await playback.order(command);
  const crashed = objection(host);
  const isPaused = playback.transport().mode === 'paused';
  const stored = !crashed && (isPaused ? storePause(host) : autosaver.mark());
  pokeFeeds(host);
  if (crashed) return crashed;
  await stored;
  if (isPaused) autosaver.soon();
  return { ok: true, value: { ...playback.transport(), ...found } };
};

/** Runs a request about the past or the branches, after loading their code if this is the first one. */
export const withTravel = async <T>(
  host: HostContext,
  act: (travel: Travel) => Promise<T>,
): Promise<T | LinkError> => {
  const { parts, clock, session, windows, playback, feed } = host;
  try {
    if (!host.travel) {
      // This also puts `resume.ts` into the browser's cache, because a reload needs it and the server may be gone by then.
      const [{ createTravel }] = await Promise.all([
        import('../time-travel/travel.ts'),
        import('../session/resume.ts'),
        parts.ready(),
      ]);
      host.travel ??= createTravel({
        parts,
        clock,
        session,
        windows,
        playback,
        feed,
        objection: (isOfHistory) => objection(host, isOfHistory),
        transport: (command) => handlePlayback(host, command),
      });
    }
  } catch (cause) {
    return notLoaded(cause);
  }
  return act(host.travel);
};

export const handleQuery = async (
  host: HostContext,
  port: Port,
  message: QueryMessage,
  watch: QueryWatch,
) => {
  const { session, playback, inTurn } = host;
  const no = await notReady(host);
  if (no) return no;
  const state = session.current();
  const { branch, asOf } = message.view;
  const isPresent =
    asOf === 'live' && [LIVE.branch, currentOf(state?.tree ?? FIRST_TREE).id].includes(branch);
  return !isPresent ||
    message.name === 'saved' ||
    message.name === 'setup' ||
    message.name === 'branches' ||
    message.name === 'outline' ||
    message.name === 'chronicle' ||
    message.name === 'repairedState' ||
    message.name === 'jobAction'
    ? withTravel(host, (travel) => travel.query(port, message, watch))
    : inTurn(message, watch, (all) =>
        answerQuery(host, session.current(), playback.transport(), message, all),
      );
};

export const handleOpen = async (
  host: HostContext,
  message: Extract<ToWorker, { type: 'open' | 'startAgain' }>,
): Promise<OpenResult> => {
  const { owner, windows, session } = host;
  if (!owner) return READ_ONLY;
  windows.broadcast({ type: 'busy' });
  const opened = await (message.type === 'open'
    ? session.open(message)
    : session.startAgain(message.keepSetup));
  // Actions that came without a state were replayed unchecked, and those that reproduce a bug end in a broken state.
  if (message.type === 'open' && message.past?.state === null) checkHealth(host);
  greetAgain(host);
  return opened;
};
