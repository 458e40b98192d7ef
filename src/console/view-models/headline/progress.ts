/** Describes how unblocked virtual machines are recovering. */
import { vmHost, waitsForStorage } from '../../../simulation/domain/machines/vm-status.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { blockedIn } from '../../store/selectors/blocked.ts';
import type { CurrentOutage } from '../outages/outage.ts';
import type { Forms } from './forms.ts';

export const keepsMemory = ({ phase }: Vm): boolean => ['saving', 'saved', 'restoring'].includes(phase.kind);

export const lacksCapacity = ({ diagnosis }: DatacenterState): boolean =>
  diagnosis.machines.some(({ blocker, isCrowded }) => isCrowded && blocker.kind === 'underWay');

/** The ways to recover other than a plain restart. A way is reported only if all of the machines take it. */
const WAYS: readonly [doing: string, of: (vm: Vm, state: DatacenterState) => boolean][] = [
  ['being restored from backup', ({ backupWork }) => backupWork?.stage === 'writing'],
  [
    'starting from Hyper-V Replica',
    ({ replica, outage }) => outage !== null && (replica?.lastFailover?.at ?? -1) >= outage.from,
  ],
  ['waiting for a restart', ({ id }, state) => blockedIn(state, id) !== undefined && !lacksCapacity(state)],
  ['being saved', ({ phase }) => phase.kind === 'saving'],
  ['being moved or restored', (vm) => (vm.migration !== null && !vm.outage?.memory) || keepsMemory(vm)],
  ['waiting for storage to come online', ({ phase }) => waitsForStorage(phase)],
  ['still shutting down', ({ phase }) => phase.kind === 'running' && phase.guest.kind === 'shuttingDown'],
  ['restarting, with too little free memory for all', (_, state) => lacksCapacity(state)],
  // The guest has kept its memory.
  ['unavailable', ({ outage, phase }) => phase.kind === 'paused' || !outage?.memory],
];

/** Returns the host on which a machine restarts, if known. */
const targetOf = ({ group, phase, esx, lastHost }: Vm, { tables }: DatacenterState) => {
  if (esx) return lastHost;
  const { work, owner } = (group && tables.groups.get(group)) ?? {};
  const node = work?.kind === 'changingOwner' ? work.to : owner;
  return node && (vmHost(phase) ?? tables.nodes.get(node)?.host);
};

/** Returns where machines restart, as words that follow the verb, if all have left the site or host that failed. */
export const placeOf = (vms: readonly Vm[], state: DatacenterState, outage: CurrentOutage): Forms => {
  const { causes, wasStopped, host } = outage;
  const nameOf = nameOfIn(state.tables);
  const targets = [...new Set(vms.map((vm) => targetOf(vm, state) ?? vm.lastHost))];
  const [site, ...others] = new Set(targets.map((it) => state.tables.hosts.get(it)?.site));
  if (site && others.length === 0 && causes.some(({ ids }) => ids.site && ids.site !== site))
    return [` in ${nameOf(site)}`, ''];
  if (host === null || wasStopped || causes.some(({ ids }) => ids.vm || targets.includes(ids.host!)))
    return [''];
  return [targets.length === 1 ? ` on ${nameOf(targets[0])}` : ' on other hosts', ''];
};

/** Returns what the machines are doing, as words that follow "is" or "are". */
export const machineProgressOf = (
  vms: readonly Vm[],
  state: DatacenterState,
  outage: CurrentOutage,
): Forms => {
  const way = WAYS.find(([, of]) => vms.every((vm) => of(vm, state)));
  if (way) return [way[0]];
  return outage.back > 0
    ? ['still restarting']
    : placeOf(vms, state, outage).map((place) => `restarting${place}`);
};
