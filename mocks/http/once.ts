/**
 * Runs each request with an idempotency key only once. A repeated request gets the first response, even if the first is
 * still in progress: the same request can arrive through the service worker and again in the page.
 */
import type { Link } from '../../src/simulation/worker/client/link.ts';
import { problem } from './problem.ts';

/** A response that can be sent again. A `Response` would have to be cloned, which is slow in Chromium. */
export type PlainResponse = { text: string | null; status: number; headers: Record<string, string> };

type RememberedRequest = { request: string; answer: Promise<PlainResponse> };

const MAX_REQUESTS = 1_000;

/** The remembered requests of each link, which are garbage-collected with it. */
const requestsByLink = new WeakMap<Link, Map<string, RememberedRequest>>();

const requestsOf = (link: Link): Map<string, RememberedRequest> => {
  const known = requestsByLink.get(link) ?? new Map<string, RememberedRequest>();
  requestsByLink.set(link, known);
  return known;
};

/** `request` is the text by which requests are compared. */
export const once = async (
  link: Link,
  { key, request }: { key: string; request: string },
  run: () => Promise<PlainResponse>,
): Promise<PlainResponse> => {
  const known = requestsOf(link);
  const first = known.get(key);
  if (first?.request === request) return first.answer;
  if (first)
    throw problem('idempotency-key-reused', {
      detail: `The key ${key} was already used for another request.`,
      field: 'Idempotency-Key',
    });
  const answer = run();
  known.set(key, { request, answer });
  const [oldest] = known.keys();
  if (known.size > MAX_REQUESTS) known.delete(oldest);
  const response = await answer;
  // A server error is not remembered, because the next attempt may succeed.
  if (response.status >= 500) known.delete(key);
  return response;
};
