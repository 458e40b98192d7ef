/** Matches raw ids and missing values that appear in a script instead of names and values. */
export const HOLES = /\b[a-z]+[A-Z]?[a-z]*:\d+\b|undefined|null|NaN|\[object/;
