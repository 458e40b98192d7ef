import type { PlaybackCommand } from '../../protocol/frames.ts';
import type { LinkError, ReplyMessage, ToWorker } from '../../protocol/messages.ts';

/** Tracks the requests to the worker that await a reply, by call number. */
export type Calls = {
  /** Numbers a message and waits for the reply to it. */
  make: <T>(build: (call: number) => ToWorker) => Promise<T | LinkError>;
  settle: (message: ReplyMessage) => void;
  /**
   * To be called when the worker was lost. Requests that can safely be sent again wait for the next worker; all others
   * end with this error.
   */
  lose: (error: LinkError) => void;
  /** Sends all requests without a reply again, to the next worker. */
  repeat: () => void;
  /** To be called when no worker can be started. Ends all requests with this error. */
  failAll: (error: LinkError) => void;
};

type Waiting = { message: ToWorker; resolve: (reply: never) => void };

/**
 * Clock requests that have the same effect if they are sent twice. A step or an advance would move the clock further.
 */
const CLOCK_SETTINGS: readonly PlaybackCommand['kind'][] = ['pause', 'play', 'speed'];

/**
 * Whether a request can be sent again: queries change nothing, an action with an idempotency key runs only once, and a
 * first datacenter replaces none.
 */
const canRepeat = (message: ToWorker): boolean =>
  message.type === 'query' ||
  (message.type === 'open' && message.isFirst === true) ||
  (message.type === 'timeline' && message.name === 'look') ||
  (message.type === 'command' && message.idempotencyKey !== null) ||
  (message.type === 'transport' && CLOCK_SETTINGS.includes(message.order.kind));

export const createCalls = (post: (message: ToWorker) => void): Calls => {
  let last = 0;
  const waiting = new Map<number, Waiting>();
  const finish = (call: number, reply: unknown) => {
    const found = waiting.get(call);
    waiting.delete(call);
    // The cast trusts the protocol: a reply has the type that its request asks for.
    found?.resolve(reply as never);
  };
  const failWhere = (error: LinkError, isOver: (message: ToWorker) => boolean) => {
    for (const [call, { message }] of waiting) if (isOver(message)) finish(call, error);
  };
  return {
    make: <T>(build: (call: number) => ToWorker) =>
      new Promise<T | LinkError>((resolve) => {
        last += 1;
        const message = build(last);
        waiting.set(last, { message, resolve });
        post(message);
      }),
    settle: ({ call, reply }) => finish(call, reply),
    lose: (error) => failWhere(error, (message) => !canRepeat(message)),
    repeat: () => {
      for (const { message } of waiting.values()) post(message);
    },
    failAll: (error) => failWhere(error, () => true),
  };
};
