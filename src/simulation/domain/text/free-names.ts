/** Makes a valid name of any text, and never the same name twice. */
import { cleanName, nameKey } from '../names.ts';

const LONGEST = 63;

const cut = (text: string, max: number): string =>
  (text.length > max ? Array.from(text).slice(0, max).join('') : text).trim();

export class FreeNames {
  readonly #used: Set<string>;
  /** Caches the last number for each stem, so that thousands of equal names do not each count up from 2. */
  readonly #numbers = new Map<string, number>();
  readonly #fallback: string;
  readonly #longest: number;

  /** `fallback` replaces a text without a letter or digit. `longest`: the maximum length of a name without its number. */
  constructor(fallback: string, taken: readonly string[] = [], longest = LONGEST) {
    this.#used = new Set(taken.map(nameKey));
    this.#fallback = fallback;
    this.#longest = longest;
  }

  has(name: string): boolean {
    return this.#used.has(nameKey(name));
  }

  take(text: string): string {
    const stem = this.#stemOf(text);
    let [name, number] = [stem, this.#numbers.get(stem) ?? 1];
    while (this.has(name)) {
      number += 1;
      name = `${cut(stem, LONGEST - `-${number}`.length)}-${number}`;
    }
    this.#numbers.set(stem, number);
    this.#used.add(nameKey(name));
    return name;
  }

  /**
   * Takes a name for each text. Texts that are already valid names go first, so that a second `web` does not take the
   * name of `web-2`.
   */
  takeAll(texts: readonly string[]): string[] {
    const isFree = (text: string) => this.#stemOf(text) === text && !this.has(text);
    const kept = texts.map((text) => (isFree(text) ? this.take(text) : null));
    return kept.map((name, i) => name ?? this.take(texts[i]));
  }

  #stemOf(text: string): string {
    const valid = cleanName(text)
      .replaceAll(/[^\p{L}\p{M}\p{N} ._()&-]|\p{DI}/gu, '-')
      .replace(/^[^\p{L}\p{N}]+/u, '');
    return cut(valid, this.#longest) || this.#fallback;
  }
}

/** The names of the groups that every cluster has, which no virtual machine can take. */
export const CORE_GROUP_NAMES = ['Cluster Group', 'Available Storage'];

/** Qualifies the name of a core group with its cluster. Without that, a file means the first cluster. */
export const coreGroupOf = (group: string, cluster: string): string => `${group} of ${cluster}`;
