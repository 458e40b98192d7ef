/** What every new design takes over from the setup: all that is not tied to the present hosts and storage. */
import { hasRealNames } from '../../../simulation/domain/import/real-names.ts';
import type { Scenario, ScenarioServer, ScenarioVm } from '../../../simulation/domain/scenario.ts';
import { businessFor } from '../../../simulation/domain/setup/business-for.ts';
import { storesFor } from '../../../simulation/domain/setup/stores-for.ts';
import { HOUR } from '../../../simulation/domain/units.ts';
import type { WorkloadVm } from '../../bill/worker/machines.ts';

/** Returns the servers that a design in one site keeps. Physical ones elsewhere are left out, unless none would remain. */
export const serversNear = <S extends { vm: unknown; site?: string | null }>(
  all: readonly S[],
  home?: string | null,
): S[] => {
  const near = all.filter(({ vm, site }) => vm !== null || !site || site === home);
  return near.length > 0 ? near : [...all];
};

const designServersOf = ({ servers = [], hosts, vms }: Scenario): ScenarioServer[] => {
  const names = new Set(vms.map(({ name }) => name));
  const kept = servers.filter(({ vm }) => vm === null || names.has(vm));
  return serversNear(kept, hosts[0].site).map(({ site: _site, ...server }) => ({
    ...server,
    reachableAtMs: 0,
  }));
};

/** Returns the datacenter without hardware and virtual machines. It leaves out what needs a machine that `setup` lacks. */
export const companyIn = (setup: Scenario): Scenario => {
  const { name, seed, startsAt, timing, customers, runbook, untilMs, vms } = setup;
  const states = new Map(vms.map((vm) => [vm.name, vm.state]));
  const guestClusters = (setup.guestClusters ?? [])
    // A datacenter file cannot describe a stopped guest cluster, so it is left out.
    .filter(
      ({ members, active }) => members.every((vm) => states.has(vm)) && states.get(active) === 'running',
    )
    .map((cluster) => ({ ...cluster, keepApart: true }));
  const servers = designServersOf(setup);
  return {
    name,
    description: '',
    seed,
    startsAt,
    timing,
    untilMs,

    networks: [],
    hosts: [],
    arrays: [],
    clusters: [],
    vms: [],
    orders: [],
    randomFaults: [],
    expect: [],
    guestClusters,
    servers,
    ...storesFor({ vms, servers }, setup),
    ...businessFor({ vms, guestClusters, servers, equipment: setup.equipment }, setup),
    ...(customers && { customers }),
    ...(runbook && { runbook }),
    ...(hasRealNames(setup) && { realNames: true }),
  };
};

/** Returns a function that gives a machine's settings without its ties, such as owners, adapters and its replica. */
export const untiedIn = ({ vms, guestClusters = [] }: Scenario) => {
  const rows = new Map(vms.map((vm) => [vm.name, vm]));
  const members = new Set(guestClusters.flatMap((it) => it.members));
  return ({ settings }: WorkloadVm): Omit<ScenarioVm, 'on' | 'luns'> => {
    const row = rows.get(settings.name)!;
    const { assumed, guest, app, vcpus, usedMB, generation, load, offlineAction, integrationServices } = row;
    return {
      assumed,
      guest,
      app,
      vcpus,
      usedMB,
      generation,
      load,
      offlineAction,
      integrationServices,
      ...settings,
      checkHeartbeat: row.checkHeartbeat,
      holdsData: row.holdsData,
      changesMBPerHour: row.changesMBPerHour,
      antiAffinity: members.has(row.name) ? [] : row.antiAffinity,
      preferredOwners: [],
      possibleOwners: [],
      autoStart: true,
      persistent: true,
      failoverThreshold: null,
      failoverPeriodMs: 6 * HOUR,
    };
  };
};
