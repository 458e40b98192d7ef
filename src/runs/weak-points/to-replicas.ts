/** After the loss of a site or an array, an administrator fails over to the replicas. Hyper-V Replica never does so itself. */
import type { VmId } from '../../domain/ids.ts';
import { isServing } from '../../domain/machines/vm-status.ts';
import { MINUTE, SECOND, type SimMs } from '../../domain/units.ts';
import type { Case, Failover } from '../../domain/weak-points/analysis.ts';
import { figuresIn } from '../../engine/business/money/figures.ts';
import type { World } from '../../engine/kernel/world.ts';
import { clockIn } from '../../engine/manage/replica/record.ts';
import { hasCopy, stepToReplica } from '../years/replicas.ts';
import type { Branch } from './branch.ts';

const LOOK_MS = 30 * SECOND;
/** So long after the decision, whatever has lost its storage has noticed it. */
const TRYING_MS = 10 * MINUTE;

/** The virtual machines that could be failed over in a case. */
export const replicatedFor = (world: World, { kind }: Case): VmId[] =>
  kind === 'site' || kind === 'array'
    ? Object.values(world.vms).flatMap((vm) => (isServing(vm) && hasCopy(world, vm.id) ? vm.id : []))
    : [];

/** The next instant at which a log of each has closed and not yet arrived. A failure then loses a whole cycle. */
export const cyclesEndAt = (world: World, vms: readonly VmId[]): SimMs => {
  const seconds = vms.reduce((most, vm) => Math.max(most, world.vms[vm].replica!.frequencySeconds), 0);
  return clockIn(world).next(world.now, seconds * SECOND);
};

/** The failure has just happened. Returns nothing if no virtual machine was failed over. */
export const failOverIn = (branch: Branch, vms: readonly VmId[]): Failover | undefined => {
  const { world } = branch;
  const afterMs = Math.round(figuresIn(world).siteDecisionMinutes * MINUTE);
  const [from, lost] = [world.now + afterMs, [] as SimMs[]];
  for (let at = from; at <= from + TRYING_MS && lost.length < vms.length; at += LOOK_MS) {
    branch.runUntil(at);
    for (const id of vms) {
      const step = isServing(world.vms[id]) ? null : stepToReplica(world, id);
      const vm = world.vms[id].name;
      if (step === 'turnOffVm') branch.take({ at, do: step, vm });
      if (step !== 'failOverVm') continue;
      branch.take({ at, do: step, vm, point: 0, start: true });
      lost.push(world.vms[id].replica!.lastFailover!.workLostMs);
    }
  }
  const workLostMs = lost.reduce((a, b) => Math.max(a, b), 0);
  return lost.length === 0 ? undefined : { machines: lost.length, afterMs, workLostMs };
};
