/** The actions that only ESX has, and those that it performs differently. */
import type { VmwareJob } from '../../../domain/actions/vmware.ts';
import { accept, checkKnownHost, refuse, type CommandRule } from '../../checks/command-rule.ts';
import { completeStep } from '../../vmm/job.ts';
import { convertVm } from './conversion.ts';
import { addVirtualCenter } from './virtual-center.ts';
import { checkOfEsx } from './vmotion-checks.ts';
import { vmotion } from './vmotion.ts';

/** VMM logs on to the host to check the credentials, so the host must be running. */
const enterCredentials: CommandRule<'enterCredentials'> = (ctx, { host: id }) => {
  const unusable = checkKnownHost(ctx.world, id, 'host') ?? checkOfEsx(ctx.world.hosts[id], 'host');
  if (unusable) return unusable;
  const { name: host, esx, power } = ctx.world.hosts[id];
  if (esx!.credentials) return refuse('has-credentials', 'host', { host });
  if (power.kind !== 'on') return refuse('host-not-on', 'host', { host, state: power.kind });
  const { cause, job } = accept(ctx, 'enterCredentials', { host: id });
  ctx.edit('hosts', id).esx = { ...esx!, credentials: true };
  completeStep(ctx, job, ctx.emit('credentialsEntered', { host: id }, { cause }));
  return { ok: true, value: { job } };
};

export const vmwareActions: { [N in VmwareJob]: CommandRule<N> } = {
  addVirtualCenter,
  enterCredentials,
  vmotion,
  convertVm,
};

/** Wraps `liveMigrate` to use VMotion on ESX. As with Move-VM, a caller need not know the hypervisor. */
export const orVmotion =
  (liveMigrate: CommandRule<'liveMigrate'>): CommandRule<'liveMigrate'> =>
  (ctx, args) =>
    ctx.world.vms[args.vm]?.esx ? vmotion(ctx, args) : liveMigrate(ctx, args);
