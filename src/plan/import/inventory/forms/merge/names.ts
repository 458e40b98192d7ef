/** Matches names regardless of letter case and domain, even if a console truncated them. */
import { nameKey } from '../../../../../simulation/domain/names.ts';
import { CUT } from '../values.ts';

const stemOf = (name: string): string => nameKey(name.replace(CUT, ''));

const isSameName = (a: string, b: string): boolean =>
  stemOf(a) === stemOf(b) ||
  (CUT.test(a) && stemOf(b).startsWith(stemOf(a))) ||
  (CUT.test(b) && stemOf(a).startsWith(stemOf(b)));

/** An IP address is not cut at its first dot. */
export const withoutDomain = (name: string): string =>
  /^[\d.]+$|:/.test(name) ? name : name.split('.')[0] || name;

/** Returns the name of a machine without a domain such as `corp.example`. A single dot can be part of its name. */
export const bareName = (name: string): string => name.replace(/^([^.\s]+)(\.[\w-]+)+\.[a-z]{2,}$/i, '$1');

/** Whether two names mean the same host. Domains are compared only if both names have one. */
export const isSameHost = (a: string, b: string): boolean => {
  const [shortA, shortB] = [a, b].map((name) =>
    CUT.test(name) && !stemOf(name).includes('.') ? name : withoutDomain(name),
  );
  return isSameName(a, b) || ((shortA === a || shortB === b) && isSameName(shortA, shortB));
};

/** A truncated name is compared with every host, so that search is skipped above this many hosts. */
const MAX_SEARCHED_HOSTS = 1_000;

/** Finds hosts by any spelling of their names. */
export class HostIndex<T extends { name: string }> {
  readonly all: T[] = [];
  readonly #byName = new Map<string, T>();
  /** null means that hosts in several domains share the short name. */
  readonly #byShortName = new Map<string, T | null>();
  #hasCutNames = false;

  add(host: T): T {
    const short = nameKey(withoutDomain(host.name));
    this.all.push(host);
    if (CUT.test(host.name)) this.#hasCutNames = true;
    else {
      this.#byName.set(nameKey(host.name), host);
      this.#byShortName.set(short, this.#byShortName.has(short) ? null : host);
    }
    return host;
  }

  /** Returns undefined if the name matches no host, or several. */
  find(name: string): T | undefined {
    const [key, short] = [nameKey(name), nameKey(withoutDomain(name))];
    const whole =
      this.#byName.get(key) ?? (key === short ? this.#byShortName.get(key) : this.#byName.get(short));
    if (!CUT.test(name) && (whole || !this.#hasCutNames)) return whole ?? undefined;
    const fitting =
      this.all.length > MAX_SEARCHED_HOSTS ? [] : this.all.filter((host) => isSameHost(host.name, name));
    return fitting.length === 1 ? fitting[0] : undefined;
  }
}

/** Keeps the search linear in a file where thousands of machines have one name. */
const MAX_COMPARED = 200;

/**
 * Returns a function that takes an item of `known` by name, each item at most once. The tests are tried in order, and
 * the first item to pass one wins. `wantedNames`: all names that the function will be called with.
 */
export const matcher = <T>(
  known: readonly T[],
  nameOf: (item: T) => string,
  wantedNames: readonly string[],
) => {
  const cut = [...known.map(nameOf), ...wantedNames].filter((name) => CUT.test(name));
  const length = cut.reduce((min, name) => Math.min(min, stemOf(name).length), Infinity);
  const keyOf = (name: string) => stemOf(name).slice(0, length);
  const free = Map.groupBy(known, (item) => keyOf(nameOf(item)));
  return (name: string, tests: readonly ((item: T) => boolean)[]): T | undefined => {
    const near = free.get(keyOf(name)) ?? [];
    for (const test of tests) {
      const index = near
        .slice(0, MAX_COMPARED)
        .findIndex((item) => isSameName(nameOf(item), name) && test(item));
      if (index !== -1) return near.splice(index, 1)[0];
    }
    return undefined;
  };
};

/** Copies values of `from` into the fields of `into` that are missing or empty. */
export const fillIn = <T extends object>(into: T, from: Partial<T>): T => {
  for (const key in from) {
    const own = into[key];
    if (own === undefined || own === null || (Array.isArray(own) && own.length === 0))
      into[key] = from[key] ?? own;
  }
  return into;
};
