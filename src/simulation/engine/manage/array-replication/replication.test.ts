/** The backlog and the work lost, against figures of the design and against a calculation second by second. */
import { describe, expect, it } from 'vitest';
import { CURVES } from '../../../domain/load/curves.ts';
import { PROFILES } from '../../../domain/load/profiles.ts';
import type { ReplicationKind, ReplicationReport } from '../../../domain/array-replication/replication.ts';
import type { Scenario } from '../../../domain/scenario.ts';
import { DAY, HOUR, MINUTE, SECOND } from '../../../domain/units.ts';
import { PRODUCT_DATACENTERS } from '../../../../testing/datacenters/product-datacenters.ts';
import { referenceAt } from '../../../../testing/datacenters/reference.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { reopenEngine, type Engine } from '../../engine.ts';
import { createKernel } from '../../kernel/kernel.ts';
import { lazyEngineParts } from '../../wiring/lazy-rules.ts';
import { contentionIn } from '../../load/contention.ts';
import { answer } from '../../answers/queries.ts';
import { storedForm } from '../../stored/form.ts';
import { diceOf } from '../../testing/dice.ts';
import { accepted, eventsOf, inject, vmNamed } from '../../testing/run.ts';
import { withCopy } from '../../testing/with-copy.ts';
import { wiring } from '../../wiring/wiring.ts';
import { copyStateOf } from './copy.ts';
import { makeWritable } from './take-over.ts';

const [REFERENCE] = PRODUCT_DATACENTERS;

/** The reference datacenter from the midnight before a Tuesday, with a copy of its array in a second site. */
const replicated = (kind: ReplicationKind, mbits: number, km = 100, day = '2008-11-04'): Engine => {
  const { sites, siteLinks, hosts, arrays } = withCopy(REFERENCE, kind, { mbits, km });
  return referenceAt(`${day}T00:00:00`, { sites, siteLinks, hosts, arrays });
};

const reportAt = (engine: Engine, at: number): ReplicationReport => {
  engine.runUntil(at);
  return answer(engine, 'replication', { array: 'array:1' }) as ReplicationReport;
};

const copyAt = (engine: Engine, at: number) => {
  engine.runUntil(at);
  return copyStateOf(engine.world, 'array:1');
};

/** MB/s of one virtual machine on a Tuesday, Wednesday or Thursday, from the tables alone. */
const writesOf = ({ app, load }: Scenario['vms'][number], second: number): number => {
  const { hours } = CURVES[load?.curve ?? PROFILES[app].curve];
  const position = second / 3_600 + 23.5;
  const [from, to] = [0, 1].map((next) => hours[(Math.floor(position) + next) % hours.length]);
  return ((load?.iops ?? PROFILES[app].iops) * (from + (to - from) * (position % 1)) * 0.3 * 8_192) / 1e6;
};

/** Counts what was written and what was sent. The copy is current to the first second that was not sent. */
class Counter {
  readonly written = [0];
  readonly stopped = new Set<string>();
  sent = 0;
  runTo(second: number, mbits: number): { backlogMB: number; currentTo: number } {
    const vms = REFERENCE.vms.filter(({ name }) => !this.stopped.has(name));
    for (let now = this.written.length - 1, rate = 0; now < second; now += 1) {
      if (rate === 0 || now % 10 === 0) rate = vms.reduce((sum, vm) => sum + writesOf(vm, now + 5), 0);
      this.written.push(this.written[now] + rate);
      this.sent = Math.min(this.written[now + 1], this.sent + mbits / 10);
    }
    const currentTo = this.written.findLastIndex((total) => total <= this.sent) * SECOND;
    return { backlogMB: this.written[second] - this.sent, currentTo };
  }
}

describe('given synchronous replication', () => {
  it.each([
    [100, 8],
    [200, 10],
  ])('over %i km, then a write takes %i ms instead of 6, and no work is lost', (km, ms) => {
    const report = reportAt(replicated('synchronous', 1_000, km), 10.5 * HOUR);
    expect(report).toMatchObject({ writeLatencyMs: ms, backlogMB: 0, workLostMs: 0, warning: null });
  });

  it('then a database feels the distance, also in the past, but not while the copy is cut off', () => {
    const [near, far] = [replicated('asynchronous', 1_000), replicated('synchronous', 100_000, 2_000)];
    const slowdown = (engine: Engine, at: number) =>
      contentionIn(engine.world, 0).at(at)(vmNamed(engine, 'VM-SQL01'));
    for (const engine of [near, far]) engine.runUntil(HOUR);
    inject(far, { kind: 'arrayDown', array: 'array:2' });
    for (const engine of [near, far]) engine.runUntil(2 * HOUR);
    // Half of its time is I/O, and three of ten I/Os take 46 ms instead of 6.
    expect(slowdown(far, HOUR / 2).factor - slowdown(near, HOUR / 2).factor).toBeCloseTo(
      (0.5 * 0.3 * 40) / 6,
      2,
    );
    expect(slowdown(far, HOUR / 2).by).toMatchObject({ waitsForCopy: true });
    expect(slowdown(far, 2 * HOUR).factor).toBe(slowdown(near, 2 * HOUR).factor);
    expect(copyStateOf(far.world, 'array:1')).toMatchObject({
      state: 'interrupted',
      currentTo: HOUR,
      workLostMs: HOUR,
    });
  });
});

describe('given asynchronous replication of the reference datacenter', () => {
  it('at 20 Mbit/s, then the backlog of a Tuesday is longest at 17:00, 6.8 GB or 57 min, and gone at midnight', () => {
    const engine = replicated('asynchronous', 20);
    const { chart, worstLossMs, warning } = reportAt(engine, 0);
    const longest = chart.reduce((a, b) => (b.backlogMB > a.backlogMB ? b : a));
    expect(Math.abs(longest.at - 17 * HOUR)).toBeLessThanOrEqual(20 * MINUTE);
    expect(longest.backlogMB / 1_000).toBeCloseTo(6.8, 1);
    expect([Math.round(worstLossMs! / MINUTE), warning]).toEqual([57, null]);
    expect(Math.round(copyAt(engine, longest.at).drainMs! / MINUTE)).toBe(57);
    expect(copyAt(engine, DAY)).toMatchObject({ state: 'current', backlogMB: 0, workLostMs: 1_000 });
  });

  it('at 45 Mbit/s, then there is never a backlog', () => {
    const { chart } = reportAt(replicated('asynchronous', 45), DAY);
    expect([chart.length, chart.filter(({ backlogMB }) => backlogMB > 0)]).toEqual([288, []]);
  });

  it('at 10 Mbit/s, then it warns, passes 200 GB in the second week, and keeps a small record', () => {
    const engine = replicated('asynchronous', 10, 100, '2008-11-03');
    expect(reportAt(engine, 0).warning).toMatch(/^The link of 10 Mbit.s never catches up/);
    expect(copyAt(engine, 4.9 * DAY).backlogMB).toBeLessThan(200_000);
    expect(copyAt(engine, 11.9 * DAY).backlogMB).toBeGreaterThan(200_000);
    expect(engine.nextAt()).toBeNull();
    accepted(engine, 'configureReplication', { array: 'array:2', linkMbits: 45 });
    expect(engine.world.arrays['array:1'].replication!.backlog.unsent.length).toBeLessThanOrEqual(144);
    expect(copyAt(engine, 15 * DAY).backlogMB).toBe(0);
  });

  it.each(Array.from({ length: sampleSize(4, 100) }, (_, i) => `backlog-${i}`))(
    'when links change, copies go off and machines stop at random (%s), then it agrees with a count of every second',
    (seed) => {
      const dice = diceOf(seed);
      const counter = new Counter();
      let engine = replicated('asynchronous', 15);
      let [mbits, isCut, second] = [15, false, 0];
      for (let step = 0; step < 12; step += 1) {
        second += 10 * dice.below(1_500);
        const expected = counter.runTo(second, isCut ? 0 : mbits);
        const copy = copyAt(engine, second * SECOND);
        expect(Math.abs(copy.backlogMB - expected.backlogMB)).toBeLessThan(25 + expected.backlogMB / 500);
        expect(Math.abs(copy.currentTo! - expected.currentTo)).toBeLessThan(2 * MINUTE);
        const [roll, { name }] = [dice.roll(), dice.pick(REFERENCE.vms)];
        if (roll < 0.3) {
          if (isCut) accepted(engine, 'healEverything', {});
          else inject(engine, { kind: 'arrayDown', array: 'array:2' });
          isCut = !isCut;
        } else if (roll < 0.6) {
          mbits = dice.pick([5, 10, 15, 20].filter((other) => other !== mbits));
          accepted(engine, 'configureReplication', { array: 'array:1', linkMbits: mbits });
        } else if (engine.order('turnOffVm', { vm: vmNamed(engine, name) }).ok) counter.stopped.add(name);
        engine = reopenEngine(structuredClone(storedForm(engine.world)), REFERENCE);
      }
    },
  );
});

it('given hourly snapshots, then the copy is current to the last one that has arrived whole', () => {
  const engine = replicated('scheduled', 100);
  // The 8,700 MB of the hour before 11:00 take about 15 min at 10 MB/s.
  expect(copyAt(engine, 10.5 * HOUR)).toMatchObject({ currentTo: 10 * HOUR, workLostMs: 30 * MINUTE });
  expect(copyAt(engine, 11 * HOUR + 10 * MINUTE).workLostMs).toBe(70 * MINUTE);
  expect(copyAt(engine, 11 * HOUR + 20 * MINUTE).workLostMs).toBe(20 * MINUTE);
});

describe('given a source that is lost at 10:30', () => {
  const takenOver = (kind: ReplicationKind) => {
    const engine = replicated(kind, 1_000);
    engine.runUntil(10.5 * HOUR);
    inject(engine, { kind: 'arrayDown', array: 'array:1' });
    engine.runUntil(11 * HOUR);
    const kernel = createKernel(engine.world, wiring, () => lazyEngineParts.rules);
    const { workLostMs, luns } = kernel.as(0, (ctx) => makeWritable(ctx, 'array:1', 0));
    kernel.settle();
    accepted(engine, 'healEverything', {});
    accepted(engine, 'resyncReplication', { array: 'array:1' });
    return { engine, workLostMs, luns };
  };

  it('when a snapshot is made writable later, then only work until the loss counts, and all data must go back', () => {
    const { engine, workLostMs, luns } = takenOver('scheduled');
    const { world } = engine;
    expect([workLostMs, world.arrays['array:2'].luns]).toEqual([30 * MINUTE, luns]);
    expect(world.arrays['array:1'].luns.map((id) => world.luns[id].witness)).toEqual([true]);
    expect(copyStateOf(world, 'array:2')).toMatchObject({ state: 'resynchronizing', currentTo: null });
    const ms = (luns.reduce((sum, id) => sum + world.luns[id].usedMB, 0) * 1.048_576 * SECOND) / 100;
    engine.runUntil(DAY);
    expect(Math.abs(eventsOf(engine, 'replicationResynchronized')[0].at - 11 * HOUR - ms)).toBeLessThan(
      MINUTE,
    );
  });

  it('when a synchronous copy is made writable, then nothing is lost, and the way back is open at once', () => {
    const { engine, workLostMs } = takenOver('synchronous');
    engine.runUntil(11 * HOUR + SECOND);
    expect([workLostMs, eventsOf(engine, 'replicationResynchronized').length]).toEqual([0, 1]);
  });
});
