/** Turns a played recovery into the solution of a drill, and replays it there. */
import { formatQuantity } from '../../../lib/format/format.ts';
import { recoveryTime } from '../../../simulation/engine/hardware/recovery-times.ts';
import { stagesOf } from '../../../simulation/domain/diagnosis/plan-text.ts';
import type { DrillRepair } from '../../../simulation/domain/exercise/drill.ts';
import { sameFault } from '../../../simulation/domain/faults.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import type { PlanStep } from '../../../simulation/domain/outages/recovery-plan.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { spanText } from '../../../simulation/domain/targets/time-text.ts';
import { SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import { allOf } from '../../../simulation/engine/kernel/small-tables.ts';
import { timedActionOf } from '../../../simulation/engine/answers/recovery/describe.ts';
import type { PlayedDisaster } from '../../../simulation/engine/answers/recovery/play-disaster.ts';
import { nameIn } from '../../../simulation/engine/checks/names.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { namedAction } from '../../../simulation/replay/play/named-action.ts';
import { openRun } from '../run.ts';
import { copyOf } from './services.ts';
import type { RunbookCase } from '../../../simulation/replay/play/failures/cases.ts';

/** The number of names that fit into one step of a drill file, even if all have the maximum length. */
const NAMES_IN_STEP = 6;

const VERBS: Partial<Record<string, string>> = {
  failOverVm: 'Fail over',
  restoreMachines: 'Restore',
  installAnew: 'Reinstall',
};

/** Unlike the console's plan, these texts name every running machine, because the learner takes the steps by hand. */
const stepTextsOf = (
  world: World,
  after: World,
  steps: readonly PlanStep[],
  { failsAt, takeoverMs }: Record<'failsAt' | 'takeoverMs', SimMs>,
): string[] =>
  stagesOf(steps, { nameOf: nameIn(world) }).flatMap(({ steps: alike, text }) => {
    const [{ at, name, args }] = alike;
    const when = at > takeoverMs ? `After ${spanText(at - failsAt)}` : 'At once';
    if (!VERBS[name]) return `${when}: ${text}.`;
    const all = alike.flatMap((it) => ('vms' in it.args ? it.args.vms : 'vm' in it.args ? it.args.vm : []));
    const vms = all.filter((vm) => isServing(world.vms[vm]));
    const point = 'point' in args && args.point > 0 ? ' to the last recovery point before the attack' : '';
    const sourceOf = (vm: VmId): string => {
      const store =
        name === 'restoreMachines' && allOf(world.stores).length > 1 && copyOf(after.vms[vm])?.store;
      return store ? `, from ${world.stores[store].name}` : point;
    };
    const texts = [...Map.groupBy(vms, sourceOf)].flatMap(([source, own]) =>
      Array.from({ length: Math.ceil(own.length / NAMES_IN_STEP) }, (_, i) => {
        const names = own.slice(i * NAMES_IN_STEP, (i + 1) * NAMES_IN_STEP).map((vm) => world.vms[vm].name);
        return `${name === 'restoreMachines' ? names.join(', then ') : listed(names, NAMES_IN_STEP)}${source}`;
      }),
    );
    const off = all.length - vms.length;
    if (off > 0) texts.push(`${formatQuantity(off, 'machine')} that ${off === 1 ? 'was' : 'were'} off`);
    return texts.map((list, i) => `${i > 0 ? 'Then' : when}: ${VERBS[name]} ${list}.`);
  });

/** The learner can do nothing for equipment, and should not look for a step. */
const equipmentTextsOf = ({ servers }: World, failsAt: SimMs): string[] =>
  allOf(servers).flatMap(({ name, equipment }) =>
    equipment?.backAt
      ? `Meanwhile: ${name} is replaced within ${spanText(equipment.backAt - failsAt)}, without a step of yours.`
      : [],
  );

export const solutionOf = (
  scenario: Scenario,
  { strike, fault, before, outcome: { failsAt, steps } }: RunbookCase & PlayedDisaster & { before: World },
  takeoverMs: SimMs,
) => {
  const named = (step: PlanStep) => timedActionOf(step, nameIn(before));
  const actions = steps.filter(({ name }) => name !== 'healFault');
  const heals = steps.filter(({ name }) => name === 'healFault');
  const hostHeal = heals.find((step) => sameFault(step.fault!, fault));
  const hidden = [
    namedAction(before, { at: failsAt, name: 'injectFault', args: { fault } }),
    // The runbook also ends the faults that an import found, which are not the learner's task.
    ...heals.filter((step) => step !== hostHeal).map(named),
  ];
  const repair: DrillRepair = {
    id: 'host',
    text: `Repair ${strike.subject}`,
    takes: Math.max(SECOND, recoveryTime(before, 'repairHost')),
    heals: { fault: 'nodePowerLoss', host: strike.subject! },
  };
  const requests = hostHeal ? [{ at: takeoverMs, repair: repair.id }] : [];
  const run = openRun(
    {
      scenario: { ...scenario, orders: [...scenario.orders, ...hidden] },
      takeoverMs,
      servicesAt: failsAt,
      repairOf: () => repair,
    },
    [],
  );
  run.catchUp({ actions: actions.map(named), repairs: requests }, scenario.untilMs);
  const texts = [
    ...(hostHeal ? [`At once: Request the repair of ${strike.subject}.`] : []),
    ...stepTextsOf(before, run.world, actions, { failsAt, takeoverMs }),
    ...equipmentTextsOf(run.world, failsAt),
  ];
  return {
    hidden,
    repairs: strike.failure === 'host' ? [repair] : [],
    moves: [...requests, ...actions.map(named)],
    stepTexts:
      texts.length > 0 ? texts : ['The cluster recovers automatically. Check that every service is back.'],
    run,
  };
};
