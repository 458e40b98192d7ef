/** Opens a shared HTML file at its content. The file has its own storage, so a stored datacenter is the recipient's progress. */
import { create } from 'zustand';
import type { Link } from '../../simulation/worker/client/link.ts';
import { offerAgenda } from '../../learn/pages/agenda/agenda-store.ts';
import { SHARED_STORY } from '../../present/story-address.ts';
import { readCarried } from '../../console/sharing/carried.ts';
import { receiveShared } from './receive.ts';
import { startReporting } from '../../learn/scorm/reporting.ts';
import './arrival.css';

/** `isFirstVisit`: no datacenter was stored. `failure` is the reason why the shared one did not open. */
export const useArrival = create<{ isFirstVisit: boolean; failure?: string }>(() => ({
  isFirstVisit: false,
}));

/** After a reload, the address has the beat, or the view for which the stage was left. */
const goToStory = (): void => {
  if (location.hash !== '') return;
  // Hides the console until the stage covers it.
  document.documentElement.dataset.arriving = '';
  history.replaceState(null, '', `#/overview?story=${SHARED_STORY}`);
  dispatchEvent(new HashChangeEvent('hashchange'));
};

const receiveCarried = async () => {
  const read = await readCarried();
  if (read.ok && read.kind === 'story') goToStory();
  const received = await receiveShared(read);
  if (!received.ok || !received.course) return received;
  const hasPlatform = await startReporting(received.course, received.isPackage === true);
  if (!hasPlatform && received.kind === 'agenda') await offerAgenda(received.course);
  return received;
};

let arrival: ReturnType<typeof receiveCarried> | undefined;

/** Receives the content once, however often it is called. */
export const receiveOnce = () => (arrival ??= receiveCarried());

/** Returns whether the content has a datacenter, and that is now open. */
export const openCarried = async (open: Link['open']): Promise<boolean> => {
  useArrival.setState({ isFirstVisit: true });
  const received = await receiveOnce();
  const opened = received.ok ? await received.open?.(open) : undefined;
  if (opened && !opened.ok) useArrival.setState({ failure: opened.message });
  return opened?.ok === true;
};
