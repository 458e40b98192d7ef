/** Every forecast equals its outcome: exactly where timing has no chance, and within its range nine times out of ten. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { VmDestination, DurationEstimate } from '../../../domain/forecasts/forecast.ts';
import type { HostId } from '../../../domain/ids.ts';
import type { DepartureChoice } from '../../../domain/hosts/maintenance.ts';
import type { Scenario } from '../../../domain/scenario.ts';
import { parseScenario } from '../../../scenario/parse.ts';
import { createEngine, fork, type Engine } from '../../engine.ts';
import { answer } from '../queries.ts';
import { accepted, hostNamed, inject } from '../../testing/run.ts';

const HOUR = 3_600_000;
const FILES = ['reference', 'two-node', 'r2-shared-volumes'] as const;
type File = (typeof FILES)[number];

const read = (name: File): Scenario => {
  const file = new URL(`../../../../../public/datacenters/${name}.json`, import.meta.url);
  const parsed = parseScenario(JSON.parse(readFileSync(file, 'utf8')));
  if (!parsed.ok) throw new Error(parsed.problems[0].reason);
  return parsed.scenario;
};

/** An hour after its start, when all is calm. */
const opened = (name: File, jitter: boolean): Engine => {
  const scenario = read(name);
  const engine = createEngine({ ...scenario, timing: { ...scenario.timing, jitter } });
  engine.runUntil(HOUR);
  return engine;
};

type Way = 'quick' | 'live';

const hostsOf = ({ world }: Engine): HostId[] => Object.values(world.nodes).map(({ host }) => host);

/** All machines of a node that can go to another one: those that have a group, and no other machine of it was named. */
const movesFrom = (engine: Engine, from: HostId, way: Way, to: (i: number) => HostId): VmDestination[] => {
  const groups = new Set<string>();
  return engine.world.hosts[from].vms.flatMap((vm, i) => {
    const target = answer(engine, 'migrationTargets', { vm })?.find(({ host }) => host === to(i));
    const { group } = engine.world.vms[vm];
    if (group === null || groups.has(group) || !target) return [];
    if ((way === 'live' ? target.live : target).predicted === null || !target.processorsFit) return [];
    groups.add(group);
    return [{ vm, to: to(i) }];
  });
};

const migrate = (from: Engine, way: Way, moves: readonly VmDestination[]): Engine => {
  const engine = fork(from);
  for (const move of moves) accepted(engine, `${way}Migrate`, move);
  return engine;
};

/** When each machine ran at its target, and for how long it was unavailable by its own record. */
const arrivals = (engine: Engine, since: number) =>
  Object.values(engine.world.migrations)
    .filter(({ startedAt, endedAt }) => startedAt >= since && endedAt !== null)
    .map(({ vm, to, endedAt }) => {
      const [outage] = engine.world.vms[vm].pastOutages;
      return { vm, to, after: endedAt! - since, downtime: outage.to! - outage.from };
    });

const byVm = <T extends { vm: string }>(rows: readonly T[]): T[] =>
  rows.toSorted((a, b) => a.vm.localeCompare(b.vm));

const predict = (engine: Engine, way: Way, moves: readonly VmDestination[]) =>
  answer(engine, 'migrationForecast', { way, moves }).machines.map(({ vm, to, why, after, downtime }) => {
    expect([vm, why]).toEqual([vm, null]);
    for (const { ms, leastMs, mostMs } of [after!, downtime!]) expect([leastMs, mostMs]).toEqual([ms, ms]);
    return { vm, to, after: after!.ms, downtime: downtime!.ms };
  });

/** Cuts the power of a host, and returns where each of its machines restarted and for how long it was down. */
const restarts = (engine: Engine, host: HostId) => {
  const vms = [...engine.world.hosts[host].vms];
  inject(engine, { kind: 'nodePowerLoss', host });
  engine.runUntil(HOUR + 600_000);
  return vms.map((vm) => {
    const { outage, pastOutages, lastHost } = engine.world.vms[vm];
    return outage ? { vm, to: null, ms: 0 } : { vm, to: lastHost, ms: pastOutages[0].to! - HOUR };
  });
};

describe.each(FILES)('without chance, in %s', (file) => {
  const engine = opened(file, false);
  const hosts = hostsOf(engine);
  const ways: Way[] = file === 'r2-shared-volumes' ? ['quick', 'live'] : ['quick'];
  const next = (host: HostId, by = 1): HostId => hosts[(hosts.indexOf(host) + by) % hosts.length];

  it.each(ways)(
    'given machines that are migrated alone (%s), then each takes as long as predicted',
    (way) => {
      let moved = 0;
      for (const from of hosts)
        for (const to of hosts)
          for (const move of movesFrom(engine, from, way, () => to)) {
            const after = migrate(engine, way, [move]);
            after.runUntil(2 * HOUR);
            expect(arrivals(after, HOUR)).toEqual(predict(engine, way, [move]));
            moved += 1;
          }
      expect(moved).toBeGreaterThan(3);
    },
  );

  it.each(ways)(
    'given all machines of a node at once (%s), then so does each of them, to one node or several',
    (way) => {
      let compared = 0;
      for (const from of hosts)
        for (const to of [() => next(from), (i: number) => next(from, 1 + (i % (hosts.length - 1 || 1)))]) {
          const moves = movesFrom(engine, from, way, to);
          if (moves.length === 0) continue;
          const after = migrate(engine, way, moves);
          after.runUntil(2 * HOUR);
          const took = byVm(arrivals(after, HOUR));
          expect(took).toEqual(byVm(predict(engine, way, moves)));
          const { all } = answer(engine, 'migrationForecast', { way, moves });
          expect(all.ms).toBe(Math.max(...took.map((one) => one.after)));
          compared += 1;
        }
      expect(compared).toBe(2 * hosts.length);
    },
  );

  it.each(ways)('given another migration under way (%s), then the forecast knows of it', (way) => {
    const [first, second] = movesFrom(engine, hosts[0], way, () => hosts[1]);
    const busy = migrate(engine, way, [first]);
    busy.runUntil(HOUR + 3_000);
    const after = migrate(busy, way, [second]);
    after.runUntil(2 * HOUR);
    expect(arrivals(after, HOUR + 3_000)).toEqual(predict(busy, way, [second]));
  });

  it('given a host that loses power, then each machine restarts when and where predicted', () => {
    for (const host of hosts) {
      const predicted = answer(engine, 'restartForecast', { host })!.map(({ vm, to, downtime, phases }) => {
        const ms = phases.reduce((sum, phase) => sum + phase.ms, 0);
        expect(downtime).toEqual(to && { ms, leastMs: ms, mostMs: ms });
        return { vm, to, ms };
      });
      expect(predicted).toEqual(restarts(fork(engine), host));
    }
  });

  const choices: DepartureChoice[] = ways.length > 1 ? ['move', 'save', 'migrate'] : ['move', 'save'];
  it.each(choices)(
    'given a host that is emptied (%s), then each machine leaves when and to where predicted',
    (choice) => {
      for (const host of hosts) {
        const predicted = answer(engine, 'departures', { host, machines: choice })!.items;
        const after = fork(engine);
        const { job } =
          choice === 'move'
            ? accepted(after, 'evacuateNode', { host })
            : accepted(after, 'startMaintenanceMode', { host, machines: choice });
        after.runUntil(2 * HOUR);
        const { steps, state, endedAt } = after.world.jobs[job];
        const stays = predicted.some(({ why }) => why !== null);
        expect(state).toBe(stays ? 'failed' : 'completed');
        expect(steps.slice(0, -1).map((step) => step.state === 'completed')).toEqual(
          predicted.map(({ why }) => why === null),
        );
        for (const { vm, to } of arrivals(after, HOUR))
          expect(predicted.find((one) => one.vm === vm)?.to).toBe(to);
        const lastMs = Math.max(0, ...predicted.map(({ afterMs }) => afterMs ?? 0));
        // What can't leave is tried again for a while.
        expect(stays || lastMs === endedAt! - HOUR).toBe(true);
      }
    },
  );
});

/** More runs take longer and say the same more exactly: `OUTCOMES=3000 npm run unit outcomes`. */
const OUTCOMES = Number(process.env.OUTCOMES ?? 300);

const shareWithin = ({ leastMs, mostMs }: DurationEstimate, outcome: (seed: string) => number): number => {
  let within = 0;
  for (let i = 0; i < OUTCOMES; i += 1) {
    const ms = outcome(`outcome ${i}`);
    if (ms >= leastMs && ms <= mostMs) within += 1;
  }
  return within / OUTCOMES;
};

describe('with chance, 85 to 95 % of all outcomes lie in the range that was named', () => {
  const seeded = (from: Engine, seed: string): Engine => {
    const engine = fork(from);
    engine.world.seed = seed;
    return engine;
  };

  it.each<[File, number]>([
    ['reference', 1],
    ['reference', 3],
    ['two-node', 2],
    ['r2-shared-volumes', 4],
  ])('given a quick migration in %s of %i at once', (file, count) => {
    const engine = opened(file, true);
    const [from, to] = hostsOf(engine);
    const moves = movesFrom(engine, from, 'quick', () => to).slice(0, count);
    expect(moves).toHaveLength(count);
    const { all, machines } = answer(engine, 'migrationForecast', { way: 'quick', moves });
    const runs = new Map<string, ReturnType<typeof arrivals>>();
    const last = (seed: string, of: readonly VmDestination[]): number => {
      if (!runs.has(seed)) {
        const after = migrate(seeded(engine, seed), 'quick', moves);
        after.runUntil(HOUR + 600_000);
        runs.set(seed, arrivals(after, HOUR));
      }
      const took = runs.get(seed)!.filter(({ vm }) => of.some((move) => move.vm === vm));
      return Math.max(...took.map((one) => one.after));
    };
    const shares = [
      shareWithin(all, (seed) => last(seed, moves)),
      shareWithin(machines[0].downtime!, (seed) => last(seed, moves.slice(0, 1))),
    ];
    for (const share of shares) {
      expect(share).toBeGreaterThanOrEqual(0.85);
      expect(share).toBeLessThanOrEqual(0.95);
    }
  });

  it.each(FILES)('given a host in %s that loses power', (file) => {
    const engine = opened(file, true);
    const [host] = hostsOf(engine);
    const predicted = answer(engine, 'restartForecast', { host })!;
    const within = Array.from({ length: OUTCOMES }, (_, run) =>
      restarts(seeded(engine, `outcome ${run}`), host).map(({ to, ms }, i) => {
        expect(predicted[i].to ?? to).toBe(to);
        return ms >= predicted[i].downtime!.leastMs && ms <= predicted[i].downtime!.mostMs;
      }),
    );
    const shares = predicted.map((_, i) => within.filter((run) => run[i]).length / OUTCOMES);
    expect(Math.min(...shares)).toBeGreaterThanOrEqual(0.85);
    expect(Math.max(...shares)).toBeLessThanOrEqual(0.95);
  });

  it('given a node of 2008 that is evacuated', () => {
    const engine = opened('reference', true);
    const [host] = hostsOf(engine);
    const last = answer(engine, 'departures', { host, machines: 'move' })!.items.at(-1)!;
    const share = shareWithin({ ms: last.afterMs!, ...last.afterRange! }, (seed) => {
      const after = seeded(engine, seed);
      const { job } = accepted(after, 'evacuateNode', { host });
      after.runUntil(HOUR + 1_200_000);
      return after.world.jobs[job].endedAt! - HOUR;
    });
    expect(share).toBeGreaterThanOrEqual(0.85);
    expect(share).toBeLessThanOrEqual(0.95);
  });
});

it('given a node that lost its way to storage, then no evacuation plans to send anything there', () => {
  const engine = opened('reference', false);
  const cut = hostNamed(engine, 'HVNODE03');
  for (let path = 0; path < 2; path += 1)
    inject(engine, { kind: 'storagePathLoss', host: cut, path: 'active' });
  engine.runUntil(2 * HOUR);
  const host = hostNamed(engine, 'HVNODE01');
  const predicted = answer(engine, 'departures', { host, machines: 'move' })!.items;
  expect(predicted.length).toBeGreaterThan(3);
  expect(predicted.map(({ to }) => to)).not.toContain(cut);
  for (const { vm } of predicted) {
    const target = answer(engine, 'migrationTargets', { vm })!.find((one) => one.host === cut)!;
    expect(target.refusal).toMatchObject({ because: 'files-not-reached', facts: { host: 'HVNODE03' } });
  }
});

it('given a target that cannot accept a machine, then an evacuation names the node on which it is restored instead', () => {
  const engine = opened('reference', false);
  const host = hostNamed(engine, 'HVNODE01');
  const [{ to: chosen }] = answer(engine, 'departures', { host, machines: 'move' })!.items;
  inject(engine, { kind: 'vmmsStop', host: chosen! });
  const predicted = answer(engine, 'departures', { host, machines: 'move' })!.items;
  accepted(engine, 'evacuateNode', { host });
  engine.runUntil(2 * HOUR);
  expect(Object.values(engine.world.migrations).map(({ phase }) => phase.kind)).toContain('failed');
  expect(predicted.map(({ to }) => to ?? host)).toEqual(
    predicted.map(({ vm }) => engine.world.vms[vm].lastHost),
  );
});
