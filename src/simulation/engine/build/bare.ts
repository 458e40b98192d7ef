/**
 * Removes from bare hosts and arrays whatever an administrator has yet to set up. Anything that the file already uses
 * stays set up.
 */
import type { Scenario } from '../../domain/scenario.ts';
import type { World } from '../kernel/world.ts';
import { newLun } from '../records/hardware.ts';
import { requireByName, type IdsByName } from './names.ts';

export const stripHosts = (world: World, scenario: Scenario, names: IdsByName): void => {
  for (const { name } of scenario.hosts.filter(({ bare, lacks }) => bare && !lacks)) {
    const host = world.hosts[requireByName(names.host, name)];
    if (host.node !== null || host.esx || host.replicaServer || scenario.vms.some(({ on }) => on === name))
      continue;
    const ports = host.nics.filter(({ purpose }) => purpose === 'storage' && host.fabric.startsWith('iscsi'));
    for (const port of ports) port.session = 'none';
    host.guestNetwork = false;
    host.lacks = ['clustering', 'switch'];
    if (ports.length > 0) host.lacks.push('multipath', 'initiator', 'claim');
  }
};

export const blankLuns = (world: World): void => {
  const luns = Object.values(world.arrays)
    .flatMap((array) => (array.bare ? array.luns : []))
    .map((id) => world.luns[id]);
  const inUse = new Set([
    ...Object.values(world.guestClusters).map(({ lun }) => lun),
    ...luns.map(({ mountedUnder }) => mountedUnder),
  ]);
  const last = Math.max(0, ...luns.map(({ diskNumber = 0 }) => diskNumber));
  luns
    .filter(
      (lun) =>
        lun.kind === 'plain' &&
        !lun.diskNumber &&
        (lun.cluster ?? lun.reservedBy ?? lun.mountedUnder) === null &&
        !inUse.has(lun.id),
    )
    .forEach(
      (lun, i) =>
        (world.luns[lun.id] = newLun({ ...lun, letter: null, diskNumber: last + i + 1, blank: 'offline' })),
    );
};
