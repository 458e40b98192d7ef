/** Storage Spaces Direct against the figures of Microsoft's documentation, and against our own rules where it has none. */
import { describe, expect, it } from 'vitest';
import { warningText } from '../../simulation/domain/diagnosis/warning-text.ts';
import type { HostId } from '../../simulation/domain/ids.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import { leftMBAt } from '../../simulation/domain/pools/copies.ts';
import { volumeLayoutOf, reserveMB, usablePoolMB } from '../../simulation/domain/pools/layouts.ts';
import { DAY, HOUR, MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { diagnose } from '../../simulation/engine/answers/diagnosis/diagnose.ts';
import { textContextIn } from '../../simulation/engine/answers/diagnosis/text-context.ts';
import { createEngine, reopenEngine } from '../../simulation/engine/engine.ts';
import { checkInvariants } from '../../simulation/engine/invariants.ts';
import { stateHash } from '../../simulation/engine/kernel/hash.ts';
import { storedForm } from '../../simulation/engine/stored/form.ts';
import { accepted, eventsOf, firstAt, inject } from '../../simulation/engine/testing/run.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { mibOf, poolScenario, type PoolShape } from '../datacenters/pool-files.ts';

const host = (n: number): HostId => `host:${n}`;

const open = (shape: PoolShape) => {
  const engine = createEngine(poolScenario(shape));
  const { world } = engine;
  const pool = () => world.arrays['array:1'].pool!;
  const wait = (ms: number) => {
    engine.runUntil(world.now + ms);
    expect(checkInvariants(world)).toEqual([]);
  };
  const until = (isSo: () => boolean) => {
    while (!isSo()) engine.runUntil(engine.nextAt()!);
  };
  return {
    engine,
    world,
    pool,
    wait,
    until,
    lose: (n: number) => inject(engine, { kind: 'nodePowerLoss', host: host(n) }),
    failDrive: (n: number) => inject(engine, { kind: 'driveFailure', host: host(n) }),
    heal: (fault: `fault:${number}`) => accepted(engine, 'healFault', { fault }),
    untilBack: (n: number) => until(() => pool().servers[n - 1].isPresent),
    state: () => world.luns['lun:1'].inPool!.state,
    isUp: () => world.clusters['cluster:1'].component !== null,
    leftGB: () => pool().gaps.reduce((sum, gap) => sum + leftMBAt(pool(), gap, world.now), 0) / mibOf(1),
    warnings: () => diagnose(world).warnings.map((it) => warningText(it, textContextIn(world))),
  };
};
type Lab = ReturnType<typeof open>;

/** So small and so busy that a server which was away for a quarter of an hour has missed all of its 60 GB. */
const busy = (servers: number, more: Partial<PoolShape> = {}): PoolShape => ({
  servers,
  volumes: [{ gb: (60 * servers) / Math.min(3, servers) }],
  vmsPerServer: 2,
  writes: 20_000,
  ...more,
});

const makeStale = (lab: Lab, ...servers: number[]) => {
  const faults = servers.map(lab.lose);
  lab.wait(15 * MINUTE);
  faults.forEach(lab.heal);
  servers.forEach(lab.untilBack);
};

describe('the space of a pool', () => {
  const hardware = { media: 'flash', drives: 16, driveGB: 2_000 } as const;

  it('given 4 servers with 16 drives of 2 TB, then 8 TB are the reserve, and 40 TB or with parity 60 TB are usable', () => {
    expect(reserveMB(4, hardware)).toBeCloseTo(mibOf(8_000));
    expect(usablePoolMB('threeWayMirror', 4, hardware)).toBeCloseTo(mibOf(40_000));
    expect(usablePoolMB('dualParity', 4, hardware)).toBeCloseTo(mibOf(60_000));
  });

  it('given nested parity on 6 drives each, then 100 GB take 256 GB', () => {
    expect(100 * volumeLayoutOf('nestedParity', 2, { ...hardware, drives: 6 }).footprint).toBeCloseTo(256);
  });

  it.each([
    [6, 'flash', 50],
    [7, 'flash', 66.7],
    [9, 'flash', 75],
    [16, 'flash', 80],
    [11, 'hardDisks', 66.7],
    [12, 'hardDisks', 72.7],
  ] as const)(
    'given dual parity on %i servers with %s, then %d per cent are usable',
    (servers, media, percent) => {
      expect(100 / volumeLayoutOf('dualParity', servers, { media, drives: 4 }).footprint).toBeCloseTo(
        percent,
        1,
      );
    },
  );
});

describe('a file with a pool', () => {
  it('given nesting in 2016, then the refusal names 2019', () => {
    const shape = {
      servers: 2,
      volumes: [{ gb: 100, resiliency: 'nestedMirror' }],
      cluster: { os: '2016' },
    } as const;
    expect(() => poolScenario(shape)).toThrow('needs Windows Server 2019 or later');
  });

  it('given a scenario, when it is written and read again, then it is the same', () => {
    const scenario = poolScenario({
      servers: 4,
      volumes: [{ gb: 100, resiliency: 'dualParity' }],
      pool: { repairMBs: 90 },
    });
    expect(parseScenario(toFile(scenario))).toEqual({ ok: true, scenario });
  });
});

describe("Microsoft's table of cluster quorum and pool quorum", () => {
  /** Whether the cluster and the pool stay up; `50:50` if that depends on which servers fail. */
  const outcome = (servers: number, hasWitness: boolean, lost: number, apartMs: number): string => {
    const orders = Array.from({ length: servers }, (_, first) =>
      [first + 1, ((first + 1) % servers) + 1].slice(0, lost),
    );
    const labs = orders.map((order) => {
      const lab = open({ servers, vmsPerServer: 0, cluster: { quorumModel: hasWitness ? 'NCM' : 'NM' } });
      for (const n of order) {
        lab.lose(n);
        if (apartMs > 0) lab.wait(apartMs);
      }
      lab.wait(10 * MINUTE);
      return lab;
    });
    const up = labs.filter((lab) => lab.isUp());
    const cluster = up.length === labs.length ? 'yes' : up.length === 0 ? 'no' : '50:50';
    return `${cluster} / ${up.length > 0 && up.every((lab) => lab.pool().hasQuorum) ? 'yes' : 'no'}`;
  };

  it.each([
    [2, false, '50:50 / yes', 'no / no', 'no / no'],
    [2, true, 'yes / yes', 'no / no', 'no / no'],
    [3, false, 'yes / yes', '50:50 / no', 'no / no'],
    [3, true, 'yes / yes', 'yes / no', 'no / no'],
    // The unsure row: the table has "no" twice for the pool, but the example on the same page keeps it online.
    [4, false, 'yes / yes', 'yes / yes', '50:50 / yes'],
    [4, true, 'yes / yes', 'yes / yes', 'yes / yes'],
    [5, false, 'yes / yes', 'yes / yes', 'yes / yes'],
    [5, true, 'yes / yes', 'yes / yes', 'yes / yes'],
  ])(
    'given %i servers (witness: %s), then one lost is %s, then another %s, two at once %s',
    (servers, hasWitness, ...row) => {
      const found = [
        outcome(servers, hasWitness, 1, 0),
        outcome(servers, hasWitness, 2, 10 * MINUTE),
        outcome(servers, hasWitness, 2, 0),
      ];
      expect(found).toEqual(row);
    },
  );
});

describe('servers that are lost', () => {
  it('given 4 servers, when 2 are lost at once, then the last copy serves; after a third the cluster is up and the pool offline', () => {
    const lab = open({ servers: 4 });
    [1, 2].forEach(lab.lose);
    lab.wait(10 * MINUTE);
    expect([lab.state(), lab.pool().spare]).toEqual(['degraded', 0]);
    expect(Object.values(lab.world.vms).every(isServing)).toBe(true);
    lab.lose(3);
    lab.wait(10 * MINUTE);
    expect([lab.isUp(), lab.pool().hasQuorum, lab.state()]).toEqual([true, false, 'detached']);
  });

  it.each([
    ['before', 0, false],
    ['after', HOUR, true],
  ])(
    'given a failed drive, when 2 other servers are lost %s its repair, then that decides the quorum',
    (_, ms, isOnline) => {
      const lab = open({ servers: 4 });
      lab.failDrive(1);
      lab.wait(ms);
      [3, 4].forEach(lab.lose);
      lab.wait(10 * MINUTE);
      expect([lab.pool().hasQuorum, lab.state()]).toEqual([isOnline, isOnline ? 'degraded' : 'detached']);
    },
  );

  it('given 3 servers, when 2 are lost 10 min apart, then the cluster is up, and machines pause and are off 30 min later', () => {
    const lab = open({ servers: 3 });
    lab.lose(1);
    lab.wait(10 * MINUTE);
    lab.lose(2);
    lab.wait(5 * MINUTE);
    expect([lab.isUp(), lab.pool().hasQuorum, lab.world.vms['vm:3'].phase.kind]).toEqual([
      true,
      false,
      'paused',
    ]);
    const { since } = lab.world.vms['vm:3'].phase;
    lab.until(() => lab.world.vms['vm:3'].phase.kind !== 'paused');
    expect([lab.world.now - since, lab.world.vms['vm:3'].phase.kind]).toEqual([30 * MINUTE, 'off']);
  });

  it.each([
    ['twoWayMirror', 'detached'],
    ['nestedMirror', 'degraded'],
    ['nestedParity', 'degraded'],
  ] as const)(
    'given 2 servers and %s, when one is lost and then a drive of the other, then it is %s',
    (resiliency, state) => {
      const lab = open({ servers: 2, volumes: [{ gb: 500, resiliency }] });
      lab.lose(1);
      lab.wait(10 * MINUTE);
      lab.failDrive(2);
      expect(lab.state()).toBe(state);
    },
  );

  it('given a nested volume on its last server, when a cache drive fails there, then it is offline', () => {
    const lab = open({
      servers: 2,
      volumes: [{ gb: 500, resiliency: 'nestedMirror' }],
      pool: { cacheDrives: 2 },
    });
    lab.lose(1);
    lab.wait(10 * MINUTE);
    inject(lab.engine, { kind: 'cacheDriveFailure', host: host(2) });
    expect(lab.state()).toBe('detached');
  });

  it('given 4 servers, when one is off for a day, then no drive is retired, nothing is rebuilt, and one server is reported', () => {
    const lab = open({ servers: 4 });
    lab.lose(2);
    lab.wait(DAY);
    expect([
      ...eventsOf(lab.engine, 'poolDriveRetired'),
      ...eventsOf(lab.engine, 'poolRepairStarted'),
    ]).toEqual([]);
    expect(lab.warnings()).toEqual([
      'NODE2 has no power.',
      'Volume1 is degraded: copies on NODE2 are missing.',
    ]);
  });

  it('given 2 servers with two direct cables, when one is cut, then no server is affected', () => {
    const lab = open({ servers: 2 });
    inject(lab.engine, { kind: 'nicFailure', host: host(1), network: 'network:2', adapter: 'all' });
    lab.wait(10 * MINUTE);
    expect([lab.state(), eventsOf(lab.engine, 'poolServerAway')]).toEqual(['healthy', []]);
  });

  it.each([1, 2])(
    'given 2 servers, when server %i is cut off, then the side that continues has the volume',
    (n) => {
      const lab = open({ servers: 2 });
      inject(lab.engine, { kind: 'partition', host: host(n) });
      lab.wait(10 * MINUTE);
      expect([lab.state(), lab.pool().gaps.length]).toEqual(['degraded', 1]);
    },
  );
});

describe('drives', () => {
  const holding1800 = (driveGB: number) => open({ servers: 4, volumes: [{ gb: 9_600 }], pool: { driveGB } });

  it('given a drive with 1,800 GB, when it breaks, then the volume is healthy after 3,600 s, and no machine notices', () => {
    const lab = holding1800(2_000);
    lab.failDrive(2);
    lab.wait(2 * HOUR);
    expect(firstAt(lab.engine, 'poolVolumeHealthy') / SECOND).toBeCloseTo(3_600, 1);
    expect(Object.values(lab.world.vms).flatMap(({ outage, pastOutages }) => outage ?? pastOutages)).toEqual(
      [],
    );
  });

  it('given no reserve, then the repair is suspended, and ends 3,600 s after the drive is replaced', () => {
    const lab = holding1800(1_800);
    const fault = lab.failDrive(2);
    lab.wait(DAY);
    expect(lab.pool().gaps.map(({ state }) => state)).toEqual(['suspended']);
    lab.heal(fault);
    lab.wait(2 * HOUR);
    expect((firstAt(lab.engine, 'poolVolumeHealthy') - DAY) / SECOND).toBeCloseTo(3_600, 1);
  });

  // The drive that is left in the server holds 2,000 GB. With four servers, 7 drives hold two copies of 7,000 GB.
  it.each([
    [2, 2_000, 'repairing'],
    [2, 2_001, 'suspended'],
    [4, 7_000, 'repairing'],
    [4, 7_001, 'suspended'],
  ])(
    'given %i servers with two drives and a mirror of %i GB, when a drive fails, then the job is %s',
    (servers, gb, state) => {
      const lab = open({ servers, volumes: [{ gb, resiliency: 'twoWayMirror' }], pool: { drives: 2 } });
      lab.failDrive(1);
      expect([lab.state(), ...lab.pool().gaps.map((gap) => gap.state)]).toEqual(['degraded', state]);
    },
  );

  it('given as many servers as copies, then only free space in the same server helps', () => {
    // 7 of 8 TB in each server: the pool has 3 TB free, but the three drives that are left hold only 6 TB.
    const lab = open({ servers: 3, volumes: [{ gb: 7_000 }] });
    lab.failDrive(1);
    expect(lab.pool().gaps.map(({ state }) => state)).toEqual(['suspended']);
  });

  it.each([
    [14, 0],
    [16, 1],
  ])(
    'given a drive that is pulled for %i min, then %i is retired, and all ends healthy',
    (minutes, retired) => {
      const lab = open({ servers: 4 });
      const fault = inject(lab.engine, { kind: 'drivePulled', host: host(2) });
      lab.wait(minutes * MINUTE);
      lab.heal(fault);
      lab.wait(HOUR);
      expect([eventsOf(lab.engine, 'poolDriveRetired').length, lab.state()]).toEqual([retired, 'healthy']);
    },
  );
});

describe('a server that returns with 60 GB stale', () => {
  it.each([
    [{}, 120],
    [{ media: 'hardDisks', cacheDrives: 2 }, 500],
    [{ repairMBs: 100 }, 600],
  ])('given %j, then drains are refused for %i s, and restarts are not', (pool, seconds) => {
    const lab = open(busy(4, { pool }));
    makeStale(lab, 2);
    expect(lab.leftGB()).toBeCloseTo(60, 2);
    lab.wait((seconds - 1) * SECOND);
    expect(lab.engine.order('evacuateNode', { host: host(3) })).toMatchObject({ because: 'space-repairing' });
    expect(lab.warnings()[0]).toMatch(
      /^NODE2 is back, but with stale data: postpone the maintenance of other servers for /,
    );
    expect(reopenEngine(storedForm(lab.world), null).order('restartHost', { host: host(3) }).ok).toBe(true);
    lab.wait(SECOND);
    expect(lab.engine.order('evacuateNode', { host: host(3) }).ok).toBe(true);
  });

  const stopNext = (lab: Lab, n: number) => {
    const fault = lab.lose(n);
    lab.wait(2 * MINUTE);
    return fault;
  };

  it('given 2 servers, when the other leaves after 60 s, then the volume is detached until it returns, with 30 GB left', () => {
    const lab = open(busy(2));
    makeStale(lab, 2);
    lab.wait(MINUTE);
    const fault = stopNext(lab, 1);
    expect(lab.state()).toBe('detached');
    lab.heal(fault);
    lab.untilBack(1);
    expect([lab.state(), Math.round(lab.leftGB())]).toEqual(['degraded', 30]);
    lab.wait(HOUR);
    expect([lab.state(), Object.values(lab.world.vms).every(isServing)]).toEqual(['healthy', true]);
  });

  it.each([
    [3, [2], 'degraded'],
    [4, [2, 3], 'detached'],
  ])(
    'given %i servers and three copies, of which %j are stale, when another leaves, then the volume is %s',
    (servers, stale, state) => {
      const lab = open(busy(servers));
      makeStale(lab, ...stale);
      lab.wait(MINUTE);
      lab.lose(1);
      expect(lab.state()).toBe(state);
    },
  );

  it('given a repair under way, when the datacenter is stored and opened, then it ends the same', () => {
    const lab = open(busy(4));
    makeStale(lab, 2);
    const reopened = reopenEngine(
      JSON.parse(JSON.stringify(storedForm(lab.world))) as { version: number },
      null,
    );
    for (const engine of [lab.engine, reopened]) engine.runUntil(HOUR);
    expect(stateHash(reopened.world)).toBe(stateHash(lab.world));
  });

  it('given 4 servers, when they are updated, then the pool repairs for 480 s, and never are 2 affected', () => {
    const lab = open(busy(4, { vmsPerServer: 3 }));
    lab.wait(40 * DAY);
    accepted(lab.engine, 'updateCluster', { cluster: 'cluster:1', updates: 'all', afterward: 'stay' });
    const affected = new Set<number>();
    lab.until(() => {
      affected.add(new Set(lab.pool().gaps.map((gap) => gap.host)).size);
      return lab.world.clusters['cluster:1'].updateRun === null;
    });
    const ends = eventsOf(lab.engine, 'poolVolumeHealthy');
    const repairs = eventsOf(lab.engine, 'poolRepairStarted').map(({ at }, i) =>
      Math.round((ends[i].at - at) / SECOND),
    );
    expect([repairs, Math.max(...affected)]).toEqual([[120, 120, 120, 120], 1]);
    expect(eventsOf(lab.engine, 'clusterUpdated')).toHaveLength(1);
  });
});

describe('the cost of a pool', () => {
  it('given a healthy pool, then nothing is pending, before a failure and after its repair', () => {
    const lab = open({ servers: 4 });
    expect(lab.engine.nextAt()).toBeNull();
    lab.heal(lab.failDrive(1));
    lab.wait(DAY);
    expect([lab.state(), lab.engine.nextAt()]).toEqual(['healthy', null]);
  });

  it('given a server that is lost, then its stale data grows without an entry', () => {
    const lab = open({ servers: 4 });
    lab.lose(1);
    lab.wait(HOUR);
    const { nextSeq } = lab.world;
    lab.wait(9 * HOUR);
    // 4 machines write 512 MiB an hour; 3 of 4 servers get each write, and ten times as much is copied.
    expect(lab.leftGB() * mibOf(1)).toBeCloseTo(10 * 4 * 512 * (3 / 4) * 10);
    expect(lab.world.nextSeq).toBe(nextSeq);
  });
});

describe('the threshold of 70 % (R-1514)', () => {
  const warnings = ({ engine }: Lab) => eventsOf(engine, 'poolOverThreshold').length;
  const extend = ({ engine }: Lab, gb: number) =>
    accepted(engine, 'extendLun', { lun: 'lun:1', sizeMB: Math.floor(mibOf(gb)) });

  // Of 32,000 GB, 70 % hold three copies of 7,467 GB.
  it('given a volume that grows, then the pool warns once for each crossing', () => {
    const lab = open({ servers: 4, volumes: [{ gb: 7_000 }] });
    const after = [7_460, 7_470, 7_480].map((gb) => (extend(lab, gb), warnings(lab)));
    accepted(lab.engine, 'addDrive', { host: host(1) });
    extend(lab, 8_000);
    expect([...after, warnings(lab)]).toEqual([0, 1, 1, 2]);
  });

  it('given a pool that begins over it, then nothing is logged', () => {
    const lab = open({ servers: 4, volumes: [{ gb: 8_000 }] });
    extend(lab, 8_100);
    expect(warnings(lab)).toBe(0);
  });
});

it('given a degraded volume, when it is deleted, then the pool has nothing left to repair for it', () => {
  const lab = open({ servers: 3, volumes: [{ gb: 100 }, { gb: 100 }], vmsPerServer: 0 });
  lab.failDrive(1);
  accepted(lab.engine, 'deleteLun', { lun: 'lun:1' });
  expect(lab.pool().gaps.map(({ lun }) => lun)).toEqual(['lun:2']);
  lab.wait(HOUR);
  expect(lab.pool().gaps).toEqual([]);
});
