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
