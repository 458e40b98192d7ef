/** Finds the virtual machines that left a host because of a failure or maintenance, and have not returned. */
import type { JobKind } from '../../../domain/actions/job-labels.ts';
import type { SimEventId, HostId, VmId } from '../../../domain/ids.ts';
import type { Host } from '../../../domain/records/hardware.ts';
import type { Migration } from '../../../domain/records/virtual-machines.ts';
import type { SimMs } from '../../../domain/units.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import type { DatacenterState, Tables } from '../../datacenter-store.ts';

/** The jobs that take a host out of service, and those that bring it back. */
const OUT: readonly JobKind[] = ['pauseNode', 'evacuateNode', 'startMaintenanceMode'];
const BACK: readonly JobKind[] = ['resumeNode', 'stopMaintenanceMode'];

/** Returns the last interval in which jobs took the host out of service, or null if there is none. */
const lastTimeOut = (host: HostId, { jobs }: Pick<Tables, 'jobs'>): [from: number, to: number] | null => {
  let span: [number, number] | null = null;
  for (const job of jobs.values()) {
    if (job.host !== host) continue;
    if (OUT.includes(job.kind) && (span === null || span[1] < Infinity)) span = [job.startedAt, Infinity];
    else if (BACK.includes(job.kind) && span !== null) span[1] = Math.min(span[1], job.startedAt);
  }
  return span;
};

const ownerOf = (vm: VmId, { groups, vms, nodes }: Tables): HostId | undefined => {
  const owner = groups.get(vms.get(vm)?.group ?? 'group:0')?.owner;
  return owner ? nodes.get(owner)?.host : undefined;
};

/** Only a machine's last migration counts: if it was moved again, it has a new home. */
const migratedAway = (host: HostId, tables: Tables): VmId[] => {
  const out = lastTimeOut(host, tables);
  if (out === null) return [];
  const last = new Map<VmId, Migration>();
  for (const migration of tables.migrations.values()) last.set(migration.vm, migration);
  return [...last.values()].flatMap(({ vm, from, to, startedAt, phase }) => {
    const isAway = from === host && phase.kind === 'completed' && ownerOf(vm, tables) === to;
    return isAway && startedAt >= out[0] && startedAt <= out[1] ? [vm] : [];
  });
};

type State = Pick<DatacenterState, 'tables' | 'facts'>;

/**
 * The machines that went down on a host, or that the cluster moved because its node left or shut down, and that no
 * administrator has moved since. No record says where a machine was before, so this is read from the events.
 */
const drivenAway = (host: HostId, { tables, facts }: State): VmId[] => {
  const leftAt = new Map<VmId, SimMs>();
  const leaving = new Map<SimEventId, HostId | undefined>();
  let isDrained = false;
  for (const { id, kind, ids, cause, at } of facts) {
    if (kind === 'nodeDrainsFirst' && ids.host === host) isDrained = true;
    if (kind === 'nodeJoined' && ids.node === tables.hosts.get(host)?.node) isDrained = false;
    if (kind === 'liveMigrationStarted' && isDrained && tables.migrations.get(ids.migration!)?.from === host)
      leftAt.set(ids.vm!, at);
    if (kind === 'nodeLeaving') leaving.set(id, ids.host);
    if (kind === 'vmDied' && ids.host === host) leftAt.set(ids.vm!, at);
    if (kind !== 'groupMoving') continue;
    for (const resource of tables.groups.get(ids.group!)?.resources ?? []) {
      const vm = tables.resources.get(resource)?.vm;
      if (vm && leaving.get(cause) === host) leftAt.set(vm, at);
      else if (vm && !leaving.has(cause)) leftAt.delete(vm);
    }
  }
  for (const { vm, startedAt, phase } of tables.migrations.values())
    if (phase.kind !== 'failed' && startedAt > (leftAt.get(vm) ?? Infinity)) leftAt.delete(vm);
  return [...leftAt.keys()].filter(
    (vm) => (ownerOf(vm, tables) ?? host) !== host && isActive(tables.vms.get(vm)!.phase),
  );
};

export const movedAway = (host: HostId, state: State): VmId[] => [
  ...new Set([...migratedAway(host, state.tables), ...drivenAway(host, state)]),
];

/** Returns the hosts that have joined their cluster again, or that a job has returned to service. */
export const hostsBackIn = ({ tables, facts }: State): Host[] => {
  const joined = new Set(facts.flatMap(({ kind, ids }) => (kind === 'nodeJoined' ? ids.node : [])));
  const resumed = new Set(
    [...tables.jobs.values()].flatMap(({ kind, host }) => (BACK.includes(kind) ? host : [])),
  );
  return [...tables.hosts.values()].filter(({ id, node }) => resumed.has(id) || (node && joined.has(node)));
};
