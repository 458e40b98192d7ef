import { windowLockOf } from '../../protocol/messages.ts';
import type { Clock, Locks } from '../environment.ts';
import { LEASE_MS, type Journal } from './journal.ts';

/** After a reload, the previous worker can still hold the lock for a moment. */
const GRACE_MS = 1_500;
/** Without locks, the owner must renew its claim before the claim expires. */
const RENEW_MS = LEASE_MS / 3;

type Claim = Pick<Journal, 'claim'>;

type Options = {
  locks: Locks | null;
  /** Name of the lock. */
  name: string;
  /** The base path of the app. */
  place: string;
  clock: Clock;
  journal: Claim;
  /** Whether an open window uses this worker. If not, another worker can take over. */
  isWanted: () => boolean;
  /** Names of the locks of all windows that have connected to this worker. */
  windowLocks: ReadonlySet<string>;
  settled: (owner: boolean) => void;
};

type Ownership = {
  /**
   * Asks the database whether the owner has been replaced, and calls `settled(false)` if so. WebKit does not notify a
   * worker whose lock was taken while it was suspended.
   */
  confirm: () => Promise<void>;
};

/**
 * Claims the journal. If storage fails, this worker counts as the owner, because no other worker can store anything
 * either.
 */
const claimed = ({ claim }: Claim, force: boolean): Promise<boolean> => claim(force).catch(() => true);

/** Whether windows are open, and all of them use this worker. Each holds its own lock, and holds it exclusively. */
const hasAllWindows = async (locks: Locks, basePath: string, own: ReadonlySet<string>): Promise<boolean> => {
  const { held = [] } = await locks.query();
  const open = held.filter(
    ({ name = '', mode }) => mode === 'exclusive' && name.startsWith(windowLockOf(basePath)),
  );
  return open.length > 0 && open.every(({ name }) => own.has(name!));
};

/**
 * Waits for the lock, and takes it away from a worker that has no open window. WebKit suspends the worker of a page in
 * its back-forward cache, lock and all, which would lock out the next version of the app for as long as it stays there.
 */
const withLock = (
  locks: Locks,
  { name, place, clock, journal, windowLocks, settled }: Options,
): Ownership => {
  /** Requests that were granted and not taken away. There are two for a moment if this worker takes the lock from itself. */
  const granted = new Set<object>();
  let isReading = false;

  const own = async (ticket: object) => {
    granted.add(ticket);
    isReading = false;
    const isMine = await claimed(journal, true);
    if (granted.has(ticket)) settled(isMine);
  };
  const read = () => {
    if (!isReading) settled(false);
    isReading = true;
    clock.schedule(() => void check(), GRACE_MS);
  };
  const check = async () => {
    const isAbandoned =
      granted.size === 0 && (await hasAllWindows(locks, place, windowLocks).catch(() => false));
    if (granted.size > 0) return;
    if (isAbandoned) request({ steal: true });
    else read();
  };
  const lose = (ticket: object) => {
    if (!granted.delete(ticket) || granted.size > 0) return;
    read();
    request({});
  };
  const request = (ticket: { steal?: boolean }): void =>
    void locks
      .request(name, ticket, () => own(ticket).then(() => new Promise<void>(() => {})))
      // Any other error means that the browser refuses locks to this page, and so to every other one.
      .catch((error: Error) => (error.name === 'AbortError' ? lose(ticket) : own(ticket)));

  request({});
  clock.schedule(() => void check(), GRACE_MS);
  return {
    confirm: async () => {
      const tickets = [...granted];
      if (!(await claimed(journal, false))) tickets.forEach(lose);
    },
  };
};

/** Decides ownership through the database, because browsers have no locks on plain HTTP. */
const withLease = ({ clock, journal, isWanted, settled }: Options): Ownership => {
  const from = clock.now();
  let owner: boolean | null = null;
  const ask = async () => {
    clock.schedule(() => void ask(), RENEW_MS);
    if (owner === true && !isWanted()) return;
    const isMine = await claimed(journal, false);
    // A worker that just closed without notice still has its lease, so a first refusal counts only once that could have
    // expired.
    const isClear = isMine || owner !== null || clock.now() - from > LEASE_MS;
    if (isClear && isMine !== owner) {
      owner = isMine;
      settled(isMine);
    }
  };
  void ask();
  // Nothing to do, because each renewal confirms ownership.
  return { confirm: async () => {} };
};

/**
 * Elects the single writer of the journal. Calls `settled(true)` when this worker owns it, `settled(false)` if another
 * still does after a grace period, and again on every change.
 */
export const claimOwnership = (options: Options): Ownership =>
  options.locks ? withLock(options.locks, options) : withLease(options);
