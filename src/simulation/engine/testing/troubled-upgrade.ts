/** Random datacenters in which something stands in the way of an upgrade. */
import type { Scenario } from '../../domain/scenario.ts';
import { MINUTE } from '../../domain/units.ts';
import { nextVersion } from '../../domain/versions/rolling-upgrade.ts';
import { createEngine, type Engine } from '../engine.ts';
import { diceOf } from './dice.ts';
import { randomScenario } from './random-scenario.ts';

export const DESIGNS = ['array', 'pool', 'two sites', 'replicas'] as const;
type Design = (typeof DESIGNS)[number];

const SIZES = { array: 'small', pool: 'pool', 'two sites': 'small', replicas: 'replica' } as const;

const scenarioOf = (seed: string, design: Design): Scenario => {
  for (let i = 0; ; i += 1) {
    const scenario = randomScenario(`${seed}/${i}`, SIZES[design]);
    const hasSites = (scenario.sites?.length ?? 0) > 1;
    const isOfDesign = design === 'replicas' || hasSites === (design === 'two sites');
    if (isOfDesign && nextVersion(scenario.clusters[0]?.os ?? '2008')) return scenario;
  }
};

/** Half have a machine of version 5.0 before the round to 2022. Any may have newer, paused or dead nodes, and a backup. */
export const troubledUpgrade = (seed: string, design: Design): Engine => {
  const dice = diceOf(`${seed}/troubles`);
  const scenario = { ...scenarioOf(seed, design), orders: [], randomFaults: [] };
  const { hosts, vms, clusters } = scenario;
  const { nodes } = clusters[0]!;
  const old = vms.find(({ on }) => nodes.includes(on));
  if (old && design !== 'replicas' && clusters[0]!.os !== '2022' && dice.roll() < 0.6) {
    clusters[0]!.os = '2019';
    old.configurationVersion = '5.0';
  }
  for (const host of hosts)
    if (nodes.includes(host.name) && host.name !== old?.on && dice.roll() < 0.4)
      host.os = nextVersion(clusters[0]!.os!)!;
  const engine = createEngine(scenario);
  engine.runUntil(10 * MINUTE);
  const { world } = engine;
  const host = () => world.nodes[dice.pick(world.clusters['cluster:1']!.nodes)]!.host;
  if (dice.roll() < 0.3) engine.order('evacuateNode', { host: host() });
  if (dice.roll() < 0.3) engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: host() } });
  engine.runUntil(20 * MINUTE);
  if (dice.roll() < 0.3) engine.order('backUpVm', { vm: dice.pick(Object.values(world.vms)).id });
  return engine;
};
