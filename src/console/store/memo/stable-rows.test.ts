import { describe, expect, it, vi } from 'vitest';
import { createEngine, allEntities } from '../../../simulation/engine/engine.ts';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { applyFrame, createDatacenterStore, type DatacenterState } from '../datacenter-store.ts';
import { stableRows, stableValue } from './stable-rows.ts';
import { frame } from '../testing/frame.ts';

const filled = () => {
  const { world } = createEngine(datacenter({ nodes: 2, vmsPerNode: 2 }));
  const store = createDatacenterStore();
  applyFrame(store, frame(1, { full: true, changed: structuredClone(allEntities(world)) }));
  return { store, vm: Object.values(world.vms)[0]! };
};

const names = ({ tables }: DatacenterState) => [...tables.vms.values()].map(({ id, name }) => ({ id, name }));

describe('what is derived from the mirror', () => {
  it('given a frame in which only time passed, then rows that say nothing about time are not recomputed', () => {
    const { store } = filled();
    const make = vi.fn<typeof names>(names);
    const rows = stableRows(make);
    const before = rows(store);
    applyFrame(store, frame(2));
    expect(rows(store)).toBe(before);
    expect(make).toHaveBeenCalledTimes(1);
  });

  it('given a table that changed, then they are, and those that say the same stay the same', () => {
    const { store, vm } = filled();
    const rows = stableRows(names);
    const before = rows(store);
    applyFrame(store, frame(2, { changed: { vms: [{ ...vm, name: 'RENAMED' }] } }));
    expect(rows(store)[0]).toEqual({ id: vm.id, name: 'RENAMED' });
    expect(rows(store)[1]).toBe(before[1]);
  });

  it('given a value that depends on the time, when time passes, then it is updated', () => {
    const { store } = filled();
    const clock = stableValue(({ at }) => Math.floor(at / 300));
    expect(clock(store)).toBe(0);
    applyFrame(store, frame(2));
    expect(clock(store)).toBe(0);
    applyFrame(store, frame(3));
    expect(clock(store)).toBe(1);
  });

  it('given another datacenter that looks the same, then everything is recomputed', () => {
    const { store } = filled();
    const make = vi.fn<typeof names>(names);
    const rows = stableRows(make);
    rows(store);
    const { world } = createEngine(datacenter({ nodes: 2, vmsPerNode: 2 }));
    const datacenterInfo = {
      name: 'Lab',
      description: '',
      startsAt: '2008-11-03T08:00:00',
      seed: '1',
      run: 2,
    };
    applyFrame(
      store,
      frame(1, {
        full: true,
        changed: structuredClone(allEntities(world)),
        datacenter: { ...datacenterInfo, timing: { profile: 'reference', jitter: false } },
      }),
    );
    rows(store);
    expect(make).toHaveBeenCalledTimes(2);
  });
});
