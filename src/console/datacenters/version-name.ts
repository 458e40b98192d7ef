/** A name has at most 100 characters. */
const LONGEST = 100;

const endingIn = (stem: string, end: string): string =>
  Array.from(stem)
    .slice(0, LONGEST - end.length)
    .join('')
    .trimEnd() + end;

/** Returns "Branch on 2025" for "Branch" and for "Branch on 2008". */
export const nameOnVersion = (name: string, version: string): string =>
  endingIn(name.replace(/ on 20\d\d( R2)?$/, ''), ` on ${version}`);

/** Returns "Branch (changed)", so that the top bar, each report and each file show that it is not the original. */
export const changedName = (name: string): string =>
  endingIn(name.replace(/ \(changed\)$/, ''), ' (changed)');

/** Returns "Branch (2)" for "Branch", or the next number that no name among `taken` has. */
export const nextNumberedName = (name: string, taken: readonly string[]): string => {
  const [, stem = name, last = '1'] = /^(.+) \((\d{1,4})\)$/.exec(name) ?? [];
  for (let number = Number(last) + 1; ; number += 1) {
    const next = endingIn(stem, ` (${number})`);
    if (!taken.includes(next)) return next;
  }
};
