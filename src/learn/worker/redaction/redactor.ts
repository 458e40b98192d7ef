/** Hides the faults of a drill and their traces in everything that the worker sends. See `docs/learn.md`. */
import type { FromWorker, QueryMessage, ReplyMessage } from '../../../simulation/protocol/messages.ts';
import type { Port } from '../../../simulation/worker/environment.ts';
import type { Redactor } from '../../../simulation/worker/redacting-port.ts';
import { redactAnswer } from './answers.ts';
import { redactFrame, type KnownRecords } from './frames.ts';
import { redactRecords } from './records.ts';
import { hiddenError, redactRefusal } from './refusals.ts';

/** The text of an internal error may describe anything in the datacenter. */
const CRASH = 'The simulation stopped during a drill. The details would show its hidden faults.';

const known = new WeakMap<Port, KnownRecords>();

const knownBy = (port: Port): KnownRecords =>
  known.get(port) ?? known.set(port, { records: new Map() }).get(port)!;

const redactReply = (message: ReplyMessage, asked: QueryMessage | undefined): FromWorker => {
  const { reply } = message;
  if ('error' in reply && reply.error === 'crashed')
    return { ...message, reply: { ...reply, message: CRASH } };
  if (message.to === 'command' && 'because' in message.reply)
    return { ...message, reply: redactRefusal(message.reply) };
  if (message.to === 'query' && message.reply.ok)
    return { ...message, reply: asked ? redactAnswer(asked, message.reply.value) : hiddenError() };
  return message;
};

const redactMessage: Redactor['message'] = (message, to, asked) => {
  switch (message.type) {
    case 'frame':
      return { ...message, frame: redactFrame(message.frame, knownBy(to)) };
    case 'reply':
      return redactReply(message, asked);
    case 'crashed':
      return { ...message, message: CRASH, reproduction: null };
    case 'welcome':
    case 'progress':
    case 'busy':
    case 'ping':
      return message;
  }
};

export const REDACTOR: Redactor = {
  query: (message) => {
    if (message.name === 'outline') return { ...message, args: { ...message.args, hidesFaults: true } };
    // Verdicts use masked records. Hiding refusals afterward is not enough, because an enabled menu entry would reveal
    // something, too.
    return message.name === 'verdicts'
      ? { ...message, args: { ...message.args, mask: redactRecords } }
      : message;
  },
  message: redactMessage,
};
