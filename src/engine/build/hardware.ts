/** Hosts, arrays and their LUNs. */
import { allocatedMB, usualCapacityMB } from '../../domain/array-capacity.ts';
import { CONTROLLERS } from '../../domain/controllers.ts';
import type { HostId, LunId } from '../../domain/ids.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { defaultShutdownMs } from '../../domain/shutdown-timeout.ts';
import { addArrayLinks, addHostLinks } from '../hardware/links.ts';
import { timingOf } from '../kernel/timing.ts';
import type { World } from '../kernel/world.ts';
import { newArray, newHost, newLun, newNic } from '../records/hardware.ts';
import { found, newNumber, type Names } from './names.ts';

export const addHosts = (world: World, scenario: Scenario, names: Names): void => {
  for (const { power, nics, ...host } of scenario.hosts) {
    const id: HostId = `host:${newNumber(world, 'host')}`;
    names.host.set(host.name, id);
    world.hosts[id] = newHost({
      ...host,
      id,
      shutdownGraceMs: host.shutdownGraceMs ?? defaultShutdownMs(host.ramMB, null),
      shutdownGraceIsSet: host.shutdownGraceMs !== undefined,
      power: power === 'on' ? { kind: 'on', since: 0 } : { kind: 'off', since: 0, because: 0 },
      nics: nics.map(({ name, purpose, network, subnet = null, team = null }) =>
        newNic({
          name,
          purpose,
          network: network === null ? null : found(names.network, network),
          team,
          subnet,
        }),
      ),
      cpu: { ...host.cpu },
      mountSlots: new Array(timingOf(world).takeoverMount?.slots ?? 0).fill(0) as number[],
    });
    addHostLinks(world, id);
  }
};

export const addArrays = (world: World, scenario: Scenario, names: Names): void => {
  for (const array of scenario.arrays) {
    const id = `array:${newNumber(world, 'array')}` as const;
    const capacityMB = array.capacityMB ?? usualCapacityMB(array, allocatedMB(array.luns));
    const made = newArray({ ...array, id, capacityMB, luns: [] });
    world.arrays[id] = made;
    for (const [place, lun] of array.luns.entries()) {
      const lunId: LunId = `lun:${newNumber(world, 'lun')}`;
      names.lun.set(lun.name, lunId);
      const controller = lun.controller ?? CONTROLLERS[place % made.controllers];
      // What it is mounted under may come later in the file.
      world.luns[lunId] = newLun({ ...lun, id: lunId, array: id, controller, mountedUnder: null });
      made.luns.push(lunId);
    }
    addArrayLinks(world, id);
  }
  for (const { name, mountedUnder } of scenario.arrays.flatMap(({ luns }) => luns))
    if (mountedUnder) world.luns[found(names.lun, name)].mountedUnder = found(names.lun, mountedUnder);
};

/** Reserved by and mounted on a host from the start; one without power mounts it when it boots. */
export const attach = (world: World, lun: LunId, host: HostId): void => {
  world.luns[lun].reservedBy = host;
  if (world.hosts[host].power.kind !== 'on') return;
  world.luns[lun].mountedOn = host;
  world.hosts[host].mounted.push(lun);
};
