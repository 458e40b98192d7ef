/** Builds the datastores and host groups of ESX hosts, both for a datacenter file and for an added VirtualCenter server. */
import type { HostGroupId, HostId, LunId } from '../../../domain/ids.ts';
import { nameKey } from '../../../domain/names.ts';
import type { HostGroup } from '../../../domain/records/hardware.ts';
import { newNumber } from '../../build/names.ts';
import type { World } from '../../kernel/world.ts';
import { newHostGroup } from '../../records/hardware.ts';
import type { Scenario } from '../../../domain/scenario.ts';

/** Makes a LUN a datastore that all running hosts of a VirtualCenter server have mounted. */
export const mountDatastore = (world: World, id: LunId, virtualCenter: string): void => {
  const access = Object.values(world.hosts)
    .filter(({ esx, power }) => esx?.virtualCenter === virtualCenter && power.kind === 'on')
    .map(
      ({ id: host }) =>
        ({ host, how: 'direct', since: world.now, until: null, network: null, because: 0 }) as const,
    );
  Object.assign(world.luns[id], { kind: 'vmfs', virtualCenter, access });
};

/** As in VMM, a VirtualCenter server and its clusters appear as host groups. Returns the groups that are new. */
export const groupEsxHosts = (world: World, hosts: readonly HostId[]): HostGroup[] => {
  const added: HostGroup[] = [];
  const groupNamed = (name: string, parent: HostGroupId | null): HostGroupId => {
    const known = Object.values(world.hostGroups).find((it) => nameKey(it.name) === nameKey(name));
    if (known) return known.id;
    const id: HostGroupId = `hostGroup:${newNumber(world, 'hostGroup')}`;
    added.push((world.hostGroups[id] = newHostGroup({ id, name, parent })));
    return id;
  };
  for (const host of hosts.map((id) => world.hosts[id])) {
    const { virtualCenter, cluster } = host.esx!;
    const server = groupNamed(virtualCenter, null);
    host.hostGroup = cluster === null ? server : groupNamed(cluster, server);
  }
  return added;
};

/** A datastore belongs to the server of its virtual machines, and an empty one by default to the first server. */
export const addEsx = (world: World, scenario: Scenario): void => {
  const hosts = Object.values(world.hosts).filter(({ esx }) => esx !== null);
  if (hosts.length === 0) return;
  const ungrouped = new Set(scenario.hosts.flatMap(({ name, inAllHosts }) => (inAllHosts ? name : [])));
  const owners = new Map(scenario.arrays.flatMap(({ luns }) => luns).map((it) => [it.name, it.presentedTo]));
  groupEsxHosts(
    world,
    hosts.flatMap(({ id, name, hostGroup }) => (hostGroup === null && !ungrouped.has(name) ? [id] : [])),
  );
  for (const { id, name, kind, vms } of Object.values(world.luns)) {
    if (kind !== 'vmfs') continue;
    const host = vms.length > 0 ? world.hosts[world.vms[vms[0]].lastHost] : hosts[0];
    mountDatastore(world, id, (vms.length === 0 && owners.get(name)) || host.esx!.virtualCenter);
  }
};
