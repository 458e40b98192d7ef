/** Convert to Hyper-V: moves a virtual machine that is off, copying its files over the network. */
import type { HostId } from '../../../domain/ids.ts';
import type { MoveChoice } from '../../../domain/machines/vm-move.ts';
import type { Args } from '../../../protocol/commands.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { beginVmMove } from '../moving/action.ts';
import { checkMove, checkNames, planMove } from '../moving/plan.ts';
import { accept, refuse, type CommandRule } from '../../checks/command-rule.ts';
import { ratings } from '../placement/ratings.ts';
import { checkOfEsx } from './vmotion-checks.ts';
import { CONVERSION_LEAVES_OUT } from '../../../domain/vmware/conversion.ts';

type Conversion = Omit<Args<'convertVm'>, 'start'>;

const choiceOn = ({ vm, lun }: Conversion, to: HostId | null): MoveChoice => ({
  vm,
  to,
  lun,
  transfer: 'network',
  newLunMB: null,
});

/** Limits the hosts tried: searching thousands of LUNs is slow, and hosts without space have the worst ratings anyway. */
const MAX_TRIED = 16;

/**
 * Returns the best-rated Hyper-V host that can take the virtual machine. If none can, returns the best-rated one, whose
 * refusal says why.
 */
const bestTarget = (world: ReadWorld, conversion: Conversion): HostId | null => {
  const { ramMB, vcpus, diskMB } = world.vms[conversion.vm];
  const hosts = ratings(world, { planned: { ramMB, vcpus, diskMB, highlyAvailable: true } })
    .items.flatMap(({ host }) => (world.hosts[host].esx === null ? [host] : []))
    .slice(0, MAX_TRIED);
  const fits = (to: HostId) =>
    checkMove(world, choiceOn(conversion, to), planMove(world, choiceOn(conversion, to))) === null;
  return hosts.find(fits) ?? hosts.at(0) ?? null;
};

export const convertVm: CommandRule<'convertVm'> = (ctx, { start, forecast = null, ...conversion }) => {
  const { world } = ctx;
  const unusable =
    checkNames(world, choiceOn(conversion, conversion.to)) ?? checkOfEsx(world.vms[conversion.vm], 'vm');
  if (unusable) return unusable;
  const { id, name } = world.vms[conversion.vm];
  const to = conversion.to ?? bestTarget(world, conversion);
  if (to === null) return refuse('no-hyper-v-target', 'to', { vm: name, why: 'all hosts run VMware ESX' });
  const plan = planMove(world, choiceOn(conversion, to));
  const refusal = checkMove(world, choiceOn(conversion, to), plan);
  if (refusal) return refusal;
  const steps = ['Copy its disks, and convert them to VHD', ...(start ? ['Start the virtual machine'] : [])];
  const { cause, job } = accept(ctx, 'convertVm', { vm: id, target: to, steps });
  ctx.edit('jobs', job).forecast = forecast;
  const vm = ctx.edit('vms', id);
  vm.esx = { ...vm.esx!, restart: null };
  beginVmMove(ctx, id, plan, { job, resumes: start, cause });
  return { ok: true, value: { job, warnings: [CONVERSION_LEAVES_OUT] } };
};
