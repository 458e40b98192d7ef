/** What the open sample offers. Its button publishes this, because the table of samples loads only with that button. */
import { createStore, useStore } from 'zustand';

/** The datacenter of a first visit. Its button cuts the power of the second node, so the first screen needs no table. */
export const REFERENCE = 'Dell high-availability reference configuration';

export const offered = createStore<{ welcome?: string | undefined; hasStep?: boolean }>(() => ({}));

export const useOffered = () => useStore(offered);
