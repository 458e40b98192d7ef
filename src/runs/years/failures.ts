/** The failures of a year, drawn from the table of rates, and the faults that stand for them in the engine. */
import type { Fault } from '../../domain/faults.ts';
import type { ArrayId, HostId } from '../../domain/ids.ts';
import {
  OPERATOR_IN_CLUSTER,
  RATE_NAMES,
  RATES,
  type RateName,
  type Rates,
} from '../../domain/money/rates.ts';
import { SECOND, type SimMs } from '../../domain/units.ts';
import { YEAR_MS } from '../../domain/years/outlook.ts';
import { teamOf } from '../../engine/hardware/network.ts';
import { keyedInTurn } from '../../engine/kernel/random.ts';
import { timingOf } from '../../engine/kernel/timing.ts';
import type { World } from '../../engine/kernel/world.ts';
import { happenings, medianOf } from '../../engine/random-faults.ts';

/** What is done to the datacenter at `at`, and undone at `until`: a fault, or turning off the machines of a host. */
export type Blow = { at: SimMs; until: SimMs } & ({ fault: Fault } | { turnsOff: HostId });

export type Failure = { name: RateName; at: SimMs; until: SimMs; blows: Blow[] };

/** `on` is a host or an array, as the rate says. `chance` lies between 0 and 1. */
type Drawn = { world: World; on: string; at: SimMs; until: SimMs; chance: number };

/** A repair time includes the boot of the host, so power returns that much earlier. */
const powerLoss = ({ world, at, until }: Drawn, fault: Fault, host: string): Blow => ({
  fault,
  at,
  until: Math.max(at + SECOND, until - timingOf(world).hostBoot[world.hosts[host].install]),
});

const hostOff = (drawn: Drawn): Blow =>
  powerLoss(drawn, { kind: 'nodePowerLoss', host: drawn.on as HostId }, drawn.on);

/** If the repair takes longer than the memory dump and the restart, the host stays off in between. */
const crash = (drawn: Drawn): Blow[] => {
  const { world, on, at, until } = drawn;
  const off = hostOff({ ...drawn, at: at + timingOf(world).memoryDump });
  const stop: Blow = { fault: { kind: 'blueScreen', host: on as HostId }, at, until };
  return off.until > off.at + SECOND ? [stop, off] : [stop];
};

const operatorError = (drawn: Drawn): Blow[] => {
  const { world, on, at, until, chance } = drawn;
  const { failsOver, partOfRepair } = OPERATOR_IN_CLUSTER;
  return world.hosts[on].cluster === null || chance < failsOver
    ? [hostOff(drawn)]
    : [{ turnsOff: on as HostId, at, until: at + Math.ceil((until - at) * partOfRepair) }];
};

/**
 * One port for guests fails. Where the file names none, a host has a single path, and a node of a cluster has a second
 * one, as in the closed formula.
 */
const pathLoss = ({ world, on, at, until, chance }: Drawn): Blow[] => {
  const { id: host, nics, cluster } = world.hosts[on];
  const networks = nics.flatMap(({ purpose, network }) => (purpose === 'guest' && network ? network : []));
  if (networks.length === 0)
    return cluster ? [] : [{ fault: { kind: 'virtualNetworkMissing', host }, at, until }];
  const network = networks[Math.floor(chance * networks.length)];
  const adapter = teamOf(world, host, network).length > 1 ? '1' : 'all';
  return [{ fault: { kind: 'nicFailure', host, network, adapter }, at, until }];
};

const BLOWS: Record<RateName, (drawn: Drawn) => Blow[]> = {
  serverStops: (drawn) => [hostOff(drawn)],
  parentCrash: crash,
  operatorError,
  networkPath: pathLoss,
  arrayFails: ({ on, at, until }) => [{ fault: { kind: 'arrayDown', array: on as ArrayId }, at, until }],
  sitePower: (drawn) => [powerLoss(drawn, { kind: 'sitePowerLoss' }, Object.keys(drawn.world.hosts)[0])],
};

/** In the order of time. Each depends only on the seed, its kind and the thing that fails. */
export const failuresOf = (world: World, rates: Rates, seed: string): Failure[] => {
  const things = { host: Object.keys(world.hosts), array: Object.keys(world.arrays), site: ['site'] };
  const ofKind = (name: RateName, on: string): Failure[] => {
    const [{ perYear, repairMs }, { spread }] = [rates[name], RATES[name]];
    const draw = keyedInTurn(seed, name, on);
    const plan = { perYear, spread, repairMs: medianOf(repairMs, spread), from: world.now };
    return happenings(plan, draw, world.now + YEAR_MS).map(({ at, healed: until }) => ({
      name,
      at,
      until,
      blows: BLOWS[name]({ world, on, at, until, chance: draw() }),
    }));
  };
  return RATE_NAMES.flatMap((name) => things[RATES[name].per].flatMap((on) => ofKind(name, on))).sort(
    (a, b) => a.at - b.at,
  );
};
