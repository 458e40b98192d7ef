/** Converts a timeline to a saved datacenter and back. */
import { mismatchInAction } from '../../domain/actions/shape-check.ts';
import { KINDS } from '../../domain/records.ts';
import { branchNameProblem, MAX_BRANCHES } from '../../domain/replay/timeline.ts';
import { DAY } from '../../domain/units.ts';
import type { Engine } from '../../engine/wiring/core.ts';
import { digest } from '../../engine/kernel/hash.ts';
import { shownChecksum } from '../../engine/kernel/shown-checksum.ts';
import { WORLD_VERSION, type World } from '../../engine/kernel/world.ts';
import type { StoredWorld } from '../../engine/stored/form.ts';
import { gestureIn, keyInGesture } from '../../protocol/gesture.ts';
import type { Saved, SavedAction } from '../../protocol/saved.ts';
import type { ShapeCheck } from './shape-check.ts';
import { timedActionKey, timedActionIndexIn } from './timed-action-key.ts';
import type { Position, RunRecord, StoredEntry, Timeline } from './timeline.ts';

type Running = { record: RunRecord; entries: readonly StoredEntry[]; engine: Engine };

/** Only gestures of several actions are written, and as small numbers, because a link has little room. */
const savedActions = (entries: readonly StoredEntry[]): SavedAction[] => {
  const numbers = new Map<string | null, number>();
  const seen = new Set<string>();
  for (const gesture of entries.flatMap(({ key }) => gestureIn(key) ?? [])) {
    if (seen.has(gesture) && !numbers.has(gesture)) numbers.set(gesture, numbers.size + 1);
    seen.add(gesture);
  }
  return entries.map(({ entry, key }) => {
    const [actionIndex, gesture] = [timedActionIndexIn(key), numbers.get(gestureIn(key))];
    return {
      ...entry,
      ...(actionIndex !== null && { order: actionIndex }),
      ...(gesture !== undefined && { gesture }),
    };
  });
};

export const save = (
  { record, entries, engine }: Running,
  storedForm: ((world: World) => Saved['state']) | null,
): Saved => ({
  version: record.version,
  build: record.build,
  exact: record.exact,
  at: engine.world.now,
  actions: savedActions(entries),
  shown: shownChecksum(engine.world),
  state: storedForm && storedForm(engine.world),
});

/**
 * A checksum of the work in a datacenter: its design, the user's actions and its branches. It excludes the name and the
 * elapsed time.
 */
export const workSum = (scenario: RunRecord['scenario'], past: Saved): string => {
  const actions = past.actions.flatMap(({ at, name, args, order }) =>
    order === undefined ? [[at, name, args]] : [],
  );
  const branches = past.branches?.map((one) => [
    one.name,
    one.past?.at,
    one.past && workSum(scenario, one.past),
  ]);
  return digest(JSON.stringify([{ ...scenario, name: '' }, actions, branches]));
};

export const storedEntriesOf = (actions: readonly SavedAction[], run: number): StoredEntry[] =>
  actions.map(({ order, gesture, ...entry }, index) => {
    const ofUser = gesture === undefined ? null : keyInGesture(String(index), `saved:${gesture}`);
    return { run, index, entry, key: order === undefined ? ofUser : timedActionKey(run, order), reply: null };
  });

/** Returns the timeline of a saved datacenter and the position at which to continue. `run` is its new number. */
export const timelineOf = (
  { version, build, exact, at, actions, state }: Saved,
  scenario: RunRecord['scenario'],
  run: number,
): { timeline: Timeline; to: Position } => ({
  timeline: {
    record: { version, build, run, scenario, exact },
    checkpoints: state === null ? [] : [{ run, entries: actions.length, state }],
    entries: storedEntriesOf(actions, run),
  },
  to: { at, entries: actions.length },
});

/** Checks the saved state if this version stored it. States of other versions are checked when they are upgraded. */
const mismatchInState = (checkShape: ShapeCheck, state: Saved['state']): string | null => {
  if (state === null || state.version !== WORLD_VERSION) return null;
  const wrong = checkShape('StoredWorld', state);
  if (wrong !== null) return wrong;
  const { records } = state as StoredWorld;
  for (const kind of KINDS) {
    if (!Array.isArray(records[kind])) return `.records.${kind}`;
    for (const [index, record] of records[kind].entries()) {
      const inRecord = checkShape(`Entities.${kind}`, record);
      if (inRecord !== null) return `.records.${kind}[${index}]${inRecord}`;
    }
  }
  return null;
};

/** The longest simulated time of a saved datacenter. A file with a longer one would take too long to open. */
const LONGEST_MS = 100 * 366 * DAY;
const isInstant = (at: number, from: number, to: number) => Number.isInteger(at) && at >= from && at <= to;

/** Nested branches are rejected first, because the shape check would follow them to any depth. */
const hasNestedBranches = (saved: Saved | null): boolean =>
  Array.isArray(saved?.branches) && saved.branches.some((one) => one?.past?.branches !== undefined);

/** Returns the path of the first wrong value, such as `.actions[3].args.vm`, or null if there is none. */
export const mismatchIn = (checkShape: ShapeCheck, saved: unknown): string | null => {
  const wrong = hasNestedBranches(saved as Saved | null) ? '.branches' : checkShape('Saved', saved);
  if (wrong !== null) return wrong;
  const { at: end, actions } = saved as Saved;
  if (!isInstant(end, 0, LONGEST_MS)) return '.at';
  let from = 0;
  for (const [index, action] of actions.entries()) {
    if (!isInstant(action?.at, from, end)) return `.actions[${index}].at`;
    from = action.at;
    const inAction = mismatchInAction(action);
    if (inAction !== null) return `.actions[${index}]${inAction}`;
  }
  const inState = mismatchInState(checkShape, (saved as Saved).state);
  return inState === null ? mismatchInBranches(checkShape, saved as Saved) : `.state${inState}`;
};

const mismatchInBranches = (checkShape: ShapeCheck, { branches, at }: Saved): string | null => {
  if (branches === undefined) return null;
  if (branches.length > MAX_BRANCHES || branches.filter(({ past }) => past === null).length !== 1)
    return '.branches';
  for (const [index, { id, name, forkedAt, past }] of branches.entries()) {
    const [path, earlier] = [`.branches[${index}]`, branches.slice(0, index)];
    if (!/^(main|branch-\d{1,9})$/.test(id) || earlier.some((other) => other.id === id)) return `${path}.id`;
    if (branchNameProblem(name, earlier) !== null) return `${path}.name`;
    if (!isInstant(forkedAt, 0, past?.at ?? at)) return `${path}.forkedAt`;
    const inPast = past === null ? null : mismatchIn(checkShape, past);
    if (inPast !== null) return `${path}.past${inPast}`;
  }
  return null;
};
