/** The one place where messages leave the worker, and where a drill hides its faults. `veil/` decides what is hidden. */
import type { FromWorker, QueryMessage } from '../protocol/messages.ts';
import type { Port } from './environment.ts';

/** Returns a message as a learner may see it. `asked` is the query that it answers, if any. */
export type Veil = (message: FromWorker, to: Port, asked: QueryMessage | undefined) => FromWorker;

/** Returns the port through which the worker talks to a window. `veilNow` has a veil while a drill is unfinished. */
export const veiledPort = (port: Port, veilNow: () => Veil | null | undefined): Port => {
  const queries = new Map<number, QueryMessage>();
  const inner: Port = {
    onmessage: null,
    postMessage: (message) => {
      const call = message.type === 'reply' ? message.call : -1;
      port.postMessage(veilNow()?.(message, port, queries.get(call)) ?? message);
      queries.delete(call);
    },
  };
  port.onmessage = (event) => {
    if (event.data.type === 'query') queries.set(event.data.call, event.data);
    inner.onmessage?.(event);
  };
  return inner;
};
