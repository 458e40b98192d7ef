/** The headline while every virtual machine that is down comes back by itself. */
import { leftText, sentences, verbsFor } from '../../domain/diagnosis/wording.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import { vmHost, waitsForStorage } from '../../domain/machines/vm-status.ts';
import { formatCount } from '../../format/format.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { stopWarning } from '../outages/down.ts';
import { alsoAbsent, frozenText, plannedText } from './headline-parts.ts';
import type { Outage } from '../outages/outage.ts';
import { recoveryOf } from '../outages/recovery.ts';

/** The host on which it restarts, if that is known. */
const targetOf = ({ group, phase, esx, lastHost }: Vm, { tables }: DatacenterState) => {
  if (esx) return lastHost;
  const { work, owner } = (group && tables.groups.get(group)) ?? {};
  const node = work?.kind === 'changingOwner' ? work.to : owner;
  return node && (vmHost(phase) ?? tables.nodes.get(node)?.host);
};

export const keepsMemory = ({ phase }: Vm): boolean => ['saving', 'saved', 'restoring'].includes(phase.kind);

/** Whether all of them are being moved, which is no recovery from what took them down. */
const areMoving = (down: readonly Vm[], { diagnosis }: DatacenterState): boolean => {
  const moving = new Set(
    diagnosis.machines.flatMap(({ vms, blocker }) =>
      blocker.kind === 'underWay' && blocker.doing === 'moving' ? vms : [],
    ),
  );
  return down.every(
    (vm) => moving.has(vm.id) || (vm.migration !== null && !vm.outage?.memory) || keepsMemory(vm),
  );
};

export const lacksRoom = ({ diagnosis }: DatacenterState): boolean =>
  diagnosis.machines.some(({ blocker, isCrowded }) => isCrowded && blocker.kind === 'underWay');

const outlookOf = (
  down: readonly Vm[],
  { causes }: Outage,
  state: DatacenterState,
  isApart: boolean,
): string => {
  const { is } = verbsFor(down.length, {});
  const [pronoun, noun] =
    down.length === 1 ? ['It', 'The virtual machine'] : ['They', 'The virtual machines'];
  const all = isApart ? noun : pronoun;
  if (areMoving(down, state)) {
    const isKept = causes.some(({ fault }) => fault === 'guestHang' || fault === 'appCrash');
    const doing = down.some(({ phase }) => phase.kind === 'saving')
      ? 'being saved'
      : 'moving to another node';
    return `${all} ${is} ${doing}${isKept && down.every(keepsMemory) ? ', which does not cure a fault inside a guest' : ''}.`;
  }
  const leftMs = Math.max(...down.map((vm) => recoveryOf(vm, state, state.at)?.leftMs ?? Infinity));
  if (leftMs < Infinity)
    return `${all} will be available again ${down.length === 1 ? 'in' : 'within'} about ${leftText(leftMs)}.`;
  if (down.every(({ phase }) => waitsForStorage(phase)))
    return `${all} ${is} paused while storage is coming back online.`;
  if (lacksRoom(state)) return 'The cluster is restarting them, but has too little free memory for all.';
  return areShuttingDown(down) ? 'The shutdown has not finished yet.' : '';
};

const areShuttingDown = (down: readonly Vm[]): boolean =>
  down.every(({ phase }) => phase.kind === 'running' && phase.guest.kind === 'shuttingDown');

const SHARED_PROCESS =
  'To end the hang, the cluster terminated a resource monitor that several virtual machines share.';

/** `isApart`: the causes stand between the effect and the outlook, so a pronoun would refer to them. */
export const restartLines = (
  down: readonly Vm[],
  outage: Outage,
  state: DatacenterState,
  isApart: boolean,
) => {
  const { causes, back, wasStopped, hit, host } = outage;
  const targets = down.map((vm) => targetOf(vm, state));
  const isFailover =
    back === 0 &&
    !wasStopped &&
    causes.every(({ ids }) => ids.vm === undefined) &&
    host !== null &&
    targets.every((it) => it && it !== host);
  const isAlone = new Set(targets).size === 1;
  const node = down.some(({ esx }) => esx) ? 'host' : 'node';
  const where = !isFailover ? '' : isAlone ? ` on another ${node}` : ` on other ${node}s`;
  // The guest kept running.
  const isApplication = causes.length > 0 && causes.every(({ fault }) => fault === 'appCrash');
  const of = back > 0 && down.length > 1 ? ` of ${formatCount(hit.length)} affected` : '';
  const arePaused = down.every(({ phase }) => phase.kind === 'paused');
  const isRestart = !(
    isApplication ||
    lacksRoom(state) ||
    arePaused ||
    areShuttingDown(down) ||
    areMoving(down, state)
  );
  const planned = plannedText(down, false, state);
  // A bare count of unavailable virtual machines would differ from the figure, which includes planned downtime.
  const which = of || (!isRestart && planned !== '' ? ' affected' : '');
  const who = down.length === 1 ? down[0].name : `${formatCount(down.length)}${which} virtual machines`;
  const { is } = verbsFor(down.length, {});
  return {
    effect: {
      who,
      what: isRestart ? `${is}${back > 0 ? ' still' : ''} restarting${where}` : `${is} unavailable`,
    },
    isOfAll: down.length > 1 && which === '',
    outlook: sentences(
      stopWarning(state) ||
        sentences(
          outlookOf(down, outage, state, isApart),
          (wasStopped || causes.some(({ ids }) => ids.vm === undefined)) && outage.quorum,
          alsoAbsent(wasStopped ? [] : causes, state),
        ),
      hit.length > 1 && causes.some(({ fault }) => fault === 'resourceHang') && SHARED_PROCESS,
      frozenText(state),
      planned,
    ),
  };
};
