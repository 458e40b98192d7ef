/** Scripts for VirtualCenter servers, ESX hosts and their virtual machines. Credentials are always asked for, never written. */
import type { CommandName } from '../../console/api-hooks/run-action.tsx';
import {
  DEFAULT_VIRTUAL_CENTER as USUAL,
  type NewVirtualCenter,
} from '../../simulation/domain/vmware/inventory.ts';
import { hostLines, inVmm, vmLines } from './machines.ts';
import { inPowerShell as quoted } from './quoting.ts';
import { nameOrId, type ScriptWriter } from './script.ts';
import { inLab, parameters, pathOn, switches } from './vmm-parameters.ts';

const convertVm: ScriptWriter<'convertVm'> = (context, { vm, to, lun, start }) => {
  const where = parameters({ VMHost: to && '$VMHost', Path: pathOn(context, to, lun) });
  const line = `New-V2V -VM $VM${where} -Name ${quoted(nameOrId(context.tables.vms, vm))}${switches({ StartVM: start })} -RunAsynchronously`;
  return inVmm(
    context,
    vmLines(context, vm),
    to ? hostLines(context, to) : [],
    to && lun ? line : inLab(line, 'For a real server, choose a host and a volume.'),
  );
};

/** Returns the parameters for the server's version, hosts and machines, where they differ from the defaults. */
const inventory = ({ version, hosts, vms }: NewVirtualCenter): string =>
  parameters({
    LabVersion: version === USUAL.version ? null : quoted(version),
    LabHosts: hosts === USUAL.hosts ? null : hosts,
    LabVMs: vms === USUAL.vms ? null : vms,
  });

export const VMWARE_SCRIPTS = {
  addVirtualCenter: (context, server) =>
    inVmm(
      context,
      '$Credential = Get-Credential',
      `$Certificate = Get-Certificate -ComputerName ${quoted(server.name)}`,
      `Add-VirtualizationManager -VMMServer $VMMServer -ComputerName ${quoted(server.name)} -Credential $Credential -Certificate $Certificate${inventory(server)} -RunAsynchronously`,
    ),
  enterCredentials: (context, { host }) =>
    inVmm(
      context,
      hostLines(context, host),
      '$Credential = Get-Credential',
      `$Certificate = Get-Certificate -ComputerName ${quoted(nameOrId(context.tables.hosts, host))}`,
      'Associate-VMHost -VMHost $VMHost -Credential $Credential -Certificate $Certificate -RunAsynchronously',
    ),
  vmotion: (context, { vm, to }) =>
    inVmm(
      context,
      vmLines(context, vm),
      hostLines(context, to),
      'Move-VM -VM $VM -VMHost $VMHost -RunAsynchronously',
    ),
  convertVm,
} satisfies { [N in CommandName]?: ScriptWriter<N> };
