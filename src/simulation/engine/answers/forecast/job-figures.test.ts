/** The figures of a rehearsal against a calculation from the events of the real job, which shares no code with it. */
import { expect, it } from 'vitest';
import type { SimEvent } from '../../../domain/events.ts';
import { lacksSpare } from '../../../domain/hosts/job-figures.ts';
import { vmMemoryMB } from '../../../domain/hosts/memory.ts';
import type { Scenario } from '../../../domain/scenario.ts';
import { HOUR, MINUTE } from '../../../domain/units.ts';
import { scenarioIn } from '../../../../testing/random-runs/case-file.ts';
import { poolFile } from '../../../../testing/datacenters/pool-files.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { allEvents } from '../../kernel/history.ts';
import { diceOf, type Dice } from '../../testing/dice.ts';
import { accepted } from '../../testing/run.ts';
import { answer } from '../queries.ts';

const cluster = 'cluster:1';
const VM_MB = 4_096;

const pool = (dice: Dice): Scenario => {
  const servers = dice.pick([2, 3, 4, 5]);
  const resiliency = servers === 2 ? 'twoWayMirror' : dice.pick(['twoWayMirror', 'threeWayMirror'] as const);
  const file = poolFile({
    servers,
    vmsPerServer: 2,
    writes: dice.pick([512, 20_000]),
    volumes: [{ gb: 500, resiliency }],
    cluster: { os: dice.pick(['2016', '2019', '2022']) },
  });
  return scenarioIn({ ...file, orders: [] });
};

const among =
  (...names: string[]) =>
  (dice: Dice) =>
    productDatacenter(dice.pick(names));

const KINDS = {
  array: among('two-node', 'reference', 'cloud-witness', 'three-nodes'),
  pool,
  'two sites': among('four-in-two-sites', 'four-in-two-sites', 'two-sites'),
  replicas: among('replica'),
};

/** All virtual machines get one size, so that a host's memory is a number of `slots`. It is tight in half of the cases. */
const drawn = (kind: keyof typeof KINDS, dice: Dice) => {
  const scenario = KINDS[kind](dice);
  const { nodes } = scenario.clusters[0];
  const near = kind === 'two sites' ? 2 : nodes.length;
  const slots = Math.ceil(scenario.vms.length / (near - 1)) + dice.pick([0, 1, scenario.vms.length]);
  scenario.timing.jitter = false;
  for (const host of scenario.hosts) host.ramMB = 2_048 + slots * vmMemoryMB(VM_MB) + 100;
  for (const vm of scenario.vms) vm.ramMB = VM_MB;
  if (kind !== 'replicas' && dice.roll() < 0.4) scenario.vms.at(-1)!.highlyAvailable = false;
  return { scenario, slots };
};

/** Follows the events, and says what the cluster lacks after them. */
const modelOf = ({ world }: Engine, scenario: Scenario, slots: number) => {
  const { os, quorumModel, nodes } = world.clusters[cluster];
  const hosts = nodes
    .map((node) => world.hosts[world.nodes[node].host])
    .map(({ id, site }) => ({ id, site }));
  const hostOf = ({ ids }: SimEvent): string => ids.host ?? world.nodes[ids.node!].host;
  const [away, paused, degraded] = [new Set<string>(), new Set<string>(), new Set<string>()];
  const runsOn = new Map<string, string | null>(Object.values(world.vms).map((vm) => [vm.id, vm.lastHost]));
  const shells = new Map<string, string>();
  const roles = new Set<string>(Object.values(world.vms).flatMap(({ id, group }) => (group ? id : [])));
  const follow = (event: SimEvent): void => {
    const { kind, ids } = event;
    if (kind === 'nodePaused') paused.add(hostOf(event));
    if (kind === 'nodeResumed') paused.delete(hostOf(event));
    if (kind === 'serviceLeft') away.add(hostOf(event));
    if (kind === 'nodeJoined') away.delete(hostOf(event));
    if (kind === 'poolVolumeDegraded') degraded.add(ids.lun!);
    if (kind === 'poolVolumeHealthy') degraded.delete(ids.lun!);
    if (kind === 'liveShellReady') shells.set(ids.vm!, ids.host!);
    if (kind === 'liveMigrationCompleted') shells.delete(ids.vm!);
    if (['vmStarted', 'vmRestoring', 'liveMigrationCompleted'].includes(kind)) runsOn.set(ids.vm!, ids.host!);
    if (kind === 'vmSaved' || kind === 'vmShutDown') runsOn.set(ids.vm!, null);
  };
  const rolesOn = (host: string | null) =>
    [...runsOn].filter(([vm, on]) => on === host && roles.has(vm)).length;
  const freeOn = (host: string) =>
    slots - [...runsOn.values(), ...shells.values()].filter((on) => on === host).length;
  const lacksVotes = (up: number): boolean => {
    const witness = Number(quorumModel !== 'NM');
    return os.startsWith('2008') ? 2 * (up - 1 + witness) <= hosts.length + witness : up + witness < 3;
  };
  const free = (some: typeof hosts) =>
    some.reduce((sum, { id }) => sum + (paused.has(id) ? 0 : freeOn(id)), 0);
  // A saved machine is on its way within the site of all machines. From 2016, the other site takes over from an empty one.
  const home = world.hosts[Object.values(world.vms)[0].lastHost].site;
  const lacksMemory = (up: typeof hosts): boolean =>
    up.some((lost) => {
      const others = up.filter((it) => it !== lost);
      const near = others.filter(({ site }) => site === home);
      return (
        rolesOn(lost.id) + rolesOn(null) > free(near.length === 0 && !os.startsWith('2008') ? others : near)
      );
    });
  // A two-way mirror has no copy to spare while it is degraded. Half of the servers keep the pool's quorum.
  const isTwoWay = JSON.stringify(scenario).includes('twoWayMirror');
  const lacksCopies = (up: number): boolean => degraded.size > 0 && (isTwoWay || 2 * (up - 1) < hosts.length);
  const lacks = () => {
    const up = hosts.filter(({ id }) => !away.has(id));
    return {
      noSpareMs: up.length < 2 || lacksVotes(up.length) || lacksMemory(up) || lacksCopies(up.length),
      degradedMs: degraded.size > 0,
    };
  };
  return { follow, lacks };
};

const BEGINS: readonly string[] = ['vmSaving', 'livePaused', 'vmShuttingDown'];
const ENDS: readonly string[] = ['vmRestored', 'liveMigrationCompleted', 'applicationReady'];

const downtimeIn = (events: readonly SimEvent[], jobEnd: number) => {
  const began = new Map<string, SimEvent>();
  const all = events.flatMap((event) => {
    const first = began.get(event.ids.vm!);
    // Afterward, the cluster may balance its load.
    if (!first && event.at <= jobEnd && BEGINS.includes(event.kind)) began.set(event.ids.vm!, event);
    if (!first || !ENDS.includes(event.kind)) return [];
    began.delete(event.ids.vm!);
    return { vm: event.ids.vm, at: first.at, ms: event.at - first.at, isPause: first.kind === 'livePaused' };
  });
  const pauses = all.flatMap(({ isPause, ms }) => (isPause ? ms : []));
  return {
    outages: all.flatMap(({ vm, at, ms, isPause }) => (isPause ? [] : { vm, from: at - MINUTE, ms })),
    pauses: { count: pauses.length, longestMs: Math.max(0, ...pauses) },
  };
};

/** Runs the job that was just started, and measures it from its events. */
const measured = (engine: Engine, model: ReturnType<typeof modelOf>, first: number) => {
  const from = engine.world.now;
  while (engine.world.clusters[cluster].updateRun !== null) engine.runUntil(engine.nextAt()!);
  const to = engine.world.now;
  const instants = [...Map.groupBy(allEvents(engine.world.history).slice(first), ({ at }) => at)];
  const sums = { ms: to - from, noSpareMs: 0, degradedMs: 0 };
  for (const [i, [at, events]] of instants.entries()) {
    events.forEach(model.follow);
    const lacks = model.lacks();
    for (const figure of ['noSpareMs', 'degradedMs'] as const)
      if (lacks[figure]) sums[figure] += (instants[i + 1]?.[0] ?? to) - at;
  }
  return sums;
};

const compare = (kind: keyof typeof KINDS, seed: string) => {
  const dice = diceOf(seed);
  const { scenario, slots } = drawn(kind, dice);
  const engine = createEngine(scenario);
  engine.runUntil(MINUTE);
  const isUpgrade = !engine.world.clusters[cluster].os.startsWith('2008') && dice.roll() < 0.5;
  const upgrade = { cluster, installMinutes: dice.pick([15, 60]) } as const;
  const update = { cluster, updates: 'next', afterward: dice.pick(['spread', 'stay'] as const) } as const;
  const forecast = isUpgrade
    ? answer(engine, 'upgradeForecast', { ...upgrade, isPriced: true })
    : answer(engine, 'updateForecast', { ...update, isPriced: true });
  const { ms, noSpareMs, degradedMs } = 'rounds' in forecast ? forecast.rounds[0] : forecast;
  const [model, first] = [modelOf(engine, scenario, slots), allEvents(engine.world.history).length];
  if (isUpgrade) accepted(engine, 'upgradeCluster', upgrade);
  else accepted(engine, 'updateCluster', update);
  const sums = measured(engine, model, first);
  engine.runUntil(engine.world.now + HOUR);
  const { outages, pauses, price } = forecast;
  const { incident } = answer(engine, 'businessImpact', {});
  return {
    rehearsed: { ms, noSpareMs, degradedMs, outages, pauses, cost: (price!.cost ?? 0).toFixed(2) },
    real: {
      ...sums,
      ...downtimeIn(allEvents(engine.world.history), MINUTE + sums.ms),
      cost: (incident?.cost ?? 0).toFixed(2),
    },
  };
};

const SEEDS = Array.from({ length: sampleSize(3, 60) }, (_, i) => i);

it.each(Object.keys(KINDS) as (keyof typeof KINDS)[])(
  'given clusters with %s, when an update or upgrade is rehearsed, then each figure is that of the real job',
  (kind) => {
    const all = SEEDS.map((i) => ({ seed: `${kind}-${i}`, ...compare(kind, `${kind}-${i}`) }));
    for (const { seed, rehearsed, real } of all)
      expect.soft({ seed, ...rehearsed }).toEqual({ seed, ...real });
    expect(all.some(({ real }) => real.noSpareMs > 0 && real.noSpareMs < real.ms)).toBe(true);
    expect(all.every(({ real }) => real.degradedMs > 0)).toBe(kind === 'pool');
  },
);

it('given any of them, when a node fails while the rehearsal has a spare one, then quorum, volumes and roles survive', () => {
  const update = { cluster, updates: 'next', afterward: 'spread' } as const;
  const cases = (Object.keys(KINDS) as (keyof typeof KINDS)[]).flatMap((kind) =>
    SEEDS.map((i) => ({ kind, i })),
  );
  const played = cases.flatMap(({ kind, i }) => {
    const dice = diceOf(`${kind}-loss-${i}`);
    const engine = createEngine(drawn(kind, dice).scenario);
    const { course } = answer(engine, 'updateForecast', update);
    const spared = course.filter((span) => !lacksSpare(span) && span.ms > MINUTE);
    if (spared.length === 0) return [];
    const { from, ms, host: away } = dice.pick(spared);
    accepted(engine, 'updateCluster', update);
    engine.runUntil(from + Math.floor(ms / 2));
    const { world } = engine;
    const { id: host } = dice.pick(
      Object.values(world.hosts).filter((it) => it.cluster === cluster && it.id !== away),
    );
    accepted(engine, 'injectFault', { fault: { kind: 'nodePowerLoss', host } });
    engine.runUntil(world.now + 2 * HOUR);
    const harm = [
      ...allEvents(world.history).flatMap((it) =>
        ['clusterDown', 'poolVolumeDetached'].includes(it.kind) ? it.kind : [],
      ),
      ...Object.values(world.vms).flatMap(({ name, group, outage }) => (group && outage ? name : [])),
    ];
    return { kind, i, harm };
  });
  expect(played.filter(({ harm }) => harm.length > 0)).toEqual([]);
  expect(played.length).toBeGreaterThan(cases.length / 4);
});

it('given a pool on 2016 and the goal 2025, then its volumes are degraded nearly throughout each round, which ends with the pool', () => {
  const engine = createEngine(productDatacenter('windows-server-2016'));
  const { rounds } = answer(engine, 'upgradeForecast', { cluster, to: '2025', installMinutes: 60 });
  const round = [true, ['updateFunctionalLevel', 'updateStoragePool']];
  expect(
    rounds.map(({ ms, degradedMs, afterward }) => [
      degradedMs > 0.99 * ms,
      afterward.map(({ action }) => action),
    ]),
  ).toEqual([round, round, round]);
});
