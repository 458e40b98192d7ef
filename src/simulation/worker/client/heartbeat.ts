/**
 * Checks whether the worker is still running. Browsers can end it without notice, as Chrome on Android does in the
 * background.
 */
import type { FromWorker } from '../../protocol/messages.ts';
import type { LinkEnvironment } from './environment.ts';

/** The worker pings every five seconds. */
const WATCH_EVERY_MS = 5_000;
const SILENT_TOO_LONG_MS = 7_000;
/**
 * How long a worker can be silent after it reported that it is busy. This is enough for the largest datacenter on a
 * slow computer.
 */
const BUSY_TOO_LONG_MS = 300_000;
/** Time that the worker has to answer a check. If its last message is not older than this, it is not checked. */
const ANSWER_MS = 2_000;
/** Time within which a healthy worker sends something after each request. */
const REACTION_MS = 1_000;

/**
 * A checkpoint or a full frame of a large datacenter takes seconds. A check is answered with a full frame, so one that comes
 * too early keeps the worker busy enough to cause the next.
 */
const TIMEOUT_MS_PER_VM = 0.5;

export type Heartbeat = {
  heard: (type: FromWorker['type']) => void;
  /** To be called after a request was sent to the worker, because the user may be waiting for the reply. */
  sent: () => void;
  /** To be called when another worker was started. */
  reset: () => void;
};

type Options = {
  page: Pick<LinkEnvironment, 'now' | 'every' | 'after' | 'isVisible' | 'onVisibility'>;
  /** Sends a message that the worker must answer. */
  ask: () => void;
  lost: () => void;
  /** The number of virtual machines in the open datacenter. */
  vms: () => number;
};

export const watchHeartbeat = ({ page, ask, lost, vms }: Options): Heartbeat => {
  let heardAt = page.now();
  let isBusy = false;
  /** Number of messages from the worker. If it does not change after a check, the worker did not answer. */
  let count = 0;
  let isAsked = false;

  const timeoutMs = (minMs: number) => Math.max(minMs, vms() * TIMEOUT_MS_PER_VM);
  const silentMs = () => page.now() - heardAt;

  /**
   * Asks the worker to answer, and reports it as lost if it does not. Silence alone proves nothing, because this page
   * may have been frozen.
   */
  const check = () => {
    if (isAsked || (isBusy && silentMs() < BUSY_TOO_LONG_MS)) return;
    const before = count;
    isAsked = true;
    ask();
    page.after(() => {
      isAsked = false;
      if (count === before) lost();
    }, timeoutMs(ANSWER_MS));
  };

  page.every(() => {
    if (page.isVisible() && silentMs() > timeoutMs(SILENT_TOO_LONG_MS)) check();
  }, WATCH_EVERY_MS);
  page.onVisibility((isVisible) => {
    if (isVisible && silentMs() > timeoutMs(ANSWER_MS)) check();
  });

  return {
    heard: (type) => {
      heardAt = page.now();
      isBusy = type === 'busy';
      count += 1;
    },
    sent: () => {
      const before = count;
      page.after(() => {
        if (count === before) check();
      }, timeoutMs(REACTION_MS));
    },
    reset: () => {
      heardAt = page.now();
      isBusy = false;
      count += 1;
    },
  };
};
