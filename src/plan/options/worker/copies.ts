/** Gives a new design its second copy: replicas on further hosts, or the other half of a cluster in two sites. */

import type { ScenarioVm } from '../../../simulation/domain/scenario.ts';
import { THIRD_PLACE_SHARE, DEFAULT_SITE } from '../../../simulation/domain/sites/new-site.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';
import {
  addReplicaHost,
  addScenarioSite,
  hasController,
} from '../../../simulation/what-if/changes/replicas.ts';
import { addBareHosts, type DatacenterDraft, freeComputerName } from './hardware.ts';
import { type SizedHostGroup } from './sizing.ts';
import { ADDED_CONTROLLERS } from '../../../simulation/engine/build/servers.ts';
import { spaceMB } from '../../bill/worker/machines.ts';

export const addSecondSite = ({ file, names }: DatacenterDraft, hasReplicas = false): string => {
  const [first, site = DEFAULT_SITE.name] = names.sites;
  return addScenarioSite(file, file.hosts, {
    first,
    site,
    directory: hasReplicas && hasController(file.vms, file) ? null : ADDED_CONTROLLERS.secondSite,
  });
};

/** `name` is that of the first host. */
export const addReplicaHosts = (
  draft: DatacenterDraft,
  groups: readonly SizedHostGroup[],
  { site, name }: { site: string | undefined; name: string },
): void => {
  const { file, array } = draft;
  const byName = new Map(file.vms.map((vm) => [vm.name, vm]));
  // Guest clusters with a shared disk get no replicas, because that disk is not replicated.
  const unfit = new Set(file.guestClusters?.flatMap(({ members, lun }) => (lun ? members : [])));
  for (const group of groups) {
    const hosts = group.hosts.map((own) => own.filter(({ settings }) => !unfit.has(settings.name)));
    for (const { host, machines } of addBareHosts(draft, { ...group, hosts }, name)) {
      const workloads = new Map(machines.map((it) => [byName.get(it.settings.name)!, it]));
      const spaceOf = (vms: readonly ScenarioVm[]) => spaceMB(vms.map((vm) => workloads.get(vm)!));
      addReplicaHost(file, Object.assign(host, { site }), [...workloads.keys()], { array, spaceOf });
    }
  }
};

/** Doubles the nodes, and adds a synchronous copy of the array and a witness in a third location. */
export const stretchClusters = (
  { file, reserved }: DatacenterDraft,
  groups: readonly SizedHostGroup[],
  secondSite: string,
): void => {
  for (const [i, cluster] of file.clusters.entries()) {
    const { hosts, present, logicalCpus, ramGB } = groups[i];
    for (const [k, like] of file.hosts.filter(({ name }) => cluster.nodes.includes(name)).entries()) {
      const own = present?.at(hosts.length + k) ?? {
        name: freeComputerName(file, like.name, reserved),
        logicalCpus,
        ramMB: 1_024 * ramGB,
      };
      file.hosts.push({ ...like, ...own, site: secondSite });
      cluster.nodes.push(own.name);
    }
    Object.assign(
      cluster,
      can(cluster.os, 'cloudWitness')
        ? { quorumModel: 'NCM' }
        : { quorumModel: 'NFSM', share: THIRD_PLACE_SHARE + (i || '') },
    );
  }
  const [array] = file.arrays;
  const to = `${array.name}-B`;
  file.arrays.push({ ...array, name: to, site: secondSite, luns: [] });
  array.replication = { to, kind: 'synchronous', intervalMinutes: 60 };
};
