/** Handles the requests of `protocol/timeline.ts`. */
import { published } from '../../domain/exercise/exercise.ts';
import type { DescribedPlan } from '../../domain/outages/recovery-plan.ts';
import { branchNameProblem, MAX_BRANCHES } from '../../domain/replay/timeline.ts';
import { runToCompletion } from '../../../lib/slices.ts';
import { nameIn } from '../../engine/checks/names.ts';
import type { TimelineArgs, TimelineRequestName, TimelineValue } from '../../protocol/timeline.ts';
import {
  extendedByUndo,
  forked,
  replacedByUndo,
  switched,
  undone,
  withoutBranch,
} from '../../replay/timeline/branching.ts';
import { marksIn } from '../../replay/timeline/marks.ts';
import { positionAt, positionOf, type Cursor, type BranchHistory } from '../../replay/timeline/replay.ts';
import { thinned } from '../../replay/timeline/snapshots.ts';
import { outageIntervalsIn } from '../../replay/timeline/outage-intervals.ts';
import type { Position } from '../../replay/timeline/timeline.ts';
import { branchInfo, currentOf, withBranch, type Branch, type Tree } from '../../replay/timeline/tree.ts';
import {
  lastGesture,
  ofUser,
  undoPlanOf,
  undoText,
  type GestureInProgress,
} from '../../replay/timeline/undoing.ts';
import { drills } from '../session/drills.ts';
import type { PlaybackSetting } from '../session/datacenter.ts';
import type { Port } from '../environment.ts';
import type { Revision } from '../session/changes.ts';
import { UNDONE } from '../session/commands.ts';
import { Refused, unwrapResult, type TimeTravelContext } from './context.ts';
import type { Scripts } from './scripts.ts';
import { branchHistoryOf, positionIn, presentOf, seek } from './seek.ts';
import type { Visits } from './visits.ts';

/** The worker's services, and the port of the requesting window. */
export type RequestContext = TimeTravelContext & { visits: Visits; scripts: Scripts; port: Port };

/** A browser ends a service worker whose request stays open for minutes, so a long wait takes several requests. */
const MAX_WAIT_REQUEST_MS = 1_000;

const refused = (message: string, next: string, field?: string) =>
  new Refused({ error: 'branch-refused', message, next, field });

const checkName = (name: string, others: readonly Branch[]): void => {
  const problem = branchNameProblem(name, others);
  if (problem !== null) throw refused(problem, 'Enter another name.', 'name');
};

const checkBranchLimit = (branches: readonly Branch[]): void => {
  if (branches.length >= MAX_BRANCHES)
    throw refused(
      `This datacenter has reached the limit of ${MAX_BRANCHES} branches.`,
      'Delete a branch first.',
    );
};

const checkPlan = ({ stages, outlook }: DescribedPlan, mayRiskData: boolean): void => {
  const error = 'plan-refused';
  if (stages.length === 0)
    throw new Refused({
      error,
      message: `The plan has no steps. ${outlook || 'No virtual machine is waiting for one.'}`,
      next: 'Check What is wrong on the Overview.',
    });
  const risky = stages.find(({ risk }) => risk !== null);
  if (risky && !mayRiskData)
    throw new Refused({
      error,
      message: `The plan has a step that risks data: ${risky.text}.`,
      next: 'Check the plan, and confirm the risk to carry it out.',
      field: 'mayRiskData',
    });
};

const shownBy = (requestContext: RequestContext): Position => {
  const visit = requestContext.visits.of(requestContext.port);
  return visit ? positionOf(visit.cursor) : presentOf(requestContext).end;
};

const targetOf = (requestContext: RequestContext, { asOf, actions }: TimelineArgs<'look'>): Position => {
  const present = presentOf(requestContext);
  if (asOf === 'live') return present.end;
  if (typeof asOf === 'number') return positionIn(present, asOf, actions);
  const marks = marksIn(
    present.world,
    present.drillController?.marked() ?? present.entries,
    outageIntervalsIn(present.world).failures,
  );
  const shown = shownBy(requestContext).at;
  if (asOf === 'previous') return positionAt(present, marks.findLast(({ at }) => at < shown)?.at ?? 0);
  return positionAt(present, marks.find(({ at }) => at > shown)?.at ?? present.end.at);
};

type Move = {
  line: BranchHistory;
  to: Position;
  treeAt: (cursor: Cursor) => Tree;
  mode?: PlaybackSetting['mode'];
};

/** Makes a position the present. The tree is made after the replay, during which the old present may have moved on. */
const moveTo = async (requestContext: RequestContext, { line, to, treeAt, mode }: Move): Promise<Tree> => {
  const cursor = await seek(requestContext, line, to);
  const tree = thinned(treeAt(cursor));
  const record = {
    ...presentOf(requestContext).record,
    planned: [],
    exact: currentOf(tree).exactFrom === null,
  };
  const entries = line.entries.filter(({ index }) => index < to.entries);
  const playbackSetting = {
    ...(requestContext.visits.of(requestContext.port) ?? requestContext).playback.playbackSetting(),
    mode: mode ?? requestContext.playback.playbackSetting().mode,
  };
  const stored = requestContext.session.continueWith(
    { kind: 'running', record, engine: cursor.engine, entries, tree, notice: null },
    playbackSetting,
  );
  requestContext.feed.flush();
  await stored;
  return tree;
};

/** Stores a new name or changed branches, and sends each window a full frame. */
const publish = async ({ session, feed, visits }: RequestContext, change: Revision): Promise<void> => {
  await session.revise(change);
  for (const one of [feed, ...visits.feeds()]) {
    one.reset();
    one.flush();
  }
};

const inProgress = (requestContext: RequestContext): GestureInProgress[] => {
  const { planned, record, end } = presentOf(requestContext);
  // A plan of an earlier version has no gesture, and no beginning that Undo could go back to.
  const by = record.plannedBy ?? { gesture: 'plan:earlier', at: end.at, entries: -1 };
  return [...(planned.length > 0 ? [{ ...by, kind: 'plan' } as const] : []), ...requestContext.scripts.all()];
};

const undo = async (requestContext: RequestContext): Promise<TimelineValue<'undo'>> => {
  const line = presentOf(requestContext);
  // Includes actions dropped after an internal error, so that Undo targets the action that threw and not the one before it.
  const lost = line.lost ?? [];
  const last = lastGesture([...line.entries, ...ofUser(lost).slice(0, 1)], inProgress(requestContext));
  if (!last)
    throw refused(
      'There is no action to undo on this branch.',
      'Drag the time strip to look at an earlier time.',
    );
  const reused = extendedByUndo(line) ?? replacedByUndo(line);
  checkBranchLimit(line.tree.branches.filter((branch) => branch !== reused));
  let described!: ReturnType<typeof undoText>;
  let extended: Branch | undefined;
  /** Requests that arrive during the replay are still accepted, so what is lost is known only after it. */
  const treeAt = (cursor: Cursor) => {
    const present = presentOf(requestContext);
    const undoing = undoPlanOf([...present.entries, ...lost], inProgress(requestContext), last);
    for (const gesture of undoing.ended) {
      requestContext.session.undone.add(gesture);
      requestContext.scripts.delete(gesture);
    }
    described = undoText(undoing, nameIn(present.world), cursor.engine.world.faults);
    extended = extendedByUndo(present);
    const replaced = replacedByUndo(present);
    if (replaced) described.text += ` To stay within ${MAX_BRANCHES} branches, ${replaced.name} was deleted.`;
    return undone(present, cursor);
  };
  const to = { at: Math.min(last.at, line.end.at), entries: Math.min(last.entries, line.end.entries) };
  const tree = await moveTo(requestContext, { line, to, treeAt, mode: 'paused' });
  const keptAs = tree.branches.find(({ id }) => id === extended?.id) ?? tree.branches.at(-1)!;
  return { at: to.at, ...described, keptAs: branchInfo(keptAs) };
};

export const TIMELINE_HANDLERS: {
  [N in TimelineRequestName]: (
    requestContext: RequestContext,
    args: TimelineArgs<N>,
  ) => Promise<TimelineValue<N>>;
} = {
  look: async (requestContext, args) => {
    await requestContext.visits.go(requestContext.port, targetOf(requestContext, args));
    return { asOf: requestContext.visits.of(requestContext.port)?.cursor.engine.world.now ?? 'live' };
  },
  replay: async ({ visits, port, transport }, command) => {
    const visit = visits.of(port);
    if (!visit) return unwrapResult(await transport(command));
    await visit.playback.order(command);
    visit.feed.flush();
    return visit.playback.transport();
  },
  fork: async (requestContext, { name, asOf, actions }) => {
    const line = presentOf(requestContext);
    checkName(name, line.tree.branches);
    checkBranchLimit(line.tree.branches);
    const to = asOf === 'shown' ? shownBy(requestContext) : positionIn(line, asOf, actions);
    const tree = await moveTo(requestContext, {
      line,
      to,
      treeAt: (cursor) => forked(presentOf(requestContext), cursor, name),
    });
    return branchInfo(currentOf(tree));
  },
  switch: async (requestContext, { id }) => {
    const line = branchHistoryOf(requestContext, id, 'id');
    if (line.branch.parked)
      await moveTo(requestContext, {
        line,
        to: line.end,
        treeAt: () => switched(presentOf(requestContext), line.branch),
      });
    return branchInfo(line.branch);
  },
  rename: async (requestContext, { id, name }) => {
    const { tree } = presentOf(requestContext);
    const branch = { ...branchHistoryOf(requestContext, id, 'id').branch, name, isUndone: false };
    checkName(name, withoutBranch(tree, branch.id).branches);
    await publish(requestContext, { tree: withBranch(tree, branch) });
    return branchInfo(branch);
  },
  delete: async (requestContext, { id }) => {
    const { branch } = branchHistoryOf(requestContext, id, 'id');
    if (!branch.parked)
      throw refused(`${branch.name} is the current branch.`, 'Switch to another branch first.', 'id');
    await publish(requestContext, { tree: withoutBranch(presentOf(requestContext).tree, id) });
    return branchInfo(branch);
  },
  label: async (requestContext, { run, keptAs, name }) => {
    if (presentOf(requestContext).record.run !== run)
      throw refused('Another window has opened another datacenter.', 'Try again.');
    await requestContext.session.keepAs(keptAs);
    if (name !== undefined) await publish(requestContext, { name });
    return null;
  },
  carryOutPlan: async (requestContext, { mayRiskData, untilNormal, gesture }) => {
    const { parts, session, playback, feed } = requestContext;
    if (session.undone.has(gesture ?? '')) throw new Refused(UNDONE);
    playback.catchUp();
    const { end } = presentOf(requestContext);
    const engine = session.current()!.engine!;
    const way = untilNormal && runToCompletion(parts.answer(engine, 'wayBack', {}));
    const plan = way
      ? { ...way.plan, stages: way.stages, outlook: way.text || way.plan.outlook }
      : runToCompletion(parts.answer(engine, 'recoveryPlan', {}));
    checkPlan(plan, mayRiskData);
    playback.endFilm();
    const by = { ...end, gesture: gesture ?? `plan:${end.at}:${end.entries}` };
    await session.plan(
      plan.stages.flatMap(({ steps }) => steps),
      by,
    );
    feed.flush();
    const stopped = requestContext.objection();
    if (stopped) throw new Refused(stopped);
    return plan;
  },
  stopPlan: async ({ session, feed }) => {
    const dropped = session.current()!.planned.length;
    await session.plan([]);
    feed.flush();
    return { dropped };
  },
  exercise: async (requestContext, request) => {
    const { session, feed, visits } = requestContext;
    const { exercise } = session.current()!.record;
    const needed = request.kind === 'place' ? 'lesson' : 'drill';
    if (request.kind === 'show') return { exercise: published(session.shown()) };
    if (exercise?.kind !== needed)
      throw new Refused({ error: 'exercise-refused', message: `No ${needed} is open.` });
    if (request.kind !== 'place') await drills!.runDrillRequest(requestContext, request);
    else if (exercise.kind === 'lesson') await session.setExercise({ ...exercise, place: request.place });
    for (const one of [feed, ...visits.feeds()]) one.flush();
    return { exercise: published(session.shown()) };
  },
  progress: async (requestContext) => {
    const { record, world } = presentOf(requestContext);
    return { exercise: record.exercise ?? null, at: world.now };
  },
  undo,
  gesture: async ({ session, scripts, port, playback, windows }, { id, isRunning, holdsClock }) => {
    if (isRunning && session.undone.has(id)) throw new Refused(UNDONE);
    if (isRunning) scripts.add(id, port);
    else scripts.delete(id);
    if (isRunning && holdsClock) playback.holdFor(id, () => windows.of(port) !== undefined);
    else playback.release(id);
    return { isRunning };
  },
  wait: async ({ playback, clock }, { id, ...wait }) => {
    const ended = playback.wait(id, wait);
    if (!ended)
      throw refused('This script does not hold the clock.', 'Mark it as running, with "holdsClock".', 'id');
    const { promise: isLate, resolve } = Promise.withResolvers<false>();
    const cancel = clock.schedule(() => resolve(false), MAX_WAIT_REQUEST_MS);
    return { isOver: await Promise.race([ended.then(() => true), isLate]).finally(cancel) };
  },
};
