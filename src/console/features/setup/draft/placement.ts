/** Chooses the host of each machine for which the user named none, and the memory of hosts that is still assumed. */
import { sumOf } from '../../../../lib/format/numbers.ts';
import { parentMB, vmMemoryMB } from '../../../../simulation/domain/hosts/memory.ts';
import { hardwareOffersFor } from '../../../../simulation/domain/new-datacenter/offers.ts';
import type { ScenarioHost, ScenarioVm } from '../../../../simulation/domain/scenario.ts';
import { DEFAULT_OS } from '../../../../simulation/domain/versions/cluster-os.ts';
import { isAssumed } from '../../../../simulation/domain/setup/assumed.ts';
import { GB } from './amounts.ts';
import { storageOf } from './storage.ts';
import { hostsOf, type Owner, type Workspace } from './workspace.ts';

const memoryOf = ({ state, ramMB }: ScenarioVm): number => (state === 'running' ? vmMemoryMB(ramMB) : 0);

/** The memory that a host needs for itself and these machines, MB. */
export const neededMB = (host: ScenarioHost, vms: readonly ScenarioVm[]): number =>
  parentMB(host) +
  sumOf(
    vms.filter(({ on }) => on === host.name),
    memoryOf,
  );

/** A machine starts on a host that is on, in the site of its storage. */
const candidatesIn = (workspace: Workspace, owner: Owner): ScenarioHost[] => {
  const hosts = hostsOf(workspace, owner);
  const site = storageOf(workspace, owner)?.site;
  const fit = hosts.filter(
    (it) => it.power === 'on' && !it.paused && (site === undefined || it.site === site),
  );
  return fit.length > 0 ? fit : hosts;
};

/** Places the largest first, each where most memory is free. Machines that replace each other go to different hosts. */
const spread = (
  hosts: readonly ScenarioHost[],
  moving: readonly ScenarioVm[],
  staying: readonly ScenarioVm[],
) => {
  const places = hosts.map((host) => ({
    host,
    freeMB: host.ramMB - neededMB(host, staying),
    classes: new Set(staying.flatMap(({ on, antiAffinity }) => (on === host.name ? antiAffinity : []))),
  }));
  for (const vm of moving.toSorted((a, b) => b.ramMB - a.ramMB)) {
    const allowed = places.filter(({ host }) => vm.possibleOwners.includes(host.name));
    const possible = allowed.length > 0 ? allowed : places;
    const apart = possible.filter(
      (it) => it.freeMB >= memoryOf(vm) && !vm.antiAffinity.some((name) => it.classes.has(name)),
    );
    const best = (apart.length > 0 ? apart : possible).reduce((a, b) => (b.freeMB > a.freeMB ? b : a));
    best.freeMB -= memoryOf(vm);
    for (const name of vm.antiAffinity) best.classes.add(name);
    vm.on = best.host.name;
  }
};

/** Raises assumed memory to the smallest usual size with which the others can take the machines of one host. */
const growMemory = (owner: Owner, hosts: readonly ScenarioHost[], vms: readonly ScenarioVm[]): void => {
  const shareMB = sumOf(vms, memoryOf) / Math.max(1, hosts.length - 1);
  const { memoryGB } = hardwareOffersFor(owner.os ?? DEFAULT_OS);
  for (const host of hosts.filter((it) => isAssumed(it, 'ramMB'))) {
    const sizeGB = memoryGB.find((it) => it * GB >= shareMB + parentMB(host)) ?? memoryGB.at(-1)!;
    host.ramMB = Math.max(host.ramMB, sizeGB * GB);
  }
};

/**
 * Places the new machines of one owner. Those whose host is assumed move only if the hosts have changed, or one is
 * too full: otherwise the picture would jump with every entry.
 */
export const place = (
  workspace: Workspace,
  owner: Owner,
  vms: readonly ScenarioVm[],
  hasOtherHosts: boolean,
): void => {
  const hosts = candidatesIn(workspace, owner);
  const move = (moves: (vm: ScenarioVm) => boolean) =>
    spread(
      hosts,
      vms.filter(moves),
      vms.filter((vm) => !moves(vm)),
    );
  const isNew = (vm: ScenarioVm) => workspace.unplaced.has(vm);
  const isTooFull = () => hosts.some((host) => neededMB(host, vms) > host.ramMB);
  move(isNew);
  if (vms.some(isNew) || hasOtherHosts || isTooFull()) growMemory(owner, hosts, vms);
  if (hasOtherHosts || isTooFull()) move((vm) => isNew(vm) || isAssumed(vm, 'on'));
};
