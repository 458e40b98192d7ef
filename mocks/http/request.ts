/** Reads the parameters, headers and body of a request by its contract. Throws the problem of the first wrong part. */
import type { PathParams } from 'msw';
import type { Operation } from '../../src/api/contract/operation.ts';
import { LIVE_VIEW, REPEATABLE, VIEW_PARAMETERS, type View } from '../../src/api/contract/query.ts';
import { GESTURE } from '../../src/api/contract/timeline-operations.ts';
import { exceededJsonLimit, MAX_OUTER_FIELDS } from '../../src/lib/parsing/json-limits.ts';
import { jsonMistake } from '../../src/lib/parsing/json-mistake.ts';
import { shortened, shown } from '../../src/simulation/domain/text/shown.ts';
import { isTagList } from './etag.ts';
import { problem } from './problem.ts';
import { fieldErrorOf, invalid, readPart, type FieldError } from './validation.ts';

/** Returns the names of the top-level fields of a schema, or null if it has no single list of them. */
const fieldsOf = (schema: object): string[] | null => ('shape' in schema ? Object.keys(schema.shape!) : null);

const readView = (search: URLSearchParams): View => {
  const branch = search.get('branch') ?? LIVE_VIEW.branch;
  const asOf = search.get('asOf') ?? 'live';
  if (!/^[\w-]{1,64}$/.test(branch))
    throw invalid('query', fieldErrorOf('branch', branch, 'the name of a branch, such as main'));
  if (asOf === 'live' || asOf === 'shown') return { branch, asOf };
  if (!/^\d{1,15}$/.test(asOf))
    throw invalid('query', fieldErrorOf('asOf', asOf, 'live, shown, or a time in simulated milliseconds'));
  return { branch, asOf: Number(asOf) };
};

const givenTwice = (field: string): FieldError => ({
  field,
  reason: 'appears more than once',
  next: `Use "${field}" only once.`,
});

/** Returns the parameters as an object without a prototype, because a parameter can have any name. */
const rawQuery = (search: URLSearchParams): Record<string, string | string[]> => {
  const raw = Object.create(null) as Record<string, string | string[]>;
  // Grouped once: `getAll` for each name would take a minute for 30,000 names.
  for (const [key, entries] of Map.groupBy(search, ([name]) => name)) {
    if (!REPEATABLE.has(key) && entries.length > 1) throw invalid('query', givenTwice(shortened(key)));
    raw[key] = REPEATABLE.has(key) ? entries.map(([, value]) => value) : entries[0][1];
  }
  for (const key of VIEW_PARAMETERS) delete raw[key];
  return raw;
};

/** Whether a parameter is valid UTF-8. `URLSearchParams` does not check that. */
const isUtf8 = (parameter: string): boolean => {
  try {
    // A percent sign that begins no escape stands for itself.
    decodeURIComponent(parameter.replaceAll(/%(?![\da-f]{2})/gi, '%25'));
    return true;
  } catch {
    return false;
  }
};

const notUtf8 = (parameter: string): FieldError => {
  const field = shortened(parameter.split('=', 1)[0]);
  return { field, reason: 'is not UTF-8', next: `Encode "${field}" as UTF-8 and send the request again.` };
};

const readQuery = ({ query }: Operation, { search, searchParams }: URL) => {
  const written = search.slice(1).split('&');
  const foreign = written.find((parameter) => !isUtf8(parameter));
  if (foreign !== undefined) throw invalid('query', notUtf8(foreign));
  const view = readView(searchParams);
  const known = [...(fieldsOf(query) ?? []), ...VIEW_PARAMETERS];
  return { view, query: readPart(query, { name: 'query', value: rawQuery(searchParams), known }) };
};

const isJson = (type: string | null) => /^application\/json\s*(;|$)/i.test(type ?? '');

/** More levels than any valid request has. Code that reads bodies later relies on this limit. */
const MAX_LEVELS = 32;

const parsed = (text: string): unknown => {
  if (text === '') return {};
  const excess = exceededJsonLimit(text, MAX_LEVELS);
  if (excess !== null)
    throw problem('invalid-body', {
      detail:
        excess === 'levels'
          ? `The body is nested more than ${MAX_LEVELS} levels deep.`
          : `The body has more than ${MAX_OUTER_FIELDS} fields in its outer two levels.`,
      field: 'body',
      next: 'Send a body that matches openapi.json for this operation.',
    });
  try {
    return JSON.parse(text);
  } catch {
    const { reason, next } = jsonMistake(text);
    throw problem('malformed-json', { detail: reason, field: 'body', next });
  }
};

/** Checks the size and type of a body before it is read. */
const checkBody = (operation: Operation, size: number, type: string | null): void => {
  if (size > operation.maxBytes)
    throw problem('body-too-large', {
      detail: `The body has ${size} bytes; ${operation.maxBytes} are allowed here.`,
      field: 'body',
      next: `Send at most ${operation.maxBytes} bytes.`,
    });
  if (size === 0) return;
  if (operation.body === null)
    throw problem('invalid-body', {
      detail: 'This operation does not accept a body.',
      field: 'body',
      next: 'Send it without a body.',
    });
  if (!isJson(type))
    throw problem('unsupported-media-type', {
      detail: `The type of the body is ${type === null ? 'missing' : shown(type)}; only JSON is accepted.`,
      field: 'Content-Type',
    });
};

/** Decodes the body strictly, because `Request.text()` would replace invalid characters without an error. */
const textOf = (bytes: ArrayBuffer): string => {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    throw problem('malformed-json', {
      detail: 'The body is not UTF-8.',
      field: 'body',
      next: 'Send the request again, encoded as UTF-8.',
    });
  }
};

const readBody = async (operation: Operation, request: Request): Promise<unknown> => {
  if (operation.method === 'GET') return null;
  const bytes = await request.arrayBuffer();
  checkBody(operation, bytes.byteLength, request.headers.get('Content-Type'));
  const { body } = operation;
  return body && readPart(body, { name: 'body', value: parsed(textOf(bytes)), known: fieldsOf(body) });
};

const ETAGS = '* or the ETag of an earlier response, including its quotation marks';
const KEY = 'text of 1 to 100 visible characters without spaces';

const readHeaders = (operation: Operation, headers: Headers) => {
  if (headers.has('If-Match') && operation.ifMatch === null)
    throw invalid('header', {
      field: 'If-Match',
      reason: 'is not supported by this operation',
      next: 'Send the request without this header.',
    });
  const read = (name: string, isValid: (value: string) => boolean, mustBe: string) => {
    const value = headers.get(name);
    if (value !== null && !isValid(value)) throw invalid('header', fieldErrorOf(name, value, mustBe));
    return value;
  };
  return {
    ifMatch: read('If-Match', isTagList, ETAGS),
    ifNoneMatch: read('If-None-Match', isTagList, ETAGS),
    idempotencyKey: read('Idempotency-Key', (key) => /^[\x21-\x7e]{1,100}$/.test(key), KEY),
    gesture: read('Gesture', (gesture) => GESTURE.pattern.test(gesture), GESTURE.rule),
  };
};

export const readRequest = async (operation: Operation, request: Request, params: PathParams) => ({
  params: readPart(operation.params, { name: 'path', value: params, known: null }),
  ...readQuery(operation, new URL(request.url)),
  ...readHeaders(operation, request.headers),
  body: await readBody(operation, request),
});
