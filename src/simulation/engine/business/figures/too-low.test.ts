import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../domain/scenario.ts';
import { DAY, HOUR, MINUTE } from '../../../domain/units.ts';
import { PRODUCT_DATACENTERS } from '../../../../testing/datacenters/product-datacenters.ts';
import { referenceAt, TUESDAY } from '../../../../testing/datacenters/reference.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import type { CommandName } from '../../../protocol/commands.ts';
import { answer, answerInSlices } from '../../answers/queries.ts';
import { fork, type Engine } from '../../engine.ts';
import { OUTAGES_LISTED } from '../../kernel/outages.ts';
import { diceOf } from '../../testing/dice.ts';
import { ACTION_GENERATORS } from '../../testing/random-actions.ts';
import { accepted, vmNamed } from '../../testing/run.ts';

const [REFERENCE] = PRODUCT_DATACENTERS;

/** An array that cannot keep up during the day. */
const overloaded = (more: Partial<Scenario> = {}): Engine =>
  referenceAt(TUESDAY, { arrays: REFERENCE.arrays.map((array) => ({ ...array, iops: 600 })), ...more });

/** The number of samples follows from the number of virtual machines that there ever were. */
const asIfOf = (vms: number, engine: Engine): Engine => {
  engine.world.nextId.vm = vms;
  return engine;
};

const after = (engine: Engine, ms: number): Engine => {
  engine.runUntil(engine.world.now + ms);
  return engine;
};

const restart = (engine: Engine, name: string, change = () => {}): void => {
  const vm = vmNamed(engine, name);
  accepted(engine, 'turnOffVm', { vm });
  after(engine, MINUTE);
  change();
  after(engine, MINUTE);
  accepted(engine, 'startVm', { vm });
};

const sinceStart = (engine: Engine) => answer(engine, 'cost', { from: 0 });
const servicesAreComplete = (engine: Engine) => answer(engine, 'services', {}).items[0].isComplete;

describe('a cost that may be too low', () => {
  it('given more slow hours than a large datacenter samples, then the cost and the services say so', () => {
    const [small, large] = [overloaded(), asIfOf(8_000, overloaded())].map((it) => after(it, 3 * HOUR));
    expect(sinceStart(large).total).toBeLessThan(sinceStart(small).total / 2);
    expect([sinceStart(small).isComplete, servicesAreComplete(small)]).toEqual([true, true]);
    expect([sinceStart(large).isComplete, servicesAreComplete(large)]).toEqual([false, false]);
    expect(answer(large, 'cost', {}).isComplete).toBe(false);
    const lastHour = (engine: Engine) => answer(engine, 'cost', { from: 2 * HOUR });
    expect(lastHour(large)).toEqual({ ...lastHour(small), isComplete: true });
  });

  it('given an incident a day ago in a large datacenter, then its cost is complete, and as it was then', () => {
    const engine = asIfOf(8_000, referenceAt());
    restart(engine, 'VM-SQL01');
    const then = answer(after(engine, 20 * MINUTE), 'cost', {});
    expect(then.total).toBeGreaterThan(0);
    expect(answer(after(engine, DAY), 'cost', {})).toEqual({ ...then, isComplete: true });
  });

  it('given a machine that gets other processors, then only the time before that is incomplete', () => {
    const engine = after(overloaded(), HOUR);
    const vm = vmNamed(engine, 'VM-SQL01');
    accepted(engine, 'turnOffVm', { vm });
    expect(sinceStart(after(engine, MINUTE)).isComplete).toBe(true);
    accepted(engine, 'configureVm', { vm, vcpus: 1 });
    after(engine, HOUR);
    expect(sinceStart(engine).isComplete).toBe(false);
    expect(answer(engine, 'cost', { from: 90 * MINUTE }).isComplete).toBe(true);
  });

  it.each(['VM-SQL01', 'VM-WEB02', 'VM-VDI01'])(
    'given slow services, when %s is deleted, then the cost of the time before stays as it was',
    (name) => {
      const engine = after(overloaded(), HOUR);
      const vm = vmNamed(engine, name);
      accepted(engine, 'turnOffVm', { vm });
      const before = answer(after(engine, MINUTE), 'cost', { from: 0, to: HOUR });
      expect(before.total).toBeGreaterThan(0);
      accepted(engine, 'deleteVm', { vm, keepLuns: false });
      // A copy has no remembered samples.
      const later = answer(fork(after(engine, HOUR)), 'cost', { from: 0, to: HOUR });
      expect([later.total, later.isComplete]).toEqual([expect.closeTo(before.total, 6), true]);
    },
  );

  it('given outages that were dropped from the list, then a period is incomplete until services had recovered', () => {
    const engine = referenceAt();
    restart(engine, 'VM-SQL01');
    const { outages } = after(engine, HOUR).world;
    const [{ to }] = outages.past;
    outages.dropped['vm:1'] = { outages: 1, ms: MINUTE, planned: 0, plannedMs: 0 };
    const isComplete = (from: number) => answer(engine, 'cost', { from }).isComplete;
    expect([0, to + 1, to + 10 * MINUTE].map(isComplete)).toEqual([false, false, true]);
    expect(servicesAreComplete(engine)).toBe(false);
  });

  it('given a full list of outages of servers, then the time before its first one is incomplete', () => {
    const engine = after(referenceAt(), HOUR);
    const outage = {
      of: 'server:9',
      from: MINUTE,
      to: 2 * MINUTE,
      planned: false,
      because: 0,
      endedBy: 0,
    } as const;
    engine.world.outages.others = Array.from({ length: OUTAGES_LISTED }, () => outage);
    expect([0, 30 * MINUTE].map((from) => answer(engine, 'cost', { from }).isComplete)).toEqual([
      false,
      true,
    ]);
  });
});

describe('remembered samples of slowness', () => {
  it('given a cost that is asked for again, then only the new samples are calculated', () => {
    const engine = after(overloaded(), 6 * HOUR + MINUTE);
    const slices = () => [...answerInSlices(engine, 'cost', { from: 0 })].length;
    const first = slices();
    after(engine, 5 * MINUTE);
    expect(slices()).toBeLessThan(0.3 * first);
  });

  it('given random actions between the queries, then each answer is that of a datacenter that was never asked', () => {
    const actions = Object.keys(ACTION_GENERATORS) as CommandName[];
    const ofLoad: CommandName[] = [
      'configureVm',
      'moveVm',
      'deleteVm',
      'turnOffVm',
      'startVm',
      'injectFault',
    ];
    for (let run = 0; run < sampleSize(3, 300); run += 1) {
      const [engine, dice] = [overloaded(), diceOf(`samples-${run}`)];
      for (let step = 0; step < 15; step += 1) {
        const action = ACTION_GENERATORS[dice.pick(dice.roll() < 0.5 ? ofLoad : actions)](engine, dice);
        if (action) engine.order(action.name, action.args as never);
        after(engine, dice.below(dice.pick([1, MINUTE, 10 * MINUTE])));
        const asked = { from: dice.below(2) * dice.below(engine.world.now + 1) };
        const [remembering, recomputed] = [engine, fork(engine)].map((it) => answer(it, 'cost', asked));
        expect(remembering.total, `samples-${run}, step ${step}`).toBeCloseTo(recomputed.total, 6);
        expect(remembering.isComplete).toBe(recomputed.isComplete);
      }
    }
  });
});
