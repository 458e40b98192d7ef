/** Heartbeats, the directory and the limits of later versions. */
import { describe, expect, it } from 'vitest';
import { OS_KEYS, type ClusterOs } from '../../simulation/domain/versions/cluster-os.ts';
import type { NodeId } from '../../simulation/domain/ids.ts';
import { newDatacenterFileOf } from '../../simulation/domain/new-datacenter/file.ts';
import {
  withChange,
  FIRST_VALUES,
  ROLE_KEYS,
  machineRoleIn,
} from '../../simulation/domain/new-datacenter/values.ts';
import { HOUR, MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import { fullyConnected } from '../../simulation/engine/cluster/membership/routes.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import { accepted, eventsOf, firstAt, inject, kill } from '../../simulation/engine/testing/run.ts';
import { validate } from '../../simulation/engine/manage/validation/report.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { laterLibrary } from '../../simulation/domain/machines/library.ts';
import { isSupported } from '../../simulation/domain/machines/supported-guests.ts';
import { reportOf, testIn } from '../datacenters/validated.ts';

type Shape = {
  nodes?: number;
  spares?: number;
  vms?: number;
  cluster?: object;
  host?: (i: number) => object;
  vm?: (i: number) => object;
  more?: object;
};

const TB = 1_048_576;
const range = (length: number) => Array.from({ length }, (_, i) => i);
const LAN = { name: 'LAN', role: 3, subnet: '10.0.0.0/24', purpose: 'parent' };
const PORT = { name: 'LAN', purpose: 'parent', network: 'LAN' };
const ARRAY = { name: 'A', model: 'A', disks: 24, raid: 'RAID-6', writeMBs: 900, readMBs: 900, iops: 90_000 };

const fileFor = (os: ClusterOs, { nodes = 3, spares = 0, vms = 1, cluster, host, vm, more }: Shape = {}) => ({
  format: 'failover-lab/1',
  name: 'Versions',
  timing: { profile: 'reference', jitter: false },
  networks: [LAN],
  hosts: range(nodes + spares).map((i) => ({ name: `N${i + 1}`, ramMB: TB, nics: [PORT], ...host?.(i) })),
  arrays: [{ ...ARRAY, luns: [{ name: 'L', sizeMB: 64 * TB, kind: os === '2008' ? 'plain' : 'csv' }] }],
  clusters: [{ name: 'C', os, quorumModel: 'NM', nodes: range(nodes).map((i) => `N${i + 1}`), ...cluster }],
  vms: range(vms).map((i) => ({
    name: `VM${i + 1}`,
    guest: 'windows-2022',
    ramMB: 512,
    diskMB: 1_024,
    luns: ['L'],
    on: 'N1',
    ...vm?.(i),
  })),
  ...more,
});

const read = (file: unknown) => {
  const parsed = parseScenario(file);
  if (!parsed.ok)
    throw new Error(parsed.problems.map(({ field, reason }) => `${field}: ${reason}`).join('\n'));
  return parsed.scenario;
};
const open = (os: ClusterOs, shape?: Shape): Engine => createEngine(read(fileFor(os, shape)));
const wrongFields = (os: ClusterOs, shape: Shape): string[] => {
  const parsed = parseScenario(fileFor(os, shape));
  return parsed.ok ? [] : parsed.problems.map(({ field }) => field);
};

/** Whole seconds from the loss of N3 until the others begin to regroup. */
const detection = (engine: Engine): number => {
  const from = engine.world.now + 1_300;
  engine.runUntil(from);
  kill(engine, 'N3');
  engine.runUntil(from + 3 * MINUTE);
  return Math.floor((firstAt(engine, 'regroupStarted', from) - from) / SECOND);
};

const otherSubnet = (i: number) => ({ nics: [{ ...PORT, subnet: i === 2 ? '10.9.0.0/24' : null }] });
const inSites: Shape = {
  host: (i) => ({ site: i === 2 ? 'B' : 'A' }),
  more: {
    sites: [{ name: 'A' }, { name: 'B' }],
    arrays: [{ ...ARRAY, site: 'A', luns: [{ name: 'L', sizeMB: TB }] }],
  },
};
const cluster = 'cluster:1';

describe('heartbeats by version', () => {
  it.each([
    ['2008R2', 1, 5],
    ['2012R2', 0, 5],
    ['2012R2', 1, 10],
    ['2016', 1, 10],
    ['2019', 1, 20],
    ['2022', 1, 20],
    ['2025', 1, 20],
  ] as const)('given %s with %i virtual machines, then a loss is detected after %i s', (os, vms, seconds) => {
    expect(detection(open(os, { vms }))).toBe(seconds);
  });

  it('given 2012 R2, when its first virtual machine is made highly available, then the threshold rises', () => {
    const arrays = [{ ...ARRAY, luns: [{ name: 'L', sizeMB: TB }] }];
    const engine = open('2012R2', { vm: () => ({ highlyAvailable: false, state: 'off' }), more: { arrays } });
    expect(engine.world.clusters[cluster].heartbeat.threshold).toBe(5);
    accepted(engine, 'makeHighlyAvailable', { vm: 'vm:1' });
    engine.runUntil(MINUTE);
    expect(detection(engine)).toBe(10);
  });

  it('given 2016 and a node in another subnet or site, then its loss is detected after 20 s', () => {
    expect(detection(open('2016', { host: otherSubnet }))).toBe(20);
    expect(detection(open('2016', inSites))).toBe(20);
  });

  it('given a cross-site threshold, then it applies between sites, but 2012 R2 has none', () => {
    const crossSite = { cluster: { crossSite: { threshold: 30 } } };
    expect(detection(open('2016', { ...inSites, ...crossSite }))).toBe(30);
    expect(detection(open('2016', crossSite))).toBe(10);
    expect(detection(open('2012R2', inSites))).toBe(10);
    expect(wrongFields('2012R2', crossSite)).toEqual(['clusters[0].crossSite']);
    const engine = open('2016', inSites);
    accepted(engine, 'configureHeartbeat', { cluster, crossSiteThreshold: 40 });
    expect(detection(engine)).toBe(40);
  });

  it.each([
    ['2016', 0],
    ['2008R2', 1],
  ] as const)('given %s, when a node is cut off for 9 s, then %i nodes are removed', (os, removed) => {
    const engine = open(os);
    const fault = inject(engine, { kind: 'partition', host: 'host:3' });
    engine.runUntil(9 * SECOND);
    accepted(engine, 'healFault', { fault });
    engine.runUntil(30 * SECOND);
    expect(Math.min(1, eventsOf(engine, 'nodeRemoved').length)).toBe(removed);
  });

  it('given 2016, then a threshold of 20 takes 20 s, and 121 is refused', () => {
    const engine = open('2016');
    expect(engine.order('configureHeartbeat', { cluster, threshold: 121 })).toMatchObject({
      because: 'amount-out-of-range',
    });
    accepted(engine, 'configureHeartbeat', { cluster, threshold: 20 });
    expect(detection(engine)).toBe(20);
  });

  it.each([0, 40])('given a route history of %i, then the detection takes as long', (routeHistoryLength) => {
    const engine = open('2016');
    accepted(engine, 'configureHeartbeat', { cluster, routeHistoryLength });
    expect(detection(engine)).toBe(10);
  });
});

describe('the directory by version', () => {
  const controllers: Shape = {
    vms: 2,
    vm: () => ({ app: 'domain-controller' }),
    more: {
      servers: [
        { name: 'DC1', vm: 'VM1' },
        { name: 'DC2', vm: 'VM2' },
      ],
    },
  };

  it.each(OS_KEYS.slice(1))(
    'given %s with its domain controllers inside, when power returns, then only later versions start',
    (os) => {
      const engine = open(os, controllers);
      const fault = inject(engine, { kind: 'sitePowerLoss' });
      engine.runUntil(MINUTE);
      accepted(engine, 'healFault', { fault });
      engine.runUntil(20 * MINUTE);
      const starts = os !== '2008R2';
      expect(Object.values(engine.world.vms).map(isServing)).toEqual([starts, starts]);
    },
  );

  it('given 2022 without a domain controller for an hour, then nothing fails, but no cluster can be created', () => {
    const engine = open('2022', { spares: 1 });
    inject(engine, { kind: 'dcDown', server: 'server:1' });
    engine.runUntil(HOUR);
    expect(new Set(Object.values(engine.world.resources).map(({ state }) => state))).toEqual(
      new Set(['Online']),
    );
    const plan = { name: 'NEW', model: null, lun: null, share: null, ignoreFailedTests: false };
    expect(engine.order('createCluster', { ...plan, nodes: ['host:4'] })).toMatchObject({
      because: 'no-directory',
    });
  });
});

describe('limits by version', () => {
  it('given 63 nodes, then the 64th is added and the 65th is refused; 2008 R2 stops at 16', () => {
    const engine = open('2022', { nodes: 63, spares: 2 });
    accepted(engine, 'addNode', { cluster, host: 'host:64' });
    engine.runUntil(MINUTE);
    expect(engine.order('addNode', { cluster, host: 'host:65' })).toMatchObject({
      because: 'cluster-full',
      facts: { most: 64 },
    });
    expect(wrongFields('2008R2', { nodes: 17 })).toEqual(['clusters[0].nodes']);
  });

  it('given 8,001 running virtual machines, then validation warns', () => {
    const { world } = open('2022', { nodes: 8, vms: 8_001, vm: (i) => ({ on: `N${(i % 8) + 1}` }) });
    expect(validate(world, cluster)!.tests.find(({ name }) => name === 'Number of nodes')).toMatchObject({
      result: 'Warning',
    });
  });

  it('given 1,024 running virtual machines on a host, then one more is refused', () => {
    expect(wrongFields('2022', { vms: 1_025 })).toEqual(['hosts[0].name']);
    const engine = open('2022', { vms: 1_025, vm: (i) => (i === 0 ? { on: 'N2' } : {}) });
    for (const [to, ends] of [
      ['host:1', 'host:2'],
      ['host:3', 'host:3'],
    ] as const) {
      engine.order('liveMigrate', { vm: 'vm:1', to });
      engine.runUntil(engine.world.now + 5 * MINUTE);
      expect(engine.world.vms['vm:1'].lastHost).toBe(ends);
    }
  });

  it('given two nodes, when a virtual machine fails on both within 6 h, then it stays failed', () => {
    const engine = open('2022', {
      nodes: 2,
      vm: () => ({ policies: { restartThreshold: 0, retryPeriod: 'never' } }),
    });
    for (const minutes of [10, 20]) {
      expect(isServing(engine.world.vms['vm:1'])).toBe(true);
      accepted(engine, 'injectFault', { fault: { kind: 'vmWorkerCrash', vm: 'vm:1' } });
      engine.runUntil(minutes * MINUTE);
    }
    expect(engine.world.resources[engine.world.vms['vm:1'].resource!].state).toBe('Failed');
  });

  it.each([
    ['2008R2', false],
    ['2012R2', true],
  ] as const)('given %s, then a disk of 3 TB is accepted: %s', (os, ok) => {
    expect(wrongFields(os, { vm: () => ({ diskMB: 3 * TB }) })).toEqual(ok ? [] : ['vms[0].diskMB']);
    const disk = {
      vm: 'vm:1',
      disk: 'Data',
      type: 'dynamic',
      sizeMB: 3 * TB,
      place: null,
      lun: null,
    } as const;
    expect(open(os).order('addDisk', disk).ok).toBe(ok);
  });

  it('given a large virtual machine on a large host with the Standard edition, then only later versions accept them', () => {
    const large: Shape = {
      host: () => ({ ramMB: 2 * TB, logicalCpus: 128 }),
      vm: () => ({ ramMB: TB / 4, vcpus: 16 }),
    };
    expect(
      wrongFields('2012R2', { ...large, host: (i) => ({ ...large.host!(i), edition: 'Standard' }) }),
    ).toEqual([]);
    expect(wrongFields('2008R2', large)).toEqual(
      expect.arrayContaining(['hosts[0].ramMB', 'hosts[0].logicalCpus', 'vms[0].ramMB', 'vms[0].vcpus']),
    );
  });

  it('given a network of 25 Gbit/s, then a live migration of 64 GB takes less than a tenth of the time', () => {
    const took = (gbits: number) => {
      const engine = open('2008R2', {
        vm: () => ({ ramMB: 65_536 }),
        more: { networks: [{ ...LAN, gbits }] },
      });
      const { job } = accepted(engine, 'liveMigrate', { vm: 'vm:1', to: 'host:2' });
      engine.runUntil(HOUR);
      expect(engine.world.vms['vm:1'].lastHost).toBe('host:2');
      return engine.world.jobs[job].endedAt!;
    };
    expect(took(25)).toBeLessThan(took(1) / 10);
  });

  it('given 64 nodes in two halves that only one node bridges, then the largest connected set is found', () => {
    const nodes = range(64).map((i): NodeId => `node:${i}`);
    const side = (node: NodeId) => Number(node.slice(5)) % 2;
    const talk = (a: NodeId, b: NodeId) => a === 'node:0' || b === 'node:0' || side(a) === side(b);
    expect(fullyConnected(nodes, talk, null)).toEqual(
      nodes.filter((node) => node === 'node:0' || side(node) === 1),
    );
  });
});

describe('changing the version', () => {
  it('given a saved file, when only its os is changed, then it has the defaults of that version', () => {
    const saved = JSON.stringify(toFile(read(fileFor('2008R2'))));
    const { clusters, vms } = read(JSON.parse(saved.replace('"2008R2"', '"2022"')));
    expect([
      clusters[0].heartbeat.threshold,
      clusters[0].crossSubnet!.threshold,
      vms[0].checkHeartbeat,
    ]).toEqual([20, 20, true]);
  });

  it.each(OS_KEYS)(
    'given New datacenter with %s, then its file is valid, also after going back to 2008',
    (os) => {
      const values = withChange(withChange(FIRST_VALUES, { os }), { hosts: os.startsWith('2008') ? 16 : 64 });
      expect(read(newDatacenterFileOf(values)).clusters[0]).toMatchObject({
        os,
        nodes: { length: values.hosts },
      });
      expect(read(newDatacenterFileOf(withChange(values, { os: '2008' }))).hosts).toHaveLength(16);
    },
  );
});

describe('guests', () => {
  const warnings = (os: ClusterOs, guest: string) =>
    testIn(reportOf(open(os, { vm: () => ({ guest }) })), 'Support of applications').findings.map(
      ({ next }) => next,
    );

  it.each([
    ['2008', 'windows-11', ['Use hosts with Windows Server 2019 or later.']],
    ['2019', 'windows-11', []],
    ['2019', 'windows-2025', ['Use hosts with Windows Server 2022 or later.']],
    ['2025', 'windows-2003-r2', ['Upgrade the operating system of the guest.']],
    ['2025', 'windows-2008-full', []],
  ] as const)('given %s with the guest %s, then validation advises %j', (os, guest, advice) => {
    expect(warnings(os, guest)).toEqual(advice);
  });

  it.each(OS_KEYS)(
    'given New datacenter with %s, then all its guests and later templates are supported',
    (os) => {
      const guests = [...ROLE_KEYS.map((role) => machineRoleIn(os, role)), ...laterLibrary(os)].flatMap(
        ({ guest }) => guest ?? [],
      );
      expect(guests.filter((guest) => !isSupported(guest, os))).toEqual([]);
    },
  );

  it('given a later datacenter, then an item that is added to its library gets the same id as in 2008', () => {
    expect(open('2025').world.nextId.libraryItem).toBe(open('2008').world.nextId.libraryItem);
  });
});
