/** What an array serves while a disk is rebuilt, and what a second loss takes. */
import { describe, expect, it } from 'vitest';
import { isServing } from '../../domain/machines/vm-status.ts';
import type { StorageArray } from '../../domain/records/hardware.ts';
import { createEngine } from '../engine.ts';
import { datacenter } from '../testing/datacenters.ts';
import { diceOf } from '../testing/dice.ts';
import { randomRun } from '../testing/random-run.ts';
import { randomScenario } from '../testing/random-scenario.ts';
import { watched } from '../testing/watched.ts';
import { accepted, inject } from '../testing/run.ts';

const opened = (raid: StorageArray['raid'], disks = 15) => {
  const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 1, array: { raid, disks } }), {
    seed: 'disks',
  });
  const array = Object.values(engine.world.arrays)[0]!.id;
  const iops = () => Math.round(engine.world.links[`${array}|iops`]!.capacity * 1_000);
  return { engine, array, iops };
};

describe('an array that loses a disk', () => {
  it('given a rebuild, then it serves 0.6 of its I/Os until that is over', () => {
    const { engine, array, iops } = opened('RAID-5');
    inject(engine, { kind: 'diskFailure', array, rebuildMs: 3_600_000 });
    expect(iops()).toBe(1_020);
    engine.runUntil(3_600_000);
    expect(iops()).toBe(1_700);
  });

  it('given the disk is replaced before, then it serves all of them from then on', () => {
    const { engine, array, iops } = opened('RAID-5');
    const fault = inject(engine, { kind: 'diskFailure', array, rebuildMs: 3_600_000 });
    accepted(engine, 'healFault', { fault });
    expect(iops()).toBe(1_700);
  });

  it.each([
    ['RAID-5', 15, true],
    ['RAID-6', 15, false],
    // Two disks are one mirror.
    ['RAID-10', 2, true],
  ] as const)(
    'given %s of %i disks, when a second one fails, then its data is lost: %s',
    (raid, disks, lost) => {
      const { engine, array } = opened(raid, disks);
      inject(engine, { kind: 'diskFailure', array, rebuildMs: 3_600_000 });
      inject(engine, { kind: 'secondDiskFailure', array });
      expect(engine.world.arrays[array]!.dataLost).toBe(lost);
    },
  );
});

it.each(Array.from({ length: 30 }, (_, i) => `destroyed-${i}`))(
  'given the history %s, when a destroyed array is restored, then no guest on it still runs, and all invariants hold',
  (seed) => {
    const scenario = randomScenario(seed);
    for (const array of scenario.arrays) if (array.raid) array.raid = 'RAID-5';
    const run = watched(scenario, { seed });
    const { engine } = run;
    const { world } = engine;
    for (const { at, name, args } of randomRun(seed, { scenario, untilMs: 120_000 }).journal) {
      run.reach(at);
      run.order(name, () => engine.order(name, args as never));
    }
    const array = 'array:1';
    for (const fault of [
      { kind: 'diskFailure', array, rebuildMs: 600_000 },
      { kind: 'secondDiskFailure', array },
    ] as const)
      run.order('injectFault', () => engine.order('injectFault', { fault }));
    run.reach(world.now + diceOf(seed).pick([1, 5_000, 40_000, 200_000]));
    const { dataLost, luns } = world.arrays[array]!;
    const vms = dataLost ? luns.flatMap((lun) => world.luns[lun]!.vms) : [];
    run.order('healEverything', () => engine.order('healEverything', {}));
    expect(vms.filter((vm) => isServing(world.vms[vm]!))).toEqual([]);
    run.reach(world.now + 600_000);
    expect(run.wrong).toEqual([]);
  },
);
