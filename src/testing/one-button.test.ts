/** In every sample, the one button of the Overview leads from a failure to a healthy cluster with its machines back. */
import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Fault } from '../domain/faults.ts';
import { isServing } from '../domain/machines/vm-status.ts';
import { withFlagsInArgs } from '../domain/outages/plan-flags.ts';
import type { RecoveryStage } from '../domain/outages/recovery-plan.ts';
import { MINUTE } from '../domain/units.ts';
import { answer } from '../engine/answers/queries.ts';
import { createEngine } from '../engine/engine.ts';
import type { World } from '../engine/kernel/world.ts';
import { accepted } from '../engine/testing/run.ts';
import { migrationCommandsOf } from '../view-models/picture/card.ts';
import { actionsOf } from '../view-models/problems/remedy.ts';
import { returnedHost } from '../view-models/problems/returned-host.ts';
import { needsPlan, toDoOf, type ToDoStep } from '../view-models/problems/to-do.ts';
import { consoleOf, type Opened } from '../view-models/testing/datacenter.ts';
import { productDatacenter } from './product-datacenters.ts';

const SAMPLES = readdirSync(new URL('../../public/datacenters/', import.meta.url)).map((file) =>
  file.replace('.json', ''),
);

const MAX_PRESSES = 12;

const nextStep = (lab: Opened): ToDoStep | null =>
  lab.atOnce(() => {
    const state = lab.state();
    const plan = needsPlan(state) ? answer(lab.engine, 'recoveryPlan', {}) : undefined;
    const problems = lab.troubles().filter(({ isRecovering }) => !isRecovering);
    return toDoOf(state, { problems, plan, isPlanPending: false, returned: returnedHost(lab.store) }).step;
  });

const carryOut = ({ engine }: Opened, stages: readonly RecoveryStage[]): void => {
  for (const step of stages.flatMap(({ steps }) => steps)) {
    engine.runUntil(step.at);
    const { name, args } = withFlagsInArgs(step);
    accepted(engine, name, args as never);
  }
};

/** Does what the button does. A dialog is confirmed as it opens, and its migrations are awaited. */
const press = (lab: Opened, step: ToDoStep): void => {
  const { engine } = lab;
  const { tables } = lab.state();
  switch (step.kind) {
    case 'remedy':
      for (const { name, args } of actionsOf(step.problem.remedy!, tables))
        accepted(engine, name, args as never);
      return;
    case 'stage':
      return carryOut(lab, [step.stage]);
    case 'plan':
      return carryOut(lab, step.stages);
    case 'wait':
      return engine.runUntil(step.until);
    case 'bringBack':
      for (const vm of step.vms) accepted(engine, migrationCommandsOf(vm, tables)[0], { vm, to: step.host });
      while (Object.values(engine.world.jobs).some(({ endedAt }) => endedAt === null)) lab.after(MINUTE);
  }
};

/** The loss of a node with machines, as on a first visit, and the loss of the first array and of the first site. */
const failuresOf = ({ hosts, arrays, sites }: World): Fault[] => {
  const nodes = Object.values(hosts).filter(({ node, vms }) => node !== null && vms.length > 0);
  const node = nodes.at(1) ?? nodes.at(0);
  const array = Object.values(arrays).find(({ pool }) => !pool);
  const site = Object.values(sites).at(0);
  if (!node) return [];
  return [
    { kind: 'nodePowerLoss', host: node.id },
    ...(array ? [{ kind: 'arrayDown', array: array.id } as const] : []),
    ...(site ? [{ kind: 'siteLoss', site: site.id } as const] : []),
  ];
};

/** After the loss of an array, no host has been away, so the machines stay on the hosts that restarted them. */
const placesIn = ({ vms }: World, { kind }: Fault): string[] =>
  Object.values(vms)
    .filter(isServing)
    .map(({ name, lastHost }) => (kind === 'arrayDown' ? name : `${name} on ${lastHost}`));

it.each(SAMPLES)(
  'given a failure in %s, when the one button is pressed until it is gone, then all is as before',
  (sample) => {
    const scenario = { ...productDatacenter(sample), orders: [] };
    for (const fault of failuresOf(createEngine(scenario).world)) {
      const lab = consoleOf(createEngine(scenario));
      const stateOf = () => ({
        faults: Object.keys(lab.engine.world.faults),
        // The cluster counts recent failures against its threshold for hours, and no step changes that.
        problems: lab.troubles().flatMap(({ id }) => (id === 'threshold' ? [] : id)),
        places: placesIn(lab.engine.world, fault),
      });
      lab.after(MINUTE);
      const before = stateOf();
      expect(lab.inject(fault)).not.toBeNull();
      lab.after(10 * MINUTE);
      const pressed: string[] = [];
      for (let step = nextStep(lab); step && pressed.length <= MAX_PRESSES; step = nextStep(lab)) {
        pressed.push(step.kind);
        press(lab, step);
      }
      const story = `${fault.kind}: ${pressed.join(', ')}`;
      expect.soft(pressed.length, story).toBeLessThanOrEqual(MAX_PRESSES);
      expect.soft(stateOf(), story).toEqual(before);
    }
  },
  2 * MINUTE,
);
