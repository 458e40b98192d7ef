/** The datacenter's list of outages: what is in it, for how long, and what it says of each. */
import { describe, expect, it } from 'vitest';
import type { HostId, VmId } from '../../domain/ids.ts';
import { HOUR, MINUTE } from '../../domain/units.ts';
import { createEngine, reopenEngine, type Engine } from '../engine.ts';
import { eventOf, trimHistory, noteEvent } from './history.ts';
import { listOutage, OUTAGES_LISTED } from './outages.ts';
import { answer } from '../answers/queries.ts';
import { storedForm } from '../stored/form.ts';
import { datacenter } from '../testing/datacenters.ts';
import { accepted, hostNamed, inject, kill, vmNamed } from '../testing/run.ts';

const scenario = datacenter({ nodes: 4, vmsPerNode: 1 });
const begun = () => {
  const engine = createEngine(scenario);
  return { engine, vm: vmNamed(engine, 'VM02') };
};
const outages = (engine: Engine, vm?: VmId) => answer(engine, 'outages', { vm }).outages;

/** Quick-migrated three minutes after its host had lost power. */
const failedThenMoved = () => {
  const { engine, vm } = begun();
  kill(engine, 'NODE2');
  engine.runUntil(5 * MINUTE);
  const to = ['NODE1', 'NODE3', 'NODE4']
    .map((name) => hostNamed(engine, name))
    .find((host) => host !== engine.world.vms[vm].lastHost) as HostId;
  accepted(engine, 'quickMigrate', { vm, to });
  engine.runUntil(10 * MINUTE);
  return { engine, vm };
};

/** So much happens that all that nothing points at is forgotten. */
const muchLater = ({ world }: Engine): void => {
  for (let i = 0; i < 40_000; i += 1) {
    noteEvent(world.history, { id: world.nextFact, at: world.now, cause: 0, kind: 'guestBooted', ids: {} });
    world.nextFact += 1;
  }
  trimHistory(world);
};

describe('the list of outages', () => {
  it('given a failure and a migration after it, then both are there, the newest first, each with its cause', () => {
    const { engine, vm } = failedThenMoved();
    expect(outages(engine, vm)).toMatchObject([
      {
        vm,
        name: 'VM02',
        planned: true,
        memory: 'kept',
        cause: expect.stringMatching(/^The quick migration of VM02/),
      },
      { vm, name: 'VM02', planned: false, memory: 'lost', cause: expect.stringMatching(/^NODE2 lost power/) },
    ]);
    for (const { from, to, ms } of outages(engine, vm)) expect(ms).toBe(to! - from);
  });

  it('given one that lasts, then it has no end, and its downtime grows', () => {
    const { engine, vm } = begun();
    kill(engine, 'NODE2');
    engine.runUntil(10_000);
    expect(outages(engine)).toMatchObject([{ vm, from: 0, to: null, ms: 10_000, memory: 'lost' }]);
    engine.runUntil(20_000);
    expect(outages(engine)[0]!.ms).toBe(20_000);
  });

  it('given a guest that is shut down and started again, then its memory was not lost but written first', () => {
    const { engine, vm } = begun();
    accepted(engine, 'shutDownVm', { vm });
    engine.runUntil(5 * MINUTE);
    expect(outages(engine, vm)[0]!.memory).toBe('shutDown');
    accepted(engine, 'startVm', { vm });
    engine.runUntil(10 * MINUTE);
    expect(outages(engine, vm)).toMatchObject([{ memory: 'shutDown', planned: true }]);
  });

  it.each([
    ['turnOffVm', 'lost'],
    ['resetVm', 'lost'],
    ['pauseVm', 'kept'],
    ['saveVm', 'kept'],
  ] as const)('given %s, then the memory of the guest is %s', (name, memory) => {
    const { engine, vm } = begun();
    accepted(engine, name, { vm });
    engine.runUntil(30_000);
    expect(outages(engine, vm)[0]!.memory).toBe(memory);
  });

  it('given a fault that is healed at the same instant, then there was no outage', () => {
    const { engine } = begun();
    const fault = inject(engine, { kind: 'virtualNetworkMissing', host: hostNamed(engine, 'NODE2') });
    accepted(engine, 'healFault', { fault });
    engine.runUntil(1_000);
    expect(outages(engine)).toEqual([]);
  });

  it('given an instant, then only those are asked for that lasted until then', () => {
    const { engine, vm } = failedThenMoved();
    const [moved] = outages(engine, vm);
    expect(answer(engine, 'outages', { since: moved!.to! }).outages).toEqual([moved]);
  });

  it('given that the events that led to it are forgotten, then its cause is still reported, and why names it', () => {
    const { engine, vm } = failedThenMoved();
    for (let i = 0; i < 6; i += 1) {
      accepted(engine, 'pauseVm', { vm });
      engine.runUntil(engine.world.now + 1_000);
      accepted(engine, 'resumeVm', { vm });
      engine.runUntil(engine.world.now + 1_000);
    }
    const before = outages(engine, vm);
    muchLater(engine);
    expect(outages(engine, vm)).toEqual(before);
    const failure = before.at(-1)!;
    expect(eventOf(engine.world.history, engine.world.outages.past[0]!.because)).toBeNull();
    const why = answer(engine, 'why', { vm, from: failure.from })!;
    expect(why).toMatchObject({ outage: { from: failure.from, to: failure.to }, truncated: true });
    expect(why.causes.map(({ kind }) => kind)).toEqual(['faultInjected', 'hostPowerLost']);
  });

  it('given more than are listed, then the oldest go and still count', () => {
    const { engine, vm } = begun();
    const { world } = engine;
    const many = OUTAGES_LISTED + 700;
    for (let i = 1; i <= many; i += 1) {
      const outage = { from: i * 10, to: null, planned: i % 2 === 0, because: 0, endedBy: 0 };
      listOutage(world, vm, outage, i * 10 + 4);
    }
    const { outages: listed, downtime } = answer(engine, 'outages', {});
    expect(listed.length).toBeGreaterThanOrEqual(OUTAGES_LISTED);
    expect(listed.length).toBeLessThan(many);
    const sums = { outages: many, ms: 4 * many, planned: many / 2, plannedMs: 2 * many };
    expect(downtime).toEqual(sums);
    expect(answer(engine, 'outages', { vm }).downtime).toEqual(sums);
    expect(answer(engine, 'outages', { vm: vmNamed(engine, 'VM01') }).downtime.outages).toBe(0);
  });
});

describe('why an earlier outage was', () => {
  it('given a migration since, then the failure before it is explained by the instant at which it began', () => {
    const { engine, vm } = failedThenMoved();
    expect(answer(engine, 'why', { vm })!.outage!.planned).toBe(true);
    const why = answer(engine, 'why', { vm, from: 0 })!;
    expect(why.outage).toMatchObject({ from: 0, planned: false });
    expect(why.causes.map(({ kind }) => kind)).toContain('hostPowerLost');
    expect(why.recovery.at(-1)!.kind).toBe('applicationReady');
  });

  it('given an instant at which none began, then there is no answer', () => {
    const { engine, vm } = failedThenMoved();
    expect(answer(engine, 'why', { vm, from: 1 })).toBeNull();
  });
});

describe('outages of a datacenter that version 12 stored', () => {
  it('given what its machines remembered, when it is opened, then the list begins with that', () => {
    const { engine, vm } = failedThenMoved();
    accepted(engine, 'shutDownVm', { vm: vmNamed(engine, 'VM01') });
    engine.runUntil(HOUR);
    const expected = outages(engine);
    const stored = JSON.parse(JSON.stringify({ ...storedForm(engine.world), version: 12 }));
    delete stored.outages;
    for (const { outage, pastOutages } of stored.records.vms)
      for (const one of [outage, ...pastOutages]) if (one) delete one.memory;
    expect(outages(reopenEngine(stored, scenario))).toEqual(expected);
    expect(expected.filter((one) => one.vm === vm)).toHaveLength(2);
  });
});
