/** Runs the page and every worker from the code pack. Each gets only its own chunks, because parsing all takes longest. */
import type { ChunkIndex } from '../../../lib/one-file/format.ts';
import { startRegistry } from './registry.ts';
import { notifyOfConsent, workerPrelude } from './storage.ts';

type Code = { index: ChunkIndex; scripts: Uint8Array<ArrayBuffer> };

const readCode = (pack: ArrayBuffer): Code => {
  const bytes = new Uint8Array(pack);
  const lineEnd = bytes.indexOf(0x0a);
  const index = JSON.parse(new TextDecoder().decode(bytes.subarray(0, lineEnd))) as ChunkIndex;
  return { index, scripts: bytes.subarray(lineEnd + 1) };
};

const reachedFrom = (first: string, next: (name: string) => string[]): string[] => {
  const names = new Set([first]);
  for (const name of names) for (const other of next(name)) names.add(other);
  return [...names];
};

/** Returns the address of a script that defines these chunks, and then runs `start`. */
const addressOf = ({ index, scripts }: Code, names: string[], before = '', start = ''): string => {
  const parts = names.map((name) => scripts.subarray(...index[name].bytes));
  return URL.createObjectURL(new Blob([before, ...parts, start], { type: 'text/javascript;charset=utf-8' }));
};

/** A worker gets all that it may ever import at once, because it cannot load a blob of the page later. */
const workerAddress = (code: Code, entry: string, prelude: string): string =>
  addressOf(
    code,
    reachedFrom(entry, (name) => [...code.index[name].imports, ...code.index[name].lazyImports]),
    `${prelude}const requireChunk = (${startRegistry.toString()})(async () => {});`,
    `requireChunk("${entry}");`,
  );

const adaptWorkers = (code: Code): void => {
  const addresses = new Map<string, string>();
  globalThis.Worker = class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      const [entry, prelude] = [String(url).split('/').at(-1)!, workerPrelude()];
      const key = entry + prelude;
      if (!addresses.has(key)) addresses.set(key, workerAddress(code, entry, prelude));
      // In a local file, Chromium starts no worker that is a module.
      super(addresses.get(key)!, { ...options, type: 'classic' });
      notifyOfConsent(this);
    }
  };
  // The app has a way without each of these, and no browser offers both in full to a local file.
  Reflect.deleteProperty(globalThis, 'SharedWorker');
  Reflect.deleteProperty(Navigator.prototype, 'serviceWorker');
};

const runScript = (src: string): Promise<unknown> => {
  // Scripts that are not async run in order, so the imports of a defined chunk are always defined.
  const script = Object.assign(document.createElement('script'), { src, async: false });
  return new Promise((resolve, reject) => {
    script.onload = resolve;
    script.onerror = () => reject(new TypeError('A script of this file could not be run.'));
    document.head.append(script);
  }).finally(() => URL.revokeObjectURL(src));
};

export const runApp = async (pack: ArrayBuffer, entry: string): Promise<void> => {
  const code = readCode(pack);
  const defined = new Map<string, Promise<unknown>>();
  const define = (wanted: string) => {
    const names = reachedFrom(wanted, (name) => code.index[name].imports);
    const missing = names.filter((name) => !defined.has(name));
    if (missing.length > 0) {
      const running = runScript(addressOf(code, missing));
      for (const name of missing) defined.set(name, running);
    }
    return Promise.all(names.map((name) => defined.get(name)!));
  };
  adaptWorkers(code);
  await startRegistry(define)(entry);
};
