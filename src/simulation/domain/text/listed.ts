/** Names and numbers inside a sentence. */

const NAMED = 4;

/** `VM01`, `VM01 and VM02`, `VM01, VM02 and 3 more`. */
export const listed = (names: readonly string[], max = NAMED): string => {
  const shown = names.length > max ? names.slice(0, max - 1) : names;
  const rest = names.length - shown.length;
  const parts = rest > 0 ? [...shown, `${rest} more`] : shown;
  const last = parts.at(-1) ?? '';
  return parts.length < 2 ? last : `${parts.slice(0, -1).join(', ')} and ${last}`;
};

/** `1 node`, `3 nodes`. Pass `several` for an irregular plural. */
export const counted = (amount: number, noun: string, several = `${noun}s`): string =>
  `${amount} ${amount === 1 ? noun : several}`;

export const capitalizeFirst = (words: string): string => words[0].toUpperCase() + words.slice(1);
