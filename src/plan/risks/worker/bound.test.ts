import { describe, expect, it } from 'vitest';
import { isSingle, type Analysis, type CaseCell } from '../model/analysis.ts';
import { doublesText } from '../model/headline.ts';
import { analysisProgressOf } from '../model/text.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { diceOf, type Dice } from '../../../simulation/engine/testing/dice.ts';
import { addResiliency } from '../../../simulation/engine/testing/random-resiliency.ts';
import { addRoles } from '../../../simulation/engine/testing/random-roles.ts';
import { addServers } from '../../../simulation/engine/testing/random-servers.ts';
import { addVoteSettings } from '../../../simulation/engine/testing/random-votes.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import { productDatacenter, smallSamples } from '../../../testing/datacenters/product-datacenters.ts';
import { eachNth, sampleSize } from '../../../testing/sample-size.ts';
import { doubleCases } from './double-cases.ts';
import { savedAtStart } from './job.ts';
import { openForCases } from './open.ts';
import { analyze } from './testing/analyze.ts';

const GB = 1_024;

/** A cluster of 2025 whose machines are on two shared volumes. */
const clusterOf = (nodes: number, vmsPerNode: number, seed = 'bound'): Scenario => {
  const vm = (i: number) => ({ luns: [`CSV${i % 2}`], guest: 'windows-2022' as const });
  const file = datacenter({ nodes, vmsPerNode, seed, os: '2025', vm });
  const volumes = [0, 1].map((i) => ({
    name: `CSV${i}`,
    sizeMB: 4_096 * GB,
    letter: null,
    kind: 'csv' as const,
  }));
  file.arrays[0].luns = [file.arrays[0].luns[0], ...volumes];
  return file;
};

/** Each can leave a machine down that memory and a majority of nodes alone would bring back. */
const TWISTS: ((file: Scenario, dice: Dice) => unknown)[] = [
  ({ vms }, dice) => vms.slice(0, 2 + dice.below(6)).map((vm) => (vm.antiAffinity = ['apart'])),
  ({ vms, hosts }, dice) => (vms[0].possibleOwners = [...new Set([vms[0].on, dice.pick(hosts).name])]),
  ({ vms, hosts }, dice) => (dice.pick(vms).preferredOwners = [dice.pick(hosts).name]),
  ({ vms }, dice) => (dice.pick(vms).autoStart = false),
  ({ vms }, dice) => (dice.pick(vms).state = dice.pick(['off', 'saved'] as const)),
  ({ vms }) => vms.map((vm) => Object.assign(vm, { failoverThreshold: 0, policies: { restartAction: 0 } })),
  ({ vms }) =>
    vms.map(
      (vm) => (vm.dynamicMemory = { maximumMB: 16 * GB, bufferPercent: 20, weight: 5_000, demandMB: 3 * GB }),
    ),
  ({ vms, hosts }) => [(vms[0].ramMB = 40 * GB), hosts.slice(0, 2).map((host) => (host.ramMB = 128 * GB))],
  ({ vms, hosts }) => [(vms[0].vcpus = 16), hosts.slice(2).map((host) => (host.logicalCpus = 8))],
  ({ hosts }, dice) => (dice.pick(hosts).paused = true),
  ({ hosts }, dice) => (dice.pick(hosts).cpu = { vendor: 'AMD', family: 'Opteron 8300' }),
  ({ hosts, vms }) => [
    (hosts.at(-1)!.power = 'off'),
    vms.map((vm) => vm.on === hosts.at(-1)!.name && (vm.on = hosts[0].name)),
  ],
  ({ clusters: [it] }, dice) => (it.nodesWithoutVote = it.nodes.slice(2 + dice.below(4))),
  ({ clusters: [it] }) => Object.assign(it, { quorumModel: 'NM', witness: null, dynamicQuorum: false }),
  ({ clusters: [it] }) => (it.heartbeat = { delayMs: 2_000, threshold: 100 }),
  ({ clusters: [it] }) => (it.roleSettings = { balancing: 'always', balancingLevel: 'high' }),
  ({ arrays, vms }, dice) => {
    const own = vms.filter(({ luns }) => luns[0] === 'CSV0');
    arrays[0].luns[1].sizeMB = own.reduce((sum, vm) => sum + vm.diskMB + vm.ramMB, dice.pick([1, 3, 9]) * GB);
  },
  (file) => {
    const members = file.vms.slice(0, 2).map(({ name }) => name);
    const kind = 'exchange-ccr';
    file.guestClusters = [
      { name: 'GUESTS', kind, quorumModel: 'NFSM', members, active: members[0], lun: null, keepApart: false },
    ];
  },
  addServers,
  addRoles,
  addResiliency,
  addVoteSettings,
];

const randomCluster = (seed: string): Scenario => {
  const dice = diceOf(seed);
  const file = clusterOf(4 + dice.below(6), 1 + dice.below(3), seed);
  Object.assign(file.clusters[0], {
    os: dice.pick(['2012R2', '2019', '2025']),
    randomizeOwners: dice.roll() < 0.5,
  });
  for (const vm of file.vms)
    Object.assign(vm, { ramMB: dice.pick([1, 2, 4, 7]) * GB, guest: 'windows-2008-full' });
  const spareGB = dice.pick([4, 8, 16, 32]);
  for (const host of file.hosts)
    host.ramMB = file.vms.reduce(
      (sum, vm) => sum + (vm.on === host.name ? vm.ramMB : 0),
      (3 + dice.below(spareGB)) * GB,
    );
  for (let i = dice.below(4); i > 0; i -= 1) dice.pick(TWISTS)(file, dice);
  return parseScenario(toFile(file)).ok ? file : randomCluster(`${seed}+`);
};

const claimsOf = ({ verdict, reasons, caveats, failsAt, orders, steps }: CaseCell) => ({
  verdict,
  reasons,
  caveats,
  failsAt,
  orders,
  steps,
});

/** Plays each calculated case, whatever the size of its cluster, and returns their number. */
const checkCalculated = (file: Scenario): number => {
  const { testbed } = openForCases(savedAtStart(file));
  return doubleCases(testbed.world).cases.filter((one) => {
    const cell = testbed.judge(one, 0);
    if (cell.isCalculated)
      expect(claimsOf(cell), `${file.seed}: ${one.subject}`).toEqual(claimsOf(testbed.play(one)));
    return cell.isCalculated;
  }).length;
};

describe('a calculated loss of two hosts', () => {
  it.each(Array.from({ length: sampleSize(1, 40) }, (_, number) => number))(
    'given set %i of random clusters, when each such case is played, then it has the calculated result',
    (set) => {
      let calculated = 0;
      // About every second cluster has no such case, so a set grows until it has judged one.
      for (let i = 0; i < (calculated > 0 ? 8 : 32); i += 1)
        calculated += checkCalculated(randomCluster(`bound-${set}-${i}`));
      expect(calculated).toBeGreaterThan(0);
    },
  );

  it.each(eachNth(8, [...smallSamples(), productDatacenter('twelve-nodes')]))(
    'given the sample $name, when each such case is played, then it has the calculated result',
    (file) => expect(() => checkCalculated(file)).not.toThrow(),
  );

  it('given 17 nodes, of which two share a machine, then the risks are those of playing all, and the texts count what was calculated', () => {
    const file = clusterOf(17, 1);
    file.vms[16].possibleOwners = ['NODE16', 'NODE17'];
    const saved = savedAtStart(file);
    const [some, all] = [analyze({ saved }), analyze({ saved, playsAll: true })];
    const resultOf = ({ cases, cells, weakPoints }: Analysis) => [
      cells.map((cell, i) => (isSingle(cases[i]) || cell!.verdict === 'down' ? cell : claimsOf(cell!))),
      weakPoints,
    ];
    const { length } = some.cells.filter((cell) => cell!.isCalculated);
    expect(resultOf(some)).toEqual(resultOf(all));
    expect([length > 300, all.cells.some((cell) => cell!.isCalculated)]).toEqual([true, false]);
    expect(doublesText(some)).toBe(
      `${doublesText(all)} The result of ${length} of these cases is calculated instead of played: the other nodes have enough votes and memory.`,
    );
    expect(analysisProgressOf(some).text).toContain(`played, ${length} calculated`);
  });
});
