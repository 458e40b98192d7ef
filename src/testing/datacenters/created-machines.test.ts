/** A virtual machine that an action created, in the past, in a saved datacenter and in Compare. */
import { describe, expect, it } from 'vitest';
import type { TimedAction } from '../../simulation/domain/scenario.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { statusOfVm } from '../../simulation/domain/machines/vm-status.ts';
import { createEngine, reopenEngine } from '../../simulation/engine/engine.ts';
import { checkInvariants } from '../../simulation/engine/invariants.ts';
import { stateHash } from '../../simulation/engine/kernel/hash.ts';
import { named } from '../../simulation/engine/checks/names.ts';
import { storedForm } from '../../simulation/engine/stored/form.ts';
import shape from '../../simulation/engine/stored/shape.json' with { type: 'json' };
import { datacenter } from '../../simulation/engine/testing/datacenters.ts';
import type { Saved } from '../../simulation/protocol/saved.ts';
import { createShapeCheck } from '../../simulation/replay/timeline/shape-check.ts';
import { openSaved } from '../../simulation/replay/timeline/open-saved.ts';
import { replaying } from '../../simulation/replay/timeline/replay.ts';
import { mismatchIn, save } from '../../simulation/replay/timeline/saved.ts';
import type { StoredEntry } from '../../simulation/replay/timeline/timeline.ts';
import { compareRuns, type ComparedRuns } from '../../simulation/what-if/compare.ts';
import { finished, historyOf } from '../../simulation/what-if/testing/histories.ts';

const ORDERS: TimedAction[] = [
  { at: MINUTE, do: 'createVm', name: 'NEW', source: 'Windows Server 2008', host: 'NODE1', start: true },
  { at: 10 * MINUTE, do: 'quickMigrate', vm: 'NEW', to: 'NODE3' },
  { at: 15 * MINUTE, do: 'injectFault', fault: 'nodePowerLoss', host: 'NODE3' },
];
const history = historyOf(datacenter({ nodes: 3, vmsPerNode: 1 }), ORDERS, 20 * MINUTE);
const { scenario } = history;
const entries = history.actions.map((entry, index): StoredEntry => ({
  run: 1,
  index,
  entry,
  key: null,
  reply: null,
}));

/** As a window in the past gets it. */
const engineAt = (at: number) => {
  const cursor = { engine: createEngine(scenario), entries: 0 };
  replaying(cursor, entries, () => ({
    at,
    entries: entries.filter(({ entry }) => entry.at <= at).length,
  })).runUntil(at);
  return cursor;
};

describe('a virtual machine that was created', () => {
  it('given instants in the past, then it is missing, under creation, running and back after its failover', () => {
    const statuses = [0, 2, 9, 20].map((minutes) => {
      const vm = named(engineAt(minutes * MINUTE).engine.world, 'vms', 'NEW');
      return vm && [statusOfVm(vm), vm.pastOutages.length];
    });
    expect(statuses).toEqual([undefined, ['Under Creation', 0], ['Running', 0], ['Running', 2]]);
  });

  it.each([
    [2, storedForm],
    [20, storedForm],
    [20, null],
  ])(
    'given a file that is saved after %i min, when it is opened, then the state is the same',
    (minutes, form) => {
      const { engine, entries: count } = engineAt(minutes * MINUTE);
      const record = { version: 18, build: 'a', run: 1, scenario, exact: true };
      const saved = JSON.parse(
        JSON.stringify(save({ record, entries: entries.slice(0, count), engine }, form)),
      ) as Saved;
      expect(mismatchIn(createShapeCheck(shape.shape), saved)).toBeNull();
      const parts = { createEngine, reopenEngine, checkInvariants };
      const opened = openSaved({ parts, record, isToCheck: () => true }, saved);
      expect([opened.notice, stateHash(opened.engine.world)]).toEqual([null, stateHash(engine.world)]);
    },
  );

  it('given Compare with live migration, then its later actions find it, and it has less downtime', () => {
    const { comparison } = finished(
      compareRuns(history, { kind: 'liveMigration', name: 'CLUSTER1' }, history.at),
    ) as ComparedRuns;
    const { left, right } = comparison.differences.find(({ name }) => name === 'NEW')!;
    expect(comparison.right.refused).toEqual([]);
    expect([left.memoryLosses, right.memoryLosses, right.isAvailable]).toEqual([1, 1, true]);
    expect(right.downtimeMs).toBeLessThan(left.downtimeMs);
  });
});
