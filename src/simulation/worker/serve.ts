/**
 * Runs the simulation in this worker. All windows share one worker if the browser supports that; otherwise each has
 * its own.
 */
import type { Clock, Port, WorkerAdditions } from './environment.ts';
import { createHost } from './host.ts';
import { createJournal } from './persistence/idb-journal.ts';
import { lazyParts } from './lazy-parts.ts';

/** The global scope of a dedicated or shared worker. The DOM types lack the shared one. */
type Scope = Port & { name: string; onconnect?: ((event: MessageEvent) => void) | null };

const clock: Clock = {
  now: () => performance.now(),
  schedule: (run, ms) => {
    const timer = setTimeout(run, ms);
    return () => clearTimeout(timer);
  },
};

export const serveSimulation = (additions: WorkerAdditions): void => {
  const scope = globalThis as unknown as Scope;
  // The worker's name ends with the base path, so each deployment on an origin has its own datacenter. The protocol
  // version is left out, so that the next version finds what this one stored.
  const basePath = scope.name.slice(scope.name.indexOf('/'));

  const host = createHost({
    parts: { ...lazyParts, ...additions },
    clock,
    locks: 'locks' in navigator ? navigator.locks : null,
    writerLock: `failover-lab writer ${basePath}`,
    place: basePath,
    journal: createJournal({
      factory: () => indexedDB,
      name: `failover-lab ${basePath}`,
      // `crypto.randomUUID` is missing on plain HTTP.
      id: crypto.getRandomValues(new Uint32Array(4)).join('-'),
      now: () => Date.now(),
    }),
    keep: async (damaged) =>
      (await import('../replay/files/unopened.ts')).saveDamagedDatacenter(basePath, damaged),
    // The name of a built file has a hash of its content, so it identifies the build.
    build: new URL(import.meta.url).pathname.split('/').at(-1)!,
  });

  if ('onconnect' in scope) scope.onconnect = ({ ports }) => host.attach(ports[0]);
  else host.attach(scope);
};
