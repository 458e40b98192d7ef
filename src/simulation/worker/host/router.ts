/** Passes each message of a window to its handler, and sends the reply. */
import { PROTOCOL_VERSION, type FromWorker, type ToWorker } from '../../protocol/messages.ts';
import type { Port } from '../environment.ts';
import type { HostContext } from './context.ts';
import { WRONG_VERSION_WELCOME } from './greeting.ts';
import { handleCommand, handleOpen, handlePlayback, handleQuery, withTravel } from './requests.ts';
import { pokeFeeds } from './simulation.ts';

type RequestMessage = Extract<ToWorker, { call: unknown }>;

/**
 * Sends an answer, but not before crash recovery has ended. A window that learns of an internal error then already has
 * the state before it, and the banner.
 */
const send = ({ session }: HostContext, port: Port, answer: FromWorker) =>
  session.rewinding()?.then(() => port.postMessage(answer)) ?? port.postMessage(answer);

/** Answers a request. It waits for crash recovery or for a frame that is held back, so that no reply overtakes them. */
const routeRequest = async (host: HostContext, port: Port, message: RequestMessage): Promise<void> => {
  const held = host.session.rewinding() ?? host.gate.heldFrame();
  if (held) await held;
  const head = { type: 'reply', call: message.call } as const;
  const reply = (answer: FromWorker) => send(host, port, answer);
  switch (message.type) {
    case 'command':
      return reply({ ...head, to: 'command', reply: await handleCommand(host, message) });
    case 'query':
      return reply({ ...head, to: 'query', reply: await handleQuery(host, port, message) });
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
    case 'pong':
      return;
    case 'bye':
      return windows.bye(port);
  }
};
