/** Claims and releases the journal, and holds the windows' messages back until its owner is known. */
import type { ToWorker } from '../../protocol/messages.ts';
import { claimOwnership } from '../persistence/ownership.ts';
import type { HostContext } from './context.ts';
import { greet, greetAgain } from './greeting.ts';

export type JournalClaim = {
  /** The locks of all windows that said hello. They are noted here because `windows` learns of a window only later. */
  readonly windowLocks: Set<string>;
  /** The handlers of the messages that came before the owner was known. */
  readonly waiting: (() => void)[];
  readonly ownership: ReturnType<typeof claimOwnership>;
  /** Resolves when the datacenter is loaded after the latest change of owner. */
  settling: Promise<void>;
};

/**
 * Greets new windows, and pauses and stores the simulation if none is visible. To be called when a window was opened,
 * closed, frozen, resumed, hidden or shown.
 */
export const windowsChanged = (host: HostContext): void => {
  const { owner, windows } = host;
  if (owner === null) return;
  host.playback.setSeen(windows.areSeen());
  host.travel?.inspect();
  if (windows.awake().length > 0) greet(host);
  if (!owner || windows.areSeen()) return;
  const stored = host.autosaver.now();
  // The last window is gone, so the journal is released, and another worker can claim it at once.
  if (windows.awake().length === 0) void stored.then(() => host.journal.release().catch(() => {}));
};

/** Loads the stored datacenter as its owner or as a reader, and then handles the messages that waited for that. */
const settle = async (host: HostContext, claim: JournalClaim, isOwner: boolean): Promise<void> => {
  await host.session.load(isOwner, () => {
    claim.settling = claim.settling.then(() => settle(host, claim, host.owner === true));
  });
  host.owner = isOwner;
  windowsChanged(host);
  greetAgain(host);
  for (const handle of claim.waiting.splice(0)) handle();
};

export const claimJournal = (host: HostContext): JournalClaim => {
  const { locks, writerLock, place, clock, journal, windows } = host;
  const windowLocks = new Set<string>();
  const claim: JournalClaim = {
    windowLocks,
    waiting: [],
    settling: Promise.resolve(),
    ownership: claimOwnership({
      locks,
      name: writerLock,
      place,
      clock,
      journal,
      isWanted: () => windows.awake().length > 0,
      windowLocks,
      // Each load waits for the previous one, because a reader may become the owner while it is still loading.
      settled: (isOwner) => {
        claim.settling = claim.settling.then(() => settle(host, claim, isOwner));
      },
    }),
  };
  return claim;
};

/**
 * Returns the listener for one window's messages, which calls `handle` as soon as the owner is known. For a new window,
 * the owner first confirms its claim, so that the window is not shown what this worker knew before it was suspended.
 */
export const whenOwnerIsKnown = (
  host: HostContext,
  claim: JournalClaim,
  handle: (message: ToWorker) => void,
) => {
  let confirming: Promise<void> | null = null;
  const confirm = async () => {
    await claim.ownership.confirm();
    await claim.settling;
    confirming = null;
  };
  return ({ data }: { data: ToWorker }): void => {
    if (data.type === 'hello' && data.lock !== null && !claim.windowLocks.has(data.lock)) {
      claim.windowLocks.add(data.lock);
      if (host.owner) confirming ??= confirm();
    }
    const run = () => handle(data);
    if (host.owner === null) claim.waiting.push(run);
    else if (confirming) void confirming.then(run);
    else run();
  };
};
