/**
 * Detects weakened settings. Each setting that affects the next failure is listed with a rule for its harmless changes.
 * Any other change is harm, unless a solution makes it too. `catalogue.test.ts` checks that every field of every action
 * has been considered.
 */
import { maxFailovers } from '../../../simulation/domain/clusters/failover-threshold.ts';
import { policiesOf } from '../../../simulation/domain/clusters/policies.ts';
import { clusterResiliency, groupResiliency } from '../../../simulation/domain/clusters/resiliency.ts';
import { INTEGRATION_SERVICES } from '../../../simulation/domain/machines/integration.ts';
import { adaptersOf } from '../../../simulation/domain/machines/mac-addresses.ts';
import type { Entities } from '../../../simulation/domain/records.ts';
import { clusterRolesOf, PRIORITIES, roleOf } from '../../../simulation/domain/roles/settings.ts';
import { MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { reservesOf } from '../../../simulation/engine/manage/placement/score.ts';
import { formatDuration, formatMB } from '../../../lib/format/format.ts';
import type { Harm } from './handover.ts';

type Rule = (now: number, before: number) => boolean;
/** `id` overrides the harm's id, so that it is excused together with another harm. */
type Setting = { value: number; text: string; isSound: Rule; id?: string };
/** Keyed by label. A setting that does not apply is falsy. */
type Settings = Record<string, Setting | false | null | undefined>;

const MORE: Rule = (now, before) => now >= before;
const LESS: Rule = (now, before) => now <= before;
/**
 * The rule for a tolerance, which may grow to at most double. Less turns a hiccup into a failover, and much more hides
 * a failure.
 */
const UP_TO_DOUBLE: Rule = (now, before) => now >= before && now <= 2 * before;
const SHORT_DELAY: Rule = (now, before) => now <= Math.max(before, 2 * MINUTE);

const amount = (value: number, isSound: Rule, text = String(value)): Setting => ({ value, text, isSound });
const time = (ms: number, isSound: Rule) =>
  amount(ms, isSound, ms === Infinity ? 'never' : formatDuration(ms));
/** Builds a setting whose values are ranked, and whose rank must not drop. `texts` names the ranks, the weakest first. */
const ranked = (rank: number | boolean, texts: readonly string[] = ['off', 'on']) =>
  amount(Number(rank), MORE, texts[Number(rank)]);

/**
 * Gives a wait of up to 10 minutes the shared harm id `wait`, so that a solution that changes one such wait excuses the
 * others. A task about the wait for a lost node can be solved at the cluster, at any role, or with more tolerant
 * heartbeats.
 */
const ofWait = (setting: Setting): Setting =>
  setting.value > 10 * MINUTE ? setting : { ...setting, id: 'wait' };

const ofHeartbeat = (label: string, heartbeat?: { delayMs: number; threshold: number }): Settings => {
  if (!heartbeat) return {};
  const setting = time(heartbeat.delayMs * heartbeat.threshold, UP_TO_DOUBLE);
  return { [`${label} heartbeat tolerance`]: setting.value > 40 * SECOND ? ofWait(setting) : setting };
};

const ofCluster = (cluster: Entities['clusters']): Settings => {
  const [roles, resiliency] = [clusterRolesOf(cluster), clusterResiliency(cluster)];
  return {
    ...ofHeartbeat('same-subnet', cluster.heartbeat),
    ...ofHeartbeat('cross-subnet', cluster.crossSubnet),
    ...ofHeartbeat('cross-site', cluster.crossSite),
    'dynamic quorum': cluster.votes && ranked(cluster.votes.dynamicQuorum),
    'resiliency level': amount(resiliency.resiliencyLevel, MORE),
    'resiliency period': ofWait(time(resiliency.resiliencyPeriodSeconds * SECOND, Object.is)),
    'quarantine threshold': amount(resiliency.quarantineThreshold, UP_TO_DOUBLE),
    'quarantine duration': time(resiliency.quarantineSeconds * SECOND, UP_TO_DOUBLE),
    'cluster reserve': amount(cluster.reserveNodes, MORE),
    'limit of live migrations': amount(roles.liveMigrations, MORE),
    'limit of storage migrations': amount(roles.storageMigrations, MORE),
    'drain on shutdown': ranked(roles.drainOnShutdown),
    'wait for a preferred owner': time(roles.preferredOwnerWaitSeconds * SECOND, SHORT_DELAY),
    'enforced anti-affinity': ranked(roles.hardAntiAffinity),
    'Replica server setting': ranked(Boolean(cluster.replicaServer)),
  };
};

const ofGroup = (group: Entities['groups'], world: World): Settings => {
  const [role, resiliency, cluster] = [roleOf(group), groupResiliency(group), world.clusters[group.cluster]];
  const period = resiliency.resiliencyPeriodSeconds ?? clusterResiliency(cluster).resiliencyPeriodSeconds;
  const rule = role.affinityRule?.type;
  const id = `demoted ${group.name}`;
  return {
    priority: {
      ...ranked(PRIORITIES.indexOf(role.priority), ['No Auto Start', 'Low', 'Medium', 'High']),
      id,
    },
    'move type': { ...ranked(role.moveType === 'live', ['quick', 'live']), id },
    'automatic start': { ...ranked(group.autoStart), id: `down ${group.name}` },
    'protected network': ranked(role.protectedNetwork),
    'startup delay': time(role.readyDelaySeconds * SECOND, SHORT_DELAY),
    'affinity rule': ranked(rule ? 2 * Number(rule.startsWith('different')) : 1, [
      'together',
      'none',
      'apart',
    ]),
    // The default threshold depends on the number of nodes, so it is always accepted.
    'failover threshold': amount(
      maxFailovers(group, cluster),
      group.failoverThreshold === null ? () => true : MORE,
    ),
    'failover period': time(group.failoverPeriodMs, LESS),
    'resiliency period': ofWait(time(period * SECOND, Object.is)),
    'critical error action': ranked(resiliency.criticalErrorAction === 'pause', ['None', 'Pause']),
    'critical error timeout': time(resiliency.criticalErrorMinutes * MINUTE, MORE),
  };
};

const ofResource = (resource: Entities['resources']): Settings => {
  const policies = policiesOf(resource);
  return {
    'restart action': ranked(policies.restartAction, ['no restart', 'no failover', 'restart and failover']),
    'restart threshold': amount(
      policies.restartThreshold,
      (now, before) => now >= before && now <= before + 4,
    ),
    'restart period': time(policies.restartPeriodMs, UP_TO_DOUBLE),
    'restart delay': time(policies.restartDelayMs, (now, before) => now <= Math.max(before, 10 * SECOND)),
    'retry period': time(policies.retryPeriodMs ?? Infinity, LESS),
    'basic health check interval': time(policies.looksAliveMs, LESS),
    'thorough health check interval': time(policies.isAliveMs, LESS),
    'pending timeout': time(policies.pendingTimeoutMs, UP_TO_DOUBLE),
    'deadlock timeout': time(policies.deadlockTimeoutMs, UP_TO_DOUBLE),
  };
};

const ofReplica = ({ replica, disks }: Entities['vms']): Settings | undefined =>
  replica && {
    replication: ranked(!replica.paused?.startsWith('suspended') && !replica.removedAt?.length),
    'replication frequency': time(replica.frequencySeconds * SECOND, LESS),
    'number of recovery points': amount(replica.recoveryPoints, MORE),
    'automatic resynchronization': ranked(replica.autoResynchronize),
    'replica network': ranked(replica.connected, ['disconnected', 'connected']),
    'number of unreplicated disks': amount(disks.length - replica.machine.disks.length, LESS),
  };

const ofVm = (vm: Entities['vms']): Settings => ({
  ...ofReplica(vm),
  ...Object.fromEntries(
    Object.entries(INTEGRATION_SERVICES).map(([key, label]) => [
      `integration service “${label}”`,
      ranked(Reflect.get(vm.integration, key)),
    ]),
  ),
  'live migration': ranked(vm.liveMigration ?? true),
  'processor compatibility': ranked(vm.cpuCompatibility),
  'stop action': ranked(vm.offlineAction !== 'turnOff', ['Turn off', 'a clean stop']),
  // Applies only outside a cluster, because the cluster starts highly available machines.
  'automatic start action': vm.group === null && ranked(vm.startsWithHost || vm.startsIfRunning),
  'start delay': time(vm.startDelayMs, SHORT_DELAY),
  'number of connected adapters': amount(adaptersOf(vm).filter(({ connected }) => connected).length, MORE),
  'memory weight': vm.dynamicMemory && amount(vm.dynamicMemory.weight, MORE),
  'memory buffer': vm.dynamicMemory && amount(vm.dynamicMemory.bufferPercent, UP_TO_DOUBLE),
});

const ofHost = ({ id, replicaServer }: Entities['hosts'], world: World): Settings => {
  const { memoryMB, cpuPercent } = reservesOf(world, id);
  return {
    'Replica server setting': ranked(Boolean(replicaServer)),
    'memory reserve': amount(
      memoryMB,
      (now, before) => now >= before && now <= before + 8_192,
      formatMB(memoryMB),
    ),
    'processor reserve': amount(cpuPercent, UP_TO_DOUBLE),
  };
};

const PROPER_ROLES = { parent: 3, heartbeat: 1, storage: 0, guest: 0 };
const ROLES = { 0: 'None', 1: 'Cluster only', 3: 'Cluster and client' };
const COPIES = ['scheduled', 'asynchronous', 'synchronous'];

const SETTINGS: { [K in keyof Entities]?: (one: Entities[K], world: World) => Settings } = {
  clusters: ofCluster,
  groups: ofGroup,
  resources: ofResource,
  vms: ofVm,
  hosts: ofHost,
  networks: ({ role, purpose }) => ({
    'cluster use': amount(
      role,
      (now, before) => now === before || now === PROPER_ROLES[purpose],
      ROLES[role],
    ),
  }),
  arrays: ({ replication }) => ({
    replication: replication && ranked(COPIES.indexOf(replication.kind), COPIES),
    'replication interval':
      replication?.kind === 'scheduled' && time(replication.intervalMinutes * MINUTE, LESS),
  }),
  siteLinks: ({ mbits }) => ({ bandwidth: amount(mbits, MORE, `${mbits} Mbit/s`) }),
};

/**
 * Lists the objects that have settings. They are keyed by name, because a role that is removed and added again gets a
 * new id.
 */
const objectsIn = (world: World) =>
  Object.entries(SETTINGS).flatMap(([kind, settingsOf]) =>
    Object.values<{ name: string }>(Reflect.get(world, kind)).map((one) => ({
      key: `${kind} ${one.name}`,
      name: one.name,
      read: () => settingsOf(one as never, world),
    })),
  );

export const watchSettings = (world: World) => {
  const first = new Map<string, Settings>();
  return {
    /**
     * Records the settings of objects not seen yet, and must be called before every action. An object that the learner
     * creates is thus compared with its settings at creation.
     */
    note: (): void => {
      for (const { key, read } of objectsIn(world)) if (!first.has(key)) first.set(key, read());
    },
    weakened: (): Harm[] =>
      objectsIn(world).flatMap(({ key, name, read }) =>
        Object.entries(read()).flatMap(([label, now]) => {
          const before = first.get(key)?.[label];
          if (!now || !before || now.isSound(now.value, before.value)) return [];
          const text = `You changed the ${label} of ${name} from ${before.text} to ${now.text}.`;
          return { id: now.id ?? `${label} ${key}`, text };
        }),
      ),
  };
};
