/** The one place where messages leave the worker, and where a drill hides its faults. The other files of this folder decide what is hidden. */
import type { FromWorker, QueryMessage } from '../protocol/messages.ts';
import type { Port } from './environment.ts';

export type Redactor = {
  /** Returns a query as the engine should answer it for a learner. */
  query: (message: QueryMessage) => QueryMessage;
  /** Returns a message as a learner may see it. `asked` is the query that it answers, if any. */
  message: (message: FromWorker, to: Port, asked: QueryMessage | undefined) => FromWorker;
};

/** Wraps the port to a window. `currentRedactor` returns a redactor while a drill is unfinished. */
export const redactingPort = (port: Port, currentRedactor: () => Redactor | null | undefined): Port => {
  const queries = new Map<number, QueryMessage>();
  const inner: Port = {
    onmessage: null,
    postMessage: (message) => {
      const call = message.type === 'reply' ? message.call : -1;
      port.postMessage(currentRedactor()?.message(message, port, queries.get(call)) ?? message);
      queries.delete(call);
    },
  };
  port.onmessage = (event) => {
    const { data } = event;
    if (data.type !== 'query') return inner.onmessage?.(event);
    queries.set(data.call, data);
    const redactor = currentRedactor();
    inner.onmessage?.(redactor ? new MessageEvent('message', { data: redactor.query(data) }) : event);
  };
  return inner;
};
