/**
 * Forecasts which resource is overloaded first as customers are added. It uses the current placement of virtual
 * machines and the current capacity of arrays and ports, so a lost host or a rebuild changes the answer.
 */
import { MAX_CUSTOMERS, type Customers } from '../../../domain/customers/customers.ts';
import { growthForecastText, RESOURCE_KINDS } from '../../../domain/customers/forecast.ts';
import type { GrowthForecast, ResourceStrain } from '../../../domain/customers/forecast.ts';
import type { HostId, VmId } from '../../../domain/ids.ts';
import { PORT_PAYLOAD_MBPS } from '../../../domain/load/contention.ts';
import { HOUR } from '../../../domain/units.ts';
import {
  loadMomentsOf,
  PARENT_LOAD,
  workingLoad,
  type Load,
  type LoadMoment,
} from '../../../domain/load/utilization.ts';
import { mapInSlices, type Sliced } from '../../../../lib/slices.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { capacityOfArray, capacityOfPorts } from '../../load/capacity.ts';
import { ARRAY_LIMIT, PORT_LIMITS } from '../../manage/pro/conditions.ts';
import { usedMB } from '../../manage/pro/remedies.ts';

/**
 * A resource is overloaded when a request waits three to five times as long as when idle. For arrays and ports,
 * that is the limit of their PRO tips. Processors share one queue, so users notice their load much later than PRO does.
 */
const CPU_LIMIT = 0.95;

/** A Tuesday in the middle of a month, without noise. The corner points of each curve are at half past the hour. */
const momentAt = loadMomentsOf({ startsAt: '2008-11-11T00:30:00', seed: '', timing: { jitter: false } });
const WORKING_DAY = Array.from({ length: 24 }, (_, hour) => momentAt(hour * HOUR));

/** `use` is demand divided by capacity at a moment. Above `limit`, the resource is overloaded. */
type Resource = Pick<ResourceStrain, 'kind' | 'name'> & {
  limit: number;
  use: (moment: LoadMoment) => number;
};
type User = { vm: VmId; share: number };

const demandOf = (world: ReadWorld, users: readonly User[], part: keyof Load) => (moment: LoadMoment) =>
  users.reduce((sum, { vm, share }) => sum + share * workingLoad(world.vms[vm], moment)[part], 0);

const ofHost = (world: ReadWorld, id: HostId, vms: readonly VmId[]): Resource[] => {
  const { name, logicalCpus, ramMB, guestLink } = world.hosts[id];
  const users = vms.map((vm) => ({ vm, share: 1 }));
  const [busy, sent] = [demandOf(world, users, 'processors'), demandOf(world, users, 'networkMbps')];
  const [mbps, memory] = [capacityOfPorts(world, id).at(world.now), usedMB(world, id) / ramMB];
  const all: Resource[] = [
    {
      kind: 'processors',
      name,
      limit: CPU_LIMIT,
      use: (moment) => (busy(moment) + PARENT_LOAD.processors) / logicalCpus,
    },
    {
      kind: 'ports',
      name,
      limit: PORT_LIMITS.mbps / PORT_PAYLOAD_MBPS,
      use: (moment) => sent(moment) / mbps,
    },
    // Assigned memory does not grow with customers.
    { kind: 'memory', name, limit: Infinity, use: () => memory },
  ];
  // Ports without a link carry nothing.
  return all.filter(({ kind }) => guestLink || kind !== 'ports');
};

/** The I/O of a virtual machine is divided evenly among its disks. */
const ofArrays = (world: ReadWorld, vms: readonly VmId[]): Resource[] => {
  const all = vms.flatMap((vm) => {
    const luns = world.vms[vm].disks.flatMap(({ lun }) => lun ?? []);
    return luns.map((lun) => ({ vm, share: 1 / luns.length, array: world.luns[lun].array }));
  });
  return Object.values(world.arrays).flatMap(({ id, name }): Resource[] => {
    const users = all.filter(({ array }) => array === id);
    const [asked, iops] = [
      demandOf(world, users, 'iops'),
      Math.max(1, capacityOfArray(world, id).at(world.now)),
    ];
    return users.length === 0
      ? []
      : [{ kind: 'array', name, limit: ARRAY_LIMIT, use: (at) => asked(at) / iops }];
  });
};

const resourcesIn = (world: ReadWorld): Resource[] => {
  const hosts = Object.values(world.hosts)
    .map(({ id, vms }) => ({ id, vms: vms.filter((vm) => world.vms[vm].phase.kind === 'running') }))
    .filter(({ vms }) => vms.length > 0);
  const running = hosts.flatMap(({ vms }) => vms);
  return [...ofArrays(world, running), ...hosts.flatMap(({ id, vms }) => ofHost(world, id, vms))];
};

/** Returns the use of a resource in its busiest hour, with `count` customers. */
type Peak = (resource: Resource, count: number) => number;

const peakWith =
  ({ plannedFor, curves }: Customers): Peak =>
  ({ use }, count) =>
    Math.max(
      ...WORKING_DAY.map((moment) => use({ ...moment, growth: { scale: count / plannedFor, curves } })),
    );

/**
 * Finds the smallest customer count that overloads a resource, given that `above` does. It bisects because growth is
 * not linear: a virtual machine levels off when all its processors are busy.
 */
function* smallestOverload(resource: Resource, peak: Peak, above: number): Sliced<number> {
  let [fits, tooMany] = [-1, above];
  while (tooMany - fits > 1) {
    const middle = Math.floor((fits + tooMany) / 2);
    if (peak(resource, middle) > resource.limit) tooMany = middle;
    else fits = middle;
    yield;
  }
  return tooMany;
}

/** Finds the first overload among resources of one kind. It bisects only those that beat the earliest so far. */
function* strainOf(resources: readonly Resource[], peak: Peak, count: number): Sliced<ResourceStrain> {
  let first: Resource | null = null;
  let at = MAX_CUSTOMERS + 1;
  for (const resource of resources) {
    yield;
    if (at > 0 && peak(resource, at - 1) > resource.limit)
      [first, at] = [resource, yield* smallestOverload(resource, peak, at - 1)];
  }
  const uses = first ? [] : yield* mapInSlices(resources, (resource) => peak(resource, count));
  const shown = first ?? resources[uses.indexOf(Math.max(...uses))];
  return {
    kind: shown.kind,
    name: shown.name,
    percent: Math.round(1_000 * peak(shown, count)) / 10,
    limitPercent: Math.round(100 * Math.min(1, shown.limit)),
    givesWayAt: first && at,
  };
}

export function* growthForecast(world: ReadWorld, query: { count?: number }): Sliced<GrowthForecast | null> {
  const { customers } = world;
  if (!customers) return null;
  const count = query.count ?? customers.count;
  const resources = resourcesIn(world);
  const place = ({ givesWayAt }: ResourceStrain) => givesWayAt ?? MAX_CUSTOMERS + 1;
  const strains: ResourceStrain[] = [];
  for (const kind of RESOURCE_KINDS) {
    const some = resources.filter((resource) => resource.kind === kind);
    if (some.length > 0) strains.push(yield* strainOf(some, peakWith(customers), count));
  }
  strains.sort((a, b) => place(a) - place(b));
  return { count, plannedFor: customers.plannedFor, strains, sentence: growthForecastText(count, strains) };
}
