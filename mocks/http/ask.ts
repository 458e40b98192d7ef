/** How resolvers ask the worker. A request that it cannot answer ends the resolver, and the client gets its problem. */
import type { View } from '../../src/api/contract/query.ts';
import type { LinkError } from '../../src/simulation/protocol/messages.ts';
import type { Answer, QueryArgs, QueryName } from '../../src/simulation/protocol/queries.ts';
import type { Link } from '../../src/simulation/worker/client/link.ts';
import { linkProblem } from './problem.ts';

export type WorkerAccess = {
  /** Answers a query, by default about the branch and the instant of the request. */
  ask: <N extends QueryName>(name: N, args: QueryArgs<N>, view?: View) => Promise<Answer<N>>;
  /** Returns the value of any other request to the worker. */
  resultOf: <T>(reply: Promise<{ ok: true; value: T } | LinkError>) => Promise<T>;
};

const valueIn = <T>(reply: { ok: true; value: T } | LinkError, view: View): T => {
  if (!reply.ok) throw linkProblem(reply, view);
  return reply.value;
};

export const workerAccess = (link: Link, requested: View, signal?: AbortSignal): WorkerAccess => ({
  ask: async (name, args, view = requested) => valueIn(await link.ask(name, args, view, signal), view),
  resultOf: async (reply) => valueIn(await reply, requested),
});
