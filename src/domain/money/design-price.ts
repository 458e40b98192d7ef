/** What a design costs to buy, set up and run. */
import { hostDraw } from '../hosts/power.ts';
import { sumOf } from '../../format/numbers.ts';
import { INCLUDED_GB, isLarge, type Design, type HostSize, type Pool } from './designs.ts';
import type { Money } from './money.ts';

export type Price = { hardware: number; licenses: number; setup: number; runningPerYear: number };

/** Rack units and watts, and the processors that a workload keeps busy: our own assumptions. */
const UNITS = { server: 2, largeHost: 4, array: 3, switch: 1 };
const WATTS = { array: 400, switch: 50 };
const BUSY = { alone: 0.3, virtual: 0.2 };
const SERVER_CORES = 4;
const ENTERPRISE_GUESTS = 4;
const KILOWATT_HOURS_PER_WATT = 8.76;

const wattsOf = (logicalCpus: number, busy: number): number =>
  hostDraw(
    { power: { kind: 'on', since: 0 }, logicalCpus, powerPlan: 'highPerformance', otherOs: false },
    null,
    busy,
  ).watts;

/** The cheapest licenses for so many Windows machines on a host. Failover clustering needs at least Enterprise. */
export const windowsLicenses = (machines: number, sockets: number, isNode: boolean, money: Money): number => {
  const mixed = (enterprise: number) =>
    enterprise * money.windowsEnterprise +
    Math.max(0, machines - ENTERPRISE_GUESTS * enterprise) * money.windowsStandard;
  const full = machines / ENTERPRISE_GUESTS;
  const choices = [0, Math.floor(full), Math.ceil(full)].map((count) =>
    mixed(Math.max(count, Number(isNode))),
  );
  return Math.min(sockets * money.windowsDatacenter, ...choices);
};

/** Windows licenses do not follow a virtual machine, so a node needs them for its own share and that of a failed node. */
const poolLicenses = ({ hosts, workloads, isCluster }: Pool, money: Money): number => {
  const windows = workloads.filter(({ isWindows }) => isWindows).length;
  const most = Math.max(1, Math.min(windows, Math.ceil((2 * windows) / hosts.length)));
  return sumOf(
    hosts,
    (host) => windowsLicenses(most, isLarge(host) ? 4 : 2, isCluster, money) + money.management,
  );
};

const running = (
  money: Money,
  used: { servers: number; vms: number; units: number; watts: number },
): number =>
  money.administrator *
    (used.servers / money.serversPerAdministrator + used.vms / money.vmsPerAdministrator) +
  money.rackUnit * used.units +
  money.kilowattHour * (1 + money.coolingPercent / 100) * KILOWATT_HOURS_PER_WATT * used.watts;

const serversPrice = ({ workloads }: Design, money: Money): Price => {
  const servers = workloads.length;
  const watts = servers * wattsOf(SERVER_CORES, BUSY.alone);
  return {
    hardware: servers * money.server,
    licenses: workloads.filter(({ isWindows }) => isWindows).length * money.windowsStandard,
    setup: 0,
    runningPerYear: running(money, { servers, vms: 0, units: servers * UNITS.server, watts }),
  };
};

const hostPrice = (host: HostSize, hasArray: boolean, money: Money): number =>
  (isLarge(host) ? money.largeHost : money.host) +
  Math.max(0, host.ramGB - INCLUDED_GB) * money.memoryPerGB +
  (hasArray ? Number(host.isOnFibre) * money.fibreAdapter : money.localDisks);

const setupHours = ({ hosts, workloads, isCluster }: Pool, money: Money): number =>
  workloads.length * money.hoursPerVm +
  (isCluster ? money.hoursPerCluster + Math.max(0, hosts.length - 2) * money.hoursPerNode : 0);

const poolWatts = ({ hosts, workloads }: Pool): number =>
  sumOf(hosts, ({ cores }) => wattsOf(cores, (BUSY.virtual * workloads.length) / hosts.length));

export const priceOf = (design: Design, money: Money): Price => {
  const { pools, arrays, workloads } = design;
  if (pools.length === 0) return serversPrice(design, money);
  const hosts = pools.flatMap((pool) => pool.hosts);
  const switched = pools.filter(({ isCluster }) => isCluster && arrays.length > 0);
  const switches = 2 * switched.length;
  const switchPrice = (pool: Pool) => (pool.hosts[0].isOnFibre ? money.fibreSwitch : money.ethernetSwitch);
  return {
    hardware:
      sumOf(hosts, (host) => hostPrice(host, arrays.length > 0, money)) +
      sumOf(arrays, (array) => (array.isLarge ? money.largeArray : money.array)) +
      2 * sumOf(switched, switchPrice),
    licenses: sumOf(pools, (pool) => poolLicenses(pool, money)),
    setup: money.projectHour * sumOf(pools, (pool) => setupHours(pool, money)),
    runningPerYear: running(money, {
      servers: hosts.length,
      vms: workloads.length,
      units:
        sumOf(hosts, (host) => (isLarge(host) ? UNITS.largeHost : UNITS.server)) +
        arrays.length * UNITS.array +
        switches * UNITS.switch,
      watts: sumOf(pools, poolWatts) + arrays.length * WATTS.array + switches * WATTS.switch,
    }),
  };
};
