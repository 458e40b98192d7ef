/**
 * The datacenter as cmdlets see it: reads and actions of the management API, and waits in simulated time. Responses are
 * cached until the next input, action or wait, so a pipeline over thousands of objects reads each list once. A whole
 * list comes in one request, `GET /packed/{collection}`.
 */
import type { CommandName } from '../../api/contract/commands.ts';
import type { AnswerOf, BodyInput, OperationName, ParamsOf } from '../../api/contract/operations.ts';
import type { View } from '../../api/contract/query.ts';
import type { Routes } from '../../api/client/routes.ts';
import type { CallOptions, ApiFetch } from '../../api/client/call.ts';
import { fetchRoute } from '../../api/client/fetch-route.ts';
import { ApiProblem, noAnswer } from '../../api/client/problem.ts';
import type { JobKind } from '../../simulation/domain/actions/job-labels.ts';
import type { JobId } from '../../simulation/domain/ids.ts';
import { unpacked, type PackedItem } from '../../lib/packed.ts';
import type { IdOf } from '../../simulation/domain/records.ts';
import type { ScriptWait } from '../../simulation/domain/replay/script-wait.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { gone, notForOtherCopy, replaced, rethrow } from './errors.ts';
import { waitForJob } from './jobs.ts';
import {
  identityMarkOf,
  nameOf,
  type Identified,
  type RecordKind,
  type RecordRef,
  type ApiRecord,
} from './records.ts';
import { ComputerStack } from './computer-stack.ts';

/** `what` completes "Waiting for". */
export type PendingWait = ScriptWait & { what: string };

/** The transport to a datacenter: from a web worker, or in-process on the command line. */
export type DatacenterLink = {
  apiFetch: ApiFetch;
  /** The link brings the routes, so that the worker needs no copy of the whole contract. */
  routes: () => Routes;
  /** Lets simulated time pass. It may resolve early, and is called again until the wait is over. */
  pass: (wait: PendingWait, signal?: AbortSignal) => Promise<void>;
  /** Counts the jumps in time, such as Undo. */
  jumps: () => number;
  /** Real time. It is constant where only this connection changes the datacenter. */
  realMs: () => number;
};

/** The target object of an action and the fields of its request. */
export type ActionFields<N extends CommandName> = KnownFields<ParamsOf<N>> & KnownFields<BodyInput<N>>;
type KnownFields<T> = [T] extends [null] ? unknown : string extends keyof T ? unknown : T;

type ReadOptions<N extends OperationName> = Pick<CallOptions<N>, 'params' | 'query'>;

/** In a window that shows the past, the prompt reads the past, too. */
const SHOWN: View = { branch: 'current', asOf: 'shown' };

/** The maximum age, in real time, of the cached responses that a new statement uses. */
const FRESH_MS = 1_000;

export class Connection {
  readonly whereabouts: ComputerStack = new ComputerStack(this);
  readonly #line: DatacenterLink;
  readonly #kept = new Map<string, Promise<unknown>>();
  #keptSinceMs = 0;
  #signal: AbortSignal | undefined;
  /** The id of the run that this connection belongs to. The connection never acts on another datacenter. */
  #run: number | undefined;

  constructor(line: DatacenterLink) {
    this.#line = line;
  }

  /** Call before each input. Resolves to false if another datacenter is open, which needs a new connection. */
  async begin(signal?: AbortSignal): Promise<boolean> {
    this.#signal = signal;
    this.refresh();
    return this.#isSameDatacenter();
  }

  /** Clears the cache. */
  refresh(): void {
    this.#kept.clear();
    this.#keptSinceMs = this.#line.realMs();
  }

  /** Clears the cache if the datacenter has had time to change. */
  refreshIfOld(): void {
    if (this.#line.realMs() - this.#keptSinceMs > FRESH_MS) this.refresh();
  }

  /** Caches the result of `make`, such as an index derived from responses, until the next refresh. */
  keep<T>(key: string, make: () => Promise<T>): Promise<T> {
    const cached = this.#kept.get(key) ?? make();
    this.#kept.set(key, cached);
    return cached as Promise<T>;
  }

  read<N extends OperationName>(name: N, asked: ReadOptions<N> = {}): Promise<AnswerOf<N>> {
    return this.keep(`${name} ${JSON.stringify(asked)}`, () =>
      this.#call(name, { ...asked, view: SHOWN }).catch(rethrow),
    );
  }

  /** All objects of a kind, in the order of their ids. */
  list<K extends RecordKind>(kind: K): Promise<readonly ApiRecord<K>[]> {
    return this.keep(kind, async () => {
      const { items } = await this.read('packedList', { params: { collection: kind } });
      return unpacked<ApiRecord<K>>(items as PackedItem[]);
    });
  }

  table<K extends RecordKind>(kind: K): Promise<ReadonlyMap<IdOf<K>, ApiRecord<K>>> {
    return this.keep(
      `${kind} by id`,
      async () => new Map((await this.list(kind)).map((one) => [one.id, one])),
    );
  }

  ref<K extends RecordKind>(kind: K, record: Identified & { id: IdOf<K> }): RecordRef<K> {
    return {
      kind,
      id: record.id,
      name: nameOf(record),
      mark: identityMarkOf(record),
      jumps: this.#line.jumps(),
    };
  }

  /** Returns the object's current record. Throws if the object no longer exists, so actions take their ids from here. */
  async record<K extends RecordKind>({
    kind,
    id,
    name,
    mark,
    jumps,
    isOtherCopy,
  }: RecordRef<K>): Promise<ApiRecord<K>> {
    if (isOtherCopy) throw notForOtherCopy(name);
    const record = (await this.table(kind)).get(id);
    if (!record || (jumps !== this.#line.jumps() && mark !== identityMarkOf(record))) throw gone(name);
    return record;
  }

  /** The local date and time of the datacenter, as the milliseconds of a date in UTC. */
  async date(at?: SimMs): Promise<number> {
    const time = await this.read('time');
    return Date.parse(`${time.startsAt}Z`) + (at ?? time.at);
  }

  /** Simulated milliseconds since the start. */
  async now(): Promise<SimMs> {
    return (await this.read('time')).at;
  }

  /** Starts an action, and returns without waiting for its job. Throws if it is refused. */
  async act<N extends CommandName>(name: N, fields: ActionFields<N>): Promise<AnswerOf<N>> {
    this.refresh();
    if (!(await this.#isSameDatacenter())) throw replaced();
    try {
      return await this.#call(name, { fields: fields as Record<string, unknown> }).catch(rethrow);
    } finally {
      this.refresh();
    }
  }

  /** Takes a step of the open drill. */
  async request(body: BodyInput<'orderExercise'>): Promise<AnswerOf<'orderExercise'>> {
    this.refresh();
    return this.#call('orderExercise', { body }).catch(rethrow);
  }

  /** Starts an action and waits until its job is completed. */
  async run<N extends JobKind>(name: N, fields: ActionFields<N>): Promise<ApiRecord<'jobs'>> {
    const { job } = (await this.act(name, fields)) as { job: JobId };
    return this.wait(job);
  }

  /** Waits until a job is completed. Throws if it fails or is canceled. */
  wait(job: JobId): Promise<ApiRecord<'jobs'>> {
    return waitForJob(this, job, () =>
      this.#call('get:jobs', { params: { job } }).then(
        (found) => found as ApiRecord<'jobs'>,
        (error: unknown) => (error instanceof ApiProblem && error.status === 404 ? null : rethrow(error)),
      ),
    );
  }

  /** Waits until `holds` is true, and returns whether that was within `maxMs` of simulated time. */
  async until(what: string, holds: () => Promise<boolean>, maxMs?: number): Promise<boolean> {
    const until = maxMs === undefined ? null : await this.#timeIn(maxMs);
    return this.waitUntil({ what, until, endsWith: 'event' }, holds);
  }

  async sleep(ms: number): Promise<void> {
    const until = await this.#timeIn(ms);
    await this.waitUntil({ what: 'Start-Sleep', until, endsWith: null }, async () => false);
  }

  /** Like `until`, for a condition that can only come true at the end of this wait. */
  async waitUntil(wait: PendingWait, holds: () => Promise<boolean>): Promise<boolean> {
    this.refresh();
    while (!(await holds())) {
      if (wait.until !== null && (await this.now()) >= wait.until) return false;
      await this.#line.pass(wait, this.#signal);
      this.refresh();
      if (!(await this.#isSameDatacenter())) throw replaced();
    }
    return true;
  }

  async #timeIn(ms: number): Promise<SimMs> {
    this.refresh();
    return (await this.now()) + Math.round(ms);
  }

  async #isSameDatacenter(): Promise<boolean> {
    const { run } = await this.read('time');
    this.#run ??= run;
    return run === this.#run;
  }

  /** After Ctrl+C, nothing more is sent. Responses are not validated, which is slow for thousands of items. */
  async #call<N extends OperationName>(name: N, options: CallOptions<N>): Promise<AnswerOf<N>> {
    this.#signal?.throwIfAborted();
    const [{ apiFetch, routes }, signal] = [this.#line, this.#signal];
    try {
      const response = await fetchRoute(apiFetch, routes()[name], { ...options, signal });
      return (await response.json()) as AnswerOf<N>;
    } catch (error) {
      throw error instanceof ApiProblem || signal?.aborted ? error : noAnswer();
    }
  }
}
