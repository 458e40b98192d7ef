/** The list prices and quantities of the parts of a design, from which its bill is made. */
import { sumOf } from '../../../lib/format/numbers.ts';
import {
  asLicensed,
  devicesOf,
  hasLocalDisks,
  type Design,
  type DesignArray,
  type HostPool,
  hasSecondCopy,
  singlesOf,
} from './designs.ts';
import type { PriceBasis, Money } from './money.ts';
import { drivesPrice, PRICE_LISTS, type PriceList } from './price-lists.ts';

export type Pricing = { money: Money; basis: PriceBasis };

/** A hardware line of the bill, at list prices. `amount` is the total for `count` items. */
export type PriceItem = { name: string; count: number; amount: number };

/** `computers`: the part of the hardware that is hosts and servers, with their ports and drives. */
export type Price = {
  items: PriceItem[];
  hardware: number;
  computers: number;
  licenses: number;
  runningPerYear: number;
  /** The price of each host, and the quantities behind the running costs. */
  parts: { hosts: number[] } & Record<'computers' | 'machines' | 'rackUnits' | 'watts', number>;
};

/** Rack units and watts, and the processors that a virtual machine keeps busy on average: our own assumptions. */
const UNITS = { server: 2, array: 3, switch: 1 };
const WATTS = { array: 400, switch: 50 };
const BUSY = 0.2;
export const PORTS_ON_BOARD = 2;
const KILOWATT_HOURS_PER_WATT = 8.76;

/** Returns the yearly cost of electricity, including cooling. */
export const electricityOf = (watts: number, money: Money): number =>
  money.kilowattHour * (1 + money.coolingPercent / 100) * KILOWATT_HOURS_PER_WATT * watts;

/** On-call pay as a share of one salary; our assumption. */
export const ON_CALL = 0.1;

/** Returns the yearly on-call pay. A copy is started by an administrator, who must be reachable at any hour. */
export const onCallPay = (design: Design, money: Money): number =>
  hasSecondCopy(design) ? ON_CALL * money.administrator : 0;

const inUse = (workloads: Design['workloads']): number =>
  workloads.filter(({ isDormant }) => !isDormant).length;

const itemOf = (name: string, prices: readonly number[]): PriceItem => ({
  name,
  count: prices.length,
  amount: Math.round(sumOf(prices, (price) => price)),
});

export const arrayPrice = (array: DesignArray, list: PriceList, money: Money): number =>
  list.array(array, money) * (array.controllers === 1 ? 1 - money.controllerPercent / 100 : 1);

export const designPriceOf = (design: Design, list: PriceList, money: Money): Price => {
  const { pools, arrays, workloads, sites, outside } = design;
  const isLocal = hasLocalDisks(design);
  const hosts = pools.flatMap((pool) => pool.hosts);
  const [singles, server] = [singlesOf(design), list.server(money)];
  const servers = singles.length + outside;
  const switches = new Map(
    hosts.flatMap((host) =>
      host.ports.flatMap(({ use, switch: name }) =>
        name === null
          ? []
          : [[name, use === 'storage' ? list.switch(host, money) : money.networkSwitch] as const],
      ),
    ),
  );
  const hostPrices = pools.flatMap((pool) => {
    const localMB = isLocal ? sumOf(pool.workloads, ({ diskMB }) => diskMB) : null;
    return pool.hosts.map((host) =>
      list.host(host, host.localMB === undefined ? localMB : host.localMB, money),
    );
  });
  const portPrices = hosts.flatMap((host) => [
    ...host.ports
      .filter(({ use }) => use !== 'storage')
      .slice(PORTS_ON_BOARD)
      .map(() => money.networkPort),
    ...host.ports.filter(({ use }) => use === 'storage').map(() => list.storagePort(host, money)),
  ]);
  const drivePrices = arrays.flatMap(({ drivesMB, disks }) =>
    drivesMB === undefined ? [] : Array.from({ length: disks }, () => drivesPrice(drivesMB, money) / disks),
  );
  const computers = [
    itemOf('Hosts', hostPrices),
    itemOf(
      'Single servers',
      singles.map(() => server.hardware),
    ),
    itemOf(
      'Domain controllers outside',
      Array.from({ length: outside }, () => server.hardware),
    ),
    itemOf('Further ports', portPrices),
    itemOf('Drives of the pool', drivePrices),
  ];
  const arrayPrices = devicesOf(design).map((array) => arrayPrice(array, list, money));
  const items = [...computers, itemOf('Arrays', arrayPrices), itemOf('Switches', [...switches.values()])];
  const wattsOf = (pool: HostPool) =>
    sumOf(pool.hosts, (host) => list.hostWatts(host, (BUSY * inUse(pool.workloads)) / pool.hosts.length));
  const watts =
    servers * server.watts +
    sumOf(pools, wattsOf) +
    devicesOf(design).length * WATTS.array +
    switches.size * WATTS.switch;
  const units =
    servers * UNITS.server +
    sumOf(hosts, list.rackUnits) +
    devicesOf(design).length * UNITS.array +
    switches.size * UNITS.switch;
  const parts = {
    hosts: hostPrices,
    computers: servers + hosts.length,
    machines: inUse(workloads),
    rackUnits: units,
    watts,
  };
  const administrators =
    parts.computers / money.serversPerAdministrator +
    (parts.machines - inUse(singles)) / money.vmsPerAdministrator;
  return {
    parts,
    items: items.filter(({ count }) => count > 0),
    hardware: sumOf(items, ({ amount }) => amount),
    computers: sumOf(computers, ({ amount }) => amount),
    licenses:
      (singles.filter(({ isWindows }) => isWindows).length + outside) * server.windows +
      sumOf(pools, (pool) => list.licenses(asLicensed(pool), money)),
    runningPerYear:
      money.administrator * administrators +
      money.rackUnit * units +
      electricityOf(watts, money) +
      onCallPay(design, money) +
      (sites - 1) * money.sitePerYear,
  };
};

/** Returns the list price of the hardware and licenses, before any quote. */
export const listPriceOf = (design: Design, { money, basis }: Pricing): number => {
  const { hardware, licenses } = designPriceOf(design, PRICE_LISTS[basis.priceYear], money);
  return hardware + licenses;
};

export const hasNextDayRepair = (money: Money): boolean =>
  money.serverStopsMinutes >= 60 * money.nextDayHours;
