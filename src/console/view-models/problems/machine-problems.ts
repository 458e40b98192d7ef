/** Virtual machines that users cannot reach, and those that an administrator has stopped: a row for each reason. */
import { isStopped, type BlockedVms } from '../../../simulation/domain/diagnosis.ts';
import {
  explainMachines,
  explainStall,
  type BlockedClaim,
} from '../../../simulation/domain/diagnosis/machine-text.ts';
import { promiseText } from '../../../simulation/domain/diagnosis/promises.ts';
import { machinesText, sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import type { AnyId, VmId } from '../../../simulation/domain/ids.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { blockedIn } from '../../store/selectors/blocked.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { isNeverStarted } from '../../../simulation/domain/machines/vm-status.ts';
import { recordsWhere } from '../../store/memo/records-where.ts';
import { restoreLossText } from '../headline/lost-work.ts';
import { claimsOf, downIn, firstStallIn, isLasting } from '../outages/down.ts';
import type { ProblemRemedy, DatacenterProblem } from './problem.ts';
import { textContextOf } from '../text-context.ts';
import { missingCountIn } from '../../store/selectors/vms/never-started.ts';

/** More recovering machines than this share one row, or they would push everything else out of view. */
const MAX_ROWS = 4;

const earliest = (times: readonly number[]): number => times.reduce((a, b) => Math.min(a, b));

const sinceOf = (vms: readonly Vm[]): number =>
  earliest(vms.map(({ outage, phase }) => outage?.from ?? phase.since));

const remedyOf = ({ remedy }: BlockedVms, vms: VmId[]): ProblemRemedy | null =>
  remedy && { name: remedy, vms };

/** Whether the blocker is a fault of the virtual machine itself, whose own row says the same. */
const isOwnFault = ({ blocker }: BlockedVms): boolean =>
  blocker.kind === 'obstacle'
    ? blocker.obstacle.kind === 'configuration' ||
      (blocker.obstacle.kind === 'savedState' && blocker.obstacle.why === 'corrupt')
    : blocker.kind === 'guestHung' || blocker.kind === 'applicationStopped';

const partText = (vms: readonly Vm[], state: DatacenterState): string => {
  const { hosts, clusters } = state.tables;
  const clustersOf = (some: readonly Vm[]) => [
    ...new Set(
      some
        .map(({ lastHost }) => hosts.get(lastHost))
        .map((it) => (it?.cluster ? clusters.get(it.cluster)?.name : it?.esx?.cluster)),
    ),
  ];
  const [name, ...others] = clustersOf(vms);
  return name && others.length === 0 && clustersOf(downIn(state)).length > 1
    ? ` in ${name}`
    : ` (of ${missingCountIn(state)} in all)`;
};

const ofLasting = (claim: BlockedClaim, state: DatacenterState): DatacenterProblem => {
  const ids = claim.vms;
  const vms = ids.map((id) => state.tables.vms.get(id)!);
  const isRunning = vms.every(
    ({ phase, connected }) => phase.kind === 'running' && phase.guest.kind !== 'hung' && !connected,
  );
  const [is, it] = ids.length === 1 ? ['is', 'it'] : ['are', 'them'];
  const textContext = textContextOf(state);
  const name = machinesText(ids, textContext);
  const { blocker } = claim;
  const hasSeveral = state.diagnosis.clusters.filter(isStopped).length > 1;
  const where =
    blocker.kind === 'clusterStopped' && hasSeveral ? ` in ${textContext.nameOf(blocker.cluster)}` : '';
  // Qualify a partial count, which would otherwise read as a second total beside the headline's.
  const part = ids.length > 2 && ids.length < missingCountIn(state) && !where ? partText(vms, state) : '';
  const { reason, next, cause, promise } = explainMachines(claim, state.diagnosis, {
    ...textContext,
    named: name,
  });
  const why = (isRunning && cause) || reason;
  // What will happen without intervention, and when. Manual steps are left to the recovery plan.
  const forecast = promise
    ? promiseText(promise, textContext)
    : blocker.kind === 'noEsxHost' && blocker.isAwaited && next;
  return {
    id: `blocked ${ids[0]}`,
    on: ids[0],
    name,
    severity: 'serious',
    since: sinceOf(vms),
    text: isRunning ? `${is} running, but users cannot reach ${it}` : `${is} unavailable${where}${part}`,
    // A stopped cluster's own row gives its reason.
    ...(blocker.kind !== 'clusterStopped' && {
      reason: sentences(why, forecast),
    }),
    claim,
    remedy: remedyOf(claim.ready ?? claim, claim.ready?.vms ?? ids),
  };
};

/** Whether a blocker gets its own row. The wait for an isolated node does: it ends automatically, but takes minutes. */
const hasRow = (blocked: BlockedVms): boolean => isLasting(blocked) || blocked.blocker.kind === 'unmonitored';

const ofFrozen = (state: DatacenterState): DatacenterProblem[] => {
  const [stall, vms] = [firstStallIn(state.diagnosis), state.diagnosis.stalled.flatMap((it) => it.vms)];
  if (!stall) return [];
  return [
    {
      id: 'frozen',
      on: vms[0],
      name: machinesText(vms, textContextOf(state)),
      text: `${vms.length === 1 ? 'is' : 'are'} frozen`,
      reason: explainStall(stall, textContextOf(state), stall.vms.length < vms.length).next,
      severity: 'serious',
      since: sinceOf(vms.flatMap((id) => state.tables.vms.get(id) ?? [])),
      remedy: null,
    },
  ];
};

const isRestored = ({ backupWork }: Vm): boolean => backupWork?.stage === 'writing';
const restoredIn = recordsWhere('vms', isRestored);

const ofRestored = (state: DatacenterState): DatacenterProblem[] => {
  const vms = restoredIn(state);
  if (vms.length === 0) return [];
  const ids = vms.map(({ id }) => id);
  return [
    {
      id: 'restored',
      on: ids[0],
      name: machinesText(ids, textContextOf(state)),
      text: `${ids.length === 1 ? 'is' : 'are'} being restored from backup`,
      reason: restoreLossText(vms),
      severity: 'serious',
      since: sinceOf(vms),
      remedy: null,
    },
  ];
};

/** The virtual machines that are failing over or restarting. */
const recoveringIn = (state: DatacenterState): Vm[] =>
  downIn(state).filter((vm) => {
    const blocked = blockedIn(state, vm.id);
    return !isRestored(vm) && (blocked === undefined || !hasRow(blocked));
  });

const ofRecovering = (state: DatacenterState, explained: ReadonlySet<AnyId>): DatacenterProblem[] => {
  const down = recoveringIn(state).filter(({ id }) => !explained.has(id));
  const row = { severity: 'serious', isRecovering: true, remedy: null } as const;
  if (down.length <= MAX_ROWS)
    return down.map((vm) => ({
      ...row,
      id: vm.id,
      on: vm.id,
      name: vm.name,
      since: sinceOf([vm]),
      text: 'is unavailable',
    }));
  const name = formatQuantity(down.length, 'virtual machine');
  return [{ ...row, id: 'unavailable', on: down[0].id, name, since: sinceOf(down), text: 'are unavailable' }];
};

/**
 * Returns the rows for machines that an administrator has stopped, which stay so until started again. All machines in
 * one state share a row, whose remedy covers those that would accept it.
 */
const ofStopped = (state: DatacenterState): DatacenterProblem[] => {
  const { vms: all, hosts } = state.tables;
  const each = state.diagnosis.machines.flatMap((blocked) => {
    const { blocker } = blocked;
    if (blocker.kind !== 'stopped') return [];
    return blocked.vms.map((id) => ({ vm: all.get(id)!, blocked, is: blocker.state }));
  });
  const started = each.filter(({ vm }) => !isNeverStarted(vm));
  return [...Map.groupBy(started, ({ is }) => is)].map(([is, alike]): DatacenterProblem => {
    const ids = alike.map(({ vm }) => vm.id);
    // Starting one on a host in maintenance mode would undo the maintenance.
    const ready = alike.filter(({ vm, blocked }) => blocked.remedy && !hosts.get(vm.lastHost)?.maintenance);
    return {
      id: `stopped ${ids[0]}`,
      on: ids[0],
      name: machinesText(ids, textContextOf(state)),
      severity: 'note',
      since: earliest(alike.map(({ vm }) => vm.phase.since)),
      text: `${ids.length === 1 ? 'is' : 'are'} ${is}`,
      ...(ids.length === 1 && is === 'off' && { ofSeveral: 'are off' }),
      remedy:
        ready.length === 0
          ? null
          : remedyOf(
              ready[0].blocked,
              ready.map(({ vm }) => vm.id),
            ),
      claim: { ...alike[0].blocked, vms: ids },
    };
  });
};

export const machineProblems = (
  state: DatacenterState,
  explained: ReadonlySet<AnyId>,
): DatacenterProblem[] => {
  const { machines } = state.diagnosis;
  const lasting = machines.filter(hasRow).flatMap((blocked) => {
    const vms = blocked.vms.filter((id) => !(isOwnFault(blocked) && explained.has(id)));
    return vms.length > 0 ? { ...blocked, vms } : [];
  });
  return [
    ...claimsOf(lasting, state).map((claim) => ofLasting(claim, state)),
    ...ofFrozen(state),
    ...ofRestored(state),
    ...ofRecovering(state, explained),
    ...ofStopped(state),
  ];
};
