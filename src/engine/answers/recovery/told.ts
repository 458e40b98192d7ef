/** The diagnosis and the recovery plan with their texts, for the API and the command line. */
import { namingFields } from '../../../domain/actions.ts';
import { timeText } from '../../../domain/text/clock-text.ts';
import { lostIn, outlookText, stagesOf } from '../../../domain/diagnosis/plan-text.ts';
import { problemsOf } from '../../../domain/diagnosis/problems.ts';
import type { Words } from '../../../domain/diagnosis/wording.ts';
import { faultValues, isAmount, isTarget } from '../../../domain/faults.ts';
import type { AnyId } from '../../../domain/ids.ts';
import type { PlanStep, ToldPlan } from '../../../domain/outages/recovery-plan.ts';
import type { ScenarioOrder } from '../../../domain/scenario.ts';
import type { Answer } from '../../../protocol/queries.ts';
import { accepts } from '../diagnosis/accepts.ts';
import { diagnose } from '../diagnosis/diagnose.ts';
import { blockerOf } from '../diagnosis/machines.ts';
import type { World } from '../../kernel/world.ts';
import { nameIn } from '../../checks/names.ts';
import { vmsOf } from '../../cluster/resource.ts';
import { planRecovery } from './plan.ts';

const wordsIn = (world: World): Words => ({
  nameOf: nameIn(world),
  now: world.now,
  clock: (at) => timeText(world.datacenter.startsAt, at),
});

/** A start would be accepted while storage is still down, but it would only fail. */
const isReady = (world: World, step: PlanStep): boolean => {
  if (step.at > world.now || !accepts(world, step.name, step.args)) return false;
  if (step.name !== 'startVm' && step.name !== 'moveGroup') return true;
  const vms = 'vm' in step.args ? [step.args.vm] : vmsOf(world, step.args.group);
  return vms.some((vm) => blockerOf(world, world.vms[vm]).kind !== 'obstacle');
};

export const toldPlan = (world: World): ToldPlan => {
  const plan = planRecovery(world);
  const words = wordsIn(world);
  const { at, isTried, back, backAt, spared, keptDown } = plan;
  const stages = stagesOf(plan.steps, words).map((stage) => ({
    ...stage,
    isReady: stage.steps.every((step) => isReady(world, step)),
  }));
  return {
    at,
    isTried,
    stages,
    back,
    backAt,
    spared,
    keptDown,
    lost: lostIn(plan),
    outlook: outlookText(plan, words),
  };
};

/** Returns a step as a datacenter file has it, with names for ids. A repair names its fault without the amounts. */
const orderOf = (world: World, { at, name, args, fault }: PlanStep): ScenarioOrder => {
  const nameOf = nameIn(world);
  const named = (ids: unknown) =>
    Array.isArray(ids) ? ids.map((id: AnyId) => nameOf(id)) : nameOf(ids as AnyId);
  const fields = fault
    ? faultValues(fault).flatMap(([field, info, value]) =>
        isAmount(info) ? [] : [[field, isTarget(info) ? named(value) : value]],
      )
    : namingFields(name).map(([field]) => [field, named((args as Record<string, unknown>)[field])]);
  // The catalogues give each action and fault the fields that its type has.
  return {
    at,
    do: name,
    ...(fault && { fault: fault.kind }),
    ...('sizeMB' in args && { sizeMB: args.sizeMB }),
    ...Object.fromEntries(fields),
  } as ScenarioOrder;
};

export const toldDiagnosis = (world: World): Answer<'diagnosis'> => {
  const diagnosis = diagnose(world);
  const plan = toldPlan(world);
  const orders = plan.stages.flatMap(({ steps }) => steps.map((step) => orderOf(world, step)));
  return { diagnosis, problems: problemsOf(diagnosis, wordsIn(world)), plan, orders };
};
