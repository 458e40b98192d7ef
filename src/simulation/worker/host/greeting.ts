/** Sends each window its welcome message, which says whether it can change the datacenter and what went wrong. */
import { PROTOCOL_VERSION, type Welcome } from '../../protocol/messages.ts';
import type { HostContext } from './context.ts';
import { pokeFeeds } from './simulation.ts';

export const OTHER_WRITER =
  'Another tab is running this datacenter. To continue in this tab, close the other one.';
const OTHER_VERSION = 'This tab and the simulation use different versions of Failover Lab. Reload this tab.';

/** The welcome for a window that uses another version of the protocol. */
export const WRONG_VERSION_WELCOME: Welcome = {
  type: 'welcome',
  version: PROTOCOL_VERSION,
  stored: true,
  readOnly: OTHER_VERSION,
  notice: null,
};

/** Greets the windows that have not been greeted yet. */
export const greet = (host: HostContext): void => {
  const { session, windows, owner } = host;
  const state = session.current();
  const awake = windows.awake();
  for (const window of awake) {
    if (window.greeted) continue;
    // While nothing is open, only one window is greeted. It opens the first datacenter, and the others wait for that.
    if (!state && owner && awake.some((other) => other.greeted)) return;
    window.greeted = true;
    const welcome: Welcome = {
      type: 'welcome',
      version: PROTOCOL_VERSION,
      stored: state !== null,
      readOnly: owner ? null : OTHER_WRITER,
      notice: session.notice(),
    };
    window.port.postMessage(welcome);
    if (state?.crash && !session.rewinding()) window.port.postMessage({ type: 'crashed', ...state.crash });
  }
  pokeFeeds(host);
};

/** Greets all windows again, because the content of the welcome message has changed. */
export const greetAgain = (host: HostContext): void => {
  for (const window of host.windows.awake()) window.greeted = false;
  greet(host);
};
