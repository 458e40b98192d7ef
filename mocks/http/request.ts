/** Checks a request against the contract: finds its operation, and reads its parameters, headers and body. */
import type { Operation } from '../../src/api/contract/operation.ts';
import { OPERATIONS, type OperationName } from '../../src/api/contract/operations.ts';
import { LIVE_VIEW, REPEATABLE, VIEW_PARAMETERS, type View } from '../../src/api/contract/query.ts';
import { GESTURE } from '../../src/api/contract/timeline-operations.ts';
import { exceededJsonLimit, MAX_OUTER_FIELDS } from '../../src/lib/parsing/json-limits.ts';
import { jsonMistake } from '../../src/lib/parsing/json-mistake.ts';
import { shortened, shown } from '../../src/domain/text/shown.ts';
import { isTagList } from './etag.ts';
import { problem, type Problem } from './problem.ts';
import { fieldErrorOf, readPart, sentence, type FieldError } from './validation.ts';

type Route = { name: OperationName; operation: Operation; pattern: RegExp; names: string[] };

const routes: Route[] = (Object.entries(OPERATIONS) as [OperationName, Operation][]).map(
  ([name, operation]) => ({
    name,
    operation,
    names: [...operation.path.matchAll(/\{(\w+)\}/g)].map(([, word]) => word),
    pattern: new RegExp(
      `^${operation.path.replaceAll('.', String.raw`\.`).replaceAll(/\{\w+\}/g, '([^/]+)')}$`,
    ),
  }),
);

export type FoundOperation = { name: OperationName; operation: Operation; rawParams: Record<string, string> };

const decoded = (text: string): string => {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
};

/** Finds the operation for a method and a path of the API. */
export const findOperation = (method: string, path: string): FoundOperation | Problem => {
  const here = routes.filter(({ pattern }) => pattern.test(path));
  if (here.length === 0)
    return problem('not-found', { detail: `There is nothing at ${shown(path || '/')}.`, field: 'path' });
  const route = here.find(({ operation }) => operation.method === method);
  if (!route) {
    const allow = [...new Set(here.map(({ operation }) => operation.method))].join(', ');
    return problem(
      'method-not-allowed',
      {
        detail: `${method} is not supported at ${shortened(path, 200)}.`,
        field: 'method',
        next: `Use ${allow}.`,
      },
      { Allow: allow },
    );
  }
  const values = route.pattern.exec(path)!.slice(1).map(decoded);
  const rawParams = Object.fromEntries(route.names.map((word, i) => [word, values[i]]));
  return { name: route.name, operation: route.operation, rawParams };
};

type Checked<T> = { ok: true; value: T } | { ok: false; problem: Problem };
type Refused = { ok: false; problem: Problem };

const bad = (
  code: 'invalid-query' | 'invalid-body' | 'invalid-header',
  faults: readonly FieldError[],
): Refused => {
  const [first] = faults;
  return {
    ok: false,
    problem: problem(code, {
      detail: sentence(first),
      field: first.field,
      next: first.next,
      ...(faults.length > 1 && { errors: faults.map(({ field, reason }) => ({ field, reason })) }),
    }),
  };
};

/** Returns the names of the top-level fields of a schema, or null if it has no single list of them. */
const fieldsOf = (schema: object): string[] | null => ('shape' in schema ? Object.keys(schema.shape!) : null);

export const readParams = ({ operation, rawParams }: FoundOperation): Checked<unknown> => {
  const read = readPart(operation.params, { name: 'path', value: rawParams, known: null });
  return read.ok ? read : bad('invalid-query', read.faults);
};

const readView = (search: URLSearchParams): Checked<View> => {
  const branch = search.get('branch') ?? LIVE_VIEW.branch;
  const asOf = search.get('asOf') ?? 'live';
  if (!/^[\w-]{1,64}$/.test(branch))
    return bad('invalid-query', [fieldErrorOf('branch', branch, 'the name of a branch, such as main')]);
  if (asOf === 'live' || asOf === 'shown') return { ok: true, value: { branch, asOf } };
  if (!/^\d{1,15}$/.test(asOf))
    return bad('invalid-query', [
      fieldErrorOf('asOf', asOf, 'live, shown, or a time in simulated milliseconds'),
    ]);
  return { ok: true, value: { branch, asOf: Number(asOf) } };
};

const givenTwice = (field: string): FieldError => ({
  field,
  reason: 'appears more than once',
  next: `Use "${field}" only once.`,
});

type ByName = ReadonlyMap<string, readonly (readonly [key: string, value: string])[]>;

/** Returns the parameters as an object without a prototype, because a parameter can have any name. */
const rawQuery = (parameters: ByName, without: readonly string[]): Record<string, string | string[]> => {
  const raw = Object.create(null) as Record<string, string | string[]>;
  for (const [key, entries] of parameters) {
    const values = entries.map(([, value]) => value);
    raw[key] = REPEATABLE.has(key) ? values : values[0];
  }
  for (const key of without) delete raw[key];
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
  return {
    field,
    reason: 'is not UTF-8',
    next: `Encode "${field}" as UTF-8 and send the request again.`,
  };
};

export const readQuery = (
  { operation }: FoundOperation,
  { search: written, searchParams: search }: URL,
): Checked<{ query: unknown; view: View }> => {
  const foreign = written
    .slice(1)
    .split('&')
    .find((parameter) => !isUtf8(parameter));
  if (foreign !== undefined) return bad('invalid-query', [notUtf8(foreign)]);
  const view = readView(search);
  if (!view.ok) return view;
  // Grouped once: `getAll` for each name would take a minute for 30,000 names.
  const parameters = Map.groupBy(search, ([key]) => key);
  const twice = [...parameters].find(([key, { length }]) => !REPEATABLE.has(key) && length > 1);
  if (twice !== undefined) return bad('invalid-query', [givenTwice(shortened(twice[0]))]);
  const known = [...(fieldsOf(operation.query) ?? []), ...VIEW_PARAMETERS];
  const read = readPart(operation.query, {
    name: 'query',
    value: rawQuery(parameters, VIEW_PARAMETERS),
    known,
  });
  return read.ok
    ? { ok: true, value: { query: read.value, view: view.value } }
    : bad('invalid-query', read.faults);
};

const isJson = (type: string | null) => /^application\/json\s*(;|$)/i.test(type ?? '');

/** More levels than any valid request has. Code that reads bodies later relies on this limit. */
const MAX_LEVELS = 32;

const refused = (...args: Parameters<typeof problem>): Refused => ({ ok: false, problem: problem(...args) });

const parsed = (text: string): Checked<unknown> => {
  if (text === '') return { ok: true, value: {} };
  const excess = exceededJsonLimit(text, MAX_LEVELS);
  if (excess !== null)
    return refused('invalid-body', {
      detail:
        excess === 'levels'
          ? `The body is nested more than ${MAX_LEVELS} levels deep.`
          : `The body has more than ${MAX_OUTER_FIELDS} fields in its outer two levels.`,
      field: 'body',
      next: 'Send a body that matches openapi.json for this operation.',
    });
  try {
    return { ok: true, value: JSON.parse(text) as unknown };
  } catch {
    const { reason, next } = jsonMistake(text);
    return refused('malformed-json', { detail: reason, field: 'body', next });
  }
};

/** Checks the size and type of a body before it is read. Returns null if they are correct. */
const checkBody = (operation: Operation, size: number, type: string | null): Refused | null => {
  if (size > operation.maxBytes)
    return refused('body-too-large', {
      detail: `The body has ${size} bytes; ${operation.maxBytes} are allowed here.`,
      field: 'body',
      next: `Send at most ${operation.maxBytes} bytes.`,
    });
  if (size === 0) return null;
  if (operation.body === null)
    return refused('invalid-body', {
      detail: 'This operation does not accept a body.',
      field: 'body',
      next: 'Send it without a body.',
    });
  if (!isJson(type))
    return refused('unsupported-media-type', {
      detail: `The type of the body is ${type === null ? 'missing' : shown(type)}; only JSON is accepted.`,
      field: 'Content-Type',
    });
  return null;
};

/** Decodes the body strictly, because `Request.text()` would replace invalid characters without an error. */
const textOf = (bytes: ArrayBuffer): Checked<string> => {
  try {
    return { ok: true, value: new TextDecoder('utf-8', { fatal: true }).decode(bytes) };
  } catch {
    return refused('malformed-json', {
      detail: 'The body is not UTF-8.',
      field: 'body',
      next: 'Send the request again, encoded as UTF-8.',
    });
  }
};

export const readBody = async (
  { operation }: FoundOperation,
  request: Request,
): Promise<Checked<unknown>> => {
  if (operation.method === 'GET') return { ok: true, value: null };
  const bytes = await request.arrayBuffer();
  const wrong = checkBody(operation, bytes.byteLength, request.headers.get('Content-Type'));
  if (wrong) return wrong;
  if (operation.body === null) return { ok: true, value: null };
  const text = textOf(bytes);
  if (!text.ok) return text;
  const json = parsed(text.value);
  if (!json.ok) return json;
  const known = fieldsOf(operation.body);
  const read = readPart(operation.body, { name: 'body', value: json.value, known });
  return read.ok ? read : bad('invalid-body', read.faults);
};

export type Conditions = {
  ifMatch: string | null;
  ifNoneMatch: string | null;
  idempotencyKey: string | null;
  gesture: string | null;
};

const ETAGS = '* or the ETag of an earlier response, including its quotation marks';

export const readHeaders = ({ operation }: FoundOperation, request: Request): Checked<Conditions> => {
  const ifMatch = request.headers.get('If-Match');
  const ifNoneMatch = request.headers.get('If-None-Match');
  const idempotencyKey = request.headers.get('Idempotency-Key');
  if (ifMatch !== null && operation.ifMatch === null)
    return bad('invalid-header', [
      {
        field: 'If-Match',
        reason: 'is not supported by this operation',
        next: 'Send the request without this header.',
      },
    ]);
  if (ifMatch !== null && !isTagList(ifMatch))
    return bad('invalid-header', [fieldErrorOf('If-Match', ifMatch, ETAGS)]);
  if (ifNoneMatch !== null && !isTagList(ifNoneMatch))
    return bad('invalid-header', [fieldErrorOf('If-None-Match', ifNoneMatch, ETAGS)]);
  if (idempotencyKey !== null && !/^[\x21-\x7e]{1,100}$/.test(idempotencyKey))
    return bad('invalid-header', [
      fieldErrorOf('Idempotency-Key', idempotencyKey, 'text of 1 to 100 visible characters without spaces'),
    ]);
  const gesture = request.headers.get('Gesture');
  if (gesture !== null && !GESTURE.pattern.test(gesture))
    return bad('invalid-header', [fieldErrorOf('Gesture', gesture, GESTURE.rule)]);
  return { ok: true, value: { ifMatch, ifNoneMatch, idempotencyKey, gesture } };
};
