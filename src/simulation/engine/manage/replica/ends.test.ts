/** What a copy lacks, that the last one is kept, and the way home. */
import { describe, expect, it } from 'vitest';
import type { LunId, VmId } from '../../../domain/ids.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import { HOUR, MINUTE, SECOND } from '../../../domain/units.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { answer } from '../../answers/queries.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { isServed } from '../../hardware/lun-access.ts';
import { diceOf } from '../../testing/dice.ts';
import { runRecoveryPlans } from '../../testing/run-recovery-plans.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { likelyAtReplicas } from '../../testing/random-replica-steps.ts';
import { replicaActions, withReplicas } from '../../testing/random-replicas.ts';
import { RANDOM_ACTION_NAMES, ACTION_GENERATORS } from '../../testing/random-actions.ts';
import { accepted } from '../../testing/run.ts';
import { pointsNow } from '../copy-loss.ts';
import { replicatedIn } from './record.ts';

const vm = 'vm:1';
const sample = () => createEngine(productDatacenter('replica'));
const wait = (engine: Engine, ms: number) => engine.runUntil(engine.world.now + ms);
const loseSite = (engine: Engine) => {
  accepted(engine, 'injectFault', { fault: { kind: 'siteLoss', site: 'site:1' } });
  wait(engine, 3 * MINUTE);
};

it('given a disk that was added later, then the warning, the plan and the event name it, and the health stays Normal', () => {
  const engine = sample();
  accepted(engine, 'addDisk', {
    vm,
    disk: 'Data',
    type: 'dynamic',
    sizeMB: 1_024,
    lun: 'lun:1',
    place: null,
    parent: null,
  } as never);
  wait(engine, 12 * MINUTE);
  expect(engine.world.vms[vm].replica!.health).toBe('Normal');
  expect(JSON.stringify(answer(engine, 'diagnosis', {}).warnings)).toContain('the whole disk Data of SQL01');
  loseSite(engine);
  expect(answer(engine, 'recoveryPlan', {}).replicaFailover!.text).toContain('the whole disk Data of SQL01');
  accepted(engine, 'failOverVm', { vm, point: 0, start: true });
  expect(JSON.stringify(engine.world.history)).toContain(
    'the whole disk Data of SQL01, and 2 min of other work',
  );
  accepted(engine, 'healEverything', {});
  wait(engine, 20 * MINUTE);
  expect(answer(engine, 'replica', { vm })).toMatchObject({
    summary: expect.stringContaining('A failback brings back Data of SQL01') as unknown,
  });
  expect(JSON.stringify(answer(engine, 'diagnosis', {}).warnings)).toContain(
    'left the whole disk Data of SQL01 behind',
  );
  runRecoveryPlans(engine);
  expect(engine.world.vms[vm].disks).toHaveLength(2);
});

it('given a disconnected replica, when its site is lost, then the plan offers to fail over and connect it', () => {
  const engine = sample();
  accepted(engine, 'configureVmReplication', { vm, connected: false });
  loseSite(engine);
  const { back, connect } = answer(engine, 'recoveryPlan', {}).replicaFailover!;
  expect([back.length, connect]).toEqual([5, [vm]]);
});

it('given a guest that writes, then its replica never promises no loss', () => {
  const engine = sample();
  for (let at = 0; at < 11 * MINUTE; at += SECOND) {
    engine.runUntil(at);
    expect(pointsNow(engine.world, replicatedIn(engine.world, vm))[0].workLostMs).toBeGreaterThan(0);
  }
});

it('given an unplanned failover, when the plans are followed, then all are home with a healthy replica', () => {
  const engine = sample();
  const all = () => Object.values(engine.world.vms);
  wait(engine, 12 * MINUTE);
  loseSite(engine);
  for (const { id } of all()) accepted(engine, 'failOverVm', { vm: id, point: 0, start: true });
  wait(engine, HOUR);
  expect([...new Set(runRecoveryPlans(engine))].slice(-4)).toEqual([
    'turnOffReplica',
    'markAsReplica',
    'reverseVmReplication',
    'plannedFailover',
  ]);
  expect(
    all().map((it) => [engine.world.hosts[it.lastHost].site, it.replica!.health, isServing(it)]),
  ).toEqual(all().map(() => ['site:1', 'Normal', true]));
});

/** Those with a complete copy on storage that works. */
const survivors = ({ world }: Engine): VmId[] => {
  const works = (luns: readonly LunId[]) => luns.every((lun) => isServed(world, world.luns[lun]));
  return Object.values(world.vms).flatMap(({ id, luns, replica, testOf }) => {
    const hasOther =
      replica && (replica.former ? replica.stage !== 'marked' : replica.log.lastCopyAt !== null);
    return !testOf && (works(luns) || (hasOther && works(replica.machine.luns))) ? id : [];
  });
};

it('given random disasters, then no action deletes the last copy of a virtual machine, unless deleting it is the action', () => {
  let [executed, refused] = [0, 0];
  for (let seed = 0; seed < sampleSize(15, 600); seed += 1) {
    const dice = diceOf(`last-copy/${seed}`);
    const engine = createEngine(withReplicas(`${seed}`, dice));
    for (let step = 0; step < 60; step += 1) {
      const names = dice.roll() < 0.8 ? replicaActions(engine.world) : RANDOM_ACTION_NAMES;
      const order =
        step % 20 === 5
          ? ({
              name: 'injectFault',
              args: { fault: { kind: 'siteLoss', site: dice.pick(['site:1', 'site:2']) } },
            } as const)
          : (likelyAtReplicas(engine, dice) ?? ACTION_GENERATORS[dice.pick(names)](engine, dice));
      if (step % 20 === 0) engine.order('healEverything', {});
      if (!order) continue;
      const before = survivors(engine).filter((id) => engine.world.vms[id].replica);
      const result = engine.order(order.name, order.args as never);
      if (result.ok) executed += 1;
      else if (result.because === 'last-copy') refused += 1;
      const gone = ['injectFault', 'removeVm'].includes(order.name)
        ? []
        : before.filter((id) => !survivors(engine).includes(id));
      expect({ seed, order, gone }).toEqual({ seed, order, gone: [] });
      wait(engine, dice.below(5 * MINUTE));
    }
  }
  expect(executed).toBeGreaterThanOrEqual(170);
  expect(refused).toBeGreaterThan(0);
}, 600_000);

it('given a site that was off for eight hours, then those hours are no lost work', () => {
  const engine = sample();
  wait(engine, 7 * MINUTE);
  loseSite(engine);
  wait(engine, 8 * HOUR);
  accepted(engine, 'healEverything', {});
  wait(engine, 10 * MINUTE);
  const [{ at, workLostMs }] = pointsNow(engine.world, replicatedIn(engine.world, vm));
  expect(at).toBe(5 * MINUTE);
  expect(workLostMs).toBeGreaterThan(2 * MINUTE);
  expect(workLostMs).toBeLessThan(12 * MINUTE);
});

it('given five hours at the replica and no primary, then canceling says both', () => {
  const engine = sample();
  loseSite(engine);
  accepted(engine, 'failOverVm', { vm, point: 0, start: true });
  wait(engine, 5 * HOUR);
  expect(answer(engine, 'replica', { vm })).toMatchObject({
    stakes: {
      cancelFailover:
        'SQL01 would be down, because its former primary cannot start. SQL01 would lose 5 h of work.',
    },
  });
});

describe('when the second site is lost before the reversal', () => {
  const loseSecond = (engine: Engine) => {
    accepted(engine, 'injectFault', { fault: { kind: 'siteLoss', site: 'site:2' } });
    wait(engine, 3 * MINUTE);
  };

  it.each([true, false])(
    'given a former primary (running: %s), then the plan offers it, and the lost copy keeps its work',
    (runs) => {
      const engine = sample();
      loseSite(engine);
      accepted(engine, 'failOverVm', { vm, point: 0, start: true });
      accepted(engine, 'healEverything', {});
      wait(engine, HOUR);
      if (!runs) accepted(engine, 'turnOffReplica', { vm });
      loseSecond(engine);
      expect(engine.order('cancelFailover', { vm }).ok).toBe(false);
      const way = answer(engine, 'recoveryPlan', {}).replicaFailover!;
      expect(way).toMatchObject({ back: [vm], former: [vm], workLostMs: HOUR });
      accepted(engine, 'failOverVm', { vm, point: 0, start: true });
      engine.runUntil(way.backAt + MINUTE);
      expect(isServing(engine.world.vms[vm])).toBe(true);
      expect(runRecoveryPlans(engine)).toContain('turnOffReplica');
      expect(JSON.stringify(answer(engine, 'replica', { vm }))).toMatch(/"deleteOtherCopy":"Only [^"]* 1 h/);
    },
  );

  it('given a test failover, then it cannot be stopped', () => {
    const engine = sample();
    accepted(engine, 'startTestFailover', { vm, point: 0 });
    loseSecond(engine);
    expect(engine.order('stopTestFailover', { vm })).toMatchObject({ because: 'replica-not-reached' });
  });
});

it.each(['two-sites', 'four-in-two-sites'])(
  'given %s after a site failover, then the plans lead home, and only once',
  (name) => {
    const engine = createEngine(productDatacenter(name));
    for (let round = 0; round < 2; round += 1) {
      loseSite(engine);
      engine.order('failOverSite', { site: 'site:1', to: null, forced: true, updateDns: true });
      wait(engine, HOUR);
      expect(runRecoveryPlans(engine).filter((step) => step === 'failOverSite')).toHaveLength(1);
      for (const it of Object.values(engine.world.vms))
        expect([engine.world.hosts[it.lastHost].site, isServing(it)]).toEqual(['site:1', true]);
    }
  },
);
