/** Problem documents, with the status of each code. The texts of refusals come from the domain. */
import type { ProblemCode, ProblemDocument, RequestProblemCode } from '../../src/api/contract/problem.ts';
import { LIVE_VIEW, type View } from '../../src/api/contract/query.ts';
import type { Refusal, RefusalCode } from '../../src/simulation/domain/refusals.ts';
import { refusalText } from '../../src/simulation/domain/refusals.ts';
import type { LinkError } from '../../src/simulation/protocol/messages.ts';

/** 404 if the object does not exist, 409 if its current state does not allow the request. */
const statusOf = (code: RefusalCode): 404 | 409 =>
  code.startsWith('unknown-') || code === 'no-such-disk' ? 404 : 409;

const OTHERS: Record<RequestProblemCode, { status: number; title: string; next: string }> = {
  'not-found': { status: 404, title: 'Not found', next: 'Check openapi.json for the paths of this API.' },
  'method-not-allowed': {
    status: 405,
    title: 'Method not allowed',
    next: 'Use one of the methods in the Allow header.',
  },
  'invalid-query': {
    status: 400,
    title: 'Invalid parameter',
    next: 'Correct the parameter and send the request again.',
  },
  'invalid-body': {
    status: 422,
    title: 'Invalid request body',
    next: 'Correct the field and send the request again.',
  },
  'invalid-header': {
    status: 400,
    title: 'Invalid header',
    next: 'Correct the header and send the request again.',
  },
  'malformed-json': { status: 400, title: 'Not JSON', next: 'Send valid JSON.' },
  'body-too-large': { status: 413, title: 'Request body too large', next: 'Send a smaller body.' },
  'unsupported-media-type': {
    status: 415,
    title: 'Unsupported media type',
    next: 'Send the body as application/json.',
  },
  'idempotency-key-reused': {
    status: 422,
    title: 'Idempotency key already used',
    next: 'Use a new key for a different request.',
  },
  'changed-meanwhile': {
    status: 412,
    title: 'Data changed since it was read',
    next: 'Read the data again, then decide whether to send the request again.',
  },
  'unknown-view': {
    status: 404,
    title: 'No such branch or time',
    next: 'Remove branch and asOf, or see /branches for the id and the end of each branch.',
  },
  'branch-refused': { status: 409, title: 'The history was not changed', next: 'Try again.' },
  'plan-refused': { status: 409, title: 'The plan was not carried out', next: 'Check the new plan.' },
  'gesture-undone': { status: 409, title: 'Undone', next: 'To act again, use a new gesture.' },
  'exercise-refused': {
    status: 409,
    title: 'Not possible now',
    next: 'Choose a lesson or a drill in Learn.',
  },
  'no-datacenter': {
    status: 503,
    title: 'No datacenter is open',
    next: 'Open a datacenter, then try again.',
  },
  'read-only': {
    status: 503,
    title: 'Read-only',
    next: 'Use the window that runs the datacenter, or close that window and reload this one.',
  },
  crashed: {
    status: 503,
    title: 'The simulation stopped',
    next: 'Undo the last action, start over, or open another datacenter.',
  },
  'storage-failed': {
    status: 503,
    title: 'Storage limit reached',
    next: 'Save the datacenter to a file. Then choose Start over, or open another datacenter.',
  },
  'not-loaded': {
    status: 503,
    title: 'Not loaded yet',
    next: 'Check the connection to the web server, then try again.',
  },
  hidden: { status: 403, title: 'Hidden during a drill', next: '' },
  'internal-error': {
    status: 500,
    title: 'Internal error',
    next: 'Reload the page. If it happens again, report it with the steps to reproduce.',
  },
};

/** The texts that are specific to one request; all others are in the tables. */
type ProblemDetails = {
  detail: string;
  field?: string | null;
  next?: string;
  errors?: { field: string; reason: string }[];
};

/** Thrown to end a request. Its document becomes the response. */
export class Problem extends Error {
  readonly problem: ProblemDocument;

  constructor(code: ProblemCode, fields: Omit<ProblemDocument, 'type'>) {
    super(fields.detail);
    this.problem = { type: `/problems/${code}`, ...fields };
  }
}

export const problem = (code: RequestProblemCode, details: ProblemDetails): Problem => {
  const { status, title, next: defaultNext } = OTHERS[code];
  const { detail, field = null, next = defaultNext, errors } = details;
  return new Problem(code, { title, status, detail, field, next, ...(errors && { errors }) });
};

/** The problem for a refusal of the datacenter. */
export const refused = (refusal: Refusal): Problem => {
  const { because, field, facts } = refusal;
  const { title, reason: detail, next } = refusalText(refusal);
  return new Problem(because, { title, status: statusOf(because), detail, field, next, facts });
};

export const checkPeriod = (from: number, to: number): void => {
  if (from > to)
    throw problem('invalid-query', {
      detail: `"from" is ${from}, which is later than "to", ${to}.`,
      field: 'from',
      next: 'Set "from" to the same time as "to" or earlier.',
    });
};

const viewField = ({ asOf }: View) => (asOf === LIVE_VIEW.asOf ? 'branch' : 'asOf');

/** The problem for requests about the past or another branch where only the present is possible. */
export const onlyPresent = (view: View): Problem =>
  problem('unknown-view', {
    detail: 'This request is possible only in the present of the current branch.',
    field: viewField(view),
  });

/** The problem for a request that the worker cannot answer or run. */
export const linkProblem = ({ error, message, field, next }: LinkError, view: View): Problem =>
  // Nobody reads the response to a canceled request.
  problem(error === 'canceled' ? 'internal-error' : error, {
    detail: message,
    next,
    field: field ?? (error === 'unknown-view' ? viewField(view) : null),
  });

/** The answer to an `If-Match` that no longer matches. */
export const changed = (what: string): Problem =>
  problem('changed-meanwhile', {
    detail: `${what} does not match the ETag in If-Match. It may have changed since it was read.`,
    field: 'If-Match',
  });
