/** Preconditions for a move with files that has ESX at either end. Only a conversion to Hyper-V is possible. */
import type { HostId } from '../../../domain/ids.ts';
import { vmStatus } from '../../../domain/machines/vm-status.ts';
import { checkEsxLimits } from '../../../domain/vmware/limits.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { refuse, type CheckResult } from '../../checks/command-rule.ts';
import type { Machine } from './hosts.ts';
import { checkSameHypervisor } from './vmotion-checks.ts';

export const checkEsxMove = (world: ReadWorld, machine: Machine, to: HostId): CheckResult => {
  const { name: vm, esx, phase, checkpoints, lastHost } = machine;
  const target = world.hosts[to];
  if (esx === null) return checkSameHypervisor(machine, target);
  if (target.esx !== null)
    return refuse('no-hyper-v-target', 'to', { vm, why: `${target.name} runs VMware ESX` });
  const limited = checkEsxLimits('convertVm', 'vm', { kind: 'vm', name: vm, host: world.hosts[lastHost] });
  if (limited) return limited;
  if (phase.kind !== 'off') return refuse('convert-needs-off', 'vm', { vm, state: vmStatus(phase) });
  return checkpoints.length === 0
    ? null
    : refuse('convert-has-checkpoints', 'vm', { vm, count: checkpoints.length });
};
