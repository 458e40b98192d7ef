/** Lazily loads the code that saves and opens datacenters, because most visits only use the one that is already open. */
import type { Link } from '../../simulation/worker/client/link.ts';
import type { DatacenterStore } from '../store/datacenter-store.ts';
import { currentExportSource } from '../ui/export/export-source.ts';
import { readStored } from '../ui/stored.ts';
import type { DatacenterFiles } from './datacenter-files.ts';
import type { FileHooks } from './file-hooks.ts';

export type LazyFiles = () => Promise<DatacenterFiles>;

/**
 * The changes from Plan that led to a run. Each has the number of user actions up to it, and the entry of the
 * datacenter `before` it, if that is separate.
 */
type AppliedSteps = { run: number; steps: { before?: number; actions: number }[] };

export const appliedKey = ({ pathname }: URL): string => `failover-lab applied ${pathname}`;
export const readApplied = (base: URL) => readStored(appliedKey(base)) as AppliedSteps | undefined;

/** Undo calls this first, because the worker knows nothing about a datacenter that was replaced. */
export const lastChange = { undo: (): Promise<{ run: number } | null> => Promise.resolve(null) };

let changing: Promise<unknown> | null = null;

/** Makes Undo wait for a change of design and then revert it; otherwise it would undo the preceding action. */
export const trackChange = <T>(done: Promise<T>): Promise<T> => {
  changing = done.catch(() => {}).finally(() => (changing = null));
  return done;
};

/** Creates the lazy loader. It also connects exports and Undo to the open datacenter. */
export const lazyFiles = (
  link: Link,
  store: DatacenterStore,
  base: URL,
  hooks: FileHooks = {},
): LazyFiles => {
  let files: Promise<DatacenterFiles> | null = null;
  const load = async () => {
    try {
      const { createDatacenterFiles } = await import('./datacenter-files.ts');
      return createDatacenterFiles(link, store, base, hooks);
    } catch (error) {
      // Clears the cached promise, so that the next call retries.
      files = null;
      throw error;
    }
  };
  const getFiles = () => (files ??= load());
  currentExportSource.isReal = () => store.getState().isPrivate;
  currentExportSource.table = async () => (await getFiles()).nameTable();
  lastChange.undo = async () => {
    await changing;
    const [noted, { datacenter, status }] = [readApplied(base), store.getState()];
    // A change can be undone in a later run too, such as after a drill, unless that run has no state to ask about.
    const mayBeChanged = noted && (status.kind !== 'crashed' || noted.run === datacenter?.run);
    return mayBeChanged ? (await getFiles()).designs.undo() : null;
  };
  return getFiles;
};
