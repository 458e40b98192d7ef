/** Ratings and slots in the reference datacenter on a Tuesday at 10:30. The expected figures follow from. */
import { describe, expect, it } from 'vitest';
import { OS_KEYS, type ClusterOs } from '../../../domain/versions/cluster-os.ts';
import { bestHost, type PlannedVm, type RatingRequest } from '../../../domain/load/placement.ts';
import { reserveOf } from '../../../domain/clusters/reserve.ts';
import type { ScenarioVm } from '../../../domain/scenario.ts';
import { MINUTE } from '../../../domain/units.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { answer } from '../../answers/queries.ts';
import { readWorld } from '../../stored/read.ts';
import { storedForm } from '../../stored/form.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { referenceAt } from '../../../../testing/datacenters/reference.ts';
import { accepted, hostNamed, inject, kill, vmNamed } from '../../testing/run.ts';
import { clusterLoad } from '../../checks/memory-reserve.ts';
import { ratings } from './ratings.ts';
import { slotsOf } from './slot-nodes.ts';

const GB = 1_024;
const planned = (more: Partial<PlannedVm> = {}): RatingRequest => ({
  planned: { ramMB: GB, vcpus: 1, diskMB: 20 * GB, highlyAvailable: true, ...more },
});
const moving = (engine: Engine, ...names: string[]) => ({ vms: names.map((name) => vmNamed(engine, name)) });

/** Name, score and stars of the hosts that have stars, the best first. */
const starred = ({ world }: Engine, request: RatingRequest) =>
  ratings(world, request)
    .items.filter(({ stars }) => stars > 0)
    .map(({ host, score, stars }) => [world.hosts[host].name, Number(score.toFixed(2)), stars]);

const ratingOf = (engine: Engine, request: RatingRequest, name: string) =>
  ratings(engine.world, request).items.find(({ host }) => host === hostNamed(engine, name))!;

describe('stars', () => {
  it('given a web server that leaves HVNODE01, then the three other nodes have four stars', () => {
    const engine = referenceAt();
    expect(starred(engine, moving(engine, 'VM-WEB01'))).toEqual([
      ['HVNODE02', 3.87, 4],
      ['HVNODE04', 3.81, 4],
      ['HVNODE03', 3.79, 4],
    ]);
  });

  it('given the mail server, then resource maximization reverses the order of load balancing', () => {
    const engine = referenceAt();
    const request = moving(engine, 'VM-EX01');
    expect(starred(engine, request)).toEqual([
      ['HVNODE02', 3.32, 3.5],
      ['HVNODE04', 3.26, 3.5],
      ['HVNODE03', 3.24, 3],
    ]);
    const filling = starred(engine, { ...request, goal: 'resourceMaximization' });
    expect(filling.map(([name]) => name)).toEqual(['HVNODE03', 'HVNODE04', 'HVNODE02']);
    expect(filling[0]).toEqual(['HVNODE03', 3.38, 3.5]);
  });

  it('given that only memory matters, when the datacenter is stored and read, then the score is its free share', () => {
    const engine = referenceAt();
    accepted(engine, 'configurePlacement', { cpuWeight: 0, diskWeight: 0, networkWeight: 0 });
    const [best] = ratings(readWorld(storedForm(engine.world), null), planned()).items;
    // HVNODE02 has 22,880 MB free; 256 MB are its reserve, and the new virtual machine takes 1,056 MB.
    expect(best.score).toBeCloseTo((5 * (22_880 - 256 - 1_056)) / (32 * GB - 256), 9);
  });

  it('given the other domain controller on the best node, then that node comes last', () => {
    const engine = referenceAt();
    const { items } = ratings(engine.world, moving(engine, 'VM-DC01'));
    expect(items.filter(({ stars }) => stars > 0).at(-1)).toMatchObject({
      host: hostNamed(engine, 'HVNODE02'),
      keepApartFrom: ['VM-DC02'],
    });
  });

  it('given a virtual machine that does not exist, then the question is refused', () => {
    expect(answer(referenceAt(), 'ratings', { vms: ['vm:99'] })).toMatchObject({ because: 'unknown-vm' });
  });
});

describe('zero stars', () => {
  it('given 24 GB, then no node has the memory', () => {
    const engine = referenceAt();
    const request = planned({ ramMB: 24 * GB });
    expect(starred(engine, request)).toEqual([]);
    expect(ratingOf(engine, request, 'HVNODE02').reasons[0]).toEqual({
      kind: 'memory',
      text: 'HVNODE02 has 22,624 MB of memory available; the new virtual machine needs 24,792 MB.',
      blocks: true,
    });
  });

  const host = 'host:2';
  it.each<[string, boolean, (engine: Engine) => unknown, Partial<PlannedVm>?]>([
    ['notResponding', true, (engine) => kill(engine, 'HVNODE02')],
    ['notAccepting', true, (engine) => accepted(engine, 'pauseNode', { host })],
    ['maintenance', true, (engine) => accepted(engine, 'startMaintenanceMode', { host, machines: 'save' })],
    ['memory', true, (engine) => accepted(engine, 'configureHostReserves', { host, memoryMB: 22 * GB })],
    ['diskSpace', true, () => null, { diskMB: 60_000 * GB }],
    ['dynamicMemory', true, () => null, { dynamicMemory: true }],
    ['virtualNetwork', false, (engine) => inject(engine, { kind: 'virtualNetworkMissing', host })],
    ['reserve', false, (engine) => accepted(engine, 'configureHostReserves', { host, cpuPercent: 90 })],
    ['overCommitted', false, () => null, { ramMB: 20 * GB }],
  ])('given the condition %s, then it is the only reason, and blocks: %s', (kind, blocks, bringAbout, vm) => {
    const engine = referenceAt();
    bringAbout(engine);
    engine.runUntil(1_000);
    expect(ratingOf(engine, planned(vm), 'HVNODE02')).toMatchObject({
      stars: 0,
      reasons: [{ kind, blocks }],
    });
  });

  it('given an ISO image on the disk of its host, then no other host can take it', () => {
    const engine = referenceAt();
    const request = moving(engine, 'VM-WEB01');
    accepted(engine, 'configureVm', { vm: request.vms[0], dvd: { iso: 'vmguest.iso', source: 'host' } });
    expect(ratingOf(engine, request, 'HVNODE02').reasons).toMatchObject([{ kind: 'isoImage', blocks: true }]);
  });

  it('given a host outside of the cluster, then it suits only a virtual machine that is not highly available', () => {
    const engine = referenceAt();
    accepted(engine, 'evictNode', { host: 'host:4' });
    engine.runUntil(20 * MINUTE);
    const request = { ...moving(engine, 'VM-DC01'), among: 'datacenter' } as const;
    expect(ratingOf(engine, request, 'HVNODE04').reasons).toMatchObject([
      { kind: 'notClustered', blocks: false },
    ]);
    expect(bestHost(ratings(engine.world, planned({ highlyAvailable: false })).items)).toBe('host:4');
  });
});

describe('several virtual machines', () => {
  /** Four nodes, and four equal virtual machines on the first. */
  const spreadOf = (vm: (i: number) => Partial<ScenarioVm>, goal?: RatingRequest['goal']) => {
    const scenario = datacenter({ nodes: 4, vmsPerNode: 1 });
    const vms = scenario.vms.map((one, i) => ({ ...one, on: 'NODE1', ...vm(i) }));
    const { world } = createEngine({ ...scenario, vms });
    return ratings(world, { vms: ['vm:1', 'vm:2', 'vm:3'], goal }).spread.quick.map(({ to }) => to);
  };

  it('given load balancing, then each goes to another node', () => {
    expect(spreadOf(() => ({}))).toEqual(['host:2', 'host:3', 'host:4']);
  });

  it('given resource maximization, then they share a node, unless they are to be kept apart', () => {
    expect(spreadOf(() => ({}), 'resourceMaximization')).toEqual(['host:2', 'host:2', 'host:2']);
    const apart = (i: number) => ({ antiAffinity: i < 2 ? ['pair'] : [] });
    expect(spreadOf(apart, 'resourceMaximization').slice(0, 2)).toEqual(['host:2', 'host:3']);
  });
});

describe('slots', () => {
  it('given the reference cluster, then a reserve of 2 is over-committed although any two nodes may fail', () => {
    const engine = referenceAt();
    const slots = slotsOf(engine.world, 'cluster:1');
    expect(slots).toMatchObject({ slotMB: 8 * GB, free: 8, needed: 4, isOverCommitted: false });
    expect(slots.nodes.map(({ used, free }) => [used, free])).toEqual([
      [2, 2],
      [1, 2],
      [2, 2],
      [2, 2],
    ]);
    accepted(engine, 'configureClusterReserve', { cluster: 'cluster:1', nodes: 2 });
    expect(slotsOf(engine.world, 'cluster:1')).toMatchObject({ needed: 8, isOverCommitted: true });
    expect(reserveOf(clusterLoad(engine.world, 'cluster:1')).survives).toBe(2);
  });

  it.each(['running', 'off'] as const)(
    'given two nodes of 24 GB with 12 + 2 and 2 GB, the large one %s, then slots say over-committed, and all fits',
    (state) => {
      const scenario = datacenter({ nodes: 2, vmsPerNode: 2 });
      const sizes = [
        [12, 'NODE1', state],
        [2, 'NODE1', 'running'],
        [2, 'NODE2', 'running'],
      ] as const;
      const engine = createEngine({
        ...scenario,
        hosts: scenario.hosts.map((host) => ({ ...host, ramMB: 24 * GB })),
        vms: sizes.map(([gb, on, its], i) => ({ ...scenario.vms[i], ramMB: gb * GB, on, state: its })),
      });
      expect(slotsOf(engine.world, 'cluster:1')).toMatchObject({ free: 1, needed: 2, isOverCommitted: true });
      expect(reserveOf(clusterLoad(engine.world, 'cluster:1')).breaks).toBeNull();
      accepted(engine, 'configureClusterReserve', { cluster: 'cluster:1', nodes: 0 });
      expect(slotsOf(engine.world, 'cluster:1').isOverCommitted).toBe(false);
    },
  );
});

describe('the checks of later versions', () => {
  /** Three hosts of 256 GB: one machine of 128 GB on the first, and two of 4 GB on each other one. */
  const opened = (os: ClusterOs, change: (vms: ScenarioVm[]) => void = () => {}): Engine => {
    const scenario = datacenter({ nodes: 3, vmsPerNode: 2 });
    const vms = ['NODE1', 'NODE2', 'NODE2', 'NODE3', 'NODE3'].map((on, i) => ({
      ...scenario.vms[i],
      on,
      ramMB: (i === 0 ? 128 : 4) * GB,
    }));
    change(vms);
    return createEngine({
      ...scenario,
      hosts: scenario.hosts.map((host) => ({ ...host, ramMB: 256 * GB })),
      clusters: scenario.clusters.map((cluster) => ({ ...cluster, os })),
      vms,
    });
  };
  const objection = (engine: Engine, gb: number) =>
    ratingOf(engine, planned({ ramMB: gb * GB }), 'NODE2').reasons.find(
      ({ kind }) => kind === 'overCommitted',
    );

  it.each(OS_KEYS)(
    'given one large machine in %s, then only the slots of 2008 call it over-committed',
    (os) => {
      const isEarly = os.startsWith('2008');
      const engine = opened(os);
      expect(slotsOf(engine.world, 'cluster:1')).toMatchObject({
        isOverCommitted: isEarly,
        checks: isEarly ? null : { passed: 'slot-full' },
      });
      expect(objection(engine, 4) !== undefined).toBe(isEarly);
    },
  );

  it('given a second machine of 128 GB and one more, then the stars foresee the state that follows', () => {
    const second = (vms: ScenarioVm[]) => void (vms[3].ramMB = 128 * GB);
    expect(objection(opened('2025', second), 128)?.text).toContain('no check of VMM proves');
    const after = opened('2025', (vms) => {
      second(vms);
      vms[1].ramMB = 128 * GB;
    });
    expect(slotsOf(after.world, 'cluster:1')).toMatchObject({
      isOverCommitted: true,
      checks: { passed: null },
    });
  });

  it('given Dynamic Memory, then the demand counts, and not the startup RAM', () => {
    const stateWith = (demandGB: number) => {
      const engine = opened('2025', (vms) => {
        const dynamicMemory = {
          maximumMB: 200 * GB,
          bufferPercent: 20,
          weight: 5_000,
          demandMB: [demandGB * GB],
        };
        for (const i of [1, 3]) Object.assign(vms[i], { dynamicMemory });
      });
      return slotsOf(engine.world, 'cluster:1').isOverCommitted;
    };
    expect([stateWith(8), stateWith(140)]).toEqual([false, true]);
  });
});
