/**
 * Stores the user's datacenter while a lesson or a drill is open. It needs a separate store, because My datacenters
 * does not list an untouched sample. If the browser cannot store it, it stays in memory until the page closes.
 */
import { createFileStore, type DatacenterEntry } from '../../simulation/replay/files/file-store.ts';

export type ParkedDatacenter = { about: Omit<DatacenterEntry, 'id'>; bytes: Blob };

/** A stored address can name the Map or Validation, which were views of their own. */
const withTodaysAddress = (about: DatacenterEntry): DatacenterEntry => {
  if (!about.resume) return about;
  // Of two parameters `tab`, the first counts.
  const address = about.resume.address
    .replace(/^#\/map\b/, '#/overview')
    .replace(/^#\/validation\b\??(.*)/, '#/hosts?$1&tab=validation');
  return { ...about, resume: { ...about.resume, address } };
};

export const createParkedStore = (base: URL) => {
  const fileStore = createFileStore(`failover-lab aside ${base.pathname}`);
  let unstored: ParkedDatacenter | null = null;

  const removeAllBut = async (kept?: number) => {
    for (const { id } of await fileStore.list()) if (id !== kept) await fileStore.remove(id);
  };
  const stored = async (): Promise<ParkedDatacenter | null> => {
    const [about] = await fileStore.list();
    const bytes = about && (await fileStore.fileOf(about.id));
    return bytes ? { about: withTodaysAddress(about), bytes } : null;
  };
  const clear = () => {
    unstored = null;
    return removeAllBut().catch(() => {});
  };

  return {
    put: async (waiting: ParkedDatacenter): Promise<void> => {
      const id = await fileStore.add(waiting.about, waiting.bytes).catch(() => undefined);
      unstored = id === undefined ? waiting : null;
      await removeAllBut(id).catch(() => {});
    },
    get: async (): Promise<ParkedDatacenter | null> => (await stored().catch(() => null)) ?? unstored,
    clear,
  };
};
