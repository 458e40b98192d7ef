/** Saving, opening and keeping datacenters is loaded when it is first needed: most visits open what is there. */
import type { Link } from '../../link/link.ts';
import type { DatacenterStore } from '../../store/datacenter-store.ts';
import { openSource } from '../../ui/export/open-source.ts';
import { readStored } from '../../ui/stored.ts';
import type { DatacenterFiles } from './datacenter-files.ts';

export type FilesLater = () => Promise<DatacenterFiles>;

/** The changes of Risks that led to a run: the user's actions up to each. Until version 27, the datacenter `before` it had an entry. */
type AppliedSteps = { run: number; steps: { before?: number; actions: number }[] };

export const appliedKey = ({ pathname }: URL): string => `failover-lab applied ${pathname}`;
export const readApplied = (base: URL) => readStored(appliedKey(base)) as AppliedSteps | undefined;

/** Undo asks here first, because the worker knows nothing of a datacenter that was replaced. */
export const lastChange = { undo: (): Promise<{ run: number } | null> => Promise.resolve(null) };

/** It also tells the door for exports, and Undo, about the open datacenter. */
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
  lastChange.undo = async () =>
    readApplied(base)?.run === (store.getState().datacenter?.run ?? -1)
      ? (await (await later()).changes()).undo()
      : null;
  return later;
};
