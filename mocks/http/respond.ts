/** Does what all operations have in common: checks the request, runs the resolver once, and writes the response. */
import type { HttpResponseResolver } from 'msw';
import { commandOperations } from '../../src/api/contract/command-operations.ts';
import type { Operation } from '../../src/api/contract/operation.ts';
import { OPERATIONS, type OperationName } from '../../src/api/contract/operations.ts';
import { PROBLEM_MEDIA_TYPE } from '../../src/api/contract/problem.ts';
import { LIVE_VIEW, type View } from '../../src/api/contract/query.ts';
import type { CommandName, Results } from '../../src/simulation/protocol/commands.ts';
import { playbackTag } from '../resolvers/datacenter.ts';
import { RESOLVERS } from '../resolvers/resolvers.ts';
import { workerAccess } from './ask.ts';
import { etagOf, etagOfText, matchesWeakly } from './etag.ts';
import { once, type PlainResponse } from './once.ts';
import { onlyPresent, Problem, problem } from './problem.ts';
import { readRequest } from './request.ts';
import type { ApiEnvironment } from './resolver.ts';

/** Path of the API, below the folder of the app. */
export const API_ROOT = 'api/v1';
/** A header that marks responses of Failover Lab, because another server could answer at the same address. */
export const OURS = 'X-Failover-Lab';

export const toResponse = ({ text, status, headers }: PlainResponse): Response =>
  new Response(text, { status, headers: { 'Cache-Control': 'no-store', [OURS]: '1', ...headers } });

/** Returns the response for a `Problem`. Any other error is a bug. */
export const failed = (error: unknown, headers: Record<string, string> = {}): PlainResponse => {
  const detail = error instanceof Error ? error.message : String(error);
  const { problem: document } = error instanceof Problem ? error : problem('internal-error', { detail });
  const text = JSON.stringify(document);
  return { text, status: document.status, headers: { 'Content-Type': PROBLEM_MEDIA_TYPE, ...headers } };
};

/**
 * These get their ETag from the text, because sorting the fields of thousands of items would take longer than the rest
 * of the response.
 */
const LONG_LISTS: readonly OperationName[] = ['packedList', 'vmStatuses'];

const tagOf = (name: OperationName, body: unknown, text: string): string => {
  if (name === 'transport') return playbackTag(body as { mode: string; speed: string });
  return LONG_LISTS.includes(name) ? etagOfText(text) : etagOf(body);
};

/** Returns the path of the job or the fault that an action has created. */
const locationOf = (result: Results[CommandName]): string | null => {
  if ('job' in result) return `/jobs/${result.job}`;
  return 'fault' in result && result.fault !== null ? `/faults/${result.fault}` : null;
};

const succeeded = (
  name: OperationName,
  body: unknown,
  { base, ifNoneMatch }: { base: URL; ifNoneMatch: string | null },
): PlainResponse => {
  const { method, answer } = OPERATIONS[name];
  const headers: Record<string, string> = { 'Content-Type': 'application/json' };
  const location = name in commandOperations && locationOf(body as Results[CommandName]);
  if (location) headers.Location = `${base.pathname}${API_ROOT}${location}`;
  const text = JSON.stringify(body);
  if (method === 'GET') headers.ETag = tagOf(name, body, text);
  const isKnown = method === 'GET' && ifNoneMatch !== null && matchesWeakly(ifNoneMatch, headers.ETag);
  return isKnown ? { text: null, status: 304, headers } : { text, status: answer.status, headers };
};

const isPresent = async ({ branch, asOf }: View, { link }: ApiEnvironment): Promise<boolean> => {
  if (asOf !== LIVE_VIEW.asOf) return false;
  if (branch === LIVE_VIEW.branch) return true;
  const all = await link.ask('branches', {});
  return all.ok ? all.value.some(({ id, isCurrent }) => isCurrent && id === branch) : branch === 'main';
};

type Matched = Parameters<HttpResponseResolver>[0];

const resolve = async (name: OperationName, { request, params }: Matched, environment: ApiEnvironment) => {
  const operation: Operation = OPERATIONS[name];
  const parts = await readRequest(operation, request, params);
  const { view, body, idempotencyKey: key } = parts;
  // Past states and other branches can only be read, and the description of the API does not depend on them.
  const needsPresent = operation.method !== 'GET' || name === 'openapi';
  if (needsPresent && !(await isPresent(view, environment))) throw onlyPresent(view);

  // An action is completed even if nobody waits for its response.
  const signal = operation.method === 'GET' ? (environment.signalOf?.(request) ?? request.signal) : undefined;
  const call = { ...environment, ...workerAccess(environment.link, view, signal), ...parts };
  // Each resolver gets the values that its own schemas parsed, which the compiler cannot follow through the table.
  const resolver = RESOLVERS[name] as unknown as (call: object) => Promise<unknown>;
  const run = async () => succeeded(name, await resolver(call), call);
  if (key === null || operation.method === 'GET') return run();
  const named = `${operation.method} ${request.url} ${etagOf(JSON.stringify(body))}`;
  return once(environment.link, { key, request: named }, () => run().catch(failed));
};

export const respond =
  (name: OperationName, environment: ApiEnvironment): HttpResponseResolver =>
  (matched) =>
    resolve(name, matched, environment).catch(failed).then(toResponse);
