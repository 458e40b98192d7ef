/** What the diagnosis, the plan and Risks say about a pool. */
import { expect, it } from 'vitest';
import type { Fault } from '../../simulation/domain/faults.ts';
import { HOUR, MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { remedyText } from '../../plan/risks/model/risk-text.ts';
import { warningsIn } from '../../simulation/engine/answers/diagnosis/warnings/warnings.ts';
import { describeDiagnosis } from '../../simulation/engine/answers/recovery/describe.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import { proveCauses } from '../../simulation/what-if/contributors.ts';
import { finished, recorded } from '../../simulation/what-if/testing/histories.ts';
import { contributorsIn } from '../../simulation/domain/outages/contributors.ts';
import { listedCauseIn } from '../../simulation/engine/answers/outage-list.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { randomRun } from '../../simulation/engine/testing/random-run.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import { sampleSize } from '../sample-size.ts';
import { unreportedHealthFaults } from '../sweep/checks/pools.ts';
import { accepted, inject } from '../../simulation/engine/testing/run.ts';
import { savedAtStart } from '../../plan/risks/worker/job.ts';
import { openForCases } from '../../plan/risks/worker/open.ts';
import { findRemedy } from '../../plan/risks/worker/remedy.ts';
import { surveyOf } from '../../plan/risks/worker/survey.ts';
import { poolScenario } from '../datacenters/pool-files.ts';

/** Two minutes pass after each fault. Rebuilding one drive takes an hour. */
const after = (...faults: Fault[]) => {
  const engine = createEngine(poolScenario({ servers: 4, volumes: [{ gb: 9_600 }] }));
  for (const fault of faults) {
    inject(engine, fault);
    engine.runUntil(engine.world.now + 2 * MINUTE);
  }
  return { ...describeDiagnosis(engine.world), pool: engine.world.arrays['array:1'].pool! };
};

const drive = (host: number): Fault => ({ kind: 'driveFailure', host: `host:${host}` });
const power = (host: number): Fault => ({ kind: 'nodePowerLoss', host: `host:${host}` });

it('given a repair of an hour, then the plan waits for it', () => {
  expect(after(drive(1)).plan.outlook).toMatch(/Protection will be restored within 5\d min/);
});

it('given a pool without quorum and a long repair, then the plan does not deny what it fixes', () => {
  const { plan } = after(drive(1), power(2), power(3));
  expect(plan.lost).toEqual([]);
  expect(plan.outlook).not.toContain('will remain:');
});

it('given a server that stays off, then the plan still waits for the stale data of another', () => {
  const engine = createEngine(poolScenario({ servers: 4, volumes: [{ gb: 9_600 }] }));
  inject(engine, power(3));
  engine.runUntil(engine.world.now + 20 * MINUTE);
  accepted(engine, 'shutDownHost', { host: 'host:2' });
  engine.runUntil(engine.world.now + 20 * MINUTE);
  const { outlook } = describeDiagnosis(engine.world).plan;
  expect(outlook).toContain('degraded');
  expect(outlook).not.toMatch(/stale data|last copy/);
});

it('given that all data is lost, then nothing promises that machines continue or that a server can be spared', () => {
  const { problems, pool } = after(drive(1), drive(2), drive(3));
  expect(problems[0].text).toContain('has lost its data');
  expect(problems.map(({ text }) => text).join()).not.toContain('will continue');
  expect(pool.spare).toBe(0);
});

it('given three servers, then a fourth is the remedy for a loss during maintenance', () => {
  const { testbed, variants } = openForCases(savedAtStart(poolScenario({ servers: 3 })));
  const one = surveyOf(testbed, 0, false).cases.find(({ kind }) => kind === 'maintenance')!;
  const remedy = findRemedy([{ one, excused: [] }], testbed.play(one).reasons, testbed, variants);
  expect(remedyText(remedy)).toMatch(/^Tested: with one more node/);
});

const waitFor = (engine: Engine, ms: number) => engine.runUntil(engine.world.now + ms);

const seeds = (name: string, count: number) => Array.from({ length: count }, (_, i) => `${name}-${i}`);

it('given a server without power and a failed drive in another, then the last copy is reported, and no fault is left', () => {
  const { warnings, plan } = after(power(4), drive(2));
  expect(warnings.map(({ text }) => text)).toEqual([
    'NODE4 has no power.',
    'Volume1 is degraded: copies on NODE4 are missing.',
    'Pool1 is repairing the data of NODE2.',
    'Volume1 is down to the last copy of some data: one more failure can stop all I/O.',
    'NODE2 has 1 drive out of use.',
  ]);
  expect(plan.stages.map(({ text }) => text)).toEqual([
    'Restore power to NODE4',
    'Replace the failed drive of NODE2',
  ]);
  expect(plan.outlook).not.toContain('does not repair');
});

it('given random histories, then the warnings are the health faults, and no fault of the pool is left', () => {
  const seen = new Set<string>();
  for (const seed of seeds('health', sampleSize(12, 200))) {
    let last: Engine | undefined;
    const hear = (engine: Engine) => {
      expect([seed, engine.world.now, ...unreportedHealthFaults((last = engine))]).toEqual([
        seed,
        engine.world.now,
      ]);
      for (const it of warningsIn(engine.world)) seen.add(it.kind === 'pool' ? it.why : it.kind);
    };
    randomRun(seed, { size: 'pool', hear });
    const { plan } = describeDiagnosis(last!.world);
    const healed = plan.stages.flatMap(({ steps }) => steps.map(({ args }) => 'fault' in args && args.fault));
    const waiting = Object.values(last!.world.faults).filter(
      ({ id }) => plan.outlook.includes('does not repair') && !healed.includes(id),
    );
    expect([seed, ...waiting.filter(({ fault }) => /drive/i.test(fault.kind))]).toEqual([seed]);
  }
  expect([...seen]).toEqual(
    expect.arrayContaining(['lastCopy', 'degraded', 'rebuilding', 'detached', 'drivesOut', 'poolFull']),
  );
});

it.each([
  ['keeps its volume', [1], 'NODE1 was evicted: the pool lacks its drives until it is a node again.'],
  ['takes the volume along', [1, 2], 'NODE1 and NODE2 were evicted'],
])(
  'given an eviction during a restart that %s, then the plan clears the server and adds it',
  (_, servers, says) => {
    const engine = createEngine(
      poolScenario({ servers: 5, volumes: [{ gb: 100, resiliency: 'twoWayMirror' }] }),
    );
    for (const n of servers) {
      const fault = inject(engine, power(n));
      waitFor(engine, MINUTE);
      accepted(engine, 'evictNode', { host: `host:${n}` });
      accepted(engine, 'healFault', { fault });
      waitFor(engine, 10 * MINUTE);
    }
    const { problems, warnings, plan, orders } = describeDiagnosis(engine.world);
    expect([...problems, ...warnings].map(({ text }) => text).join()).toContain(says);
    expect(plan.stages.map(({ text }) => text).filter((text) => text.includes('NODE1'))).toEqual([
      'Clear the cluster configuration of NODE1',
      'Add NODE1 to CLUSTER1',
    ]);
    for (const order of orders) {
      engine.runUntil(order.at);
      expect(runTimedAction(engine, order).ok).toBe(true);
    }
    waitFor(engine, HOUR);
    expect([warningsIn(engine.world), Object.values(engine.world.vms).every(isServing)]).toEqual([[], true]);
  },
);

/** Each takes the copy of one server. */
const LOSSES: ((engine: Engine, n: number) => unknown)[] = [
  (engine, n) => inject(engine, drive(n)),
  (engine, n) => inject(engine, power(n)),
  (engine, n) => inject(engine, { kind: 'drivePulled', host: `host:${n}` }),
  (engine, n) => accepted(engine, 'shutDownHost', { host: `host:${n}` }),
];

it.each(seeds('causes', sampleSize(10, 60)))(
  'given seed %s, when three servers lose their copies, then the outage names these, and not one that was repaired',
  (seed) => {
    const dice = diceOf(seed);
    const scenario = poolScenario({ servers: 7, volumes: [{ gb: 9_600 }] });
    const { history, engine } = recorded(scenario, 2 * HOUR + 15 * MINUTE, (recorder) => {
      inject(recorder, drive(4));
      waitFor(recorder, 2 * HOUR);
      for (const n of [1, 2, 3]) {
        dice.pick(LOSSES)(recorder, n);
        waitFor(recorder, 5 * MINUTE);
      }
    });
    const outage = { ...engine.world.vms['vm:7'].outage!, vm: 'vm:7' } as const;
    const others = contributorsIn(finished(proveCauses(history, { vms: ['vm:7'], starts: [outage.from] })));
    const causes = [...others.map(({ cause }) => cause), listedCauseIn(engine.world)(outage)];
    expect(causes.join().match(/NODE\d/g)).toEqual(['NODE1', 'NODE2', 'NODE3']);
  },
);

it('given 2025 and a volume that has failed, then it is back when the diagnosis says, and the plan is quicker', () => {
  const engine = createEngine(poolScenario({ servers: 2, cluster: { os: '2025' } }));
  const faults = [1, 2].map((n) => inject(engine, { kind: 'drivePulled', host: `host:${n}` }));
  waitFor(engine, 3 * MINUTE);
  const before = describeDiagnosis(engine.world);
  expect(before.problems[0].text).toContain(
    'Then bring the failed volume online: the cluster does not try again until',
  );
  expect(before.plan.stages.map(({ text }) => text)).toContain('Bring the shared volume Volume1 online');
  expect(before.plan.backAt).toBeLessThan(4 * MINUTE);
  for (const fault of faults) accepted(engine, 'healFault', { fault });
  waitFor(engine, MINUTE);
  const { problems, warnings, diagnosis } = describeDiagnosis(engine.world);
  expect(problems[0].text).toContain('Bring Volume1 online. Otherwise the cluster tries again at');
  expect(warnings[0].text).toMatch(/The cluster tries the volume again in 12.min/);
  // It failed a minute after the drives were pulled.
  const retryAt = diagnosis.machines[0].retryAt!;
  expect(Math.floor(retryAt / MINUTE)).toBe(16);
  const serving = [retryAt - 1, retryAt + 10_000].map((at) => {
    engine.runUntil(at);
    return Object.values(engine.world.vms).map(isServing);
  });
  expect(serving).toEqual([
    [false, false],
    [true, true],
  ]);
});

it.each(seeds('cut', 24))(
  'given a last copy and a cut (%s), then the warning predicts whether I/O stops',
  (seed) => {
    const dice = diceOf(seed);
    const hosts = [1, 2, 3, 4, 5, 6].slice(0, dice.pick([4, 5, 6]));
    const engine = createEngine(poolScenario({ servers: hosts.length, volumes: [{ gb: 9_600 }] }));
    const off = dice.pick(hosts);
    const rest = hosts.filter((it) => it !== off);
    for (const fault of [power(off), drive(dice.pick(rest))]) {
      inject(engine, fault);
      waitFor(engine, dice.pick([1, 2, 6]) * MINUTE);
    }
    inject(engine, { kind: 'partition', host: `host:${dice.pick(rest)}` });
    waitFor(engine, dice.pick([1, 4, 8]) * SECOND);
    const pools = () => warningsIn(engine.world).filter((it) => it.kind === 'pool');
    const { isCutOff = false } = pools().find(({ why }) => why === 'lastCopy')!;
    waitFor(engine, MINUTE);
    expect(pools().some(({ why }) => why === 'detached' || why === 'noQuorum')).toBe(isCutOff);
  },
);
