/**
 * The notes on a host about the Hyper-V Replica copies that it holds. Critical is the health of the replication: the
 * copy itself is only outdated.
 */
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { Tables } from '../../store/datacenter-store.ts';

export type ReplicaNote = { tone: 'ok' | 'warning'; text: string; short: string };

/** Singular and plural labels. The worst come first, because a small host has room for only one note. */
const KINDS = {
  runs: ['Former primary running', 'Former primaries running'],
  Critical: ['Replica not being updated', 'Replicas not being updated'],
  Warning: ['Replica with a warning', 'Replicas with a warning'],
  former: ['Former primary', 'Former primaries'],
  Normal: ['Replica', 'Replicas'],
} as const;

const kindOf = ({ replica }: Vm): string =>
  replica!.mode === 'Primary' ? replica!.health : replica!.trouble === 'twoCopies' ? 'runs' : 'former';

const MAX_NAMED = 2;

/** Whether a disaster has left nothing of a machine's replica. */
export const isReplicaLost = ({ replica, loss }: Vm, { luns, arrays }: Tables): boolean =>
  replica!.machine.luns.some((lun) => arrays.get(luns.get(lun)!.array)?.damage) ||
  (loss !== undefined && replica!.log.lastCopyAt === null && !replica!.former);

export const copiesByHost = ({ vms }: Tables): Map<HostId, Vm[]> => {
  const all = new Map<HostId, Vm[]>();
  for (const vm of vms.values())
    if (vm.replica) (all.get(vm.replica.host) ?? all.set(vm.replica.host, []).get(vm.replica.host)!).push(vm);
  return all;
};

export const replicaNotes = (vms: readonly Vm[] = []): ReplicaNote[] =>
  Object.entries(KINDS).flatMap(([kind, [one, several]]) => {
    const names = vms.filter((vm) => kindOf(vm) === kind).map(({ name }) => name);
    if (names.length === 0) return [];
    const text = `${names.length === 1 ? one : several}: ${names.length > MAX_NAMED ? names.length : listed(names)}`;
    return {
      tone: kind === 'Normal' || kind === 'former' ? 'ok' : 'warning',
      text,
      short: `${names.length === 1 ? one : several}: ${names.length}`,
    };
  });
