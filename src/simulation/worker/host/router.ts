/** Passes each message of a window to its handler, and sends the reply. */
import { PROTOCOL_VERSION, type FromWorker, type ToWorker } from '../../protocol/messages.ts';
import type { Port } from '../environment.ts';
import type { HostContext } from './context.ts';
import { WRONG_VERSION_WELCOME } from './greeting.ts';
import { handleCommand, handleOpen, handlePlayback, handleQuery, withTravel } from './requests.ts';
import { pokeFeeds } from './simulation.ts';
import { cachedIn } from '../../../lib/cached-in.ts';
import { type QueryWatch } from '../query.ts';

type RequestMessage = Extract<ToWorker, { call: unknown }>;

/**
 * Sends an answer, but not before crash recovery has ended. A window that learns of an internal error then already has
 * the state before it, and the banner.
 */
const send = ({ session }: HostContext, port: Port, answer: FromWorker) =>
  session.rewinding()?.then(() => port.postMessage(answer)) ?? port.postMessage(answer);

/** The queries of each window that have no reply yet, and that it still waits for. */
const awaited = new WeakMap<Port, Set<number>>();
const awaitedBy = (port: Port) => cachedIn(awaited, port, () => new Set());

const watchOf = (port: Port, query: number): QueryWatch => ({
  isCanceled: () => !awaitedBy(port).has(query),
  onProgress: (fraction) => port.postMessage({ type: 'progress', query, fraction }),
});

/** Answers a request. It waits for crash recovery or for a frame that is held back, so that no reply overtakes them. */
const routeRequest = async (host: HostContext, port: Port, message: RequestMessage): Promise<void> => {
  if (message.type === 'query') awaitedBy(port).add(message.call);
  const held = host.session.rewinding() ?? host.gate.heldFrame();
  if (held) await held;
  const head = { type: 'reply', call: message.call } as const;
  const reply = (answer: FromWorker) => send(host, port, answer);
  switch (message.type) {
    case 'command':
      return reply({ ...head, to: 'command', reply: await handleCommand(host, message) });
    case 'query': {
      const found = await handleQuery(host, port, message, watchOf(port, message.call));
      awaitedBy(port).delete(message.call);
      return reply({ ...head, to: 'query', reply: found });
    }
    case 'timeline': {
      const done = await withTravel(host, (travel) => travel.order(port, message));
      return reply({ ...head, to: 'timeline', reply: done });
    }
    case 'transport':
      return reply({ ...head, to: 'transport', reply: await handlePlayback(host, message.order) });
    case 'open':
    case 'startAgain':
      return reply({ ...head, to: message.type, reply: await handleOpen(host, message) });
  }
};

/** Handles a message. Those about the window itself are handled at once, since they change no datacenter. */
export const route = async (host: HostContext, port: Port, message: ToWorker): Promise<void> => {
  if ('call' in message) return routeRequest(host, port, message);
  const { windows } = host;
  switch (message.type) {
    case 'hello':
      if (message.version === PROTOCOL_VERSION) return windows.hello(port, message.lock, message.isVisible);
      return send(host, port, WRONG_VERSION_WELCOME);
    case 'resync': {
      const window = windows.of(port);
      if (window) window.needsFull = true;
      return pokeFeeds(host);
    }
    case 'visibility':
      return windows.look(port, message.isVisible);
    case 'cancel':
      return void awaitedBy(port).delete(message.query);
    case 'pong':
      return;
    case 'bye':
      awaited.delete(port);
      return windows.bye(port);
  }
};
