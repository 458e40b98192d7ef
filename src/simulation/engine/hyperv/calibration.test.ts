/**
 * The calibrated profile against published figures, through the real engine: whole runs on idle links, no array
 * ceiling in the way, draws off.
 */
import { describe, expect, it } from 'vitest';
import type { FabricKey } from '../../domain/records/hardware.ts';
import { createEngine, type Engine } from '../engine.ts';
import { timingOf } from '../kernel/timing.ts';
import { datacenter, type Shape } from '../testing/datacenters.ts';
import { accepted, firstAt, hostNamed, kill, vmNamed } from '../testing/run.ts';

const MINUTES = 60_000;

/** VMs 1, 3, 5 … are on NODE1. */
const onFirstNode = (count: number) =>
  Array.from({ length: count }, (_, i) => `VM${String(2 * i + 1).padStart(2, '0')}`);

const twoNodes = (shape: Partial<Shape>): Engine =>
  createEngine(
    datacenter({
      nodes: 2,
      vmsPerNode: 1,
      profile: 'calibrated',
      hostRamMB: 131_072,
      array: { writeMBs: 100_000, readMBs: 100_000 },
      ...shape,
    }),
  );

const migrated = (fabric: FabricKey, ramMB: number, count = 1): Engine => {
  const engine = twoNodes({ fabric, ramMB, vmsPerNode: count });
  for (const name of onFirstNode(count))
    accepted(engine, 'quickMigrate', { vm: vmNamed(engine, name), to: hostNamed(engine, 'NODE2') });
  engine.runUntil(30 * MINUTES);
  return engine;
};

// ------------------------------------------------------------------------------------ state transfer, published

const MICROSOFT = "Microsoft's quick-migration table, reproduced at virtualizationteam.com";

/** Save and restore together, one Full guest on an idle link: link, assigned memory in MB, seconds, who says so. */
const PUBLISHED: readonly [link: FabricKey, ramMB: number, seconds: number, source: string][] = [
  ['iscsi-1g', 512, 8, MICROSOFT],
  ['iscsi-1g', 2_048, 32, MICROSOFT],
  ['iscsi-1g', 4_096, 64, MICROSOFT],
  ['fc-2g', 1_024, 8, MICROSOFT],
  ['fc-2g', 2_048, 16, MICROSOFT],
  ['fc-2g', 8_192, 64, MICROSOFT],
  ['fc-4g', 512, 2, MICROSOFT],
  ['fc-4g', 1_024, 4, MICROSOFT],
  ['fc-4g', 4_096, 16, MICROSOFT],
  ['fc-4g', 8_192, 32, MICROSOFT],
];

/** What a run took for writing and reading memory, without the fixed steps around them, in seconds. */
const transferSeconds = (engine: Engine): number => {
  const { startedAt, savedAt, restoringAt, endedAt } = Object.values(engine.world.migrations)[0]!;
  const { saveFixed, restoreFixed, restoreResume } = timingOf(engine.world);
  return (savedAt! - startedAt - saveFixed + endedAt! - restoringAt! - restoreFixed - restoreResume) / 1_000;
};

describe('the published seconds of state transfer', () => {
  it.each(PUBLISHED)('%s, %d MB: %d s within 5 %% (%s)', (link, ramMB, seconds) => {
    const took = transferSeconds(migrated(link, ramMB));
    expect(Math.abs(took / seconds - 1), `${took} s instead of ${seconds} s`).toBeLessThanOrEqual(0.05);
  });

  it('are met with a mean error of less than 2 %', () => {
    const errors = PUBLISHED.map(([link, ramMB, seconds]) =>
      Math.abs(transferSeconds(migrated(link, ramMB)) / seconds - 1),
    );
    expect(errors.reduce((sum, error) => sum + error, 0) / errors.length).toBeLessThan(0.02);
  });
});

// ---------------------------------------------------------------------------------------------- service outage

/** Seconds that users wait, by link and assigned memory: state transfer and 13 s of fixed steps, as the model has it. */
const SIZES = [512, 1_024, 2_048, 4_096, 6_144, 8_192, 16_384];
const OUTAGES: readonly [FabricKey, readonly number[]][] = [
  ['iscsi-1g', [21, 29, 44, 75, 107, 138, 263]],
  ['iscsi-2x1g', [18, 22, 31, 50, 68, 86, 159]],
  ['fc-2g', [17, 21, 29, 45, 62, 78, 143]],
  ['fc-4g', [15, 17, 21, 29, 37, 45, 78]],
  ['sas-3g', [15, 17, 22, 30, 39, 48, 83]],
  ['iscsi-10g', [15, 17, 21, 28, 36, 44, 74]],
];

const outageSeconds = (engine: Engine, vm: string): number => {
  const outage = engine.world.vms[vmNamed(engine, vm)]!.pastOutages[0]!;
  return (outage.to! - outage.from) / 1_000;
};

describe('the service outage of a quick migration', () => {
  it.each(OUTAGES)('over %s is that of the model for every size, to the second', (link, expected) => {
    expect(SIZES.map((ramMB) => Math.round(outageSeconds(migrated(link, ramMB), 'VM01')))).toEqual(expected);
  });

  it('is never shorter than the floor of 15 s that Dell gives (HA guide, page 15)', () => {
    expect(outageSeconds(migrated('fc-4g', 512), 'VM01')).toBeGreaterThan(14.9);
  });

  it('however fast the link is, a host restores machines no sooner than 0.86 s apart', () => {
    const many = migrated('fc-8g', 256, 10);
    const restoreMs = Math.max(
      ...Object.values(many.world.migrations).map((it) => it.endedAt! - it.restoringAt!),
    );
    const { restoreFixed, restoreResume } = timingOf(many.world);
    expect(restoreMs - restoreFixed - restoreResume).toBe(10 * 860);
  });

  it('grows with the number of machines that leave together: eight of 2 GB are out for 159 s, one for 31 s', () => {
    const all = migrated('iscsi-2x1g', 2_048, 8);
    expect(onFirstNode(8).map((vm) => Math.round(outageSeconds(all, vm)))).toEqual(Array(8).fill(159));
    expect(Math.round(outageSeconds(migrated('iscsi-2x1g', 2_048), 'VM01'))).toBe(31);
  });
});

// ------------------------------------------------------------------------------------------- unplanned failover

/** NODE1 owns the witness and dies half a second after a heartbeat; seconds until the last application answers. */
const failoverSeconds = (
  guest: 'windows-2008-full' | 'windows-2008-core',
  app: 'web-aspnet' | 'dns',
  count = 1,
) => {
  const engine = twoNodes({
    vmsPerNode: count,
    ramMB: 1_024,
    array: { iops: 2_500 },
    vm: (i) => ({ guest, app, vcpus: 1, state: i % 2 === 0 ? 'running' : 'off' }),
  });
  engine.runUntil(500);
  kill(engine, 'NODE1');
  engine.runUntil(30 * MINUTES);
  return Math.max(...onFirstNode(count).map((vm) => outageSeconds(engine, vm)));
};

describe('the worked examples of an unplanned failover, the witness to be challenged', () => {
  it.each([
    ['a Full guest with ASP.NET', 94, () => failoverSeconds('windows-2008-full', 'web-aspnet')],
    ['a Server Core guest with DNS', 58, () => failoverSeconds('windows-2008-core', 'dns')],
    [
      // The closed form lets the disks wait until the last one is started; here they work meanwhile: 193 s.
      'ten Full guests at once, the last of them',
      212,
      () => failoverSeconds('windows-2008-full', 'web-aspnet', 10),
    ],
  ] as const)('%s: about %d s', (_, seconds, run) => {
    const took = run();
    expect(Math.abs(took / seconds - 1), `${took} s instead of ${seconds} s`).toBeLessThan(0.1);
  });

  it('a guest boots faster as Server Core, at three fifths of the time', () => {
    const boot = (guest: 'windows-2008-full' | 'windows-2008-core') => {
      const engine = twoNodes({ vm: () => ({ guest }) });
      kill(engine, 'NODE2');
      engine.runUntil(10 * MINUTES);
      return firstAt(engine, 'guestBooted') - firstAt(engine, 'vmStarted');
    };
    expect(boot('windows-2008-core') / boot('windows-2008-full')).toBeCloseTo(0.6, 3);
  });
});
