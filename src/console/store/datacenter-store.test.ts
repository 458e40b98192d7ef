import { describe, expect, it } from 'vitest';
import type { SimEvent } from '../../simulation/domain/events.ts';
import { KINDS } from '../../simulation/domain/records.ts';
import { createEngine, allEntities, type Engine } from '../../simulation/engine/engine.ts';
import { allEvents } from '../../simulation/engine/kernel/history.ts';
import { datacenter } from '../../simulation/engine/testing/datacenters.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { randomRun } from '../../simulation/engine/testing/random-run.ts';
import { randomScenario } from '../../simulation/engine/testing/random-scenario.ts';
import type { DatacenterInfo, Frame } from '../../simulation/protocol/frames.ts';
import type { DatacenterStore } from './datacenter-store.ts';
import { MAX_MIRRORED_EVENTS } from '../../simulation/protocol/frames.ts';
import { applyFrame, applyStatus, createDatacenterStore } from './datacenter-store.ts';
import { recordsOfKind, nameLookupOf } from './hooks.tsx';
import { frame } from './testing/frame.ts';

const info = (run: number): DatacenterInfo => ({
  name: 'Lab',
  description: '',
  startsAt: '2008-11-03T08:00:00',
  seed: 's',
  timing: { profile: 'calibrated', jitter: true },
  run,
});

/** As it comes over the wire: equal, but nothing of it the same object. */
const wire = <T>(data: T): T => structuredClone(data);

const full = (seq: number, engine: Engine, run = 1): Frame =>
  wire(frame(seq, { full: true, changed: allEntities(engine.world), datacenter: info(run) }));

const smallEngine = () => createEngine(datacenter({ nodes: 2, vmsPerNode: 2 }));

/** A store that holds a small datacenter, frame 1. */
const filled = () => {
  const store = createDatacenterStore();
  const engine = smallEngine();
  engine.takeChanges();
  applyFrame(store, full(1, engine));
  return { store, engine };
};

const contents = (store: DatacenterStore) =>
  Object.fromEntries(
    KINDS.map((kind) => [kind, new Map<string, unknown>(store.getState().tables[kind])] as const),
  );

const event = (id: number): SimEvent => ({ ...allEvents(smallEngine().world.history)[0]!, id });

describe('a frame', () => {
  it('given an empty store, when a delta comes first, then it is a gap and nothing is taken over', () => {
    const store = createDatacenterStore();
    const before = store.getState();
    const { vms } = allEntities(smallEngine().world);
    expect(applyFrame(store, frame(7, { changed: { vms } }))).toBe('gap');
    expect(store.getState()).toBe(before);
    expect(before.tables.vms.size).toBe(0);
  });

  it('given frame 1, when frame 3 comes, then it is a gap; frame 2 fits, and so does any full one', () => {
    const { store, engine } = filled();
    expect(applyFrame(store, frame(3))).toBe('gap');
    expect(applyFrame(store, frame(2))).toBe('applied');
    expect(applyFrame(store, frame(2))).toBe('gap');
    expect(applyFrame(store, full(90, engine))).toBe('applied');
    expect(applyFrame(store, frame(91))).toBe('applied');
    expect(store.getState()).toMatchObject({ seq: 91, at: 9_100, frames: 4 });
  });

  it('given a random run, when every frame is applied, then the tables equal the engine at each of them', () => {
    for (const seed of ['oak', 'pine', 'elm']) {
      const dice = diceOf(`${seed}/frames`);
      const engine = createEngine(randomScenario(seed), { seed });
      const store = createDatacenterStore();
      engine.takeChanges();
      let seq = 1;
      applyFrame(store, full(seq, engine));
      for (const { at, name, args } of randomRun(seed).journal) {
        engine.runUntil(at);
        engine.order(name, args as never);
        if (dice.roll() < 0.3) continue;
        seq += 1;
        expect(applyFrame(store, wire(frame(seq, engine.takeChanges())))).toBe('applied');
        const now = allEntities(engine.world);
        for (const kind of KINDS) {
          const { tables } = store.getState();
          const expected = new Map(
            (now[kind] ?? []).map((entity) => [entity.id as string, entity as object]),
          );
          expect(new Map<string, object>(tables[kind])).toEqual(expected);
        }
      }
      expect(seq).toBeGreaterThan(5);
    }
  });

  it('given what was received when, then the store says so, with view, clock and playback state', () => {
    const { store } = filled();
    applyFrame(store, frame(2, { at: 5_000, transport: { mode: 'paused', speed: 20, reached: 0 } }), 777);
    expect(store.getState()).toMatchObject({
      branch: 'current',
      past: null,
      at: 5_000,
      receivedAt: 777,
      transport: { mode: 'paused', speed: 20, reached: 0 },
      datacenter: { name: 'Lab', run: 1 },
    });
  });
});

describe('identity', () => {
  it('given one VM that changed, when the frame is applied, then only it and its table are others', () => {
    const { store } = filled();
    const before = store.getState();
    const tables = contents(store);
    const [vm, other] = before.tables.vms.values();
    const [vms, hosts] = [recordsOfKind(store, 'vms'), recordsOfKind(store, 'hosts')];
    applyFrame(store, frame(2, { changed: { vms: [{ ...vm!, ramMB: 4_096 }] } }));
    const after = store.getState();
    expect(after.tables.vms.get(vm!.id)).toMatchObject({ ramMB: 4_096 });
    expect(after.tables.vms.get(other!.id)).toBe(other);
    expect(after.versions).toEqual({ ...before.versions, vms: before.versions.vms + 1 });
    expect(recordsOfKind(store, 'vms')).not.toBe(vms);
    expect(recordsOfKind(store, 'vms').map(({ id }) => id)).toEqual(vms.map(({ id }) => id));
    expect(recordsOfKind(store, 'hosts')).toBe(hosts);
    for (const [id, host] of tables.hosts!) expect(after.tables.hosts.get(id as never)).toBe(host);
  });

  it('given a full frame that says the same, when it is applied, then everything keeps its identity', () => {
    const { store, engine } = filled();
    const before = store.getState();
    const tables = contents(store);
    const vms = recordsOfKind(store, 'vms');
    expect(applyFrame(store, full(2, engine))).toBe('applied');
    expect(store.getState().versions).toEqual(before.versions);
    expect(recordsOfKind(store, 'vms')).toBe(vms);
    for (const kind of KINDS)
      for (const [id, entity] of tables[kind]!)
        expect(new Map<string, unknown>(store.getState().tables[kind]).get(id)).toBe(entity);
  });

  it('given a name, when something else changes, then the function of names stays; when it changes, it is another', () => {
    const { store } = filled();
    const [vm] = store.getState().tables.vms.values();
    const nameOf = nameLookupOf(store);
    expect(nameOf(vm!.id)).toBe(vm!.name);
    applyFrame(store, frame(2, { changed: { vms: [{ ...vm!, ramMB: 4_096 }] } }));
    expect(nameLookupOf(store)).toBe(nameOf);
    applyFrame(store, frame(3, { changed: { vms: [{ ...vm!, name: 'RENAMED' }] } }));
    expect(nameLookupOf(store)).not.toBe(nameOf);
    expect(nameLookupOf(store)(vm!.id)).toBe('RENAMED');
    expect(nameLookupOf(store)('vm:999')).toBe('vm:999');
  });
});

describe('removal', () => {
  it('given a VM that is gone, when the frame names it, then it leaves its table and no other', () => {
    const { store } = filled();
    const [vm] = store.getState().tables.vms.values();
    const { versions } = store.getState();
    const count = recordsOfKind(store, 'vms').length;
    applyFrame(store, frame(2, { removed: { vms: [vm!.id] } }));
    expect(store.getState().tables.vms.has(vm!.id)).toBe(false);
    expect(recordsOfKind(store, 'vms')).toHaveLength(count - 1);
    expect(store.getState().versions).toEqual({ ...versions, vms: versions.vms + 1 });
  });

  it('given one that was never there, when a frame removes it, then no version grows', () => {
    const { store } = filled();
    const { versions } = store.getState();
    applyFrame(store, frame(2, { removed: { vms: ['vm:999'] } }));
    expect(store.getState().versions).toEqual(versions);
  });

  it('given a full frame without it, when it is applied, then it is gone too', () => {
    const { store, engine } = filled();
    const [vm] = store.getState().tables.vms.values();
    const whole = full(9, engine);
    whole.changed.vms = whole.changed.vms?.filter(({ id }) => id !== vm!.id);
    applyFrame(store, whole);
    expect(store.getState().tables.vms.has(vm!.id)).toBe(false);
  });

  it('given another run, when its full frame comes, then nothing of the old one is kept, though ids are the same', () => {
    const { store } = filled();
    applyFrame(store, frame(2, { events: [event(1), event(2)] }));
    const before = contents(store);
    applyFrame(store, full(3, smallEngine(), 2));
    expect(store.getState()).toMatchObject({ events: [], datacenter: { run: 2 } });
    for (const [id, vm] of before.vms!) {
      const after = store.getState().tables.vms.get(id as never);
      expect(after).toEqual(vm);
      expect(after).not.toBe(vm);
    }
  });
});

describe('events', () => {
  const ids = (store: DatacenterStore) => store.getState().events.map(({ id }) => id);

  it('given new events, when frames come, then they are listed newest last, each once', () => {
    const { store } = filled();
    applyFrame(store, frame(2, { events: [event(1), event(2)] }));
    const before = store.getState().events;
    applyFrame(store, frame(3));
    expect(store.getState().events).toBe(before);
    applyFrame(store, frame(4, { events: [event(2), event(3)] }));
    expect(ids(store)).toEqual([1, 2, 3]);
  });

  it('given more than are kept, when they come, then the oldest are dropped', () => {
    const { store } = filled();
    const many = Array.from({ length: MAX_MIRRORED_EVENTS + 5 }, (_, i) => i + 1);
    const one = event(1);
    applyFrame(store, frame(2, { events: many.map((id) => ({ ...one, id })) }));
    expect(ids(store)).toEqual(many.slice(5));
  });

  it('given a full frame, when it comes, then its events replace what was held', () => {
    const { store, engine } = filled();
    applyFrame(store, frame(2, { events: [event(8), event(9)] }));
    applyFrame(store, { ...full(3, engine), events: [event(5)] });
    expect(ids(store)).toEqual([5]);
  });
});

describe('status', () => {
  it('given what the link says, when it is applied, then only the status is different', () => {
    const { store } = filled();
    const before = store.getState();
    applyStatus(store, { kind: 'read-only', reason: 'Another tab' });
    expect(store.getState()).toEqual({ ...before, status: { kind: 'read-only', reason: 'Another tab' } });
  });
});
