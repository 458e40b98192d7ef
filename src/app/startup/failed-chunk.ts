/**
 * Reloads the page after a chunk has failed to load, as Vite recommends: an update may have replaced the chunk, and some
 * browsers never request a failed module again. Without the reload, the part that is missing says so.
 */
import { serverResponds } from '../../console/ui/loading/server.ts';
import type { Lab } from './boot.ts';

/** The address of this script identifies the build, so each tab reloads at most once for each build. */
const RELOADED = `failover-lab.reloaded ${import.meta.url}`;

/** Whether a reload would neither lose nor interrupt anything that the simulation has or is about to get. */
const isAtRest = ({ store, queries }: Pick<Lab, 'store' | 'queries'>): boolean => {
  const { datacenter, status, exercise, past } = store.getState();
  // A notice says that the journal has writes that it could not store, or that it stores nothing at all.
  const isStored = datacenter === null || (status.kind === 'live' && status.notice === null);
  return isStored && exercise === null && past === null && queries.isMutating() === 0;
};

/** Asks the code that guards drafts and held writes when the user leaves the page. */
const mayLeave = (): boolean => dispatchEvent(new Event('beforeunload', { cancelable: true }));

export const reloadAfterFailedChunk = (lab: Pick<Lab, 'store' | 'queries'>): void => {
  // Some input is only in memory, such as the variables of the prompt and the files of an import.
  let hasInput = false;
  for (const type of ['input', 'paste', 'drop']) addEventListener(type, () => (hasInput = true), true);
  const mayReload = () => !sessionStorage.getItem(RELOADED) && !hasInput && isAtRest(lab) && mayLeave();
  const reload = async () => {
    // The user can start something while the server is asked.
    if (!mayReload() || !(await serverResponds()) || !mayReload()) return;
    sessionStorage.setItem(RELOADED, 'yes');
    location.reload();
  };
  // Where storage is blocked, a second reload could not be prevented, so there is none.
  addEventListener('vite:preloadError', () => void reload().catch(() => {}));
};
