/** Builds and sends the request of a route. It needs none of the contract's schemas, so a worker can use it. */
import type { OperationName } from '../contract/operations.ts';
import type { ProblemDocument } from '../contract/problem.ts';
import type { View } from '../contract/query.ts';
import type { Route } from './routes.ts';
import type { ApiFetch, CallOptions, QueryValue } from './call.ts';
import { ApiProblem } from './problem.ts';

const pathOf = ({ path }: Route, params: Record<string, unknown>): string =>
  // Colons are valid in a path, so they stay unescaped.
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

const partsOf = ({ path }: Route, fields: Record<string, unknown>) => ({
  params: fields,
  body: Object.fromEntries(Object.entries(fields).filter(([key]) => !path.includes(`{${key}}`))),
});

export const unexpectedResponse = (status: number): ApiProblem =>
  new ApiProblem({
    type: '/problems/internal-error',
    title: 'Unexpected response',
    status,
    detail: `The response, with status ${status}, did not come from Failover Lab.`,
    field: null,
    next: 'Reload the page.',
  });

/** Creates the problem from a response that reports an error. Another server may have sent anything. */
const problemFrom = async (response: Response): Promise<ApiProblem> => {
  const body = (await response.json().catch(() => null)) as ProblemDocument | null;
  return String(body?.type).startsWith('/problems/')
    ? new ApiProblem(body!)
    : unexpectedResponse(response.status);
};

/** Returns a successful response. Throws the `ApiProblem` of any other. */
export const fetchRoute = async <N extends OperationName>(
  apiFetch: ApiFetch,
  route: Route,
  { fields, query = {}, view, idempotencyKey, gesture, ifMatch, signal, ...given }: CallOptions<N>,
): Promise<Response> => {
  const { params, body } = fields ? partsOf(route, fields) : given;
  const headers = new Headers({ Accept: 'application/json, application/problem+json' });
  if (idempotencyKey !== undefined) headers.set('Idempotency-Key', idempotencyKey);
  if (gesture !== undefined) headers.set('Gesture', gesture);
  if (ifMatch !== undefined) headers.set('If-Match', ifMatch);
  if (route.hasBody) headers.set('Content-Type', 'application/json');
  const search = queryOf(query, view);
  const response = await apiFetch(`${pathOf(route, params ?? {})}${search}`, {
    method: route.method,
    headers,
    ...(route.hasBody && { body: JSON.stringify(body ?? {}) }),
    ...(signal && { signal }),
  });
  if (!response.ok) throw await problemFrom(response);
  return response;
};
