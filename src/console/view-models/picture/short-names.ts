/** Returns "02" for HVNODE02 where all names differ only in a number at their end, and otherwise the whole name. */
export const shortName = (name: string, all: readonly string[]): string => {
  const stem = name.replace(/\d+$/, '');
  const isNumbered = (other: string) => other.startsWith(stem) && /^\d+$/.test(other.slice(stem.length));
  return all.every(isNumbered) ? name.slice(stem.length) : name;
};

/** Returns "VM-" if all names begin with it, and otherwise nothing. */
export const sharedPrefix = (all: readonly string[]): string => {
  const prefix = /^[^-]+-/.exec(all[0] ?? '')?.[0] ?? '';
  return all.length > 1 && all.every((name) => name.startsWith(prefix)) ? prefix : '';
};
