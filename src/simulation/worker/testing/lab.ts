import type { Engine } from '../../engine/wiring/core.ts';
import type { EngineParts, Locks } from '../environment.ts';
import type { Journal } from '../persistence/journal.ts';
import { createHost } from '../host.ts';
import type { HostOptions } from '../host/context.ts';
import type { FakeWindow } from './fake-window.ts';
import { openWindow } from './fake-window.ts';
import type { HandClock } from './hand-clock.ts';
import { createHandClock, settled } from './hand-clock.ts';
import type { MemoryDisk } from './memory-journal.ts';
import { createMemoryDisk } from './memory-journal.ts';
import { parts as realParts } from './parts.ts';
import { twoNodes } from './two-nodes.ts';
// Preload these modules, so that tests need not wait for them when a stored datacenter is opened.
import '../../../learn/worker/drill/controller.ts';
import '../session/resume.ts';
import '../time-travel/travel.ts';

type Options = {
  disk?: MemoryDisk;
  clock?: HandClock;
  locks?: Locks | null;
  parts?: Partial<EngineParts>;
  journal?: Journal;
  build?: string;
  keep?: HostOptions['keep'];
};

/** Fake locks: the writer lock is always free, as after a worker died, and windows keep theirs. */
const FREE: Locks = {
  request: async (name, _, held) => (name === 'writer' ? held() : new Promise(() => {})),
  query: async () => ({}),
};

/** Starts a real worker host on a manual clock. The test can open any number of windows. */
export const createLab = async ({
  disk = createMemoryDisk(),
  clock = createHandClock(),
  locks = FREE,
  parts = {},
  journal = disk.journal(),
  build = 'today',
  keep = async () => {},
}: Options = {}) => {
  const host = createHost({
    parts: { ...realParts, ...parts },
    clock,
    locks,
    writerLock: 'writer',
    place: '/',
    journal,
    build,
    keep,
  });
  await settled();
  return { host, clock, disk, window: (lock: string | null = null) => openWindow(host, lock) };
};

/** Like `createLab`, with the two-node datacenter open in one window. */
export const createRunningLab = async (options: Options = {}) => {
  const lab = await createLab(options);
  const console: FakeWindow = lab.window();
  await console.open(twoNodes);
  return { ...lab, console };
};

/** Makes every engine run cost wall-clock time, as on a slow computer. */
export const costly = (clock: HandClock, msPerRun: number): Pick<EngineParts, 'createEngine'> => ({
  createEngine: (scenario, options) => {
    const engine: Engine = realParts.createEngine(scenario, options);
    const runUntil = engine.runUntil.bind(engine);
    return Object.assign(engine, {
      runUntil: (at: number) => {
        clock.spend(msPerRun);
        runUntil(at);
      },
    });
  },
});
