/** The hosts, storage and network that a design buys. An owned part counts only toward one of its kind. */
import { coresOf } from '../../../simulation/domain/business-figures/core-licenses.ts';
import { arrayPrice, PORTS_ON_BOARD } from '../../../simulation/domain/business-figures/design-price.ts';
import {
  type Design,
  devicesOf,
  DRIVE_GB,
  DRIVE_MB,
  type HostSize,
  type HostPool,
  singlesOf,
  type DesignArray,
} from '../../../simulation/domain/business-figures/designs.ts';
import { PRICE_LISTS } from '../../../simulation/domain/business-figures/price-lists.ts';
import {
  countedItems,
  item,
  subtractItems,
  billLineOf,
  type BillLine,
  type BillItem,
} from '../model/bill.ts';
import { formatCount, formatMB, formatQuantity } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { type BillInput, formerOf, hostSizesOf, isOnOwnDisks, isStretched } from './bill-input.ts';

export const coresIn = (host: HostSize, { basis }: Pick<BillInput, 'basis'>): number =>
  basis.priceYear === 2008 ? host.logicalCpus : coresOf(host);

const disksText = (hosts: readonly HostSize[]): string =>
  `local disks for ${formatMB(sumOf(hosts, ({ localMB }) => localMB ?? 0))}${hosts.length > 1 ? ' in all' : ''}`;

const hostSizesText = (hosts: readonly HostSize[], pricing: Pick<BillInput, 'basis'>): string => {
  const sizes = Map.groupBy(
    hosts,
    (host) => `${coresIn(host, pricing)} cores and ${formatCount(host.ramGB)} GB${host.localMB ? ', ' : ''}`,
  );
  return sizes.size > 2
    ? `${hosts.length} hosts of ${sizes.size} sizes, with ${formatMB(1_024 * sumOf(hosts, ({ ramGB }) => ramGB))} of memory in all`
    : Array.from(
        sizes,
        ([size, own]) =>
          `${formatQuantity(own.length, 'host')}${own.length > 1 ? ', each' : ''} with ${size}${own[0].localMB ? disksText(own) : ''}`,
      ).join('; ');
};

/** Returns the mirrored local capacity per host that leftover flash drives of storage pools provide. */
const spareMB = ({ design, owned, reused }: BillInput): number => {
  const [needed, had] = [design, owned].map(({ arrays }) =>
    sumOf(arrays, (it) => (it.isFlash && it.drivesMB) || 0),
  );
  return reused.hasDrives
    ? (had - needed) / 2 / hostSizesOf(design).filter(({ localMB }) => localMB).length
    : 0;
};

/**
 * Returns the memory and disks to add to an owned host. No export shows local disk sizes, so a stand-alone host's disks
 * are assumed to suffice unless it gains machines or holds replicas.
 */
const upgradeOf = (host: HostSize, pool: HostPool, input: BillInput) => {
  const was = formerOf(host, input);
  if (!was) return [];
  const hasDisks =
    !host.localMB ||
    Math.max(
      DRIVE_MB * Math.ceil((was.host.localMB ?? 0) / DRIVE_MB),
      input.isRebuilt ? spareMB(input) : 0,
    ) >= host.localMB ||
    (isOnOwnDisks(was) && !pool.replicas && pool.workloads.length <= was.pool.workloads.length);
  const [moreGB, disksMB] = [Math.max(0, host.ramGB - was.host.ramGB), hasDisks ? null : host.localMB!];
  const { host: priceOf } = PRICE_LISTS[input.basis.priceYear];
  const parts = [
    moreGB > 0 && `${formatCount(moreGB)} GB`,
    disksMB && `mirrored disks for ${formatMB(disksMB)}`,
  ];
  const price =
    priceOf(host, disksMB, input.money) - priceOf({ ...host, ramGB: host.ramGB - moreGB }, null, input.money);
  return {
    moreGB,
    disksMB,
    item: {
      ...item(`Upgrade of a host with ${parts.filter(Boolean).join(' and ')}`, price),
      parts: [host.name!],
    },
  };
};

export const hostsLine = (input: BillInput): BillLine => {
  const bought = hostSizesOf(input.design).flatMap((host, i) =>
    formerOf(host, input) ? [] : { ...host, price: input.price.parts.hosts[i] },
  );
  const upgrades = input.design.pools.flatMap((pool) =>
    pool.hosts.flatMap((it) => upgradeOf(it, pool, input)),
  );
  const grown = upgrades.filter(({ moreGB }) => moreGB > 0);
  const labels = [
    hostSizesText(bought, input),
    grown.length > 0 &&
      `${formatCount(sumOf(grown, (it) => it.moreGB))} GB more memory ${grown.length > 1 ? 'across' : 'in'} ${formatQuantity(grown.length, 'host')}`,
    countedItems([upgrades.filter((it) => it.disksMB).length, 'set of local disks', 'sets of local disks']),
  ];
  const items = bought.map((host) => ({
    ...item(
      `Host, ${coresIn(host, input)} cores, ${formatCount(host.ramGB)} GB${host.localMB ? `, ${formatMB(host.localMB)} of local disks` : ''}`,
      host.price,
    ),
    parts: [host.name ?? ''],
  }));
  const { hardware } = PRICE_LISTS[input.basis.priceYear].server(input.money);
  return billLineOf(
    'hosts',
    [
      ...subtractItems([...items, ...upgrades.map((it) => it.item)]),
      item('Single server', hardware, singlesOf(input.design).length),
    ],
    labels.filter(Boolean).join('; '),
  );
};

const drivesOf = ({ arrays }: Design, { money }: BillInput): BillItem[] =>
  arrays.flatMap(({ name = '', drivesMB = 0, disks }) => {
    const size = drivesMB / DRIVE_MB / disks;
    return size
      ? {
          ...item(
            `Drive of ${Number(((DRIVE_GB / 1_000) * size).toFixed(2))} TB`,
            size * money.driveToday,
            disks,
          ),
          parts: [name],
        }
      : [];
  });

/**
 * The assumed price of a replication license for an owned array, as a share of the array's price. A new array includes
 * the license.
 */
const REPLICATION = 0.15;

export const storageLine = (input: BillInput): BillLine => {
  const { design, owned, reused, money, basis } = input;
  const priceOf = (array: Design['arrays'][number]) => arrayPrice(array, PRICE_LISTS[basis.priceYear], money);
  const isKept = ({ name }: DesignArray) => reused.arrays.includes(name!);
  const [bought, had] = [devicesOf(design).filter((it) => !isKept(it)), devicesOf(owned).filter(isKept)];
  const parts = had.map((it) => {
    const now = devicesOf(design).find(({ name }) => name === it.name)!;
    const what =
      now.controllers > it.controllers
        ? 'A second controller'
        : `Drives to reach ${formatMB(now.capacityMB)}`;
    return item(`${what}, for ${it.name}`, priceOf(now) - priceOf(it));
  });
  const drives = subtractItems(drivesOf(design, input), reused.hasDrives ? drivesOf(owned, input) : []);
  const licenses = isStretched(design) && !isStretched(owned) ? had : [];
  const space = formatMB(sumOf(bought, (it) => it.capacityMB));
  const size = drives.length === 1 ? drives[0].label.replace('Drive', '') : '';
  const label = countedItems(
    [
      bought.length,
      `array for ${space}${bought.at(0)?.holds === 'guestClusters' ? ', which guest clusters share' : ''}`,
      `arrays for ${space} in all`,
    ],
    [sumOf(drives, (it) => it.quantity), `drive${size}`, `drives${size}`],
    [licenses.length, 'replication license'],
  );
  const hasParts = parts.some(({ unitPrice }) => unitPrice > 0);
  const arrays = bought.map((it) => ({
    ...item(`Array for ${formatMB(it.capacityMB)}`, priceOf(it)),
    parts: [it.name ?? ''],
  }));
  const items = [
    ...subtractItems([...arrays, ...parts]),
    ...drives,
    ...licenses.map((it) => item(`Replication license for ${it.name}`, REPLICATION * priceOf(it))),
  ];
  return billLineOf('storage', items, [label, hasParts && 'parts for the array'].filter(Boolean).join(', '));
};

const switchesOf = (design: Design, isWanted: (isForStorage: boolean, host: HostSize) => boolean): number =>
  new Set(
    hostSizesOf(design).flatMap((host) =>
      host.ports.flatMap((it) => (isWanted(it.use === 'storage', host) && it.switch) || []),
    ),
  ).size;

/**
 * Returns the ports to buy for a host. Owned storage ports count only for the same kind of storage, because Storage
 * Spaces Direct needs RDMA.
 */
const portsOf = (host: HostSize, pool: HostPool, input: BillInput): BillItem[] => {
  const was = formerOf(host, input);
  const fits = pool.needsDatacenter
    ? was?.pool.needsDatacenter
    : input.reused.arrays.length > 0 && !was?.pool.needsDatacenter;
  const [needed, had] = [host, was?.host].map((it) => {
    const storage = it?.ports.filter(({ use }) => use === 'storage').length ?? 0;
    return { storage, others: Math.max(PORTS_ON_BOARD, (it?.ports.length ?? 0) - storage) };
  });
  const storagePort = PRICE_LISTS[input.basis.priceYear].storagePort(host, input.money);
  return [
    item(
      host.isOnFibre ? 'Fibre Channel port' : 'Storage port',
      storagePort,
      Math.max(0, needed.storage - (fits ? had.storage : 0)),
    ),
    item('Network port', input.money.networkPort, Math.max(0, needed.others - had.others)),
  ];
};

/** Returns the line for domain controllers, switches and ports. A freed iSCSI switch is reused for any network. */
export const networkLine = (input: BillInput): BillLine => {
  const { design, owned, money, basis } = input;
  const [list, [first]] = [PRICE_LISTS[basis.priceYear], hostSizesOf(design)];
  const lacking = (isWanted: Parameters<typeof switchesOf>[1]) =>
    switchesOf(design, isWanted) - switchesOf(owned, isWanted);
  const [fibre, ethernet] = [true, false].map((isOnFibre) => {
    const count = lacking((isForStorage, host) => isForStorage && host.isOnFibre === isOnFibre);
    return item(
      isOnFibre ? 'Fibre Channel switch' : 'Storage switch',
      first ? list.switch({ ...first, isOnFibre }, money) : 0,
      count,
    );
  });
  const others = lacking((isForStorage) => !isForStorage) + Math.min(0, ethernet.quantity);
  const ports = subtractItems(
    design.pools.flatMap((pool) => pool.hosts.flatMap((it) => portsOf(it, pool, input))),
  );
  const servers = design.outside - owned.outside;
  const label = countedItems(
    [servers, 'domain controller'],
    [sumOf([fibre, ethernet], (it) => Math.max(0, it.quantity)), 'storage switch', 'storage switches'],
    [others, 'additional switch', 'additional switches'],
    [sumOf(ports, (it) => it.quantity), 'port'],
  );
  return billLineOf(
    'network',
    [
      item('Domain controller', list.server(money).hardware, servers),
      fibre,
      ethernet,
      item('Switch', money.networkSwitch, others),
      ...ports,
    ],
    label,
  );
};
