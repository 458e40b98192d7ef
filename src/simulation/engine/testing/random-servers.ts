/** Adds domain controllers and unclustered virtual machines to a random datacenter. */
import type { Scenario } from '../../domain/scenario.ts';
import type { Dice } from './dice.ts';

/** Adds a virtual domain controller, and an external one that may become reachable late. */
export const addServers = (scenario: Scenario, dice: Dice): void => {
  const roles = dice.pick([['directory', 'dns'], ['directory'], ['dns']] as const);
  scenario.servers = [
    { name: 'DC1', roles: ['directory', 'dns'], vm: null, reachableAtMs: dice.below(600_000) },
    { name: 'DC2', roles: [...roles], vm: dice.pick(scenario.vms).name, reachableAtMs: 0 },
  ];
};

/** Makes a virtual machine local to its host, outside the cluster, if its volumes allow that. */
export const keepLocal = (
  vm: Scenario['vms'][number],
  { vms, arrays, guestClusters = [] }: Scenario,
): void => {
  if (guestClusters.some(({ members }) => members.includes(vm.name))) return;
  const volumes = arrays[0]!.luns.filter(({ name }) => vm.luns.includes(name));
  if (volumes.some(({ kind = 'plain', mountedUnder }) => kind !== 'plain' || mountedUnder)) return;
  if (vms.some(({ name, luns }) => name !== vm.name && luns.some((lun) => vm.luns.includes(lun)))) return;
  Object.assign(vm, {
    highlyAvailable: false,
    startsWithHost: true,
    preferredOwners: [],
    possibleOwners: [],
    autoFailback: false,
  });
};
