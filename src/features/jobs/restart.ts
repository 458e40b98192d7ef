/** Whether and how a job can be started again. The datacenter has the last word; this only avoids offering what it refuses. */
import { powerWord } from '../../domain/console-status.ts';
import type { CommandName, Order } from '../../client/order.tsx';
import { plainActions } from '../../domain/actions.ts';
import { takesPower } from '../../domain/faults/power.ts';
import type { GroupId, HostId, JobId, VmId } from '../../domain/ids.ts';
import type { Group } from '../../domain/records/groups.ts';
import type { Host } from '../../domain/records/hardware.ts';
import { refusalText, type Refusal, type RefusalCode } from '../../domain/refusals.ts';
import { reasonAndNext } from '../../domain/refusals/refusal-info.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import type { JobRow } from '../../store/job-rows.ts';
import { shownState } from '../../store/node-state.ts';
import { obstacles } from '../../store/vm-obstacles.ts';
import { VM_ORDER_NAMES } from '../../store/vm-orders.ts';

export type Restart =
  | { kind: 'ready'; start: (order: Order) => Promise<boolean> }
  /** The target cannot take it now, so the user chooses another one in the form of the command. */
  | { kind: 'elsewhere'; command: CommandName; on: VmId | GroupId; why: string }
  /** It takes something down, so the user sees its forecast first. */
  | { kind: 'forecast'; command: CommandName; on: HostId }
  /** It has settings, so its form opens with them. */
  | { kind: 'form'; command: CommandName; on: JobId }
  | { kind: 'impossible'; why: string };

const MIGRATIONS = ['quickMigrate', 'liveMigrate'] as const;
const ON_VM = VM_ORDER_NAMES.filter((name) => name !== 'quickMigrate' && name !== 'liveMigrate');
const ON_HOST = [
  'pauseNode',
  'resumeNode',
  'stopClusterService',
  'startClusterService',
  'stopMaintenanceMode',
  'evacuateNode',
  'shutDownHost',
  'restartHost',
  'startHost',
] as const;
const ON_GROUP = plainActions('group');
type HostOrder = (typeof ON_HOST)[number];

const among = <N extends string>(names: readonly N[], kind: string): N | undefined =>
  names.find((name) => name === kind);

const textOf = (because: RefusalCode, facts: Refusal['facts']): string =>
  reasonAndNext(refusalText({ ok: false, because, field: '', facts }));

const impossible = (why: string): Restart => ({ kind: 'impossible', why });

const inForm = ({ kind, id }: JobRow): Restart => ({ kind: 'form', command: kind, on: id });

const REMOVED = 'This job cannot be restarted because the object that it changed no longer exists.';

/** What keeps a node from taking over a service or application; null if nothing does. */
const targetObstacle = (id: HostId, group: Group, tables: Tables): RefusalCode | null => {
  const host = tables.hosts.get(id);
  const node = host?.node ? tables.nodes.get(host.node) : undefined;
  if (!host || !node || node.cluster !== group.cluster) return 'target-not-in-cluster';
  // A node that has just died is shown as Up until the others have removed it.
  if (host.power.kind !== 'on' || node.phase.kind !== 'active') return 'target-down';
  if (node.paused) return 'target-paused';
  if (node.leaving !== null) return 'target-leaving';
  if (host.maintenance !== null) return 'target-in-maintenance';
  const isPossible = group.resources.every((resource) => {
    const owners = tables.resources.get(resource)?.possibleOwners;
    return !owners || owners.includes(node.id);
  });
  return isPossible ? null : 'target-not-possible-owner';
};

const moveAgain = (
  command: (typeof MIGRATIONS)[number] | 'moveGroup',
  on: VmId | GroupId,
  { group, target }: { group: Group; target: HostId },
  tables: Tables,
): Restart => {
  const host = tables.hosts.get(target);
  const names = { host: host?.name ?? target, group: group.name };
  if (host?.node && group.owner === host.node) return impossible(`${group.name} is already on ${host.name}.`);
  const because = targetObstacle(target, group, tables);
  if (because !== null) {
    const cluster = tables.clusters.get(group.cluster)?.name ?? '';
    const { reason } = refusalText({
      ok: false,
      because,
      field: '',
      facts: { ...names, cluster, state: 'Down' },
    });
    return { kind: 'elsewhere', command, on, why: reason };
  }
  return {
    kind: 'ready',
    start: (order) =>
      command === 'moveGroup'
        ? order(command, { group: on as GroupId, to: target })
        : order(command, { vm: on as VmId, to: target }),
  };
};

const ofVm = (job: JobRow, tables: Tables): Restart => {
  const { kind, vm: id, target } = job;
  const vm = id === null ? undefined : tables.vms.get(id);
  const migrates = among(MIGRATIONS, kind);
  const changes = among(ON_VM, kind);
  const name = migrates ?? changes;
  if (!vm) return impossible(REMOVED);
  if (name === undefined) return inForm(job);
  const [obstacle] = obstacles([name], vm, tables);
  if (obstacle) return impossible(reasonAndNext(refusalText(obstacle)));
  if (changes) return { kind: 'ready', start: (order) => order(changes, { vm: vm.id }) };
  const group = vm.group === null ? undefined : tables.groups.get(vm.group);
  return migrates && group && target !== null
    ? moveAgain(migrates, vm.id, { group, target }, tables)
    : inForm(job);
};

const ofGroup = (job: JobRow, tables: Tables): Restart => {
  const { kind, group: id, target } = job;
  const group = id === null ? undefined : tables.groups.get(id);
  const name = among(ON_GROUP, kind);
  if (!group) return impossible(REMOVED);
  if (name === undefined && (kind !== 'moveGroup' || target === null)) return inForm(job);
  const cluster = tables.clusters.get(group.cluster);
  if (cluster?.component === null)
    return impossible(
      `${cluster.name} is not running. See the Overview for the reason and the recovery plan.`,
    );
  if (group.work.kind !== 'none' || group.owner === null)
    return impossible(`Another operation on ${group.name} is in progress. Wait until it has finished.`);
  if (name === undefined) return moveAgain('moveGroup', group.id, { group, target: target! }, tables);
  const wanted = name === 'onlineGroup' ? 'Online' : 'Offline';
  return group.resources.every((resource) => tables.resources.get(resource)?.state === wanted)
    ? impossible(`${group.name} is already ${wanted}.`)
    : { kind: 'ready', start: (order) => order(name, { group: group.id }) };
};

/** What keeps a host or its node from doing this now; null if nothing does. */
const hostObstacle = (kind: HostOrder, host: Host, tables: Tables): string | null => {
  const facts = { host: host.name, state: powerWord(host.power) };
  if (kind === 'startHost') {
    if (host.power.kind !== 'off') return textOf('host-not-off', facts);
    const hasPower = ![...tables.faults.values()].some(({ fault }) => takesPower(fault, host.id, host.site));
    return hasPower ? null : `${host.name} has no power. Restore power to ${host.name} first.`;
  }
  if (host.power.kind !== 'on') return textOf('host-not-on', facts);
  if (host.goingDown !== null) return textOf('host-going-down', facts);
  if (kind === 'shutDownHost' || kind === 'restartHost') return null;
  if (kind === 'stopMaintenanceMode')
    return host.maintenance === null ? textOf('not-in-maintenance-mode', facts) : null;
  const node = host.node ? tables.nodes.get(host.node) : undefined;
  if (!node) return textOf('not-a-node', facts);
  const state = shownState(node, tables);
  const isStopped = node.phase.kind === 'stopped';
  if (kind === 'startClusterService')
    return isStopped ? null : textOf('service-running', { ...facts, state });
  if (kind === 'stopClusterService')
    return isStopped ? textOf('service-not-running', { ...facts, state: 'stopped' }) : null;
  if (kind === 'resumeNode') return node.paused ? null : textOf('node-not-paused', { ...facts, state });
  const isReady = state === 'Up' || (state === 'Paused' && kind === 'evacuateNode');
  return isReady ? null : textOf('node-not-up', { ...facts, state });
};

const ofHost = (job: JobRow, tables: Tables): Restart => {
  const { kind, host: id } = job;
  const host = id === null ? undefined : tables.hosts.get(id);
  const name = among(ON_HOST, kind);
  // Before the host is looked for: one that could not be added is gone.
  if (name === undefined) return inForm(job);
  if (!host) return impossible(REMOVED);
  const why = hostObstacle(name, host, tables);
  if (why !== null) return impossible(why);
  return name === 'shutDownHost' || name === 'restartHost' || name === 'stopClusterService'
    ? { kind: 'forecast', command: name, on: host.id }
    : { kind: 'ready', start: (order) => order(name, { host: host.id }) };
};

export const restartOf = (job: JobRow, tables: Tables): Restart => {
  if (job.state === 'running') return impossible('This job is still running.');
  if (job.state === 'completed') return impossible('This job completed successfully.');
  // Their virtual machine was removed with the failure, which is not what keeps them from starting again.
  if (among(['createVm', 'cloneVm', 'deployVm', 'convertVm'], job.kind)) return inForm(job);
  if (job.vm !== null) return ofVm(job, tables);
  if (job.group !== null) return ofGroup(job, tables);
  return job.host === null ? inForm(job) : ofHost(job, tables);
};
