/** Finds a branch and a position in it, and replays an engine to that position. */
import type { SimMs } from '../../domain/units.ts';
import { LIVE } from '../../protocol/frames.ts';
import { compressedText } from '../../replay/timeline/packing.ts';
import {
  cursorBefore,
  positionAt,
  replaying,
  type Cursor,
  type BranchHistory,
} from '../../replay/timeline/replay.ts';
import { isWorthKeeping, snapshotOf, thinned, withSnapshot } from '../../replay/timeline/snapshots.ts';
import type { Position } from '../../replay/timeline/timeline.ts';
import { currentOf, withBranch } from '../../replay/timeline/tree.ts';
import { nextIndex } from '../session/datacenter.ts';
import { inSlices } from '../query.ts';
import { runWithin } from '../playback/run-within.ts';
import { Refused, type TimeTravelContext } from './context.ts';

/** After this long, a replay yields to the present simulation and to messages. */
const SLICE_MS = 25;
/** A long replay leaves snapshots behind, and spends at most this fraction of its time on them. */
const COST_FACTOR = 4;

/** Returns the open datacenter and its current branch. */
export const presentOf = ({ session }: TimeTravelContext) => {
  const state = session.current();
  if (!state) throw new Refused({ error: 'no-datacenter', message: 'No datacenter is open.' });
  const { engine, record, tree, crash } = state;
  if (!engine) throw new Refused({ error: 'crashed', message: crash?.message ?? 'The simulation stopped.' });
  const end = { at: engine.world.now, entries: nextIndex(state) };
  return {
    ...state,
    engine,
    world: engine.world,
    scenario: record.scenario,
    branch: currentOf(tree),
    end,
  };
};

/** Returns the history of a branch. `field` is the request field to blame if there is none. */
export const branchHistoryOf = (context: TimeTravelContext, id: string, field = 'branch'): BranchHistory => {
  const present = presentOf(context);
  const branch = id === LIVE.branch ? present.branch : present.tree.branches.find((one) => one.id === id);
  if (!branch)
    throw new Refused({ error: 'unknown-view', message: `There is no branch with the name ${id}.`, field });
  return branch.parked ? { scenario: present.scenario, branch, ...branch.parked } : present;
};

export const positionIn = (line: BranchHistory, at: SimMs, actions?: number): Position => {
  if (at > line.end.at)
    throw new Refused({
      error: 'unknown-view',
      message: `${at} ms is in the future: the branch ${line.branch.name} ends at ${line.end.at} ms.`,
      field: 'asOf',
      next: 'Choose an earlier time, or advance the clock.',
    });
  const [min, max] = [at - 1, at].map((instant) => positionAt(line, instant).entries);
  if (actions !== undefined && (actions < min || actions > max))
    throw new Refused({
      error: 'unknown-view',
      message: `The number of actions at ${at} ms is ${min === max ? max : `${min} to ${max}`}, not ${actions}.`,
      field: 'actions',
      next: 'Leave out "actions" to include all actions until that time.',
    });
  return { at, entries: actions ?? max };
};

/** Saves a snapshot of a branch at the cursor, unless there is one close by. */
export const saveSnapshot = async (
  context: TimeTravelContext,
  id: string,
  { engine, entries }: Cursor,
): Promise<void> => {
  const branchNow = () => context.session.current()?.tree.branches.find((one) => one.id === id);
  const [present, before] = [presentOf(context).engine, branchNow()];
  if (!before || !isWorthKeeping(before, engine.world, entries)) return;
  const snapshot = snapshotOf(engine.world, entries);
  const text = await compressedText(snapshot.text);
  const branch = branchNow();
  if (!branch || context.session.current()?.engine !== present) return;
  await context.session.setTree(
    thinned(withBranch(presentOf(context).tree, withSnapshot(branch, { ...snapshot, text }))),
  );
};

/** Returns a new engine at a position. Gives up if it is no longer wanted, or if the present was replaced meanwhile. */
export const seek = async (
  context: TimeTravelContext,
  line: BranchHistory,
  to: Position,
  isWanted = () => true,
): Promise<Cursor> => {
  const { parts, clock, session } = context;
  const present = session.current()?.engine;
  let began = clock.now();
  const cursor = (await cursorBefore(parts, line, to)) ?? {
    engine: await inSlices(clock, parts.createInSlices(line.scenario)),
    entries: 0,
  };
  const engine = replaying(cursor, line.entries, () => to);
  const nextSnapshot = () => clock.now() + (clock.now() - began) * COST_FACTOR;
  let keepAt = nextSnapshot();
  for (;;) {
    if (!isWanted() || session.current()?.engine !== present)
      throw new Refused({
        error: 'branch-refused',
        message: 'A later request changed the time or the branch first.',
        next: 'Try again.',
      });
    const until = clock.now() + SLICE_MS;
    const isThere = runWithin(engine, to.at, () => clock.now() >= until);
    engine.takeChanges();
    if (isThere) return cursor;
    if (clock.now() >= keepAt) {
      began = clock.now();
      void saveSnapshot(context, line.branch.id, cursor);
      keepAt = nextSnapshot();
    }
    await new Promise<void>((resume) => clock.schedule(resume, 0));
  }
};
