import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../domain/scenario.ts';
import { DAY, HOUR, MINUTE } from '../../../domain/units.ts';
import type { ClusterOs } from '../../../domain/versions/cluster-os.ts';
import { scenarioIn } from '../../../../testing/random-runs/case-file.ts';
import { poolFile } from '../../../../testing/datacenters/pool-files.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { answer } from '../../answers/queries.ts';
import { configurationOf } from '../../checks/vm-version.ts';
import { createEngine, reopenEngine, type Engine } from '../../engine.ts';
import { stateHash } from '../../kernel/hash.ts';
import { allEvents } from '../../kernel/history.ts';
import { randomRun } from '../../testing/random-run.ts';
import { storedForm } from '../../stored/form.ts';

const cluster = 'cluster:1';
const JOB = { cluster, installMinutes: 60 } as const;

/** Four nodes with two virtual machines each, on an array. */
const fourNodes = (os: ClusterOs, change?: (scenario: Scenario) => unknown): Engine => {
  const { pools: _, ...file } = poolFile({ servers: 4, vmsPerServer: 2, cluster: { os, quorumModel: 'NM' } });
  const array = {
    name: 'ARRAY1',
    model: 'Flash',
    disks: 24,
    raid: 'RAID-6',
    writeMBs: 900,
    readMBs: 900,
    iops: 90_000,
  };
  const scenario = scenarioIn({
    ...file,
    orders: [],
    arrays: [{ ...array, luns: [{ name: 'Volume1', sizeMB: 900_000, kind: 'csv' }] }],
  });
  change?.(scenario);
  const engine = createEngine(scenario);
  engine.runUntil(0);
  return engine;
};

const reopened = ({ world }: Engine) =>
  reopenEngine(JSON.parse(JSON.stringify(storedForm(world))) as { version: number }, null);
const count = ({ world }: Engine, name: string) =>
  allEvents(world.history).filter(({ kind }) => kind === name).length;
const vmVersions = ({ world }: Engine) =>
  new Set(Object.values(world.vms).map(({ id }) => configurationOf(world, id)));
const rehearse = (engine: Engine, to?: ClusterOs) => answer(engine, 'upgradeForecast', { ...JOB, to });

/** Runs the job to its end, and returns the most nodes that were paused or not running at once. */
const upgrade = (engine: Engine): number => {
  expect(engine.order('upgradeCluster', JOB).ok).toBe(true);
  let away = 0;
  while (engine.world.clusters[cluster].updateRun !== null) {
    engine.runUntil(engine.nextAt()!);
    const nodes = Object.values(engine.world.nodes);
    away = Math.max(away, nodes.filter(({ paused, phase }) => paused || phase.kind !== 'active').length);
  }
  return away;
};

describe('the job', () => {
  it('given four nodes with 2019, then one at a time is away, nothing restarts, and the level and the VMs keep their versions', () => {
    const engine = fourNodes('2019');
    expect(upgrade(engine)).toBe(1);
    expect(Object.values(engine.world.hosts).map(({ os }) => os)).toEqual(['2022', '2022', '2022', '2022']);
    expect(['vmStarted', 'vmSaved', 'mixedModeBegan'].map((name) => count(engine, name))).toEqual([0, 0, 1]);
    expect([engine.world.clusters[cluster].os, vmVersions(engine)]).toEqual(['2019', new Set(['9.0'])]);
  });

  it('given Cancel during Setup, then that node is upgraded and resumed, and no other', () => {
    const engine = fourNodes('2019');
    engine.order('upgradeCluster', JOB);
    engine.runUntil(30 * MINUTE);
    engine.order('cancelJob', { job: 'job:1' });
    engine.runUntil(5 * HOUR);
    expect([count(engine, 'hostUpgraded'), count(engine, 'nodeResumed')]).toEqual([1, 1]);
  });

  it('given 2012 R2, when the level is updated, then a threshold with its default follows, and a chosen one stays', () => {
    const engine = fourNodes('2012R2');
    engine.order('configureHeartbeat', { cluster, crossSubnetThreshold: 33 });
    for (let round = 0; round < 2; round += 1) {
      upgrade(engine);
      engine.order('updateFunctionalLevel', { cluster });
    }
    const { os, heartbeat, crossSubnet } = engine.world.clusters[cluster];
    expect([os, heartbeat.threshold, crossSubnet.threshold]).toEqual(['2019', 20, 33]);
    expect(stateHash(reopened(engine).world)).toBe(stateHash(engine.world));
  });

  it.each([20 * MINUTE, 64 * MINUTE, 150 * MINUTE])(
    'given Save and Open after %d ms, then the upgrade ends in the same state',
    (at) => {
      const engine = fourNodes('2016');
      engine.order('upgradeCluster', JOB);
      engine.runUntil(at);
      const opened = reopened(engine);
      for (const one of [engine, opened]) one.runUntil(6 * HOUR);
      expect([stateHash(opened.world), count(opened, 'clusterUpgraded')]).toEqual([
        stateHash(engine.world),
        1,
      ]);
    },
  );

  it.each(Array.from({ length: sampleSize(1, 200) }, (_, i) => `sample-upgrade-${i}`))(
    'given the random run %s, then no rule is broken, and everything recovers',
    (seed) => expect(randomRun(seed, { size: 'upgrade', untilMs: HOUR, heal: true }).wrong).toEqual([]),
  );
});

describe('the rehearsal', () => {
  it('given a virtual machine without a role on a shared volume, then it stops once, and runs again after its node has joined', () => {
    const engine = fourNodes('2019', ({ vms }) => (vms[0].highlyAvailable = false));
    const { outages } = rehearse(engine);
    upgrade(engine);
    engine.runUntil(engine.world.now + HOUR);
    const [{ from, to }] = engine.world.vms['vm:1'].pastOutages;
    expect([outages, engine.world.vms['vm:1'].outage]).toEqual([
      [{ vm: 'vm:1', from, ms: to! - from }],
      null,
    ]);
  });

  it('given 2016 and the goal 2025, then it has three rounds that take as long as the real ones, and changes nothing', () => {
    const engine = fourNodes('2016');
    const before = stateHash(engine.world);
    const { rounds, ms, machines } = rehearse(engine, '2025');
    expect([stateHash(engine.world), machines]).toEqual([before, []]);
    const real = (['2019', '2022', '2025'] as const).map((os) => {
      const from = engine.world.now;
      upgrade(engine);
      expect(engine.order('updateFunctionalLevel', { cluster }).ok).toBe(true);
      return { os, ms: engine.world.now - from, blocker: null, noSpareMs: 0 };
    });
    expect([rounds, ms]).toMatchObject([real, engine.world.now]);
  });

  it('given a job in progress, then the first round is marked as its rest, with the time for Setup of that job', () => {
    const engine = fourNodes('2016');
    expect(rehearse(engine).runningSetupMs).toBeUndefined();
    engine.order('upgradeCluster', { cluster, installMinutes: 10 });
    expect(rehearse(engine, '2025').runningSetupMs).toBe(600_000);
  });

  it('given memory for one failure, then there is no spare node, except for seconds between two turns', () => {
    const engine = fourNodes('2019', ({ vms }) => vms.forEach((vm) => (vm.ramMB = 80 * 1_024)));
    const [{ ms, noSpareMs, course, blocker }] = rehearse(engine).rounds;
    const inSetup = course.flatMap(({ step, risks }) => (step === 2 ? risks.join() : []));
    expect([new Set(inSetup), ms - noSpareMs < MINUTE, blocker]).toEqual([new Set(['capacity']), true, null]);
  });

  it('given 2012 R2 and the goal 2022, then all virtual machines are shut down once, before the last round', () => {
    const { rounds, machines } = rehearse(fourNodes('2012R2'), '2022');
    expect(rounds.map(({ vmVersions: vms, blocker }) => [vms.length, blocker])).toEqual([
      [0, null],
      [0, null],
      [8, null],
    ]);
    expect(machines).toHaveLength(8);
  });

  it('given a virtual machine that only its own node may run, then the first round is blocked, and names it', () => {
    const engine = fourNodes('2016', ({ vms }) => (vms[3].possibleOwners = ['NODE4']));
    const { rounds, ms } = rehearse(engine, '2025');
    expect([ms, rounds.map(({ blocker }) => blocker)]).toEqual([
      null,
      [expect.stringContaining('VM4 cannot move')],
    ]);
  });

  it('given upgraded nodes, then the next action is the functional level', () => {
    const engine = fourNodes('2019');
    upgrade(engine);
    expect(rehearse(engine)).toMatchObject({
      next: 'updateFunctionalLevel',
      refusal: null,
      rounds: [{ nodes: [] }],
    });
  });
});

describe('mixed mode', () => {
  const mixed = () => fourNodes('2019', ({ hosts }) => (hosts[0].os = '2022'));

  it('given one newer node, then the diagnosis notes it, and validation names the days after four weeks', () => {
    const engine = mixed();
    expect(JSON.stringify(answer(engine, 'diagnosis', {}))).toContain(
      '1 of 4 nodes runs Windows Server 2022',
    );
    engine.runUntil(30 * DAY);
    expect(JSON.stringify(answer(engine, 'validation', { cluster }))).toContain('It began 30 days ago');
  });

  it('given a virtual machine of version 5.0 whose only older node fails, then the diagnosis names the version', () => {
    const engine = fourNodes('2019', ({ hosts, vms }) => {
      for (const host of hosts.slice(1)) host.os = '2022';
      vms[0].configurationVersion = '5.0';
    });
    engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:1' } });
    engine.runUntil(20 * MINUTE);
    expect(JSON.stringify(answer(engine, 'diagnosis', {}))).toContain(
      'NODE2, NODE3 and NODE4 cannot run its configuration version',
    );
  });

  it('given a newer node that is evicted, then its virtual machine without a role keeps its version', () => {
    const engine = fourNodes('2019', ({ hosts, vms }) => {
      hosts[0].os = '2022';
      Object.assign(vms[0], { highlyAvailable: false, state: 'off' });
    });
    expect(engine.order('evictNode', { host: 'host:1' }).ok).toBe(true);
    engine.runUntil(HOUR);
    expect([count(engine, 'mixedModeLeft'), vmVersions(engine)]).toEqual([1, new Set(['9.0'])]);
  });
});
