/**
 * The one door for every file, link, printout and copied text that is made from a datacenter. `scripts/exits.ts` refuses
 * any other way out.
 */
import { loadLater } from '../loading/later.tsx';
import { deliver } from './deliver.ts';
import type { Parcel } from './parcel.ts';

export type Outcome = 'sent' | 'canceled' | 'no-clipboard';

const loadQuestion = () => import('./ask.tsx');
loadLater(loadQuestion);

/**
 * Sends a parcel. If it has the user's own data, a dialog first says what it contains and offers neutral names. Rejects,
 * and sends nothing, if that dialog cannot be loaded.
 */
export const letOut = async (parcel: Parcel): Promise<Outcome> => {
  if (parcel.isReal) return (await loadQuestion()).ask(parcel);
  return (await deliver(await parcel.real())) ? 'sent' : 'no-clipboard';
};
