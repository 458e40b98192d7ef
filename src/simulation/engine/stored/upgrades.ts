/**
 * Migrations of older stored versions that completing records cannot handle: fields with a different name or meaning,
 * and renamed rules in pending entries. An added field needs nothing here, but its absence must keep the meaning that it
 * had in the versions that lack it:
 *
 * - `gesture` of an action (before 22): it is an Undo of its own.
 * - `configurationVersion` of a virtual machine (before 27): that of its host.
 * - `sizedFor` of the money (before 29): the default company is not scaled.
 * - `number` of a backup (before 38): it is the first.
 * - `votes` of a guest cluster (before 41): every vote counts, until the next event of a node.
 * - `namesInFiles` of an import (before 42): no name is known to be real, so no script may use one.
 */
import { guestSubnets } from '../../domain/hosts/adapters.ts';
import { offersAllOf } from '../../domain/hosts/processors.ts';
import type { SimEvent, SimEventName } from '../../domain/events.ts';
import type { HostId } from '../../domain/ids.ts';
import type { Host } from '../../domain/records/hardware.ts';
import type { Outage } from '../../domain/records/virtual-machines.ts';
import { libraryOf } from '../build/library.ts';
import { activityKey, FORGOTTEN } from '../kernel/activity-log.ts';
import { chainOf, eventOf, historyOf, type History } from '../kernel/history.ts';
import { listOutage, memoryAfter } from '../kernel/outages.ts';
import type { QueueEntry, World } from '../kernel/world.ts';
import { commonForm, type StoredWorld } from './form.ts';
import { withFrozenTimeInOutages } from './frozen-time.ts';
import { withGuestPast } from './guest-past.ts';
import type { Note } from '../../domain/connect/note.ts';
import { type BackupStore, keepDaysOf, storesOf, withoutBackupHours } from '../../domain/backup/stores.ts';
import { testedFields, testWithoutResult } from '../../domain/backup/tests.ts';
import { newStore } from '../records/stores.ts';
import { withAttackTargets } from '../../domain/targets/stored-targets.ts';

/** Version 12 has no list of outages: each machine stores its own last four. */
type StoredWorld12 = Omit<StoredWorld, 'outages'>;

/** Version 11 stored the engine's own memory: tables by id, the heap of pending entries, the history in blocks. */
type World11 = Omit<World, 'version' | 'queue' | 'history'> & {
  queue: { heap: number[]; entries: (QueueEntry | null)[] };
  history: { older: SimEvent[]; blocks: SimEvent[][] };
};

const fromVersion11 = (world: World11): StoredWorld12 => ({
  ...commonForm(world),
  version: 12,
  // Every second number in the heap is the slot of an entry.
  pending: world.queue.heap.filter((_, i) => i % 2 === 1).map((slot) => world.queue.entries[slot]!),
  facts: [...world.history.older, ...world.history.blocks.flat()],
});

/** Infers an ended outage's memory loss from how service came back: a guest that had to boot lost its memory. */
const memoryOf = (history: History, { because, endedBy }: Outage): Outage['memory'] => {
  if (endedBy === null || eventOf(history, endedBy) === null) return 'unknown';
  const since = chainOf(history, endedBy).filter(({ id }) => id >= because);
  if (!since.some(({ kind }) => kind === 'guestBooted')) return undefined;
  return since.some(({ id }) => memoryAfter(history, id) === 'shutDown') ? 'shutDown' : 'lost';
};

/** Seeds the list of outages with those that the machines store. */
const fromVersion12 = (state: StoredWorld12): StoredWorld => {
  const { facts, nextFact, nextId, records } = state;
  const history = historyOf(facts, nextFact);
  const outages: StoredWorld['outages'] = { past: [], dropped: {} };
  const ended = records.vms
    .flatMap(({ id, pastOutages }) => pastOutages.map((outage) => ({ id, outage, to: outage.to! })))
    .sort((a, b) => a.to - b.to);
  for (const { id, outage, to } of ended) {
    const memory = memoryOf(history, outage);
    listOutage({ history, outages, nextId }, id, { ...outage, ...(memory && { memory }) }, to);
  }
  const hosts = new Map(records.hosts.map((host) => [host.id, host]));
  const vms = records.vms.map((vm) => ({
    ...vm,
    // This version does not store the processors that a machine started on. Those of its last host are the best guess.
    startedOn: { ...hosts.get(vm.lastHost)!.cpu },
    outage:
      vm.outage && vm.phase.kind === 'off'
        ? { ...vm.outage, memory: memoryAfter(history, vm.phase.because) }
        : vm.outage,
  }));
  return { ...state, version: 13, records: { ...records, vms }, outages };
};

/**
 * In version 15, memory files do not grow. The used space of LUNs must stay as shown, so each file keeps its size until
 * its virtual machine next boots. Guests have no address and are reachable anywhere, so each gets one on its current
 * host's subnet.
 */
const fromVersion15 = (state: StoredWorld): StoredWorld => {
  const { records } = state;
  const ports = new Map(records.hosts.map(({ id, nics }) => [id, nics]));
  const subnets = new Map(records.networks.map(({ id, subnet }) => [id, subnet]));
  const vms = records.vms.map((vm) => ({
    ...vm,
    memoryFileMB: null,
    memoryFileGrows: vm.dynamicMemory === null,
    subnet: guestSubnets(ports.get(vm.lastHost)!, (id) => subnets.get(id)!)[0] ?? null,
  }));
  return { ...state, records: { ...records, vms } };
};

/**
 * Version 17 has no library, and its files cannot name one. An evacuation in progress continues to choose hosts without
 * ratings.
 */
const fromVersion17 = (state: StoredWorld): StoredWorld => {
  const library = libraryOf();
  const nextId = { ...state.nextId, libraryItem: library.length };
  // This version has no log of what ran where, so load charts start at the upgrade.
  const logs = state.records.hosts.map(({ id }) => ({ id: activityKey(id), steps: [state.now, FORGOTTEN] }));
  const hosts = state.records.hosts.map((host) =>
    host.evacuation ? { ...host, evacuation: { ...host.evacuation, byFreeMemory: true as const } } : host,
  );
  return {
    ...state,
    nextId,
    series: [...state.series, ...logs],
    records: { ...state.records, hosts, hostGroups: [], library },
  };
};

/** Version 19 has no sites. */
const fromVersion19 = (state: StoredWorld): StoredWorld => ({
  ...state,
  records: { ...state.records, sites: [], siteLinks: [] },
});

/**
 * Version 26 does not rank processors after 2012, so a guest may have migrated live to older ones than it started on,
 * or be on its way there. It counts as started on those; otherwise it could not be restored on its own host.
 */
const fromVersion26 = (state: StoredWorld): StoredWorld => {
  const { hosts, migrations } = state.records;
  const cpus = new Map(hosts.map(({ id, cpu }) => [id, cpu]));
  const targets = new Map(
    migrations.filter((it) => it.live && it.endedAt === null).map(({ vm, to }) => [vm, to]),
  );
  const vms = state.records.vms.map((vm) => {
    const { phase } = vm;
    if (vm.cpuCompatibility || phase.kind === 'off' || phase.kind === 'restoring') return vm;
    const used = [phase.kind === 'saved' ? phase.cpu : cpus.get(vm.lastHost)!, cpus.get(targets.get(vm.id)!)];
    const startedOn = used.reduce<Host['cpu']>(
      (oldest, cpu) =>
        cpu?.vendor === oldest.vendor && offersAllOf(cpu, oldest) === false ? { ...cpu } : oldest,
      vm.startedOn,
    );
    return { ...vm, startedOn };
  });
  return { ...state, records: { ...state.records, vms } };
};

/**
 * Version 31 does not store which copy began as the primary, but the first failover went to the other one. An
 * interrupted or paused replication gets its current state, and the space of its logs, at its next check.
 */
const fromVersion31 = (state: StoredWorld): StoredWorld => {
  const vms = state.records.vms.map((vm) => {
    if (!vm.replica?.lastFailover) return vm;
    const first = state.facts.find(({ kind, ids }) => kind === 'replicaFailedOver' && ids.vm === vm.id)?.ids
      .host;
    const endOf = (id?: HostId) => state.records.hosts.find((host) => host.id === id)?.cluster ?? id;
    return {
      ...vm,
      replica: {
        ...vm.replica,
        isAway: first ? endOf(first) === endOf(vm.lastHost) : !vm.replica.lastFailover.isPlanned,
      },
    };
  });
  return { ...state, records: { ...state.records, vms } };
};

/** Version 37 keeps one backup of each virtual machine, and stores the text that it contains with the guest's note. */
const fromVersion37 = (state: StoredWorld): StoredWorld => {
  const vms = state.records.vms.map((vm) => {
    if (!vm.note) return vm;
    const { backedUp, ...note } = vm.note as Note & { backedUp: string };
    return { ...vm, note, ...(backedUp && { lastBackup: { ...vm.lastBackup!, note: backedUp } }) };
  });
  return { ...state, records: { ...state.records, vms } };
};

/** Version 44 has no backup stores. Its figure for the hours between backups becomes one, if the user entered it. */
const fromVersion44 = (state: StoredWorld): StoredWorld => {
  const stores = storesOf(state).map(({ name, everyHours, restoreMBs }) =>
    newStore({ id: 'store:1', name, everyHours, restoreMBs }),
  );
  const nextId = { ...state.nextId, ...(stores.length > 0 && { store: 1 }) };
  const money = state.money && { money: withoutBackupHours(state.money) };
  return { ...state, ...money, nextId, records: { ...state.records, stores, disasters: [] } };
};

/**
 * Version 46 counts a store without a place as outside, so a store is outside only if its file says so, which
 * `readWorld` adds, or an action did, which `earlier-choices.ts` marks. An assumed store stays only if it was used.
 */
const fromVersion46 = (state: StoredWorld): StoredWorld => {
  const { vms, jobs } = state.records;
  const isUsed = (id: string) =>
    jobs.some(({ queue }) => queue?.store === id) ||
    vms.some(({ backupWork, lastRestore }) => (backupWork ?? lastRestore)?.point?.store === id);
  const stores = (state.records.stores as (BackupStore & { isPlaceEntered?: true })[])
    .filter(({ id, assumed }) => !assumed || isUsed(id))
    .map(({ outside, isPlaceEntered, ...store }) =>
      outside && !isPlaceEntered && !store.assumed ? (store as BackupStore) : { ...store, outside },
    );
  return { ...state, records: { ...state.records, stores } };
};

/**
 * Version 47 counts the points of a store, and has the date of its last test. It keeps no times of an attack that is over,
 * for which nothing waits any more.
 */
const fromVersion47 = (state: StoredWorld): StoredWorld => {
  const earlier = state.records.stores as (BackupStore & { keep?: number; lastTested?: string | null })[];
  const tests = earlier.flatMap(({ id, lastTested }) =>
    lastTested ? testWithoutResult(id, lastTested) : [],
  );
  const stores = earlier.map((store) => ({
    ...store,
    keepDays: keepDaysOf(store),
    ...testedFields(tests, store.id),
  }));
  const active = state.records.faults.find(({ attack }) => attack);
  const disasters = state.records.disasters.map((it) => {
    if (it.fault.kind !== 'ransomwareAttack') return it;
    return it.at === active?.since
      ? { ...it, containedAt: active.attack!.containedAt ?? undefined }
      : { ...it, containedAt: it.at, endedAt: it.at };
  });
  return { ...state, ...(tests.length > 0 && { tests }), records: { ...state.records, stores, disasters } };
};

/** Version 48 has no targets for an attack. */
const fromVersion48 = (state: StoredWorld): StoredWorld =>
  state.targets ? { ...state, targets: withAttackTargets(state.targets) } : state;

/** Each function upgrades from the version that is its key to the next, and takes what that version stored. */
const UPGRADES: Record<number, (stored: never) => { version: number }> = {
  11: fromVersion11,
  12: fromVersion12,
  15: fromVersion15,
  17: fromVersion17,
  19: fromVersion19,
  26: fromVersion26,
  30: withGuestPast,
  31: fromVersion31,
  37: fromVersion37,
  42: withFrozenTimeInOutages,
  44: fromVersion44,
  46: fromVersion46,
  47: fromVersion47,
  48: fromVersion48,
};

/**
 * Maps old names to current ones, for the rules in pending entries and flows, and for the events (`facts`) in the
 * history.
 */
export const RENAMED: Record<'rules' | 'facts', ReadonlyMap<string, string>> = {
  rules: new Map(),
  facts: new Map(),
};

const renamed = (state: StoredWorld): StoredWorld => {
  const ruleOf = (name: string) => RENAMED.rules.get(name) ?? name;
  const kindOf = (name: SimEventName) => (RENAMED.facts.get(name) as SimEventName | undefined) ?? name;
  return {
    ...state,
    pending: state.pending.map((due) => ({ ...due, rule: ruleOf(due.rule) })),
    records: {
      ...state.records,
      flows: state.records.flows.map((flow) => ({ ...flow, next: ruleOf(flow.next) })),
    },
    facts: state.facts.map((event) => ({ ...event, kind: kindOf(event.kind) })),
  };
};

/** Returns a stored datacenter of any version in the current form, possibly without fields that were added since. */
export const upgraded = (stored: { version: number }, to: number): StoredWorld => {
  if (stored.version === to) return stored as StoredWorld;
  let state = stored;
  for (let { version } = stored; version < to; version += 1)
    state = { ...(UPGRADES[version]?.(state as never) ?? state), version: version + 1 };
  return renamed(state as StoredWorld);
};
