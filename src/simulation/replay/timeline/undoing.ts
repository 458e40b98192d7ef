/**
 * Finds the position that Undo returns to, and builds its message. Undo works on gestures: the actions of one click,
 * script or recovery plan.
 */
import type { NameOf } from '../../domain/outages/event-text.ts';
import { counted, listed } from '../../domain/text/listed.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import { gestureIn } from '../../protocol/gesture.ts';
import { journalEntryText, type FaultOf } from '../play/action-text.ts';
import { timedActionIndexIn } from './timed-action-key.ts';
import type { GestureStart, Position, StoredEntry } from './timeline.ts';

/** A gesture that may still start actions. */
export type GestureInProgress = GestureStart & { kind: 'script' | 'plan' };

/** `gesture` is null for an action that stands alone. */
type Last = Position & { gesture: string | null };

/**
 * Returns the user's own entries. Undo skips the file's timed actions and random faults, because they would immediately
 * happen again.
 */
export const ofUser = (entries: readonly StoredEntry[]) =>
  entries.filter(({ key }) => timedActionIndexIn(key) === null);

/**
 * Returns the gesture that began last, with the position before it. A gesture begins with its first action, so a click
 * while a script sleeps is later than all of that script. One in progress that has no action yet counts from its start.
 */
export const lastGesture = (
  entries: readonly StoredEntry[],
  inProgress: readonly GestureStart[],
): Last | undefined => {
  const seen = new Set<string>();
  let last: Last | undefined;
  for (const { key, index, entry } of ofUser(entries)) {
    const gesture = gestureIn(key);
    if (gesture === null || !seen.has(gesture)) last = { gesture, at: entry.at, entries: index };
    if (gesture !== null) seen.add(gesture);
  }
  const waiting = inProgress
    .filter(({ gesture, entries: before }) => !seen.has(gesture) && before > (last?.entries ?? -1))
    .toSorted((a, b) => a.entries - b.entries || a.at - b.at);
  return waiting.at(-1) ?? last;
};

export type UndoPlan = {
  /** The actions of the last gesture. */
  own: StoredEntry[];
  /** The actions of earlier gestures since then. They are lost along with the time in which they happened. */
  others: StoredEntry[];
  /** The gestures that lose an action or their start. They must not continue, because they build on it. */
  ended: Set<string>;
  /**
   * The ended gestures that were in progress, and any recovery plan, because it was tested on the state that is being
   * undone.
   */
  stopped: GestureInProgress[];
};

export const undoPlanOf = (
  entries: readonly StoredEntry[],
  inProgress: readonly GestureInProgress[],
  last: Last,
): UndoPlan => {
  const lost = ofUser(entries).filter(({ index }) => index >= last.entries);
  const isOwn = ({ key, index }: StoredEntry) =>
    last.gesture === null ? index === last.entries : gestureIn(key) === last.gesture;
  const gestures = [last.gesture, ...lost.map(({ key }) => gestureIn(key))];
  const ended = new Set(gestures.filter((gesture) => gesture !== null));
  return {
    own: lost.filter(isOwn),
    others: lost.filter((one) => !isOwn(one)),
    ended,
    stopped: inProgress.filter(({ kind, gesture }) => kind === 'plan' || ended.has(gesture)),
  };
};

const NAMED = 3;

type TextOf = (entry: JournalEntry) => string;

/** Looks up a healed fault. It was either active before the lost actions, or injected by one of them. */
const faultIn =
  (lost: readonly StoredEntry[], before: World['faults']): FaultOf =>
  (id) => {
    const own = lost.find(
      ({ reply }) => reply?.ok && 'fault' in reply.value && reply.value.fault === id,
    )?.entry;
    return own?.name === 'injectFault' ? own.args.fault : before[id]?.fault;
  };

/** Only the first few get a text: a gesture can have thousands. */
const quoted = (entries: readonly StoredEntry[], textOf: TextOf): string =>
  listed(
    entries.map(({ entry }, index) => (index < NAMED ? `“${textOf(entry)}”` : '')),
    NAMED,
  );

const ownText = (own: readonly StoredEntry[], textOf: TextOf): string => {
  if (own.length === 0) return 'The simulation is paused at the time when you started it.';
  const isTyping = own.every(({ entry }) => entry.name === 'writeNote');
  if (own.length === 1 || isTyping)
    return `The simulation is paused just before ${quoted(own.slice(0, 1), textOf)}.`;
  return `The simulation is paused just before these ${own.length} actions: ${quoted(own, textOf)}.`;
};

/**
 * Returns the first `action` of the gesture, and a `text` that describes all that Undo did. `faults` are those active
 * before the gesture.
 */
export const undoText = ({ own, others, stopped }: UndoPlan, nameOf: NameOf, faults: World['faults']) => {
  const faultOf = faultIn([...own, ...others], faults);
  const textOf: TextOf = (entry) => journalEntryText(entry, nameOf, faultOf);
  const scripts = stopped.filter(({ kind }) => kind === 'script').length;
  const sentences = [
    scripts > 0 && (scripts === 1 ? 'The script was stopped.' : `${scripts} scripts were stopped.`),
    stopped.length > scripts && 'The recovery plan was stopped.',
    ownText(own, textOf),
    others.length > 0 &&
      `This also took back ${counted(others.length, 'action')} that followed: ${quoted(others, textOf)}.`,
  ];
  const waiting = scripts > 0 ? 'Run a script' : 'Carry out the plan';
  return {
    action: own.length > 0 ? textOf(own[0].entry) : waiting,
    text: sentences.filter(Boolean).join(' '),
  };
};
