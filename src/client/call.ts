/** Sends typed requests. Paths and schemas come from the contract, so the client and the handlers always agree. */
import type { AnswerOf, BodyInput, OperationName, ParamsOf } from '../api/contract/operations.ts';
import type { Operation } from '../api/contract/operation.ts';
import type { View } from '../api/contract/query.ts';
import { ApiProblem, contentOf, noAnswer, problemFrom } from './problem.ts';

/** Sends a request to a path of the API. The app decides how: through a service worker or directly. */
export type Transporter = (path: string, init?: RequestInit) => Promise<Response>;

type QueryValue = string | number | readonly string[] | undefined;

export type CallOptions<N extends OperationName> = {
  params?: ParamsOf<N>;
  query?: Record<string, QueryValue>;
  body?: BodyInput<N>;
  view?: View;
  /** In place of `params` and `body`: those that the path names go there, and the others into the body. */
  fields?: Record<string, unknown>;
  idempotencyKey?: string;
  /** The ETag of the data that the user saw. If the data have changed since, the request is refused. */
  ifMatch?: string;
  /** Takes the response without comparing it with the contract, which takes long for thousands of items. */
  unchecked?: boolean;
  signal?: AbortSignal;
};

const pathOf = ({ path }: Operation, params: Record<string, unknown>): string =>
  // A colon is at home in a path; everything else that isn't is escaped.
  path.replaceAll(/\{(\w+)\}/g, (_, word: string) =>
    encodeURIComponent(String(params[word])).replaceAll('%3A', ':'),
  );

const queryOf = (query: Record<string, QueryValue>, view: View | undefined): string => {
  const search = new URLSearchParams();
  const all = { ...query, ...(view && { branch: view.branch, asOf: view.asOf }) };
  for (const [key, value] of Object.entries(all)) {
    if (value === undefined) continue;
    for (const one of Array.isArray(value) ? (value as readonly string[]) : [value])
      search.append(key, String(one));
  }
  const text = search.toString();
  return text === '' ? '' : `?${text}`;
};

/**
 * Returns an operation of the contract. The contract is loaded with the first request, because the first view does not
 * need it.
 */
const operationOf = async (name: OperationName): Promise<Operation> => {
  const { OPERATIONS } = await import('../api/contract/operations.ts');
  return OPERATIONS[name];
};

const partsOf = ({ path }: Operation, fields: Record<string, unknown>) => ({
  params: fields,
  body: Object.fromEntries(Object.entries(fields).filter(([key]) => !path.includes(`{${key}}`))),
});

/** A response and its ETag, which a later change sends back. */
export type Tagged<T> = { value: T; tag: string | null };

const ask = async <N extends OperationName>(
  transporter: Transporter,
  name: N,
  { fields, query = {}, view, idempotencyKey, ifMatch, unchecked, signal, ...given }: CallOptions<N>,
): Promise<Tagged<AnswerOf<N>>> => {
  const operation = await operationOf(name);
  const { params, body } = fields ? partsOf(operation, fields) : given;
  const headers = new Headers({ Accept: 'application/json, application/problem+json' });
  if (idempotencyKey !== undefined) headers.set('Idempotency-Key', idempotencyKey);
  if (ifMatch !== undefined) headers.set('If-Match', ifMatch);
  if (operation.body) headers.set('Content-Type', 'application/json');
  const response = await transporter(`${pathOf(operation, params ?? {})}${queryOf(query, view)}`, {
    method: operation.method,
    headers,
    ...(operation.body && { body: JSON.stringify(body ?? {}) }),
    ...(signal && { signal }),
  });
  if (!response.ok) throw await problemFrom(response);
  // The schema is this operation's own; the table of all of them is too wide for the compiler.
  const value = (await (unchecked
    ? response.json()
    : contentOf(response, operation.answer.schema))) as AnswerOf<N>;
  return { value, tag: response.headers.get('ETag') };
};

/** Sends a request. Throws an `ApiProblem` if it fails, or the abort error if the caller canceled it. */
export const callTagged = async <N extends OperationName>(
  transporter: Transporter,
  name: N,
  options: CallOptions<N> = {},
): Promise<Tagged<AnswerOf<N>>> => {
  try {
    return await ask(transporter, name, options);
  } catch (error) {
    if (error instanceof ApiProblem || options.signal?.aborted) throw error;
    throw noAnswer();
  }
};

export const call = async <N extends OperationName>(
  transporter: Transporter,
  name: N,
  options: CallOptions<N> = {},
): Promise<AnswerOf<N>> => (await callTagged(transporter, name, options)).value;
