/**
 * Temporarily replaces single exports of engine modules. Only calls from other files are affected, not those within a
 * file. Node loads a copy of the modules for this, so other tests in the process keep the real ones.
 */
import { registerHooks } from 'node:module';

export type Fn = (...args: unknown[]) => unknown;
/** An export. `file` is relative to `src/simulation/engine/`. */
type Export = { file: string; name: string };
/** An export and its replacement. */
export type Replaced = Export & { by: (real: Fn) => Fn };
type Module = Record<string, unknown>;
type Switch = { real: Module; set: (value: unknown) => void };

const SOURCES = new URL('../../', import.meta.url).href;
const ENGINE = new URL('../../simulation/engine/', import.meta.url);

let copies = 0;

/**
 * Returns the source of a proxy for the module at `url`, in which these exports can be switched. Functions keep their
 * identity, because rule tables capture them at load time.
 */
const switchedSource = (url: string, names: readonly string[], plain: Module): string =>
  [
    `import * as real from '${url}';`,
    `export * from '${url}';`,
    'export var switches$ = {};',
    ...names.map((name) =>
      typeof plain[name] === 'function'
        ? `var ${name}$;
           export function ${name}(...args) { return (${name}$ ?? real.${name})(...args); }
           switches$.${name} = { real, set: (value) => { ${name}$ = value; } };`
        : `export var ${name} = real.${name};
           switches$.${name} = { real, set: (value) => { ${name} = value; } };`,
    ),
  ].join('\n');

/** Loads a copy of the modules (relative to `src/`) with the given exports switchable, and returns all their exports. */
export const withSwitches = async <Exports>(switched: readonly Export[], modules: readonly string[]) => {
  const copy = `?copy-${(copies += 1)}`;
  const urlOf = (file: string) => new URL(file, ENGINE).href;
  const sources = new Map<string, string>();
  for (const [url, exports] of Map.groupBy(switched, ({ file }) => urlOf(file))) {
    const plain = (await import(url)) as Module;
    const names = [...new Set(exports.map(({ name }) => name))];
    for (const name of names) if (!(name in plain)) throw new Error(`${url} exports no ${name}`);
    sources.set(`${url}${copy}-switched`, switchedSource(url + copy, names, plain));
  }

  const inCopy = (url: string) => url + copy + (sources.has(`${url}${copy}-switched`) ? '-switched' : '');
  const hooks = registerHooks({
    resolve: (specifier, context, next) => {
      const found = next(specifier, context);
      const isCopied = context.parentURL?.endsWith(copy) && found.url.startsWith(SOURCES);
      return isCopied ? { ...found, url: inCopy(found.url) } : found;
    },
    load: (url, context, next) =>
      sources.has(url)
        ? { format: 'module', source: sources.get(url), shortCircuit: true }
        : next(url, context),
  });
  const exports: Module = {};
  const switches = new Map<string, Record<string, Switch>>();
  try {
    for (const module of modules) Object.assign(exports, await import(inCopy(SOURCES + module)));
    for (const { file } of switched)
      switches.set(file, ((await import(inCopy(urlOf(file)))) as Module).switches$ as Record<string, Switch>);
  } finally {
    hooks.deregister();
  }

  const replacing = <T>({ file, name, by }: Replaced, act: () => T): T => {
    const { real, set } = switches.get(file)![name];
    set(by(real[name] as Fn));
    try {
      return act();
    } finally {
      set(real[name]);
    }
  };
  /** Returns the copied module without its switches. */
  const actual = (file: string): Module => Object.values(switches.get(file)!)[0].real;
  return { exports: exports as Exports, replacing, actual };
};
