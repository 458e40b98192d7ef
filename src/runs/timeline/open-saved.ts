/** Opens the history in a saved file or a link, and says where it does not fit together. */
import { counted } from '../../domain/text/listed.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { Engine } from '../../engine/wiring/core.ts';
import { stateHash } from '../../engine/kernel/hash.ts';
import { shownSum } from '../../engine/kernel/shown-sum.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Saved, SavedAction } from '../../protocol/saved.ts';
import { createPlayer, type Step } from '../play/player.ts';
import { best, fromCheckpoints } from './engine-at.ts';
import { REPEATED, startedAgain, type Opened } from './open-timeline.ts';
import { entriesOf, timelineOf } from './saved.ts';
import type { RunRecord, TimelineParts } from './timeline.ts';

const OTHER_RESULT =
  'This version of Failover Lab produces a different result than the version that saved the datacenter.';
const OTHER_STATE =
  'The saved state does not match its checksum, so the file was probably changed after it was saved.';
const OTHER_PAST =
  'The saved actions do not lead to the saved state, so earlier times may differ from what happened.';

const refusedText = (count: number): string =>
  `This version of Failover Lab refused and left out ${counted(count, 'saved action')}.`;

/** A replay that only checks a history may queue this many entries, which takes one to two seconds. */
const MOST_CHECKED_WORK = 1_000_000;

export const isQuickToReplay = ({ nextSeq }: World): boolean => nextSeq <= MOST_CHECKED_WORK;

/**
 * Repeats the actions from the beginning by the rules of this version, and leaves out those that these refuse. Returns
 * null if the simulation stops with an error.
 */
const replayed = (parts: TimelineParts, scenario: Scenario, { actions, at }: Saved) => {
  const accepted: SavedAction[] = [];
  const stepOf = (action: SavedAction): Step => ({
    at: action.at,
    take: (engine) => void (engine.order(action.name, action.args).ok && accepted.push(action)),
  });
  try {
    const engine = parts.createEngine(scenario);
    createPlayer(engine, actions.map(stepOf)).runUntil(at);
    return { engine, accepted };
  } catch {
    return null;
  }
};

/** The steps to reproduce an error have no checksum, because they end where no user saw anything. */
const matchesChecksum = ({ world }: Engine, { shown }: Saved): boolean =>
  shown === '' || shownSum(world) === shown;

/** Whether the actions alone lead to what the user saw, as they must in a link. */
export const isRepeatable = (parts: TimelineParts, scenario: Scenario, past: Saved): boolean => {
  const again = replayed(parts, scenario, past);
  return again !== null && matchesChecksum(again.engine, past);
};

export type Opening = {
  parts: TimelineParts;
  /** The datacenter, its new number and the build that opens it. */
  record: Pick<RunRecord, 'scenario' | 'run' | 'build'>;
  /** Whether to replay the actions that came with this state, to find out whether they lead to it. */
  isToCheck: (state: World) => boolean;
};

/** Only the build that saved a state must reach every detail of it. */
const leadsTo = ({ parts, record }: Opening, past: Saved, { world }: Engine, isExact: boolean): boolean => {
  const again = replayed(parts, record.scenario, past);
  const sum = isExact ? stateHash : shownSum;
  return again !== null && sum(again.engine.world) === sum(world);
};

const fromState = (opening: Opening, past: Saved): Opened | null => {
  const { parts, record, isToCheck } = opening;
  const { timeline, to } = timelineOf(past, record.scenario, record.run);
  const engine = best(fromCheckpoints(parts, timeline, to), timeline.entries, to)?.engine;
  if (!engine) return null;
  const exact = past.exact && past.build === record.build;
  const opened = { engine, entries: [...timeline.entries] };
  if (!matchesChecksum(engine, past)) return { ...opened, exact: false, notice: OTHER_STATE };
  if (isToCheck(engine.world) && !leadsTo(opening, past, engine, exact))
    return { ...opened, exact: false, notice: OTHER_PAST };
  return { ...opened, exact, notice: null };
};

/** Whichever build saved the actions, this one has now run all of them: the history is exact. */
const fromActions = ({ parts, record }: Opening, past: Saved): Opened | null => {
  const again = replayed(parts, record.scenario, past);
  if (again === null) return null;
  const { engine, accepted } = again;
  const refused = past.actions.length - accepted.length;
  const notices = [
    ...(past.state === null ? [] : [REPEATED]),
    ...(refused > 0 ? [refusedText(refused)] : []),
    ...(matchesChecksum(engine, past) ? [] : [OTHER_RESULT]),
  ];
  return { engine, entries: entriesOf(accepted, record.run), exact: true, notice: notices.join(' ') || null };
};

/** Throws if even the start of the datacenter cannot be created. */
export const openSaved = (opening: Opening, past: Saved): Opened =>
  fromState(opening, past) ??
  fromActions(opening, past) ??
  startedAgain(opening.parts, opening.record.scenario);
