import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { FREQUENCIES } from '../../../domain/replica/replica.ts';
import type { Scenario } from '../../../domain/scenario.ts';
import { parseScenarioText } from '../../../scenario/parse.ts';
import { diagnose } from '../../answers/diagnosis/diagnose.ts';
import { answer } from '../../answers/queries.ts';
import { createEngine } from '../../engine.ts';
import { pending } from '../../kernel/queue.ts';
import { diceOf } from '../../testing/dice.ts';
import { randomRun } from '../../testing/random-run.ts';

/** SQL01 writes 1 MB/s, and its link carries 10 MB/s. */
const opened = (change: (vm: Scenario['vms'][number], all: Scenario) => void = () => undefined) => {
  const read = parseScenarioText(readFileSync('scenarios/a-replica-is-tested/case.json', 'utf8'));
  if (!read.ok) throw new Error('The scenario cannot be read.');
  change(read.scenario.vms[0]!, read.scenario);
  return createEngine(read.scenario);
};

const vm = 'vm:1';
const LOSE_SITE = { fault: { kind: 'siteLoss', site: 'site:1' } } as const;
const FAIL_OVER = { vm, point: 0, start: true } as const;

/** Second by second, in tenths of a megabyte: each log is the sum of its writes, and the link carries the oldest first. */
const lostSeconds = (tenths: number, every: number, [cutAt, healedAt, lostAt]: number[]): number => {
  const logs: { closedAt: number; left: number }[] = [];
  let [open, copiedTo] = [0, 0];
  for (let second = 0; second < lostAt!; second += 1) {
    let room = second >= cutAt! && second < healedAt! ? 0 : 100;
    while (logs.length > 0 && room > 0) {
      const sent = Math.min(room, logs[0]!.left);
      room -= sent;
      logs[0]!.left -= sent;
      if (logs[0]!.left === 0) copiedTo = logs.shift()!.closedAt;
    }
    open += tenths;
    if ((second + 1) % every > 0) continue;
    logs.push({ closedAt: second + 1, left: open });
    open = 0;
  }
  return lostAt! - copiedTo;
};

it('given any writes, frequency and interruption, when the site is lost, then the work lost is that of the logs that had not arrived', () => {
  for (let seed = 0; seed < 100; seed += 1) {
    const dice = diceOf(`replica/${seed}`);
    const [tenths, every, cutAt] = [1 + dice.below(60), dice.pick(FREQUENCIES), 1 + dice.below(2_000)];
    const healedAt = cutAt + 1 + dice.below(1_500);
    const lostAt = healedAt + 1 + dice.below(1_500);
    const engine = opened((it) => {
      it.load!.iops = (it.load!.iops! * tenths) / 10;
      it.replica!.frequencySeconds = every;
    });
    engine.runUntil(cutAt * 1_000);
    engine.order('injectFault', { fault: { kind: 'siteLinkLoss', siteLink: 'siteLink:1' } });
    engine.runUntil(healedAt * 1_000);
    engine.order('healEverything', {});
    // A log that arrives exactly on the second has arrived.
    engine.runUntil(lostAt * 1_000 + 5);
    engine.order('injectFault', LOSE_SITE);
    engine.order('failOverVm', FAIL_OVER);
    expect([seed, engine.world.vms[vm].replica!.lastFailover!.workLostMs]).toEqual([
      seed,
      lostSeconds(tenths, every, [cutAt, healedAt, lostAt]) * 1_000 + 5,
    ]);
  }
});

it('given a healthy replica, when a day passes, then nothing waits for it and no event is emitted', () => {
  const engine = opened();
  const { nextFact } = engine.world;
  engine.runUntil(86_400_000);
  expect(engine.world.nextFact).toBe(nextFact);
  expect(pending(engine.world.queue).filter(({ rule }) => rule.startsWith('replicas.'))).toEqual([]);
});

it('given a lost site, when the diagnosis and the forecast are read, then both say what the failover then does', () => {
  const engine = opened((it) => void (it.app = 'domain-controller'));
  engine.runUntil(640_000);
  engine.order('injectFault', LOSE_SITE);
  engine.runUntil(1_000_000);
  const { machines, warnings } = diagnose(engine.world);
  expect(machines[0]!.replicas).toEqual({ vms: [vm], mostLostMs: 40_000 });
  expect(warnings.map(({ kind }) => kind)).toContain('replica');
  const forecast = answer(engine, 'replicaForecast', { vms: [vm], kind: 'unplanned', point: 0 });
  engine.order('failOverVm', FAIL_OVER);
  engine.runUntil(2_000_000);
  expect(forecast).toMatchObject({
    machines: [{ workLostMs: 40_000, downtimeMs: engine.world.outages.past.at(-1)!.to! - 640_000 }],
  });
  expect(JSON.stringify(engine.world.history)).toContain('replicaRisksRollback');
});

const destroyed = (forMs: number, change?: Parameters<typeof opened>[0]) => {
  const engine = opened((machine, all) => {
    all.arrays[0]!.raid = 'RAID-5';
    change?.(machine, all);
  });
  engine.order('injectFault', { fault: { kind: 'diskFailure', array: 'array:1', rebuildMs: 600_000 } });
  engine.order('injectFault', { fault: { kind: 'secondDiskFailure', array: 'array:1' } });
  engine.runUntil(forMs);
  return engine;
};

/** The guest is frozen twice, then Paused-Critical, then off. */
const SINCE_LOSS = [0, 30_000, 600_000, 3_600_000];

it.each(SINCE_LOSS)(
  'given an array that lost its data %i ms ago, then the plan fails over without waiting, and comes true',
  (ms) => {
    const engine = destroyed(ms);
    const { stages, backAt, spared, outlook } = answer(engine, 'recoveryPlan', {});
    expect(spared).toEqual([]);
    expect(stages.filter(({ isReady }) => isReady).map(({ text }) => text)).not.toContain('Turn off SQL01');
    expect(backAt - ms).toBeLessThan(300_000);
    expect(outlook).not.toContain('other fault');
    for (const { at, name, args } of stages.flatMap(({ steps }) => steps)) {
      engine.runUntil(at);
      expect(engine.order(name, args).ok).toBe(true);
    }
    engine.runUntil(Math.max(backAt, engine.world.now));
    expect(engine.world.vms[vm]).toMatchObject({ outage: null, replica: { stage: 'marked' } });
  },
);

it.each(SINCE_LOSS)(
  'given an array that lost its data %i ms ago and no copy, then no repair saves the memory, or is said to',
  (ms) => {
    const engine = destroyed(ms, (machine) => {
      delete machine.replica;
    });
    const { problems, plan } = answer(engine, 'diagnosis', {});
    expect(JSON.stringify(problems)).not.toMatch(/without a restart|without losing memory/);
    expect(plan).toMatchObject({ spared: [], back: [vm] });
    expect(plan.outlook).toContain('A real restore needs a backup');
    engine.order('healEverything', {});
    expect(engine.world.vms[vm]!.memoryLost).toBe(true);
  },
);

it.each([0, 10_000, 24_999, 25_000])(
  'given a planned failover, when the site of the replica is lost %i ms into it, then the primary runs again',
  (ms) => {
    const engine = opened();
    engine.runUntil(200_000);
    engine.order('plannedFailover', { vm, shutDown: true, reverse: true, start: false });
    engine.runUntil(200_000 + ms);
    engine.order('injectFault', { fault: { kind: 'siteLoss', site: 'site:2' } });
    engine.runUntil(900_000);
    expect(engine.world.vms[vm]).toMatchObject({ phase: { kind: 'running' }, replica: { mode: 'Primary' } });
  },
);

it('given a lost site, when a recovery is planned, then the failover is offered, and afterward the plan ends the second copy', () => {
  const engine = opened();
  engine.runUntil(640_000);
  engine.order('injectFault', LOSE_SITE);
  engine.runUntil(700_000);
  expect(answer(engine, 'recoveryPlan', {}).replicaFailover).toMatchObject({
    back: [vm],
    workLostMs: 40_000,
  });
  engine.order('failOverVm', FAIL_OVER);
  engine.runUntil(1_200_000);
  const { stages, replicaFailover } = answer(engine, 'recoveryPlan', {});
  expect(replicaFailover).toBeUndefined();
  expect(stages.map(({ text }) => text)).toContain('Turn off the former primary of SQL01');
});

it('given a cut link, when a recovery is planned, then its copy sends again after the repair, as the datacenter would', () => {
  const engine = opened();
  engine.order('injectFault', { fault: { kind: 'siteLinkLoss', siteLink: 'siteLink:1' } });
  engine.runUntil(400_000);
  const { stages, mended } = answer(engine, 'recoveryPlan', {});
  expect(stages.map(({ steps }) => steps[0].name)).toEqual(['healFault']);
  expect(mended).toContain('vm:1/replica');
});

it.each([0, 1, 2])('given random run %i with replicas, then every invariant holds', (seed) => {
  expect(randomRun(`replica-${seed}`, { size: 'replica' }).wrong).toEqual([]);
});
