/** Simulates a browser profile: the real worker, link, store and files, on an in-memory disk that survives reloads. */
import { resolveObjectURL } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { vi } from 'vitest';
import first from 'virtual:first-datacenter';
import { connectLink, type LinkOptions } from '../../../simulation/worker/client/link.ts';
import { createPage } from '../../../simulation/worker/client/testing/fake-page.ts';
import { createFileStore } from '../../../simulation/replay/files/file-store.ts';
import { stubDatabases } from '../../../simulation/replay/files/testing/databases.ts';
import { saveDamagedDatacenter } from '../../../simulation/replay/files/unopened.ts';
import type { EngineParts } from '../../../simulation/worker/environment.ts';
import { applyFrames, applyStatus, createDatacenterStore } from '../../store/datacenter-store.ts';
import { settled } from '../../../simulation/worker/testing/hand-clock.ts';
import { createLab } from '../../../simulation/worker/testing/lab.ts';
import { createMemoryDisk } from '../../../simulation/worker/testing/memory-journal.ts';
import { createDatacenterFiles, type DatacenterFiles, type IncomingSource } from '../datacenter-files.ts';
import { valueOrThrow } from '../my-datacenters.ts';
import { FILE_HOOKS } from '../../../learn/pages/file-hooks.ts';

const BASE = new URL('http://lab.test/');

export const sample = (file: string): Blob =>
  new Blob([readFileSync(new URL(`../../../../public/datacenters/${file}`, import.meta.url))]);

export const found = async (files: DatacenterFiles, from: IncomingSource) => {
  const read = await files.read(from);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read;
};

export type Worker = Awaited<ReturnType<typeof createLab>>;

/** Opens a tab on a worker, with the clock paused. */
export const openTab = async ({ clock, host }: Worker, options: Partial<LinkOptions> = {}) => {
  const link = connectLink({ openFirst: async () => first, ...options }, createPage(clock, host).page);
  const store = createDatacenterStore();
  link.onStatus((status) => applyStatus(store, status));
  link.onFrame((frame) => void applyFrames(store, [frame]));
  /** Advances the worker's fake clock until the promise settles. */
  const until = async <T>(done: Promise<T>): Promise<T> => {
    let isDone = false;
    const watched = done.finally(() => (isDone = true));
    for (await settled(); !isDone; await settled()) clock.turn(100);
    return watched;
  };
  await until(link.transport({ kind: 'pause' }));
  return {
    link,
    store,
    until,
    files: createDatacenterFiles(link, store, BASE, FILE_HOOKS),
    advance: async (ms: number) => {
      await until(link.transport({ kind: 'advance', ms }));
      // Let the next frame arrive.
      clock.turn(100);
    },
    saved: async () => valueOrThrow(await link.ask('saved', { withState: true })),
    notice: () => {
      const { status } = store.getState();
      return status.kind === 'live' ? status.notice : status.kind;
    },
  };
};
export type Tab = Awaited<ReturnType<typeof openTab>>;

/** Stubs the page's globals; undo that with `vi.unstubAllGlobals`. */
export const createProfile = () => {
  const databases = stubDatabases();
  const local = new Map<string, string>();
  const downloads: { name: string; bytes: Blob }[] = [];
  const anchor = {
    href: '',
    download: '',
    click: () => downloads.push({ name: anchor.download, bytes: resolveObjectURL(anchor.href) as Blob }),
  };
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => local.get(key) ?? null,
    setItem: (key: string, text: string) => local.set(key, text),
  });
  vi.stubGlobal('document', { baseURI: BASE.href, createElement: () => anchor });
  vi.stubGlobal('fetch', async ({ pathname }: URL) => new Response(sample(pathname.split('/').at(-1)!)));
  const disk = createMemoryDisk();
  return {
    databases,
    disk,
    downloads,
    fileStore: createFileStore('failover-lab kept /'),
    /** Starts a new worker, which sees only the stored data. */
    start: (build = 'first', parts: Partial<EngineParts> = {}) =>
      createLab({ disk, build, parts, keep: (remains) => saveDamagedDatacenter('/', remains) }),
  };
};
