/**
 * What a learning platform keeps for us between the sessions of one attempt: `attempt=ID;KEY=MARK;…`. SCORM 1.2 does not
 * name its attempts, so the id is ours. It tells the browser which of its stored results belong to this attempt.
 */
import { bestMarks, markIn, type Mark, type Marks } from '../model/agenda.ts';
import { FULL_SCORE } from '../../simulation/domain/exercise/drill.ts';
import { FNV_START, fold, mix } from '../../simulation/domain/text/text-hash.ts';

/** The limit of the standard. */
const LONGEST = 4_096;

/**
 * The ids of 200 items would be too long. Positions would be shorter still, but would give marks to the wrong items after
 * a trainer has changed the agenda.
 */
const keyOf = (id: string): string => mix(fold(id, FNV_START)).toString(36);

const LETTERS = { completed: 'c', watched: 'w' };

const markOf = (text: string): Mark | undefined => {
  if (/^\d+$/.test(text)) return Number(text) <= FULL_SCORE ? Number(text) : undefined;
  return (['completed', 'watched'] as const).find((state) => LETTERS[state] === text);
};

/** `byKey` includes the marks of items that the package no longer has. Earlier versions wrote no `attempt`. */
export type SuspendData = { attempt?: string; byKey: Marks };

export const readSuspendData = (text: string): SuspendData => {
  const { attempt, ...others } = Object.fromEntries(
    Array.from(text.matchAll(/(\w+)=(\w+)/g), ([, key, value]) => [key, value]),
  );
  const marks = Object.entries(others).flatMap(([key, value]) => {
    const mark = markOf(value);
    return mark === undefined ? [] : [[key, mark] as const];
  });
  return { ...(attempt && { attempt }), byKey: Object.fromEntries(marks) };
};

export const marksAt = ({ byKey }: SuspendData, items: readonly string[]): Marks =>
  Object.fromEntries(
    items.flatMap((id) => {
      const mark = markIn(byKey, keyOf(id));
      return mark === undefined ? [] : [[id, mark] as const];
    }),
  );

/** Adds marks to the data. The package's `items` come first, so that only former items can be cut off by the limit. */
export const suspendText = (
  data: Required<SuspendData>,
  items: readonly string[],
  added: Marks = {},
): string => {
  const keyed = Object.fromEntries(Object.entries(added).map(([id, mark]) => [keyOf(id), mark]));
  const marks = bestMarks(data.byKey, keyed);
  const pairs = [...new Set([...items.map(keyOf), ...Object.keys(marks).toSorted()])].flatMap((key) => {
    const mark = markIn(marks, key);
    return mark === undefined ? [] : `${key}=${typeof mark === 'number' ? mark : LETTERS[mark]}`;
  });
  const text = [`attempt=${data.attempt}`, ...pairs].join(';');
  return text.length > LONGEST ? text.slice(0, text.lastIndexOf(';', LONGEST)) : text;
};
