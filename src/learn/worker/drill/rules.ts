/** What a learner can do in each phase of a drill. */
import { isNoteAction } from '../../../simulation/domain/actions/notes.ts';
import { HIDDEN } from '../../../simulation/domain/terms/hidden.ts';
import type { TakenAction } from '../../../simulation/domain/exercise/attempt.ts';
import {
  forbiddenBy,
  attemptScenarioOf,
  type DrillMove,
  type LockedArea,
  MAX_STEPS,
} from '../../../simulation/domain/exercise/drill.ts';
import type { DrillPhase, DrillSession } from '../../../simulation/domain/exercise/exercise.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import type { CommandName } from '../../../simulation/protocol/commands.ts';
import type { PlaybackCommand } from '../../../simulation/protocol/frames.ts';
import type { LinkError } from '../../../simulation/protocol/messages.ts';
import type { TimelineRequestName } from '../../../simulation/protocol/timeline.ts';
import { namedAction } from '../../../simulation/replay/play/named-action.ts';

export const PAUSED = { mode: 'paused', speed: 1 } as const;

export const phaseOf = (
  { drill, attempt, isStarted, showsSolution }: DrillSession,
  now: SimMs,
): DrillPhase => {
  if (showsSolution) return 'solution';
  if (now >= drill.scenario.untilMs) return 'debrief';
  if (attempt.finishedAt !== null) return 'finishing';
  return isStarted ? 'running' : 'briefing';
};

export const refusal = (message: string, next: string, field?: string): LinkError => ({
  ok: false,
  error: 'exercise-refused',
  message,
  next,
  field,
});

/** The refusal for a request that the current phase does not allow. */
export const IN_PHASE: Record<DrillPhase, LinkError> = {
  briefing: refusal('The drill has not started yet.', 'Choose Take the ticket.'),
  running: refusal('The drill is running.', 'Choose Finish in the drill panel first.'),
  finishing: refusal('The rest of the drill is passing.', 'Wait for the debrief.'),
  debrief: refusal('The drill has ended.', 'Choose Start again in the drill panel, or leave the drill.'),
  solution: refusal(
    'The console shows the solution.',
    'Choose Start again in the drill panel, or leave the drill.',
  ),
};

const NO_CHANGE: Record<LockedArea, LinkError> = {
  faults: refusal(
    'Faults cannot be injected or healed during a drill.',
    'Request a repair in the drill panel if it offers one, or leave the drill.',
  ),
  services: refusal('Services cannot be changed during a drill.', 'Leave the drill first.'),
  customers: refusal('The number of customers cannot be changed during a drill.', 'Leave the drill first.'),
  stores: refusal('Backup stores cannot be changed during a drill.', 'Leave the drill first.'),
};
const NO_UNDO = refusal(
  'A drill has no Undo and no branches.',
  'Choose Start again in the drill panel. The debrief also offers to try again from before your first mistake.',
);
const NO_PLAN = refusal(
  'A recovery plan cannot be carried out in a drill.',
  'Take its steps yourself. The drill panel has hints, or the runbook.',
);
const TOO_MANY = refusal(
  `This attempt has reached the limit of ${MAX_STEPS.toLocaleString('en')} steps.`,
  'Choose Finish in the drill panel.',
);

/** Why the learner cannot act or request anything now; null if they can. */
export const stepRefusal = (drillSession: DrillSession, now: SimMs): LinkError | null => {
  const phase = phaseOf(drillSession, now);
  if (phase !== 'running') return IN_PHASE[phase];
  const { actions, repairs, evidence = [] } = drillSession.attempt;
  return actions.length + repairs.length + evidence.length < MAX_STEPS ? null : TOO_MANY;
};

export const actionRefusal = (
  drillSession: DrillSession,
  now: SimMs,
  name: CommandName,
): LinkError | null => {
  // Typing or saving a note in a guest is always refused, because the engine's answer would reveal the guest's state.
  if (isNoteAction(name)) return refusal(HIDDEN.guest, 'Leave the drill first.');
  // An attempt is handed in and reported to a platform, so it must not have entered money.
  if (name === 'configureMoney')
    return refusal('Cost figures cannot be changed during a drill.', 'Leave the drill first.');
  const fixed = forbiddenBy(name);
  return fixed ? NO_CHANGE[fixed] : stepRefusal(drillSession, now);
};

/** Returns the current name of the object that a step renames, if any. */
const renamedBy = (move: DrillMove): string | undefined => {
  if (!('do' in move)) return undefined;
  if (move.do === 'renameHostGroup') return move.hostGroup;
  return move.do === 'configureVm' && (move.name ?? move.vm) !== move.vm ? move.vm : undefined;
};

/**
 * Refuses to rename an object of the drill, because its checks, repairs and scripted hidden actions find objects by
 * name. The learner may rename objects that they created, and objects that a solution renames.
 */
export const renameRefusal = (
  { drill }: DrillSession,
  world: World,
  action: TakenAction,
): LinkError | null => {
  if (!['configureVm', 'renameHostGroup'].includes(action.name)) return null;
  const name = renamedBy(namedAction(world, action));
  const { scenario, variants } = drill;
  const isHidden = variants.some((_, variant) =>
    attemptScenarioOf(drill, variant).orders.some((timedAction) => Object.values(timedAction).includes(name)),
  );
  const isGiven = isHidden || scenario.vms.some((vm) => vm.name === name);
  const isAsked = variants.some(({ solution }) => solution.some((move) => renamedBy(move) === name));
  return name !== undefined && isGiven && !isAsked
    ? refusal(
        `${name} cannot be renamed during this drill, because the drill finds it by its name.`,
        'Keep the name, or leave the drill.',
        'name',
      )
    : null;
};

export const clockRefusal = (
  drillSession: DrillSession,
  now: SimMs,
  { kind }: PlaybackCommand,
): LinkError | null => {
  const phase = phaseOf(drillSession, now);
  if (phase === 'finishing') return IN_PHASE.finishing;
  if (kind === 'pause' || kind === 'speed' || kind === 'pace') return null;
  if (now >= drillSession.drill.scenario.untilMs) return IN_PHASE.debrief;
  return phase === 'briefing' ? IN_PHASE.briefing : null;
};

export const HISTORY_REFUSALS: Record<TimelineRequestName, LinkError | null> = {
  look: null,
  replay: null,
  exercise: null,
  progress: null,
  label: null,
  stopPlan: null,
  gesture: null,
  wait: null,
  carryOutPlan: NO_PLAN,
  fork: NO_UNDO,
  switch: NO_UNDO,
  rename: NO_UNDO,
  delete: NO_UNDO,
  undo: NO_UNDO,
};
