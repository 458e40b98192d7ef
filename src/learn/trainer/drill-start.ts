/** Moves the trainer's changes of the setup into the file of a drill, so that they are not among its hidden actions. */
import { same } from '../../lib/same.ts';
import { changesSetup } from '../../simulation/domain/actions/changes-setup.ts';
import type { Scenario, TimedAction } from '../../simulation/domain/scenario.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import type { JournalEntry } from '../../simulation/protocol/commands.ts';

/** The setup before the incident, and the number of hidden actions that it contains. */
export type SetUp = { scenario: Scenario; actions: number };

type Ordered = { order: TimedAction };

/** Returns the place of the last change of the setup before the first fault, or -1. Later ones are part of the incident. */
export const lastSetupChange = (actions: readonly JournalEntry[]): number => {
  const firstFault = actions.findIndex(({ name }) => name === 'injectFault');
  return actions
    .slice(0, firstFault < 0 ? undefined : firstFault)
    .findLastIndex(({ name }) => changesSetup(name));
};

const outcomeOf = ({ vms, hosts, nodes, faults }: World) => [
  Object.values(vms).map(({ name, phase, lastHost, outage, checkpoints, lastBackup }) => [
    name,
    phase.kind,
    hosts[lastHost].name,
    outage === null,
    checkpoints.length,
    lastBackup === null,
  ]),
  Object.values(hosts).map(({ name, power, node, maintenance }) => [
    name,
    power.kind,
    node && [nodes[node].phase.kind, nodes[node].paused],
    maintenance === null,
  ]),
  Object.values(faults).map(({ fault }) => fault.kind),
];

const leadsTo = (world: World, scenario: Scenario, actions: readonly Ordered[]): boolean => {
  const engine = createEngine(scenario);
  for (const { order } of actions.toSorted((a, b) => a.order.at - b.order.at)) {
    engine.runUntil(order.at);
    if (!runTimedAction(engine, order).ok) return false;
  }
  engine.runUntil(world.now);
  return same(outcomeOf(engine.world), outcomeOf(world));
};

type Recorded<T> = { scenario: Scenario; setUp: SetUp | undefined; hidden: T[]; solution: T[]; world: World };

/**
 * Returns the file that a drill starts from, and the actions that stay hidden. The learner must get the incident that
 * the trainer saw, so the whole history stays if the setup leads elsewhere, as when a change was still running.
 */
export const startOf = <T extends Ordered>({ scenario, setUp, hidden, solution, world }: Recorded<T>) => {
  if (!setUp) return { scenario, hidden };
  const rest = hidden.slice(setUp.actions);
  const operated = hidden.slice(0, setUp.actions).filter(({ order }) => !changesSetup(order.do));
  // What only served a change, such as stopping a machine for it, need not be repeated.
  const fitting = [rest, [...operated, ...rest]].find((it) =>
    leadsTo(world, setUp.scenario, [...it, ...solution]),
  );
  return fitting ? { scenario: setUp.scenario, hidden: fitting } : { scenario, hidden };
};
