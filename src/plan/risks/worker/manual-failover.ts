/** Plays the administrator's failover in a case, by the same rule as Options and Years ahead (`failover-decision.ts`). */
import type { SiteId, VmId } from '../../../simulation/domain/ids.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { joinedLoss, type CopyLoss } from '../../../simulation/domain/array-replication/loss.ts';
import { DAY, MINUTE, SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import type { FailureCase, ManualFailover } from '../model/analysis.ts';
import { blockerOf } from '../../../simulation/engine/answers/diagnosis/machines.ts';
import { actionFor } from '../../../simulation/engine/answers/recovery/moves.ts';
import { replicationOf, sourcesIn } from '../../../simulation/engine/hardware/array-pair.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { arrayFlaws, replicaFlaws } from '../../../simulation/engine/manage/copy-loss.ts';
import { isReplicated } from '../../../simulation/engine/manage/replica/ends.ts';
import { nextMultiple } from '../../../simulation/engine/manage/array-replication/copy.ts';
import {
  copiedIn,
  decisionAfter,
  siteFailoverOf,
  type FailoverDecision,
} from '../../../simulation/engine/answers/recovery/failover-decision.ts';
import { Branch } from './branch.ts';
import { accepts } from '../../../simulation/engine/answers/offers/refusal.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { stepToReplica } from '../../../simulation/engine/answers/recovery/replica-steps.ts';

type Taken = CopyLoss & { machines: number };

const POLL_MS = 30 * SECOND;
/** This long after the decision, every machine has noticed lost storage, and every started machine has booted. */
const TRYING_MS = 20 * MINUTE;

/**
 * Returns the failover decision for a fault. A case refers to objects by name, so a copy of the datacenter resolves the
 * names.
 */
export const decisionFor = (world: World, fault: FailureCase['faults'][number]): FailoverDecision | null => {
  if (world.nextId.replica === undefined && sourcesIn(world).length === 0) return null;
  const scout = new Branch(world);
  scout.take({ at: world.now, do: 'injectFault', ...fault });
  const [step] = scout.steps;
  const decision = step.name === 'injectFault' ? decisionAfter(world, step.args.fault) : null;
  return decision && { ...decision, replicas: decision.replicas.filter((vm) => isServing(world.vms[vm])) };
};

/**
 * Returns the next time at which the slowest copy has been taken but has not arrived. A failure then loses a whole
 * cycle.
 */
export const cyclesEndAt = (world: World, { site, replicas }: FailoverDecision): SimMs => {
  const cycleMs = [
    ...replicas.map((vm) => world.vms[vm].replica!.frequencySeconds * SECOND),
    ...copiedIn(world, site)
      .map((id) => replicationOf(world, id))
      .map(({ kind, intervalMinutes }) => (kind === 'scheduled' ? intervalMinutes * MINUTE : 0)),
  ].reduce((a, b) => Math.max(a, b), 0);
  return cycleMs === 0 ? world.now : nextMultiple(world, world.now, cycleMs);
};

/** Starts the failover of a site. Returns a function that plays it to its end, and gives its loss. */
const toArrayCopies = (branch: Branch, lost: SiteId | null): (() => Taken[]) => {
  const { world } = branch;
  const args = siteFailoverOf(world, lost);
  if (!args || !accepts(world, 'failOverSite', args)) return () => [];
  const { site, forced, updateDns } = args;
  branch.take({ at: world.now, do: 'failOverSite', site: world.sites[site].name, forced, updateDns });
  const record = () => world.sites[site].failover!;
  const missingDisks = record().arrays.flatMap((id) => arrayFlaws(world, id).missingDisks ?? []);
  return () => {
    const until = world.now + DAY;
    while (record().endedAt === null && world.now < until) branch.runUntil(world.now + POLL_MS);
    const { workLostMs, vms } = record();
    return workLostMs === null ? [] : [{ machines: vms.length, workLostMs, missingDisks }];
  };
};

/** A replica may start with its adapters disconnected, or with an address of the other site. */
const connect = (branch: Branch, id: VmId): void => {
  const { world } = branch;
  const [vm, at] = [world.vms[id], world.now];
  const action = actionFor(world, vm, blockerOf(world, vm));
  if (!action || !accepts(world, action.name, action.args)) return;
  if (action.name === 'reconnectVm') branch.take({ at, do: action.name, vm: vm.name });
  if (action.name === 'updateSiteAddresses')
    branch.take({ at, do: action.name, site: world.sites[action.args.site].name });
};

const toReplicas = (branch: Branch, vms: readonly VmId[]): Taken[] => {
  const { world } = branch;
  const [from, taken] = [world.now, new Map<VmId, Taken>()];
  for (let at = from; at <= from + TRYING_MS; at += POLL_MS) {
    branch.runUntil(at);
    for (const id of vms) {
      const vm = world.vms[id];
      if (isServing(vm) || !isReplicated(vm)) continue;
      if (taken.has(id)) connect(branch, id);
      const step = stepToReplica(world, id);
      if (step === 'turnOffVm') branch.take({ at, do: step, vm: vm.name });
      if (step !== 'failOverVm') continue;
      const { missingDisks } = replicaFlaws(world, vm);
      branch.take({ at, do: step, vm: vm.name, point: 0, start: true });
      const { workLostMs } = world.vms[id].replica!.lastFailover!;
      taken.set(id, { machines: 1, workLostMs, missingDisks });
    }
  }
  return [...taken.values()];
};

/** Plays the failover right after the failure. Returns undefined if no virtual machine was failed over. */
export const failOverIn = (
  branch: Branch,
  { afterMs, site, replicas }: FailoverDecision,
): ManualFailover | undefined => {
  branch.runUntil(branch.world.now + afterMs);
  const finishSite = toArrayCopies(branch, site);
  const taken = [...toReplicas(branch, replicas), ...finishSite()];
  return taken.length === 0
    ? undefined
    : { machines: sumOf(taken, (it) => it.machines), afterMs, ...joinedLoss(taken) };
};
