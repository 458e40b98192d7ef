/** Plays the written scenes of a take. It is apart from `take.ts`, so that the stage does not load the reader of files. */
import { recordAction, updateTally } from '../../simulation/replay/conditions/tally.ts';
import { unmet } from '../../simulation/replay/conditions/unmet.ts';
import { refusalText } from '../../simulation/domain/refusals.ts';
import type { TimedAction } from '../../simulation/domain/scenario.ts';
import { DAY, SECOND, type SimMs } from '../../simulation/domain/units.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import type { ReportProblem } from '../../simulation/scenario/checks/check.ts';
import { toCondition, toTimedAction } from '../../simulation/scenario/parse.ts';
import type { FieldPath } from '../../simulation/scenario/problems.ts';
import { createPlayer, type Step } from '../../simulation/replay/play/player.ts';
import type { WrittenScene } from './schema.ts';
import { rebuildMsIn } from './rebuild.ts';
import type { Take } from './take.ts';

type Planned = { order: TimedAction; path: FieldPath };

const agendaOf = (
  { engine: { world }, scenario, given, money }: Take,
  { orders, repair, rebuild }: WrittenScene,
) => {
  const agenda: Planned[] = orders.map((action, i) => ({
    order: { ...toTimedAction(action), at: world.now + action.at },
    path: ['orders', i],
  }));
  if (repair || rebuild) {
    const waitMs = rebuild ? rebuildMsIn(scenario) : money!.repairMs;
    const faults = [...given, ...agenda.map(({ order }) => order)].filter(
      (action) => action.do === 'injectFault',
    );
    const at = Math.max(world.now + SECOND, ...faults.map((fault) => fault.at + waitMs));
    agenda.push({ order: { at, do: 'healEverything' }, path: [rebuild ? 'rebuild' : 'repair'] });
  }
  return agenda.toSorted((a, b) => a.order.at - b.order.at);
};

/** A refused action is a mistake in the story, and stops it. */
const stepOf = ({ tally, given }: Take, { order, path }: Planned, report: ReportProblem): Step => ({
  at: order.at,
  take: (engine) => {
    const outcome = runTimedAction(engine, order);
    if (!outcome.ok) {
      report(
        path,
        `The action was refused: ${refusalText(outcome).reason}`,
        'Change the action or its time.',
      );
      return 'stop';
    }
    recordAction(tally, order, given.length, outcome);
    given.push(order);
    return undefined;
  },
});

/** Limits the work for one scene, so that a fault that repeats forever is reported quickly. */
const MAX_INSTANTS = 20_000;
/** With this step, `MAX_INSTANTS` still covers a day. */
const SERVICE_STEP_MS = 5 * SECOND;

/** How long a scene may last after its last action. */
const LIMITS = { default: { ms: DAY, text: 'a day' }, afterDisaster: { ms: 30 * DAY, text: '30 days' } };

/** Plays a scene to its end and calls `onInstant` after every instant. Returns false after reporting why it has no end. */
export const advanceScene = (
  take: Take,
  scene: WrittenScene,
  onInstant: () => void,
  report: ReportProblem,
): boolean => {
  const { engine, tally } = take;
  const steps = agendaOf(take, scene).map((planned) => stepOf(take, planned, report));
  const player = createPlayer(engine, steps);
  const lastActionAt: SimMs = steps.at(-1)?.at ?? engine.world.now;
  const until = scene.until.map(toCondition);
  const isUnmet = (condition: (typeof until)[number]) => unmet(engine.world, tally, condition).length > 0;
  const missing = () => until.flatMap((condition) => unmet(engine.world, tally, condition));
  for (let instants = 0; instants < MAX_INSTANTS; instants += 1) {
    updateTally(tally, engine);
    onInstant();
    const left = player.taken === steps.length ? until.filter(isUnmet) : null;
    if (left?.length === 0) {
      if (!scene.hold) return true;
      player.runUntil(engine.world.now + scene.hold);
      updateTally(tally, engine);
      onInstant();
      return true;
    }
    // No event signals that a service has recovered, so poll.
    const soon = left?.every((one) => 'service' in one) ? engine.world.now + SERVICE_STEP_MS : Infinity;
    const next = Math.min(player.nextAt() ?? Infinity, soon);
    const limit = Object.keys(engine.world.disasters).length > 0 ? LIMITS.afterDisaster : LIMITS.default;
    if (next > lastActionAt + limit.ms) {
      report(
        ['until'],
        `The beat does not end within ${limit.text}: ${missing().join('; ')}.`,
        'Change the condition, or add the action that makes it true.',
      );
      return false;
    }
    if (!player.runUntil(next)) return false;
  }
  report(
    ['until'],
    'Too much happens before the beat ends.',
    'Check the condition, or split the beat into shorter ones.',
  );
  return false;
};
