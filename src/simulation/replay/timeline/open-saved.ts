/** Opens the history in a saved file or a link, and reports any inconsistencies. */
import { messageOf } from '../../../lib/message-of.ts';
import { counted } from '../../domain/text/listed.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { Engine } from '../../engine/wiring/core.ts';
import { stateHash } from '../../engine/kernel/hash.ts';
import { shownChecksum } from '../../engine/kernel/shown-checksum.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Saved, SavedAction } from '../../protocol/saved.ts';
import { createPlayer, type Step } from '../play/player.ts';
import { bestReached, fromCheckpoints } from './engine-at.ts';
import { REPEATED, startedAgain, type OpenedTimeline } from './open-timeline.ts';
import { storedEntriesOf, timelineOf } from './saved.ts';
import type { RunRecord, TimelineParts } from './timeline.ts';

const OTHER_RESULT =
  'This version of Failover Lab produces a different result than the version that saved the datacenter.';
const OTHER_STATE =
  'The saved state does not match its checksum, so the file was probably changed after it was saved.';
const OTHER_PAST =
  'The saved actions do not lead to the saved state, so earlier times may differ from what happened.';

const refusedText = (count: number): string =>
  `This version of Failover Lab refused and left out ${counted(count, 'saved action')}.`;

const errorText = (message: string, left: number): string =>
  `The saved actions lead to an internal error (${message}). The datacenter opened just before it${left > 0 ? `, without ${counted(left, 'saved action')}` : ''}.`;

/** A replay that only checks a history may queue this many entries, which takes one to two seconds. */
const MAX_CHECKED_WORK = 1_000_000;

export const isQuickToReplay = ({ nextSeq }: World): boolean => nextSeq <= MAX_CHECKED_WORK;

/**
 * Replays the actions from the beginning under this version's rules, and skips those that are refused. If the
 * simulation stops with an error, `error` has its text and time, and the engine must not be used.
 */
const played = (parts: TimelineParts, scenario: Scenario, { actions, at }: Saved) => {
  const engine = parts.createEngine(scenario);
  const accepted: SavedAction[] = [];
  const stepOf = (action: SavedAction): Step => ({
    at: action.at,
    take: () => {
      if (engine.order(action.name, action.args).ok) accepted.push(action);
    },
  });
  try {
    createPlayer(engine, actions.map(stepOf)).runUntil(at);
    return { engine, accepted, error: null };
  } catch (cause) {
    const message = messageOf(cause);
    return { engine, accepted, error: { message, at: engine.world.now } };
  }
};

/** Returns null if the simulation stops with an error. */
const replayed = (parts: TimelineParts, scenario: Scenario, past: Saved) => {
  const again = played(parts, scenario, past);
  return again.error ? null : again;
};

/** The steps to reproduce an error have no checksum, because they end where no user saw anything. */
const matchesChecksum = ({ world }: Engine, { shown }: Saved): boolean =>
  shown === '' || shownChecksum(world) === shown;

/** Whether the actions alone lead to what the user saw, as they must in a link. */
export const isRepeatable = (parts: TimelineParts, scenario: Scenario, past: Saved): boolean => {
  const again = replayed(parts, scenario, past);
  return again !== null && matchesChecksum(again.engine, past);
};

export type OpenContext = {
  parts: TimelineParts;
  /** The datacenter, its new number and the build that opens it. */
  record: Pick<RunRecord, 'scenario' | 'run' | 'build'>;
  /** Whether to replay the actions that came with this state, to find out whether they lead to it. */
  isToCheck: (state: World) => boolean;
};

/** Whether replaying the actions leads to the saved state. Only the build that saved it must reproduce every detail. */
const leadsTo = (
  { parts, record }: OpenContext,
  past: Saved,
  { world }: Engine,
  isExact: boolean,
): boolean => {
  const again = replayed(parts, record.scenario, past);
  const sum = isExact ? stateHash : shownChecksum;
  return again !== null && sum(again.engine.world) === sum(world);
};

const fromState = (opening: OpenContext, past: Saved): OpenedTimeline | null => {
  const { parts, record, isToCheck } = opening;
  const { timeline, to } = timelineOf(past, record.scenario, record.run);
  const engine = bestReached(fromCheckpoints(parts, timeline, to), timeline.entries, to)?.engine;
  if (!engine) return null;
  const exact = past.exact && past.build === record.build;
  const opened = { engine, entries: [...timeline.entries] };
  if (!matchesChecksum(engine, past)) return { ...opened, exact: false, notice: OTHER_STATE };
  if (isToCheck(engine.world) && !leadsTo(opening, past, engine, exact))
    return { ...opened, exact: false, notice: OTHER_PAST };
  return { ...opened, exact, notice: null };
};

/** Rebuilds the state from the actions. The history is then exact, because this build has run all of them. */
const fromActions = ({ parts, record }: OpenContext, past: Saved): OpenedTimeline | null => {
  const { engine, accepted, error } = played(parts, record.scenario, past);
  const refused = past.actions.length - accepted.length;
  if (error) {
    const at = Math.max(error.at - 1, accepted.at(-1)?.at ?? 0);
    const before = replayed(parts, record.scenario, { ...past, actions: accepted, at });
    const notice = errorText(error.message, refused);
    return (
      before && { engine: before.engine, entries: storedEntriesOf(accepted, record.run), exact: true, notice }
    );
  }
  const notices = [
    ...(past.state === null ? [] : [REPEATED]),
    ...(refused > 0 ? [refusedText(refused)] : []),
    ...(matchesChecksum(engine, past) ? [] : [OTHER_RESULT]),
  ];
  return {
    engine,
    entries: storedEntriesOf(accepted, record.run),
    exact: true,
    notice: notices.join(' ') || null,
  };
};

/** Throws if even the start of the datacenter cannot be created. */
export const openSaved = (opening: OpenContext, past: Saved): OpenedTimeline =>
  fromState(opening, past) ??
  fromActions(opening, past) ??
  startedAgain(opening.parts, opening.record.scenario);
