/** The changes that add or adjust backups, replicas and spares. */
import { holdsData } from '../../domain/backup/disaster.ts';
import {
  conflictOf,
  keepDaysOf,
  storesOf,
  type ScenarioStore,
  CLOUD_STORE,
  DEFAULT_STORE,
} from '../../domain/backup/stores.ts';
import { moneyOf } from '../../domain/business-figures/figures.ts';
import type { Scenario, ScenarioHost } from '../../domain/scenario.ts';
import { listed, counted } from '../../domain/text/listed.ts';
import { freeName } from '../../domain/setup/free-name.ts';
import { can, newestVersionOf } from '../../domain/versions/versions.ts';
import { withServices } from '../../domain/failures/rows.ts';
import type { ProtectionKind } from '../../domain/replay/changes.ts';
import { DEFAULT_RECOVERY_MINUTES } from '../../domain/backup/equipment.ts';
import { replicateToHost } from './replica-site.ts';
import { MAX_RECOVERY_POINTS } from '../../domain/replica/replica.ts';
import { mapValues } from '../../domain/actions/field.ts';
import { ROTATED_DISKS } from '../../domain/backup/store-kinds.ts';

const LOG_MINUTES = 15;
/** With this many weekly points, a store reaches back a month without keeping every point. */
const WEEKS_KEPT = 5;

/** Changes each store for which `change` has settings that go with its others, and returns their names. */
const changeStores = (
  draft: Scenario,
  change: (store: ScenarioStore) => Partial<ScenarioStore> | false,
): string =>
  listed(
    storesOf(draft).flatMap((store) => {
      const settings = change(store);
      if (!settings || conflictOf({ ...store, ...settings })) return [];
      return Object.assign(store, settings).name;
    }),
  );

/** These cost nothing. Each returns its title, which is empty if it does not apply. */
const SETTINGS = {
  keepLonger: (draft: Scenario) => {
    const { breakInDays } = moneyOf(draft.money);
    const keepWeekly = Math.max(WEEKS_KEPT, Math.ceil(breakInDays / 7) + 2);
    // Ransomware deletes all points of an online store, however old.
    const isShort = (store: ScenarioStore) =>
      (store.protection ?? 'online') !== 'online' &&
      keepDaysOf(store) <= breakInDays + (store.everyHours ?? 24) / 24 &&
      (store.keepWeekly ?? 0) < keepWeekly;
    const names = changeStores(draft, (store) => isShort(store) && { keepWeekly });
    return names && `keeping ${keepWeekly} weekly points in ${names}`;
  },
  frequentTapes: (draft: Scenario) => {
    // Nobody swaps disks at noon to save an immutable store. Beside one, they must not be the older copy (R-2113).
    const takesOffline =
      isEarly(draft) || storesOf(draft).some(({ protection }) => protection === 'immutable');
    const isNightly = ({ protection, everyHours = 24 }: ScenarioStore) =>
      (protection === 'immutable' || (protection === 'offline' && takesOffline)) &&
      everyHours > TAPES.everyHours &&
      everyHours <= 24;
    const names = changeStores(
      draft,
      (it) => isNightly(it) && { everyHours: TAPES.everyHours, keepDays: keepDaysOf(it), keep: undefined },
    );
    return names && `two backups a day to ${names}`;
  },
  logs: (draft: Scenario) => {
    const databases = draft.vms.flatMap((vm) => (vm.app === 'sql-server' && holdsData(vm) ? vm.name : []));
    const logged = new Set<string>();
    const names = changeStores(draft, ({ logs, machines: covered, everyHours = 24 }) => {
      const machines = databases.filter((it) => covered?.includes(it) ?? true);
      if (logs || machines.length === 0 || everyHours * 60 <= LOG_MINUTES) return false;
      for (const it of machines) logged.add(it);
      return { logs: { everyMinutes: LOG_MINUTES, machines } };
    });
    return names && `log backups of ${listed([...logged])} in ${names}`;
  },
  // Over the line to a store outside, machines would be too slow to work with.
  runMachines: (draft: Scenario) => {
    if (isEarly(draft)) return '';
    const names = changeStores(draft, (it) => !it.runsMachines && !it.outside && { runsMachines: 'onHosts' });
    return names && `letting ${names} run machines from backups`;
  },
};

const SPARE_MINUTES = 180;
/** Written at noon and at night, so that losing the tape in the drive costs no more than a day. */
const TAPES = { protection: 'offline', everyHours: 12, keepDays: 28 } as const;
/** As Azure Site Recovery by default. */
const PROVIDER = { everyHours: 0.25, keepDays: 1, runsMachines: 'atProvider' } as const;

export const mainSiteOf = ({ hosts, vms }: Scenario): string | undefined => {
  const siteOf = new Map(hosts.map(({ name, site }) => [name, site]));
  return [...Map.groupBy(vms, ({ on }) => siteOf.get(on))]
    .sort(([, a], [, b]) => b.length - a.length)
    .at(0)?.[0];
};

const otherSiteOf = (setup: Scenario): string | undefined =>
  setup.sites?.find(({ name }) => name !== mainSiteOf(setup))?.name;

const addStore = (draft: Scenario, { name, ...store }: ScenarioStore): void => {
  const stores = storesOf(draft);
  draft.backupStores = [...stores, { name: freeName(name, stores), ...store }];
};

/** Returns the hosts outside any cluster that could receive replicas, those in another site first. */
const singleHostsOf = (setup: Scenario): ScenarioHost[] => {
  const nodes = new Set(setup.clusters.flatMap((it) => it.nodes));
  const main = mainSiteOf(setup);
  const rankOf = ({ site, replicaServer }: ScenarioHost) =>
    2 * Number(site !== main) + Number(Boolean(replicaServer));
  return setup.hosts
    .filter(
      (it) =>
        !nodes.has(it.name) && !it.esx && !it.bare && !it.lacks && it.power === 'on' && can(it.os, 'replica'),
    )
    .sort((a, b) => rankOf(b) - rankOf(a) || b.ramMB - a.ramMB);
};

/** The directory, then the machines of the services in their order, then the others. */
const machinesByNeed = (setup: Scenario): string[] => [
  ...new Set([
    ...withServices(setup)
      .services!.toSorted((a, b) => Number(!a.role) - Number(!b.role))
      .flatMap(({ vms }) => vms),
    ...setup.vms.flatMap(({ name, state }) => (state === 'running' ? name : [])),
  ]),
];

/** In 2008, no store runs machines or is immutable, and there is no cloud. */
const isEarly = ({ clusters, hosts }: Scenario): boolean =>
  !can(newestVersionOf([...clusters, ...hosts]), 'laterHardware');

/** Each changes the draft and returns its title, which is empty if it does not apply. */
export const PROTECTIONS: Record<ProtectionKind, (draft: Scenario) => string> = {
  ...SETTINGS,
  cloud: (draft) => {
    if (isEarly(draft)) return '';
    addStore(draft, { name: 'Immutable cloud', outside: true, ...CLOUD_STORE });
    return 'an immutable cloud backup';
  },
  immutableServer: (draft) => {
    if (isEarly(draft)) return '';
    const site = otherSiteOf(draft) ?? mainSiteOf(draft);
    addStore(draft, {
      name: 'Immutable server',
      protection: 'immutable',
      keepDays: CLOUD_STORE.keepDays,
      runsMachines: 'onHosts',
      logs: storesOf(draft).find(({ logs }) => logs)?.logs,
      ...(site ? { site } : { outside: false }),
    });
    return `an immutable server${site ? ` in ${site}` : ''} that runs machines`;
  },
  provider: (draft) => {
    if (isEarly(draft)) return '';
    addStore(draft, { name: 'Provider', outside: true, ...PROVIDER });
    return 'a provider that runs the machines';
  },
  spares: ({ equipment = [] }) => {
    const slow = equipment.filter(
      ({ outside, recoveryMinutes = DEFAULT_RECOVERY_MINUTES }) =>
        !outside && recoveryMinutes > SPARE_MINUTES,
    );
    for (const it of slow) it.recoveryMinutes = SPARE_MINUTES;
    const names = listed(slow.map(({ name }) => name));
    return names && `a spare for ${names}, kept off site`;
  },
  rotatedDisks: (draft) => {
    const store = isEarly(draft)
      ? { name: 'Tapes', ...TAPES }
      : { name: 'Rotated disks', keepDays: ROTATED_DISKS };
    addStore(draft, { outside: true, protection: 'offline', ...store });
    return `${store.name.toLowerCase()}, kept off site`;
  },
  secondNas: (draft) => {
    const site = otherSiteOf(draft);
    if (!site) return '';
    addStore(draft, { name: 'Remote NAS', site, keepDays: DEFAULT_STORE.keepDays });
    return `a NAS in ${site}`;
  },
  replicas: (draft) => {
    const host = singleHostsOf(draft).at(0);
    const added = host && replicateToHost(draft, host, machinesByNeed(draft));
    if (!added) return '';
    host.edition = 'Datacenter';
    return `room for ${counted(added.length, 'replica')} on ${host.name}`;
  },
  leaveDomain: (draft) => {
    const replicasOn = ({ name }: ScenarioHost) =>
      draft.vms.flatMap(({ replica }) => (replica?.to === name ? replica : []));
    const host = singleHostsOf(draft).find((it) => it.inDomain !== false && replicasOn(it).length > 0);
    if (!host) return '';
    host.inDomain = false;
    for (const replica of replicasOn(host)) replica.recoveryPoints = MAX_RECOVERY_POINTS;
    return `${host.name} outside the domain, with ${MAX_RECOVERY_POINTS} recovery points`;
  },
};

export const PROTECTION_EDITS = mapValues(
  PROTECTIONS,
  (protect) => (draft: Scenario) =>
    protect(draft) ? undefined : 'This datacenter has nothing to apply it to.',
);
