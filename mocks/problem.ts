/** Problem documents: one table with the status of each code. The texts of refusals come from the domain. */
import type { ProblemCode, ProblemDocument, RequestProblemCode } from '../src/api/contract/problem.ts';
import { LIVE_VIEW, type View } from '../src/api/contract/query.ts';
import type { Refusal, RefusalCode } from '../src/domain/refusals.ts';
import { refusalText } from '../src/domain/refusals.ts';
import type { LinkError } from '../src/protocol/messages.ts';

/** The status of each refusal: 404 if the object does not exist, 409 if its current state does not allow the request. */
const REFUSAL_STATUS: Record<RefusalCode, 404 | 409> = {
  'unknown-vm': 404,
  'unknown-host': 404,
  'unknown-fault': 404,
  'nothing-to-heal': 409,
  'unknown-job': 404,
  'job-has-ended': 409,
  'job-not-stoppable': 409,
  'unknown-group': 404,
  'unknown-network': 404,
  'unknown-lun': 404,
  'no-such-adapter': 409,
  'no-such-port': 409,
  'same-host': 409,
  'nobody-to-part-from': 409,
  'nobody-named': 409,
  'nobody-left': 409,
  'unknown-array': 404,
  'already-a-node': 409,
  'cluster-full': 409,
  'node-not-reached': 409,
  'other-os': 409,
  'edition-cannot-cluster': 409,
  'host-still-on': 409,
  'no-directory': 409,
  'unknown-checkpoint': 404,
  'checkpoint-name-taken': 409,
  'too-many-checkpoints': 409,
  'checkpoint-pass-through': 409,
  'no-space-for-checkpoint': 409,
  'files-not-reached': 409,
  'files-busy': 409,
  'no-such-disk': 404,
  'disk-in-use': 409,
  'disk-needs-off': 409,
  'disk-needs-scsi': 409,
  'disk-needs-components': 409,
  'disk-name-taken': 409,
  'disk-is-system': 409,
  'no-such-place': 409,
  'place-taken': 409,
  'lun-not-of-vm': 409,
  'disk-has-checkpoints': 409,
  'disk-same-type': 409,
  'disk-differencing': 409,
  'no-space-for-disk': 409,
  'only-node': 409,
  'last-node-up': 409,
  'node-joining': 409,
  'fault-in-the-way': 409,
  'unknown-server': 404,
  'server-has-no-role': 409,
  'unknown-cluster': 404,
  'no-witness': 409,
  'quorum-undecided': 409,
  'witness-missing': 409,
  'witness-not-needed': 409,
  'same-quorum': 409,
  'lun-in-use': 409,
  'lun-too-small': 409,
  'lun-not-reached': 409,
  'witness-is-online': 409,
  'no-cluster-network': 409,
  'quorum-reachable': 409,
  'quorum-forced': 409,
  'amount-out-of-range': 409,
  'unknown-guest-cluster': 404,
  'guest-cluster-down': 409,
  'application-not-here': 409,
  'guest-disk-lost': 409,
  'application-busy': 409,
  'application-is-there': 409,
  'not-a-guest-node': 409,
  'guest-node-not-up': 409,
  'no-guest-node-left': 409,
  'not-highly-available': 409,
  'no-quorum': 409,
  'no-directory-to-form': 409,
  'vm-not-running': 409,
  'vm-not-up': 409,
  'guest-hangs': 409,
  'no-saved-state': 409,
  'vmms-stopped': 409,
  'failure-not-noticed': 409,
  'vm-not-stopped': 409,
  'vm-not-paused': 409,
  'vm-has-no-host': 409,
  'disk-not-mounted': 409,
  'lun-not-held': 409,
  'volume-not-checked': 409,
  'witness-is-defended': 409,
  'lun-has-less-free': 409,
  'lun-full': 409,
  'guest-not-ready': 409,
  'no-integration-services': 409,
  'shutdown-component-off': 409,
  'operation-pending': 409,
  'group-not-online': 409,
  'already-there': 409,
  'target-not-in-cluster': 409,
  'target-down': 409,
  'target-paused': 409,
  'target-in-maintenance': 409,
  'in-maintenance-mode': 409,
  'not-in-maintenance-mode': 409,
  'maintenance-mode-starts': 409,
  'node-evacuating': 409,
  'no-live-migration': 409,
  'target-not-possible-owner': 409,
  'host-already-off': 409,
  'target-leaving': 409,
  'no-eligible-node': 409,
  'group-is-online': 409,
  'group-is-offline': 409,
  'volume-serves': 409,
  'needs-r2': 409,
  'dynamic-memory-needs-r2': 409,
  'memory-in-use': 409,
  'memory-has-checkpoints': 409,
  'several-in-group': 409,
  'processor-unfit': 409,
  'network-not-there': 409,
  'no-common-subnet': 409,
  'owner-cannot-start': 409,
  'unknown-resource': 404,
  'resource-not-online': 409,
  'not-a-vm-group': 409,
  'owner-twice': 409,
  'no-possible-owner': 409,
  'owner-must-stay-possible': 409,
  'nothing-to-change': 409,
  'node-leaving': 409,
  'service-running': 409,
  'service-stopping': 409,
  'host-going-down': 409,
  'host-not-off': 409,
  'host-has-no-power': 409,
  'host-not-on': 409,
  'no-core-parking': 409,
  'same-power-plan': 409,
  'service-not-running': 409,
  'service-hung': 409,
  'fault-already-active': 409,
  'not-a-node': 409,
  'node-not-up': 409,
  'no-standby-path': 409,
  'one-controller': 409,
  'controller-out': 409,
  'array-answers-nobody': 409,
  'luns-balanced': 409,
  'array-not-rebuilding': 409,
  'lun-has-no-files': 409,
  'letter-unchanged': 409,
  'letter-reserved': 409,
  'letter-taken': 409,
  'no-letter-left': 409,
  'volume-in-folder': 409,
  'volume-not-mounted': 409,
  'volume-in-use': 409,
  'node-not-paused': 409,
};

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
    next: 'Copy the reproduction, then start the datacenter again.',
  },
  'storage-failed': {
    status: 503,
    title: 'Storage limit reached',
    next: 'Start over, or open another datacenter.',
  },
  'not-loaded': {
    status: 503,
    title: 'Not loaded yet',
    next: 'Check the connection to the web server, then try again.',
  },
  'internal-error': {
    status: 500,
    title: 'Internal error',
    next: 'Reload the page. If it happens again, report it with the steps to reproduce.',
  },
};

/** The texts that are specific to one request; all others are in the tables. */
type Said = {
  detail: string;
  field?: string | null;
  next?: string;
  errors?: { field: string; reason: string }[];
};

export type Problem = { problem: ProblemDocument; headers?: Record<string, string> };

const document = (code: ProblemCode, fields: Omit<ProblemDocument, 'type'>): ProblemDocument => ({
  type: `/problems/${code}`,
  ...fields,
});

export const problem = (
  code: RequestProblemCode,
  { detail, field = null, next, errors }: Said,
  headers?: Record<string, string>,
): Problem => {
  const { status, title, next: usualNext } = OTHERS[code];
  return {
    problem: document(code, {
      title,
      status,
      detail,
      field,
      next: next ?? usualNext,
      ...(errors && { errors }),
    }),
    ...(headers && { headers }),
  };
};

/** The problem document for a refusal of the datacenter. */
export const refused = (refusal: Refusal): Problem => {
  const { title, reason, next } = refusalText(refusal);
  return {
    problem: document(refusal.because, {
      title,
      status: REFUSAL_STATUS[refusal.because],
      detail: reason,
      field: refusal.field,
      next,
      facts: refusal.facts,
    }),
  };
};

export const reversedPeriod = (from: number, to: number): Problem | null =>
  from <= to
    ? null
    : problem('invalid-query', {
        detail: `"from" is ${from}, which is later than "to", ${to}.`,
        field: 'from',
        next: 'Set "from" to the same time as "to" or earlier.',
      });

const viewField = ({ asOf }: View) => (asOf === LIVE_VIEW.asOf ? 'branch' : 'asOf');

/** The problem for requests about the past or another branch where only the present is possible. */
export const onlyPresent = (view: View): Problem =>
  problem('unknown-view', {
    detail: 'This request is possible only in the present of the current branch.',
    field: viewField(view),
  });

/** The problem for a request that the lab cannot answer or carry out. */
export const linkProblem = ({ error, message, field, next }: LinkError, view: View): Problem =>
  problem(error, {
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
