/**
 * Random pools under random failures. Every settled instant is checked against what always holds, and each volume against a
 * count of copies that knows only the events and the active faults, not the gaps of the pool.
 */
import { describe, expect, it } from 'vitest';
import type { SimEvent } from '../../simulation/domain/events.ts';
import type { FaultId, HostId } from '../../simulation/domain/ids.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import type { Resiliency } from '../../simulation/domain/pools/pool.ts';
import { DAY, MINUTE } from '../../simulation/domain/units.ts';
import type { Engine } from '../../simulation/engine/engine.ts';
import { eventsSince } from '../../simulation/engine/kernel/history.ts';
import { diceOf, type Dice } from '../../simulation/engine/testing/dice.ts';
import { ACTION_GENERATORS } from '../../simulation/engine/testing/random-actions.ts';
import { watched, type Watched } from '../../simulation/engine/testing/watched.ts';
import type { CommandName } from '../../simulation/protocol/commands.ts';
import { poolScenario } from '../datacenters/pool-files.ts';
import { sampleSize } from '../sample-size.ts';

const offered = (servers: number, drives: number): Resiliency[] => {
  if (servers === 2) return drives < 4 ? ['twoWayMirror'] : ['twoWayMirror', 'nestedMirror', 'nestedParity'];
  return servers === 3
    ? ['twoWayMirror', 'threeWayMirror']
    : ['twoWayMirror', 'threeWayMirror', 'dualParity'];
};

const randomPool = (dice: Dice, volumes: number) => {
  const drives = dice.pick([2, 3, 4, 4]);
  const servers = 2 + dice.below(4);
  return poolScenario({
    servers,
    volumes: Array.from({ length: volumes }, () => ({
      gb: dice.pick([60, 400]),
      resiliency: dice.pick(offered(servers, drives)),
    })),
    writes: dice.pick([512, 20_000]),
    pool: { drives, cacheDrives: drives < 4 ? 0 : 2 },
    cluster: { os: dice.pick(['2019', '2022', '2025']), quorumModel: dice.pick(['NCM', 'NCM', 'NM']) },
  });
};

/** The places that have no current copy: `all` for a whole server, or the number of a drive; true if it is destroyed. */
type Missing = Map<HostId, Map<string, boolean>>;

/** A part of the data lies on every choice of servers, and in a nested volume on every choice of two drives of each. */
const copiesLeft = (
  missing: Missing,
  resiliency: Resiliency,
  counts: (isDestroyed: boolean) => boolean,
): number => {
  const places = [...missing.values()].map((own) =>
    [...own].flatMap(([place, isDestroyed]) => (counts(isDestroyed) ? place : [])),
  );
  if (resiliency.startsWith('nested'))
    return places.reduce(
      (left, own) => left - (own.some((it) => it.startsWith('all')) ? 2 : Math.min(2, own.length)),
      4,
    );
  return (resiliency === 'twoWayMirror' ? 2 : 3) - places.filter((own) => own.length > 0).length;
};

/** With repairs that take years, a copy that has missed a write or was destroyed stays so. */
const counterOf = ({ world }: Engine) => {
  const missing: Missing = new Map(
    Object.values(world.hosts).map(({ id }) => [id, new Map<string, boolean>()]),
  );
  const stale = new Set<string>();
  const away = new Set<string>();
  let [at, wasOnline, isLost] = [0, true, false];
  const hear = ({ kind, ids, data, at: now }: SimEvent) => {
    if (now > at && wasOnline) for (const place of away) stale.add(place);
    at = now;
    const own = missing.get(ids.host!);
    const place = data?.drive === undefined ? 'all' : String(data.drive);
    const key = `${ids.host}/${place}`;
    if (kind === 'poolDriveFailed') own!.set(place, true);
    if (kind === 'poolCacheFailed') own!.set('all of the cache', true);
    if (kind === 'poolServerAway' || kind === 'poolDrivePulled') {
      away.add(key);
      own!.set(place, own!.get(place) ?? false);
    }
    if (kind === 'poolServerBack' || (kind === 'poolDriveBack' && data!.how === 'put back')) {
      away.delete(key);
      if (!stale.has(key) && !own!.get(place)) own!.delete(place);
    }
  };
  let nextEventId = world.nextFact;
  return (): string => {
    eventsSince(world.history, nextEventId).forEach(hear);
    nextEventId = world.nextFact;
    if (world.now > at && wasOnline) for (const place of away) stale.add(place);
    at = world.now;
    const { resiliency } = world.luns['lun:1'].inPool!;
    isLost ||= copiesLeft(missing, resiliency, (isDestroyed) => isDestroyed) <= 0;
    wasOnline =
      !isLost && world.arrays['array:1'].pool!.hasQuorum && copiesLeft(missing, resiliency, () => true) > 0;
    if (!wasOnline) return isLost ? 'lost' : 'detached';
    return [...missing.values()].some(({ size }) => size > 0) ? 'degraded' : 'healthy';
  };
};

const give = (run: Watched, name: CommandName, args: object) =>
  run.order(name, (engine) => engine.order(name, args as never));

const FAULTS = [
  'nodePowerLoss',
  'nodePowerLoss',
  'partition',
  'clusterServiceKill',
  'driveFailure',
  'drivePulled',
  'cacheDriveFailure',
];

const breakOrHeal = (run: Watched, dice: Dice): boolean => {
  const { faults, hosts } = run.engine.world;
  const active = Object.keys(faults) as FaultId[];
  if (active.length > 0 && dice.roll() < 0.55) return give(run, 'healFault', { fault: dice.pick(active) });
  return give(run, 'injectFault', {
    fault: { kind: dice.pick(FAULTS), host: dice.pick(Object.keys(hosts)) },
  });
};

const seeds = (name: string, count: number) => Array.from({ length: count }, (_, i) => `${name}-${i}`);

describe('a random pool', () => {
  it('given repairs that never end, then the state of its volume is what a count of current copies says', () => {
    const seen = new Set<string>();
    for (const seed of seeds('copies', sampleSize(12, 300))) {
      const dice = diceOf(seed);
      const scenario = randomPool(dice, 1);
      scenario.arrays[0].pool!.repairMBs = 1e-12;
      const run = watched(scenario, { seed });
      const { engine } = run;
      const counted = counterOf(engine);
      const compare = () => {
        const { state } = engine.world.luns['lun:1'].inPool!;
        seen.add(state);
        expect([seed, engine.world.now, state, ...run.wrong]).toEqual([seed, engine.world.now, counted()]);
      };
      // Less than the quarter of an hour after which a pulled drive is retired.
      for (let step = 0; step < 8; step += 1) {
        breakOrHeal(run, dice);
        compare();
        const until = engine.world.now + dice.pick([0, 5_000, 30_000, 110_000]);
        while (engine.world.now < until) {
          run.reach(Math.min(until, engine.nextAt() ?? until));
          compare();
        }
      }
    }
    expect([...seen].toSorted()).toEqual(['degraded', 'detached', 'healthy', 'lost']);
  });

  const ACTIONS: CommandName[] = [
    'restartHost',
    'evacuateNode',
    'resumeNode',
    'stopClusterService',
    'addDrive',
    'startStorageMaintenance',
    'stopStorageMaintenance',
    'injectFault',
    'liveMigrate',
    'createLun',
    'extendLun',
    'forceQuorum',
    'updateCluster',
  ];

  const repairAll = (run: Watched): void => {
    const { world } = run.engine;
    give(run, 'healEverything', {});
    for (let round = 0; round < 4; round += 1) {
      for (const host of Object.keys(world.hosts))
        for (const name of [
          'startHost',
          'startClusterService',
          'resumeNode',
          'stopStorageMaintenance',
        ] as const)
          give(run, name, { host });
      for (const { id, kind } of Object.values(world.groups))
        if (kind !== 'core') give(run, 'onlineGroup', { group: id });
      for (const vm of Object.keys(world.vms)) give(run, 'resumeVm', { vm });
      run.reach(world.now + (round === 2 ? DAY : 40 * MINUTE));
    }
  };

  it.each(seeds('repairs', sampleSize(4, 200)))(
    'given seed %s, when all is repaired, then every volume is healthy that has not lost more copies than it survives',
    (seed) => {
      const dice = diceOf(seed);
      const run = watched(randomPool(dice, 2), { seed });
      const { engine } = run;
      for (let step = 0; step < 14; step += 1) {
        const order = dice.roll() < 0.5 ? ACTION_GENERATORS[dice.pick(ACTIONS)](engine, dice) : null;
        if (order) give(run, order.name, order.args);
        else breakOrHeal(run, dice);
        run.reach(engine.world.now + dice.pick([0, 10_000, 3 * MINUTE, 20 * MINUTE]));
      }
      repairAll(run);
      expect(run.wrong).toEqual([]);
      const destroyed = eventsSince(engine.world.history, 1).filter(
        ({ kind }) => kind === 'poolDriveFailed' || kind === 'poolCacheFailed',
      );
      const servers = new Set(destroyed.map(({ ids }) => ids.host)).size;
      for (const { inPool, vms } of Object.values(engine.world.luns)) {
        const survives = ['threeWayMirror', 'dualParity'].includes(inPool!.resiliency) ? 2 : 1;
        const isRightlyLost = inPool!.state === 'lost' && servers > survives;
        const isWell = inPool!.state === 'healthy' && vms.every((vm) => isServing(engine.world.vms[vm]));
        expect([inPool!.state, isRightlyLost || isWell]).toEqual([inPool!.state, true]);
      }
    },
  );
});
