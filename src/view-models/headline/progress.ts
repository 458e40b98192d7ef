/** Describes how unblocked virtual machines are recovering, and how long that takes. */
import { timeLeftText, verbsFor } from '../../domain/diagnosis/wording.ts';
import { timeLeftMs } from '../../domain/machines/countdown.ts';
import { vmHost, waitsForStorage } from '../../domain/machines/vm-status.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import { formatCount } from '../../lib/format/format.ts';
import { blockedIn } from '../../store/selectors/blocked.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { missingIn } from '../../store/selectors/vms/never-started.ts';
import type { CurrentOutage } from '../outages/outage.ts';
import { recoveryOf } from '../outages/recovery.ts';
import { restoreLossText, lostText } from './restoring.ts';
import type { Statement } from './statement.ts';

export const keepsMemory = ({ phase }: Vm): boolean => ['saving', 'saved', 'restoring'].includes(phase.kind);

export const lacksCapacity = ({ diagnosis }: DatacenterState): boolean =>
  diagnosis.machines.some(({ blocker, isCrowded }) => isCrowded && blocker.kind === 'underWay');

/** `they` is the subject with which a sentence about them begins. */
type Subject = { vms: readonly Vm[]; state: DatacenterState; they: string; is: string };

type Way = {
  /** Whether a machine recovers this way. The way is reported only if all of the machines do. */
  of: (vm: Vm, state: DatacenterState) => boolean;
  doing: string;
  outlook?: (subject: Subject) => string;
};

const forecast = ({ vms, state, they }: Subject): string => {
  const leftMs = Math.max(...vms.map((vm) => recoveryOf(vm, state, state.at)?.leftMs ?? Infinity));
  if (leftMs === Infinity) return '';
  return `${they} will be available again ${vms.length === 1 ? 'in' : 'within'} about ${timeLeftText(leftMs)}.`;
};

const copying = ({ vms, state }: Subject): string => {
  const leftMs = Math.max(
    ...vms.map(({ id, backupWork }) =>
      backupWork?.flow ? (timeLeftMs(state.countdowns.backup[id], state.at) ?? Infinity) : 0,
    ),
  );
  const time = Number.isFinite(leftMs)
    ? `Copying takes about ${timeLeftText(leftMs)} more; then ${vms.length === 1 ? 'the guest boots' : 'the guests boot'}.`
    : 'The copy is waiting for storage.';
  return `${time} ${restoreLossText(vms)}`;
};

const WAYS: readonly Way[] = [
  {
    of: ({ backupWork }) => backupWork?.stage === 'writing',
    doing: 'being restored from backup',
    outlook: copying,
  },
  {
    of: ({ replica, outage }) => outage !== null && (replica?.lastFailover?.at ?? -1) >= outage.from,
    doing: 'starting after a failover to Hyper-V Replica',
    outlook: ({ vms }) =>
      lostText(
        'failover',
        vms.map(({ replica }) => replica!.lastFailover!),
      ),
  },
  {
    of: ({ id }, state) => blockedIn(state, id) !== undefined && !lacksCapacity(state),
    doing: 'waiting for a restart',
  },
  {
    // A move is not a recovery from whatever took the machines down.
    of: (vm) => (vm.migration !== null && !vm.outage?.memory) || keepsMemory(vm),
    doing: 'unavailable',
    outlook: ({ vms, they, is }) =>
      `${they} ${is} ${vms.some(({ phase }) => phase.kind === 'saving') ? 'being saved' : 'moving to another node'}.`,
  },
  {
    of: ({ phase }) => waitsForStorage(phase),
    doing: 'unavailable',
    outlook: ({ they, is }) => `${they} ${is} paused while storage is coming back online.`,
  },
  {
    of: ({ phase }) => phase.kind === 'running' && phase.guest.kind === 'shuttingDown',
    doing: 'unavailable',
    outlook: () => 'The shutdown has not finished yet.',
  },
  {
    of: (_, state) => lacksCapacity(state),
    doing: 'unavailable',
    outlook: () => 'The cluster is restarting them, but has too little free memory for all.',
  },
  // The guest has kept its memory.
  {
    of: ({ outage, phase }) => phase.kind === 'paused' || !outage?.memory,
    doing: 'unavailable',
    outlook: forecast,
  },
];

/** Returns the host on which a machine restarts, if known. */
const targetOf = ({ group, phase, esx, lastHost }: Vm, { tables }: DatacenterState) => {
  if (esx) return lastHost;
  const { work, owner } = (group && tables.groups.get(group)) ?? {};
  const node = work?.kind === 'changingOwner' ? work.to : owner;
  return node && (vmHost(phase) ?? tables.nodes.get(node)?.host);
};

const restarting = (
  vms: readonly Vm[],
  state: DatacenterState,
  outage: CurrentOutage | undefined,
): string => {
  if (!outage) return 'restarting';
  const { causes, back, wasStopped, host } = outage;
  if (back > 0) return 'still restarting';
  const targets = vms.map((vm) => targetOf(vm, state));
  const isOfHost = host !== null && !wasStopped && causes.every(({ ids }) => ids.vm === undefined);
  if (!isOfHost || targets.some((it) => !it || it === host)) return 'restarting';
  const node = vms.some(({ esx }) => esx) ? 'host' : 'node';
  return new Set(targets).size === 1 ? `restarting on another ${node}` : `restarting on other ${node}s`;
};

/**
 * Returns the subject of the sentence. The count is qualified where a bare count would differ from the displayed
 * figure, which includes planned downtime.
 */
const subjectOf = (
  vms: readonly Vm[],
  doing: string,
  state: DatacenterState,
  outage?: CurrentOutage,
): string => {
  if (vms.length === 1) return vms[0].name;
  const count = formatCount(vms.length);
  if (!outage) return `${count} of the unavailable machines`;
  if (outage.back > 0) return `${count} of ${formatCount(outage.hit.length)} affected virtual machines`;
  return `${count}${doing === 'unavailable' && missingIn(state) > vms.length ? ' affected' : ''} virtual machines`;
};

/**
 * Describes the recovery of `vms`. Without `outage`, they are only some of the machines that are down. `outlook`
 * returns the forecast, which begins with a pronoun if it directly `follows` the statement. With
 * `isForecast`, it says nothing but when the machines will be back.
 */
export const progressOf = (
  vms: readonly Vm[],
  state: DatacenterState,
  outage?: CurrentOutage,
): Statement & { outlook: (follows: boolean) => string; isForecast: boolean } => {
  const { doing, outlook } = WAYS.find(({ of }) => vms.every((vm) => of(vm, state))) ?? {
    doing: restarting(vms, state, outage),
    outlook: forecast,
  };
  const { is } = verbsFor(vms.length, {});
  const [pronoun, noun] = vms.length === 1 ? ['It', 'The virtual machine'] : ['They', 'The virtual machines'];
  return {
    who: subjectOf(vms, doing, state, outage),
    what: `${is} ${doing}`,
    isForecast: outlook === forecast,
    outlook: (follows) => outlook?.({ vms, state, is, they: follows ? pronoun : noun }) ?? '',
  };
};
