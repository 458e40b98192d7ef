/** Domain controllers, DNS servers, equipment and outside services. */
import { DEFAULT_RECOVERY_MINUTES } from '../../domain/backup/equipment.ts';
import type { Scenario, ScenarioServer } from '../../domain/scenario.ts';
import type { World } from '../kernel/world.ts';
import { newServer } from '../records/hardware.ts';
import { requireByName, newNumber, type IdsByName } from './names.ts';
import { siteNamed } from './sites.ts';

/** The default server: managed by others outside the datacenter, and always available. */
export const ELSEWHERE: ScenarioServer = {
  name: 'DC1',
  roles: ['directory', 'dns'],
  vm: null,
  reachableAtMs: 0,
};

export const addServers = (world: World, scenario: Scenario, names: IdsByName): void => {
  for (const { name, roles, vm, site, reachableAtMs } of scenario.servers ?? [ELSEWHERE]) {
    const id = `server:${newNumber(world, 'server')}` as const;
    world.servers[id] = newServer({
      id,
      name,
      roles: [...roles],
      vm: vm === null ? null : requireByName(names.vm, vm),
      site: siteNamed(world, site),
      reachableAt: reachableAtMs,
    });
  }
  for (const it of scenario.equipment ?? []) {
    const { name, site = scenario.sites?.[0]?.name, outside = false } = it;
    const { recoveryMinutes = DEFAULT_RECOVERY_MINUTES } = it;
    const id = `server:${newNumber(world, 'server')}` as const;
    newNumber(world, 'equipment');
    world.servers[id] = newServer({
      id,
      name,
      roles: [],
      site: outside ? null : siteNamed(world, site),
      equipment: { outside, recoveryMinutes, down: null, backAt: null },
    });
  }
};

/** The names of the domain controllers that come with a further site. */
export const ADDED_CONTROLLERS = { replicaSite: 'DC-REPLICA', secondSite: 'DC-B' };
