/** The sentences about a power loss. Each case is also played, to show that what they say happens. */
import { expect, it } from 'vitest';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { nameIn } from '../../../simulation/engine/checks/names.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { createEngine, type Engine } from '../../../simulation/engine/engine.ts';
import { datacenter, type Shape } from '../../../simulation/engine/testing/datacenters.ts';
import { accepted, hostNamed, inject, kill } from '../../../simulation/engine/testing/run.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { comparedForecast, withoutChance } from '../../../testing/sweep/checks/forecasts.ts';
import { machineSentences, quorumForecastText } from './action-forecast-text.ts';
import { powerLossText } from './forecast-text.ts';

const textOf = (engine: Engine, name: string): string => {
  const host = hostNamed(engine, name);
  const { told, untrue } = comparedForecast(withoutChance(engine), { action: 'nodePowerLoss', host });
  expect(untrue).toEqual([]);
  return powerLossText(told, engine.world.hosts[host], nameIn(engine.world)).replaceAll(/\s/g, ' ');
};

const two = (shape: Partial<Shape> = {}) => createEngine(datacenter({ nodes: 2, vmsPerNode: 2, ...shape }));

it('given an array without persistent reservations, then no restart is promised', () => {
  const engine = createEngine(productDatacenter('reference'));
  inject(engine, { kind: 'prUnsupported', array: 'array:1' });
  expect(textOf(engine, 'HVNODE02')).toMatch(
    /^4 virtual machines lose all data in memory and stay down, because no other node can use their storage\./,
  );
});

it('given that the only other node is booting, then the machines restart when the cluster has started again', () => {
  const engine = two();
  kill(engine, 'NODE2');
  engine.runUntil(10 * MINUTE);
  accepted(engine, 'healEverything', {});
  expect(textOf(engine, 'NODE1')).toMatch(
    /The cluster starts again after .* 4 virtual machines .* and restart on another node\./,
  );
});

it.each<[string, Partial<Shape>, string]>([
  [
    'a machine that only this node may own',
    { vm: (i) => (i === 0 ? { possibleOwners: ['NODE1'] } : {}) },
    'VM03 restarts on another node. VM01 stays down, because NODE2 is not a possible owner, and no other node can take it over.',
  ],
  ['no room', { ramMB: 12_288 }, 'stay down, because no other node has enough memory left for them.'],
])('given %s, then the reason is named', (_, shape, text) => {
  expect(textOf(two(shape), 'NODE1')).toContain(text);
});

it.each<[string, Partial<Shape>, string]>([
  ['the only other one', {}, 'because NODE2 is paused, and no other node can take them over.'],
  [
    'the only one with room',
    { nodes: 3, ramMB: 12_288, vm: (i) => (i % 3 === 1 ? { state: 'off' } : {}) },
    'because NODE2 is paused, and no other node has enough memory left for them.',
  ],
  [
    'as full as the other',
    { nodes: 3, ramMB: 12_288 },
    'because no other node has enough memory left for them.',
  ],
])('given a paused node that is %s, then it is named if it could run the machines', (_, shape, text) => {
  const engine = two(shape);
  accepted(engine, 'pauseNode', { host: hostNamed(engine, 'NODE2') });
  expect(textOf(engine, 'NODE1')).toContain(text);
});

it('given a booting host, then its own machines that come back later are not called other ones', () => {
  const engine = createEngine(productDatacenter('two-sites'));
  inject(engine, { kind: 'sitePowerLoss' });
  engine.runUntil(10 * MINUTE);
  accepted(engine, 'healEverything', {});
  engine.runUntil(11 * MINUTE);
  expect(textOf(engine, 'HV-A1')).toMatch(
    /\d virtual machines \(.*\) are already unavailable, and take longer/,
  );
});

it('given another node that is about to restart, then the count says that it is left out', () => {
  const engine = two({ nodes: 5, os: '2012R2' });
  accepted(engine, 'restartHost', { host: hostNamed(engine, 'NODE2') });
  expect(textOf(engine, 'NODE1')).toMatch(
    /3 nodes left\. This does not count NODE2, whose cluster service is about to stop\./,
  );
});

it('given a site failover, then it is said to fail only with the last node of its target', () => {
  const engine = createEngine(productDatacenter('two-sites'));
  kill(engine, 'HV-B2');
  engine.runUntil(MINUTE);
  accepted(engine, 'failOverSite', { site: 'site:1', to: null, forced: false, updateDns: true });
  engine.runUntil(2 * MINUTE);
  expect(textOf(engine, 'HV-B1')).toContain('The failover of Site A, which is in progress, fails.');
  expect(textOf(engine, 'HV-B1')).not.toContain('would otherwise start');
  expect(textOf(engine, 'HV-A2')).not.toContain('The failover');
});

it('given a node without machines that run, then only quorum is shown', () => {
  expect(textOf(two({ vm: () => ({ state: 'off' }) }), 'NODE2')).toMatch(
    /^No running virtual machine goes down with NODE2\. CLUSTER1 keeps quorum: 1 node left/,
  );
});

it('given a forced membership beside the one with quorum, then no votes are shown', () => {
  const engine = createEngine(productDatacenter('four-in-two-sites'));
  inject(engine, { kind: 'siteLinkLoss', siteLink: 'siteLink:1' });
  engine.runUntil(20 * MINUTE);
  accepted(engine, 'forceQuorum', { host: hostNamed(engine, 'HV-B2') });
  for (const at of [20, 25]) {
    engine.runUntil(at * MINUTE);
    expect(textOf(engine, 'HV-A1')).toContain(
      'The effect on the quorum of HVCLUSTER01 cannot be predicted while its nodes are split.',
    );
  }
});

it('given machines that wait for a retry, then a power loss is not presented as their cure, and a shutdown only as faster', () => {
  const engine = createEngine(productDatacenter('reference'));
  inject(engine, { kind: 'arrayDown', array: 'array:1' });
  engine.runUntil(15 * MINUTE);
  accepted(engine, 'healFault', { fault: 'fault:1' });
  engine.runUntil(40 * MINUTE);
  expect(textOf(engine, 'HVNODE03')).not.toContain('unavailable');
  const host = hostNamed(engine, 'HVNODE03');
  const { told } = comparedForecast(withoutChance(engine), { action: 'shutDownHost', host });
  expect(machineSentences(told.machines).map(({ text }) => text)).toEqual([
    expect.stringMatching(/unavailable now come back sooner\.$/),
  ]);
});

it('given machines that would boot without a link to their users, then they are not said to come back', () => {
  const engine = createEngine(productDatacenter('cloud-witness'));
  const host = hostNamed(engine, 'HVNODE01');
  const network = Object.values(engine.world.networks).find(({ name }) => name === 'VM traffic')!.id;
  inject(engine, { kind: 'networkDown', network });
  kill(engine, 'HVNODE02');
  engine.runUntil(20 * MINUTE);
  accepted(engine, 'restartHost', { host });
  engine.runUntil(21 * MINUTE);
  expect(textOf(engine, 'HVNODE01')).toContain('(VM-DC01 and VM-DC02) that would otherwise start stay down.');
});

it('given a paused machine on another node, when the cluster stops, then the loss of its memory is shown', () => {
  const engine = createEngine(productDatacenter('replica'));
  inject(engine, { kind: 'arrayDown', array: 'array:1' });
  engine.runUntil(3 * MINUTE);
  kill(engine, 'A2');
  engine.runUntil(23 * MINUTE);
  expect(textOf(engine, 'A1')).toContain('1 other virtual machine (WEB01) loses all data in memory');
});

it('given a machine that was shut down and booted without a link, when the cluster stops, then it loses its memory', () => {
  const engine = createEngine(productDatacenter('r2-shared-volumes'));
  const network = Object.values(engine.world.networks).find(({ name }) => name === 'VM traffic')!.id;
  inject(engine, { kind: 'networkDown', network });
  accepted(engine, 'evictNode', { host: hostNamed(engine, 'R2NODE01') });
  engine.runUntil(10 * MINUTE);
  expect(engine.world.vms['vm:1']).toMatchObject({
    phase: { kind: 'running' },
    outage: { memory: 'shutDown' },
  });
  expect(textOf(engine, 'R2NODE02')).not.toContain('shut down');
});

it('given that one of two nodes keeps the only vote, then it is the one whose loss stops the cluster', () => {
  const engine = createEngine(productDatacenter('replica'));
  const [, voter] = /2 nodes left, and (A[23]) has the only vote\. The cluster stops if \1 fails\./.exec(
    textOf(engine, 'A1'),
  )!;
  kill(engine, 'A1');
  engine.runUntil(10 * MINUTE);
  expect(textOf(engine, voter)).toContain('loses quorum and stops');
});

it('given a failed witness whose disk is back, then the cluster starts again with it', () => {
  const engine = createEngine(productDatacenter('vmware-beside-hyper-v'));
  inject(engine, {
    kind: 'lunLost',
    lun: Object.values(engine.world.luns).find(({ witness }) => witness)!.id,
  });
  engine.runUntil(4 * MINUTE);
  accepted(engine, 'healFault', { fault: 'fault:1' });
  engine.runUntil(10 * MINUTE);
  expect(textOf(engine, 'HVNODE01')).toMatch(
    /starts again after [^.]+, with HVNODE02 and the witness, which it brings online again\./,
  );
});

it('given too little memory for all, when chance decides who gets it, then some are certain to stay down', () => {
  const engine = createEngine(productDatacenter('fuel-company'));
  kill(engine, 'HVNODE03');
  engine.runUntil(20 * MINUTE);
  const host = Object.values(engine.world.hosts).toSorted((a, b) => b.vms.length - a.vms.length)[0];
  const predicted = answer(engine, 'actionForecast', { action: 'nodePowerLoss', host: host.id });
  expect(powerLossText(predicted, host, nameIn(engine.world))).toMatch(/cannot (all|both) restart\./);
});

it('given that the node that is left has no vote, then it is not counted against the votes', () => {
  const count = { nodes: 1, votes: 0, total: 1, need: 1, spare: 0 };
  const text = quorumForecastText(
    { cluster: 'cluster:1', outcome: 'lost', count, backAfter: null },
    () => 'C',
  );
  expect(text).toMatch(/^C loses quorum and stops: it loses the only vote that counts\./);
});

it('given a failed witness that returns when its group moves, then no further loss is said to stop the cluster', () => {
  const engine = createEngine(productDatacenter('three-nodes'));
  inject(engine, { kind: 'arrayDown', array: 'array:1' });
  engine.runUntil(55_000);
  accepted(engine, 'healFault', { fault: 'fault:1' });
  engine.runUntil(255_000);
  const texts = ['HVNODE01', 'HVNODE02', 'HVNODE03'].map((name) => textOf(engine, name));
  // R-1320: two nodes have three votes with the witness, and one without it.
  for (const text of texts) expect(text).toMatch(/2 nodes left(\.$|, and \w+ has the only vote)/);
  expect(texts.filter((text) => text.endsWith('2 nodes left.'))).toHaveLength(1);
});

it('given the last node of a site, then the reason is about that site, and names the site failover', () => {
  const engine = createEngine(productDatacenter('two-sites'));
  kill(engine, 'HV-A1');
  engine.runUntil(10 * MINUTE);
  expect(textOf(engine, 'HV-A2')).toMatch(
    /no other node in this site can [^.]+; another site takes over only in a site failover\./,
  );
});

it('given a three-way mirror, then the first loss leaves less redundancy, and the second one none', () => {
  const engine = createEngine(productDatacenter('hyperconverged'));
  expect(textOf(engine, 'HVNODE01')).toContain('degraded: copies on HVNODE01 are missing.');
  kill(engine, 'HVNODE04');
  engine.runUntil(10 * MINUTE);
  expect(textOf(engine, 'HVNODE01')).toContain('down to the last copy of some data');
});

it('given volumes that go offline, then only the machines of other nodes are said to be paused first', () => {
  const engine = createEngine(productDatacenter('hyperconverged'));
  for (const name of ['HVNODE04', 'HVNODE03']) {
    kill(engine, name);
    engine.runUntil(engine.world.now + 10 * MINUTE);
  }
  const text = textOf(engine, 'HVNODE01');
  expect(text).toMatch(
    /other virtual machines \([^)]+\) are paused for lack of storage\. After up to 30 min without it, they lose all data/,
  );
  expect(text.match(/paused/g)).toHaveLength(1);
});
