/** A name has at most 100 characters. */
const LONGEST = 100;

/** Returns "Branch (2)" for "Branch", or the next number that no name among `taken` has. */
export const nextVersion = (name: string, taken: readonly string[]): string => {
  const [, stem = name, last = '1'] = /^(.+) \((\d{1,4})\)$/.exec(name) ?? [];
  for (let number = Number(last) + 1; ; number += 1) {
    const end = ` (${number})`;
    const next =
      Array.from(stem)
        .slice(0, LONGEST - end.length)
        .join('')
        .trimEnd() + end;
    if (!taken.includes(next)) return next;
  }
};
