/** Opens a shared HTML file at its content. The file has its own storage, so a stored datacenter is the recipient's progress. */
import { create } from 'zustand';
import type { Link } from '../../simulation/worker/client/link.ts';
import { readCarried } from '../../console/sharing/carried.ts';
import { receiveShared } from './receive.ts';
import './arrival.css';

/** `isFirstVisit`: no datacenter was stored. `failure` is the reason why the shared one did not open. */
export const useArrival = create<{ isFirstVisit: boolean; failure?: string }>(() => ({
  isFirstVisit: false,
}));

const receiveCarried = async () => {
  const received = await receiveShared(await readCarried());
  if (received.ok) await received.arrive?.();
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
