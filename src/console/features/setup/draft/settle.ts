/** Completes an edit with what a file needs and no table asks for: hosts, volumes, and the servers of the directory. */
import type { Scenario, ScenarioVm } from '../../../../simulation/domain/scenario.ts';
import { carryingLoad } from '../../../../simulation/domain/setup/carry-load.ts';
import { followRoles } from './directory.ts';
import { fitVolumes, volumeNeeds } from './fit-volumes.ts';
import { place } from './placement.ts';
import { dropProposedReplicas, joinReplicaVolumes } from './replica-room.ts';
import { giveVolumes, volumeKindOf, volumePicker, type VolumeKind } from './storage.ts';
import { hostsOf, isCluster, mainOwner, ownersIn, Workspace, type Owner } from './workspace.ts';

const ownerOfMachine = (workspace: Workspace, owners: ReadonlySet<Owner>, vm: ScenarioVm): Owner => {
  const wanted = workspace.unplaced.has(vm) ? workspace.unplaced.get(vm) : workspace.ownerOf(vm.on);
  return wanted && owners.has(wanted) ? wanted : workspace.cached(mainOwner);
};

/** After a host or its storage has changed its site, the replicas get a volume that is within reach. */
const leaveFarVolumes = (workspace: Workspace): void => {
  const { arrays, vms } = workspace.scenario;
  const sites = new Map(arrays.flatMap(({ luns, site }) => luns.map(({ name }) => [name, site])));
  for (const owner of ownersIn(workspace).filter(({ replicaServer }) => replicaServer)) {
    const near = new Set(hostsOf(workspace, owner).map(({ site }) => site));
    for (const it of [
      owner.replicaServer!,
      ...vms.flatMap(({ replica }) => (replica?.to === owner.name ? replica : [])),
    ])
      if (it.lun && !near.has(sites.get(it.lun))) delete it.lun;
  }
};

const storeReplicas = (workspace: Workspace, owner: Owner, needs: Map<string, number>): void => {
  const vms = workspace.scenario.vms.filter(({ replica }) => replica?.to === owner.name && !replica.lun);
  if (vms.length === 0 || owner.replicaServer?.lun) return;
  const pick = volumePicker(workspace, owner, isCluster(owner) ? 'csv' : 'plain', needs);
  for (const vm of vms) vm.replica!.lun = pick(vm.diskMB);
};

/** The machines that a paste has replaced still say which kind of volume their owner uses. */
const kindFor = (workspace: Workspace, earlier: Workspace, owner: Owner): VolumeKind => {
  const same = ownersIn(earlier).find(({ name }) => name === owner.name);
  return same && isCluster(same) === isCluster(owner)
    ? volumeKindOf(earlier, same)
    : volumeKindOf(workspace, owner);
};

/** Changes only what is new since `before`, or assumed. */
export const settle = (workspace: Workspace, before: Scenario): void => {
  const earlier = new Workspace(before);
  followRoles(workspace);
  workspace.invalidate();
  leaveFarVolumes(workspace);
  workspace.invalidate();
  const owners = new Set(ownersIn(workspace));
  const machines = Map.groupBy(workspace.scenario.vms, (vm) => ownerOfMachine(workspace, owners, vm));
  const needs = volumeNeeds(workspace.scenario);
  for (const owner of owners) {
    const vms = machines.get(owner) ?? [];
    const nodes = before.clusters.find(({ name }) => name === owner.name)?.nodes.length;
    place(workspace, owner, vms, isCluster(owner) && owner.nodes.length !== (nodes ?? owner.nodes.length));
    const unstored = vms.filter(({ luns }) => luns.length === 0);
    if (unstored.length > 0) {
      giveVolumes(
        workspace,
        owner,
        unstored,
        workspace.volumeKinds.get(owner) ?? kindFor(workspace, earlier, owner),
        needs,
      );
      workspace.invalidate();
    }
    storeReplicas(workspace, owner, needs);
  }
  workspace.afterwards.forEach((step) => step());
  dropProposedReplicas(workspace, before);
  joinReplicaVolumes(workspace, before);
  fitVolumes(workspace.scenario, before);
  Object.assign(workspace.scenario, carryingLoad(workspace.scenario));
};
