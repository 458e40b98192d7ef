/** Answers queries about the past, about other branches, and about the history as a whole. */
import type { JobId } from '../../domain/ids.ts';
import { outlineEnd, type TimelineLane, type TimelineOutline } from '../../domain/replay/timeline.ts';
import { nameIn } from '../../engine/checks/names.ts';
import type { CommandName, Reply } from '../../protocol/commands.ts';
import type { View } from '../../protocol/frames.ts';
import type { QueryMessage } from '../../protocol/messages.ts';
import type { Answer, QueryArgs, QueryName } from '../../protocol/queries.ts';
import type { Saved, SavedBranch } from '../../protocol/saved.ts';
import { marksIn, marksWithin } from '../../replay/timeline/marks.ts';
import { isQuickToReplay, isRepeatable } from '../../replay/timeline/open-saved.ts';
import { positionOf, type Cursor, type BranchHistory } from '../../replay/timeline/replay.ts';
import { save, workSum } from '../../replay/timeline/saved.ts';
import { outageIntervalsIn, intervalsWithin, type Outages } from '../../replay/timeline/outage-intervals.ts';
import { branchInfo, currentOf, FIRST_TREE, isAt, type Tree } from '../../replay/timeline/tree.ts';
import { answerQuery, inSlices, type QueryWatch } from '../query.ts';
import { unwrapResult } from './context.ts';
import type { RequestContext } from './requests.ts';
import { branchHistoryOf, positionIn, presentOf, seek } from './seek.ts';

/**
 * Caches the last replayed engine, keyed by the engine of the present, because programs send several queries about one
 * instant.
 */
const readers = new WeakMap<object, { branch: string; cursor: Cursor }>();

const cursorAt = async (
  requestContext: RequestContext,
  line: BranchHistory,
  asOf: View['asOf'],
): Promise<Cursor> => {
  const { engine } = presentOf(requestContext);
  const { id, parked } = line.branch;
  const visit = requestContext.visits.of(requestContext.port);
  if (!parked && asOf === 'shown' && visit) return visit.cursor;
  const to = typeof asOf === 'number' ? positionIn(line, asOf) : line.end;
  if (!parked && isAt(to, line.end)) return { engine, entries: to.entries };
  const last = readers.get(engine);
  if (last?.branch === id && isAt(positionOf(last.cursor), to)) return last.cursor;
  const cursor = await seek(requestContext, line, to);
  readers.set(engine, { branch: id, cursor });
  return cursor;
};

/** Returns the datacenter as it would be if the view were its present. */
const sessionStateAt = async (requestContext: RequestContext, { branch, asOf }: View) => {
  const [present, line] = [presentOf(requestContext), branchHistoryOf(requestContext, branch)];
  const { engine, entries } = await cursorAt(requestContext, line, asOf);
  const record = { ...present.record, exact: line.branch.exactFrom === null };
  return { ...present, record, engine, entries: line.entries.filter(({ index }) => index < entries) };
};

const linesOf = (requestContext: RequestContext): BranchHistory[] =>
  presentOf(requestContext).tree.branches.map(({ id }) => branchHistoryOf(requestContext, id));

/** Returns the branches to save, or nothing if there is only the default one. */
const savedBranches = async (
  requestContext: RequestContext,
  tree: Tree,
): Promise<Pick<Saved, 'branches'>> => {
  const first = currentOf(FIRST_TREE);
  if (tree.branches.every(({ id, name }) => id === first.id && name === first.name)) return {};
  const branches: SavedBranch[] = [];
  for (const branch of tree.branches) {
    const state =
      branch.parked && (await sessionStateAt(requestContext, { branch: branch.id, asOf: 'live' }));
    branches.push({ ...branchInfo(branch), past: state && save(state, requestContext.parts.storedForm) });
  }
  return { branches };
};

const saved = async (
  requestContext: RequestContext,
  view: View,
  args: QueryArgs<'saved'>,
): Promise<Answer<'saved'>> => {
  const state = await sessionStateAt(requestContext, view);
  const { scenario, tree, engine, record, revision } = state;
  const past = save(state, null);
  if (args.testsActions && !past.exact)
    past.exact = isQuickToReplay(engine.world) && isRepeatable(requestContext.parts, scenario, past);
  const [stateText, branches] = await Promise.all([
    args.withState && inSlices(requestContext.clock, requestContext.parts.storedText(engine.world)),
    args.withState && engine === presentOf(requestContext).engine && savedBranches(requestContext, tree),
  ]);
  Object.assign(past, branches);
  const sum = args.withState ? workSum(scenario, past) : '';
  return {
    scenario,
    past,
    ...(stateText && { stateText }),
    open: {
      run: record.run,
      keptAs: record.keptAs,
      revision,
      sum,
      ...(record.exercise && { isExercise: true }),
    },
  };
};

const repairedState = async (
  requestContext: RequestContext,
  view: View,
): Promise<Answer<'repairedState'>> => {
  const repairedForm = await requestContext.parts.loadRepair?.();
  if (!repairedForm) throw new Error('This build of Failover Lab cannot plan.');
  return repairedForm((await sessionStateAt(requestContext, view)).engine);
};

const setup = async (
  requestContext: RequestContext,
  view: View,
  args: QueryArgs<'setup'>,
): Promise<Answer<'setup'>> => {
  const { setupOf } = await import('../../replay/setup/setup-of.ts');
  const { engine, record } = await sessionStateAt(requestContext, view);
  return setupOf(engine.world, record.scenario, args);
};

const outageChart = async (requestContext: RequestContext, view: View): Promise<Answer<'chronicle'>> => {
  const { presentOutageChart } = await import('../../engine/answers/outage-chart.ts');
  const { engine } = await sessionStateAt(requestContext, view);
  return inSlices(requestContext.clock, presentOutageChart(engine.world));
};

/** Caches the outages of parked branches, which do not change. Reading their state for each outline would take too long. */
const parkedOutages = new WeakMap<object, Outages>();

const outline = async (
  requestContext: RequestContext,
  asked: QueryArgs<'outline'>,
): Promise<TimelineOutline> => {
  const lines = linesOf(requestContext);
  const { world, entries, drillController } = presentOf(requestContext);
  const period = {
    from: asked.from ?? 0,
    to:
      asked.to ??
      outlineEnd(
        world.now,
        lines.map(({ end }) => end.at),
      ),
  };
  const current = outageIntervalsIn(world);
  const marks = marksWithin(
    marksIn(world, drillController?.marked() ?? entries, current.failures, asked),
    period,
    nameIn(world),
  );
  const lanes: TimelineLane[] = [];
  for (const line of lines) {
    const { id, parked, exactFrom } = line.branch;
    if (parked && !parkedOutages.has(parked))
      parkedOutages.set(parked, outageIntervalsIn((await seek(requestContext, line, line.end)).engine.world));
    const outages = parked ? parkedOutages.get(parked)! : current;
    const drawn = { ...period, to: asked.to ?? line.end.at };
    lanes.push({
      ...outages,
      branch: id,
      end: line.end.at,
      exactFrom: exactFrom?.at ?? 0,
      failures: intervalsWithin(outages.failures, drawn),
      planned: intervalsWithin(outages.planned, drawn),
    });
  }
  return { lanes, marks };
};

const jobOf = (reply: Reply<CommandName> | null): JobId | null =>
  reply?.ok && 'job' in reply.value ? reply.value.job : null;

/**
 * Finds the action whose reply named a job. Files do not store replies, and several actions can share a time, so the
 * actions of that instant may have to be replayed.
 */
const jobAction = async (
  requestContext: RequestContext,
  view: View,
  id: JobId,
): Promise<Answer<'jobAction'>> => {
  const line = branchHistoryOf(requestContext, view.branch);
  const { jobs } = (await cursorAt(requestContext, line, view.asOf)).engine.world;
  if (!Object.hasOwn(jobs, id)) return null;
  const { startedAt: at, kind } = jobs[id];
  const entries = line.entries.filter(({ entry }) => entry.at === at);
  const known = entries.find(({ reply }) => jobOf(reply) === id);
  if (known || entries.every(({ reply }) => reply !== null)) return known?.entry ?? null;
  const { engine } = await seek(requestContext, line, { at, entries: entries[0].index });
  const found = entries.find(({ entry }) => jobOf(engine.order(entry.name, entry.args)) === id);
  // By the rules of another version, the replay can number its jobs differently.
  return found && engine.world.jobs[id]?.kind === kind ? found.entry : null;
};

export const answerInView = async (
  requestContext: RequestContext,
  message: QueryMessage,
  watch: QueryWatch,
): Promise<Answer<QueryName>> => {
  const { view } = message;
  switch (message.name) {
    case 'branches':
      return linesOf(requestContext).map(({ branch, end }) => ({
        ...branchInfo(branch),
        end: end.at,
        actions: end.entries,
        isCurrent: branch.parked === null,
      }));
    case 'outline':
      return outline(requestContext, message.args);
    case 'chronicle':
      return outageChart(requestContext, view);
    case 'jobAction':
      return jobAction(requestContext, view, message.args.job);
    case 'repairedState':
      return repairedState(requestContext, view);
    case 'setup':
      return setup(requestContext, view, message.args);
    case 'saved':
      return saved(requestContext, view, message.args);
    default: {
      const { playback } =
        (view.asOf === 'shown' && requestContext.visits.of(requestContext.port)) || requestContext;
      return unwrapResult(
        await answerQuery(
          requestContext,
          await sessionStateAt(requestContext, view),
          playback.transport(),
          message,
          watch,
        ),
      );
    }
  }
};
