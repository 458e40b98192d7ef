import { nameKey } from '../names.ts';

/** Leaves room for a number within a name's 63 characters. */
const LONGEST_STEM = 56;

/** Returns the name if it is free, else the next free number: HVNODE05 after HVNODE04. */
export const freeName = (wanted: string, others: readonly { name: string }[]): string => {
  const taken = new Set(others.map(({ name }) => nameKey(name)));
  const [, stem, digits] = /^(.*?)(\d{0,6})$/.exec(wanted.slice(0, LONGEST_STEM).trim())!;
  let name = stem + digits;
  for (let number = Number(digits || 1) + 1; taken.has(nameKey(name)); number += 1)
    name = stem + String(number).padStart(digits.length, '0');
  return name;
};
