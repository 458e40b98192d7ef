/** Saving, opening and keeping datacenters is loaded when it is first needed: most visits open what is there. */
import type { Link } from '../../link/link.ts';
import type { DatacenterStore } from '../../store/datacenter-store.ts';
import { openSource } from '../../ui/door/open-source.ts';
import type { DatacenterFiles } from './datacenter-files.ts';

export type FilesLater = () => Promise<DatacenterFiles>;

/** It also tells the door for exports about the open datacenter. */
export const filesLater = (link: Link, store: DatacenterStore, base: URL): FilesLater => {
  let files: Promise<DatacenterFiles> | null = null;
  const load = async () => {
    try {
      const { createDatacenterFiles } = await import('./datacenter-files.ts');
      return createDatacenterFiles(link, store, base);
    } catch (error) {
      // The next one who asks tries again.
      files = null;
      throw error;
    }
  };
  const later = () => (files ??= load());
  openSource.isReal = () => store.getState().datacenter?.realNames === true;
  openSource.table = async () => (await later()).nameTable();
  return later;
};
