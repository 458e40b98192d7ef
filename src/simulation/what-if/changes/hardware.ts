/** Changes of all hosts, of a network, and of an array. */
import { LATER_FABRICS, pathsOf, defaultPolicy } from '../../domain/storage/fabrics.ts';
import { couldRunServerCore } from '../../domain/machines/guests.ts';
import type { FabricKey } from '../../domain/records/hardware.ts';
import type { ScenarioHost, ScenarioNic, ScenarioArray } from '../../domain/scenario.ts';
import { addNetwork, type ScenarioEdit, type ScenarioEdits } from './edit.ts';
import { freeName } from '../../domain/setup/free-name.ts';
import { COPY_EDITS } from './copies.ts';
import { replicaSite } from './replica-site.ts';
import type { Resiliency } from '../../domain/pools/pool.ts';

const pathCount = ({ fabric, nics }: ScenarioHost): number =>
  pathsOf({
    fabric,
    mpio: defaultPolicy(fabric),
    nics: nics.map(({ purpose }) => ({ purpose, link: 'up' })),
    pathsLost: 0,
  }).of;

const addStoragePort = ({ nics }: ScenarioHost, network: string | null): void =>
  void nics.push({ name: freeName('Storage 1', nics), purpose: 'storage', network });

/** Lists a host's implicit fabric paths as storage ports, so that they survive a change. */
const listPaths = (host: ScenarioHost): void => {
  if (host.nics.some(({ purpose }) => purpose === 'storage')) return;
  for (let left = pathCount(host); left > 0; left -= 1) addStoragePort(host, null);
};

const fastest = (fabric: FabricKey): FabricKey =>
  fabric.startsWith('iscsi') ? 'iscsi-10g' : fabric.startsWith('fc') ? 'fc-8g' : fabric;

const singleGuestAdapters = ({ nics }: ScenarioHost): ScenarioNic[] =>
  nics.filter(
    ({ purpose, network }) =>
      purpose === 'guest' && network !== null && nics.filter((nic) => nic.network === network).length === 1,
  );

export const DATACENTER_EDITS: ScenarioEdits<null> = {
  serverCore: ({ hosts, vms, guestClusters = [] }) => {
    const needFull = new Set(
      guestClusters.flatMap(({ kind, members }) => (kind === 'file-server' ? [] : members)),
    );
    const guests = vms.filter((vm) => couldRunServerCore(vm) && !needFull.has(vm.name));
    if (guests.length === 0 && hosts.every(({ install }) => install === 'Core'))
      return 'All hosts already run Server Core, and so do all guests that support it. To see what Server Core saves, compare with Full installation.';
    for (const host of hosts) host.install = 'Core';
    for (const vm of guests) vm.guest = 'windows-2008-core';
  },
  fullInstallation: ({ hosts, vms }) => {
    const guests = vms.filter(({ guest }) => guest === 'windows-2008-core');
    if (guests.length === 0 && hosts.every(({ install }) => install === 'Full'))
      return 'No host or guest runs Server Core.';
    for (const host of hosts) host.install = 'Full';
    for (const vm of guests) vm.guest = 'windows-2008-full';
  },
  secondPath: (scenario) => {
    const onArrays = scenario.hosts.filter(({ fabric }) => fabric !== 'pool');
    if (onArrays.length === 0)
      return 'No host has storage paths: a storage pool uses the networks of its cluster.';
    const hosts = onArrays.filter((host) => pathCount(host) === 1);
    if (hosts.length === 0) return 'Every host already has at least two storage paths.';
    let network: string | undefined;
    for (const host of hosts) {
      listPaths(host);
      const isOnNetwork = host.nics.some((nic) => nic.purpose === 'storage' && nic.network !== null);
      addStoragePort(host, isOnNetwork ? (network ??= addNetwork(scenario, 'Storage B', 'storage')) : null);
    }
  },
  fasterStorage: ({ hosts }) => {
    const slow = hosts.filter(({ fabric }) => !LATER_FABRICS.includes(fabric) && fabric !== fastest(fabric));
    if (hosts.every(({ fabric }) => LATER_FABRICS.includes(fabric)))
      return 'Every host already has a faster storage link than this change would give it.';
    if (slow.length === 0) return 'Every host already has the fastest storage link of its type.';
    for (const host of slow) {
      listPaths(host);
      host.mpio ??= defaultPolicy(host.fabric);
      host.fabric = fastest(host.fabric);
    }
  },
  teamedAdapters: ({ hosts }) => {
    if (hosts.flatMap(singleGuestAdapters).length === 0)
      return 'No host has a single adapter on a network for virtual machines.';
    for (const host of hosts)
      for (const nic of singleGuestAdapters(host)) {
        nic.team ??= nic.name;
        host.nics.push({ ...nic, name: freeName(nic.name, host.nics) });
      }
  },
  replicaSite,
  standbyHost: replicaSite,
  ...COPY_EDITS,
  moreEsxMemory: ({ hosts }) => {
    if (!hosts.some(({ esx }) => esx)) return 'This datacenter has no ESX host.';
    for (const host of hosts) if (host.esx) host.ramMB *= 2;
  },
  evacuation: ({ clusters }) => (clusters.length === 0 ? 'This datacenter has no cluster.' : undefined),
  secondDomainController: ({ servers = [] }) => {
    servers.push({ name: freeName('DC2', servers), roles: ['directory', 'dns'], vm: null, reachableAtMs: 0 });
  },
};

export const NETWORK_EDITS: ScenarioEdits<'networks'> = {
  // A network has one switch, so the second switch is a second network. Guests keep their addresses on it.
  secondSwitch: ({ name, purpose, role, subnet, gbits }, scenario) => {
    const hosts = scenario.hosts.filter(({ nics }) => nics.some((nic) => nic.network === name));
    if (hosts.length === 0) return `No host is connected to ${name}.`;
    const network = addNetwork(scenario, name, purpose);
    Object.assign(scenario.networks.at(-1)!, { role, gbits }, purpose === 'guest' && { subnet });
    for (const { nics } of hosts) {
      const own = purpose === 'guest' ? nics.find((nic) => nic.network === name)!.subnet : null;
      nics.push({ name: freeName(network, nics), purpose, network, subnet: own });
    }
  },
};

/** The file parser derives what follows from the resiliency, and checks that the pool supports it. */
const withResiliency =
  (resiliency: Resiliency): ScenarioEdit<ScenarioArray> =>
  ({ name, luns }) => {
    if (luns.every(({ inPool }) => inPool!.resiliency === resiliency))
      return `All volumes of ${name} already have this resiliency.`;
    for (const lun of luns) lun.inPool!.resiliency = resiliency;
  };

export const ARRAY_EDITS: ScenarioEdits<'arrays'> = {
  twoWayMirror: withResiliency('twoWayMirror'),
  threeWayMirror: withResiliency('threeWayMirror'),
  dualParity: withResiliency('dualParity'),
  nestedMirror: withResiliency('nestedMirror'),
  secondController: (array) => {
    if (array.controllers !== 1) return `${array.name} already has two controllers.`;
    array.controllers = 2;
  },
  raid6: (array) => {
    if (array.raid === 'RAID-6') return `${array.name} already uses RAID-6.`;
    array.raid = 'RAID-6';
  },
};
