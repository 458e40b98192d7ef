/** Builds hosts, arrays and their LUNs. */
import { allocatedMB, defaultCapacityMB } from '../../domain/storage/array-capacity.ts';
import { CONTROLLERS } from '../../domain/storage/controllers.ts';
import type { HostId, LunId, NetworkId, SiteId } from '../../domain/ids.ts';
import type { Scenario, ScenarioHost, ScenarioNic } from '../../domain/scenario.ts';
import { defaultShutdownMs } from '../../domain/hosts/shutdown-timeout.ts';
import { addArrayLinks, addHostLinks } from '../hardware/links.ts';
import { timingOf } from '../kernel/timing.ts';
import type { World } from '../kernel/world.ts';
import { newArray, newHost, newLun, newNic } from '../records/hardware.ts';
import { requireByName, newNumber, type IdsByName } from './names.ts';
import { siteNamed } from './sites.ts';

/** A host as a file describes it, with ids instead of network names. */
export type HostDesign = Omit<ScenarioHost, 'nics' | 'site'> & {
  site: SiteId | null;
  nics: readonly (Omit<ScenarioNic, 'network'> & { network: NetworkId | null })[];
};

/** Builds a host, from a file or when added later. Its ports have a link unless their network's switch is down. */
export const buildHost = (world: World, { power, nics, esx, ...host }: HostDesign): HostId => {
  const id: HostId = `host:${newNumber(world, 'host')}`;
  const since = world.now;
  const ports = nics.map((nic) =>
    newNic({ ...nic, since, link: nic.network !== null && world.networks[nic.network].down ? 'down' : 'up' }),
  );
  const forGuests = ports.filter(({ purpose }) => purpose === 'guest');
  world.hosts[id] = newHost({
    ...host,
    id,
    replicaServer: undefined,
    inDomain: host.inDomain === false ? false : undefined,
    guestNetwork: !host.lacks?.includes('switch'),
    lacks: host.lacks?.slice(),
    reserves: host.reserves && { ...host.reserves },
    shutdownGraceMs: host.shutdownGraceMs ?? defaultShutdownMs(host.ramMB, null),
    shutdownGraceIsSet: host.shutdownGraceMs !== undefined,
    power: power === 'on' ? { kind: 'on', since } : { kind: 'off', since, because: 0 },
    nics: ports,
    guestLink: forGuests.length === 0 || forGuests.some(({ link }) => link === 'up'),
    cpu: { ...host.cpu },
    // ESX boots as fast as Server Core, whatever Windows installation the file names.
    ...(esx && { esx: { ...esx, isolated: false }, install: 'Core' }),
    mountSlots: new Array(timingOf(world).takeoverMount?.slots ?? 0).fill(0) as number[],
  });
  addHostLinks(world, id);
  return id;
};

export const addHosts = (world: World, scenario: Scenario, names: IdsByName): void => {
  for (const host of scenario.hosts) {
    const nics = host.nics.map((nic) => ({
      ...nic,
      network: nic.network === null ? null : requireByName(names.network, nic.network),
    }));
    names.host.set(host.name, buildHost(world, { ...host, nics, site: siteNamed(world, host.site) }));
  }
};

export const addArrays = (world: World, scenario: Scenario, names: IdsByName): void => {
  for (const array of scenario.arrays) {
    const id = `array:${newNumber(world, 'array')}` as const;
    const capacityMB = array.capacityMB ?? defaultCapacityMB(array, allocatedMB(array.luns));
    const made = newArray({
      ...array,
      id,
      capacityMB,
      site: siteNamed(world, array.site),
      replication: null,
      pool: null,
      luns: [],
    });
    world.arrays[id] = made;
    for (const [place, lun] of array.luns.entries()) {
      const lunId: LunId = `lun:${newNumber(world, 'lun')}`;
      names.lun.set(lun.name, lunId);
      const controller = lun.controller ?? CONTROLLERS[place % made.controllers];
      // `mountedUnder` is set in a second pass, because that LUN may come later in the file.
      const prepared = lun.prepared && {
        ...lun.prepared,
        blank: lun.prepared.stage === 'formatted' ? null : lun.prepared.stage,
      };
      const inPool = lun.inPool && { ...lun.inPool, state: 'healthy' as const };
      world.luns[lunId] = newLun({
        ...lun,
        id: lunId,
        array: id,
        controller,
        mountedUnder: null,
        inPool,
        ...prepared,
      });
      made.luns.push(lunId);
    }
    addArrayLinks(world, id);
  }
  for (const { name, mountedUnder } of scenario.arrays.flatMap(({ luns }) => luns))
    if (mountedUnder)
      world.luns[requireByName(names.lun, name)].mountedUnder = requireByName(names.lun, mountedUnder);
};

/** Reserves a LUN for a host and mounts it there. A host without power mounts it when it boots. */
export const attach = (world: World, lun: LunId, host: HostId): void => {
  world.luns[lun].reservedBy = host;
  if (world.hosts[host].power.kind !== 'on') return;
  world.luns[lun].mountedOn = host;
  world.hosts[host].mounted.push(lun);
};
