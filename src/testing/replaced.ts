/**
 * The engine with single exports of its files replaced for a moment. Only what another file imports can be replaced: a
 * call within a file can't.
 */
import { vi } from 'vitest';

export type Fn = (...args: unknown[]) => unknown;
/** An export, and what stands in for it. `file` is seen from `src/engine/`. */
export type Replaced = { file: string; name: string; by: (real: Fn) => Fn };

const ENGINE = new URL('../engine/', import.meta.url);

/** What stands in for an export at the moment, by file and name. */
const instead = new Map<string, unknown>();
const originals = new Map<string, Record<string, unknown>>();

/** The module with every export behind a switch: a function is looked up when it is called, a value when it is read. */
const switched = (file: string, real: Record<string, unknown>): Record<string, unknown> => {
  const exports: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(real)) {
    const key = `${file} ${name}`;
    const call = (...args: unknown[]) => ((instead.get(key) ?? value) as Fn)(...args);
    Object.defineProperty(exports, name, {
      enumerable: true,
      get: () => (typeof value === 'function' ? call : (instead.get(key) ?? value)),
    });
  }
  return exports;
};

/** What is imported from now on takes these files with switches. */
export const putSwitches = (files: Iterable<string>): void => {
  vi.resetModules();
  for (const file of new Set(files))
    vi.doMock(new URL(file, ENGINE).pathname, async (importOriginal) => {
      const real = await importOriginal<Record<string, unknown>>();
      originals.set(file, real);
      return switched(file, real);
    });
};

export const takeSwitches = (): void => {
  for (const file of originals.keys()) vi.doUnmock(new URL(file, ENGINE).pathname);
  vi.resetModules();
};

export const replacing = <T>({ file, name, by }: Replaced, act: () => T): T => {
  const real = originals.get(file)?.[name];
  if (real === undefined) throw new Error(`${file} exports no ${name}`);
  instead.set(`${file} ${name}`, by(real as Fn));
  try {
    return act();
  } finally {
    instead.clear();
  }
};
