/**
 * Sends values to a learning platform, so that "true" means that they are stored. Moodle sends only the values that have
 * changed, and marks them as sent before its request (`CollectData` in mod/scorm/datamodels/scorm_12.js). After a failure,
 * a second commit of the same values is therefore empty, and succeeds. So a retry first commits the earlier values again.
 */
import { isAccepted, type Platform } from './platform.ts';

export const ELEMENTS = {
  status: 'cmi.core.lesson_status',
  score: 'cmi.core.score.raw',
  location: 'cmi.core.lesson_location',
  suspendData: 'cmi.suspend_data',
  exit: 'cmi.core.exit',
};

export type Values = Readonly<Record<string, string>>;

/** By element: the value that the platform last confirmed, then each one that was set since. */
type Unconfirmed = Record<string, string[]>;

/** Kept on the platform's object, which outlives a reload of our frame together with the values that it believes sent. */
const UNCONFIRMED = Symbol.for('failover-lab unconfirmed');

/** The exit cannot be read, and begins empty. Moodle answers with a number for a score. */
export const readValue = (platform: Platform, element: string): string =>
  element === ELEMENTS.exit ? '' : String((platform.LMSGetValue(element) as string | number | null) ?? '');

const commit = (platform: Platform, values: readonly (readonly [string, string])[]): boolean => {
  try {
    const outcomes = values.map(([element, value]) => platform.LMSSetValue(element, value));
    return [...outcomes, platform.LMSCommit('')].every(isAccepted);
  } catch {
    return false;
  }
};

/** Returns the earliest value that differs from the wanted one, or the nearest that can be set. */
const earlierValue = (element: string, history: readonly string[]): string | undefined => {
  const wanted = history.at(-1);
  const earlier = history.find((value) => value !== wanted);
  if (element === ELEMENTS.status && (earlier === '' || earlier === 'not attempted'))
    return wanted === 'incomplete' ? 'browsed' : 'incomplete';
  // Moodle takes an empty score for 0.
  return element === ELEMENTS.score && earlier === '' && wanted === '0' ? '0.01' : earlier;
};

/** Sends these values, and all that are still unconfirmed. Returns whether the platform has confirmed them. */
export const deliver = (platform: Platform, values: Values): boolean => {
  const stored = Reflect.get(platform, UNCONFIRMED) as string | undefined;
  const unconfirmed = JSON.parse(stored ?? '{}') as Unconfirmed;
  for (const [element, value] of Object.entries(values)) {
    const history = (unconfirmed[element] ??= [readValue(platform, element)]);
    if (history.at(-1) !== value) history.push(value);
  }
  const histories = Object.entries(unconfirmed);
  if (stored !== undefined)
    commit(
      platform,
      histories.flatMap(([element, history]) => {
        const value = earlierValue(element, history);
        return value === undefined ? [] : [[element, value] as const];
      }),
    );
  const isStored = commit(
    platform,
    histories.map(([element, history]) => [element, history.at(-1)!]),
  );
  // Text, because an object would die with this frame.
  Reflect.set(platform, UNCONFIRMED, isStored ? undefined : JSON.stringify(unconfirmed));
  return isStored;
};
