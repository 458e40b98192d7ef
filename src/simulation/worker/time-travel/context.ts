/** What the parts of time travel share: the worker around them, and the way in which they refuse a request. */
import { messageOf } from '../../../lib/message-of.ts';
import type { PlaybackCommand, PlaybackReply } from '../../protocol/frames.ts';
import type { LinkError } from '../../protocol/messages.ts';
import type { Clock, EngineParts } from '../environment.ts';
import type { FrameFeed } from '../frames/frame-feed.ts';
import type { Playback } from '../playback/playback.ts';
import type { Session } from '../session/session.ts';
import type { Windows } from '../windows.ts';

export type Result<T> = { ok: true; value: T } | LinkError;

/** `playback`, `feed` and `transport` are those of the present. */
export type TimeTravelContext = {
  parts: EngineParts;
  clock: Clock;
  session: Session;
  windows: Windows;
  playback: Playback;
  feed: FrameFeed;
  /** Why nothing can be changed now; null if it can. After an internal error, the history still can, but not the present. */
  objection: (isOfHistory?: boolean) => LinkError | null;
  transport: (command: PlaybackCommand) => Promise<Result<PlaybackReply>>;
};

/** Thrown to end a request before it has changed anything. */
export class Refused extends Error {
  readonly reply: LinkError;

  constructor(reply: Omit<LinkError, 'ok'>) {
    super(reply.message);
    this.reply = { ...reply, ok: false };
  }
}

export const unwrapResult = <T>(result: Result<T>): T => {
  if (!result.ok) throw new Refused(result);
  return result.value;
};

/** An error in a replay fails the request, and the present keeps running. */
export const resultOrError = async <T>(act: () => Promise<T>): Promise<Result<T>> => {
  try {
    return { ok: true, value: await act() };
  } catch (cause) {
    if (cause instanceof Refused) return cause.reply;
    return {
      ok: false,
      error: 'crashed',
      message: `The history could not be replayed: ${messageOf(cause)}`,
      next: 'Choose another time.',
    };
  }
};
