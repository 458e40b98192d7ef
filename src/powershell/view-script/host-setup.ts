/** Scripts that add and remove hosts and arrange them in host groups. Source: cmdlet reference of VMM. */
import type { CommandName } from '../../console/api-hooks/run-action.tsx';
import type { ScriptArgs } from '../../api/client/script-action.ts';
import { hostGroupPath } from '../../simulation/domain/hosts/host-groups.ts';
import type { HostGroupId } from '../../simulation/domain/ids.ts';
import { exactlyOne, whereIs } from '../../simulation/domain/text/powershell.ts';
import { clusterLines, hostLines, inVmm } from './machines.ts';
import { inPowerShell as quoted } from './quoting.ts';
import { nameOrId, type ScriptContext, type ScriptWriter } from './script.ts';
import { parameters, quotedIfAny } from './vmm-parameters.ts';

export const groupLines = ({ tables }: ScriptContext, group: HostGroupId | null): string[] => {
  const path = hostGroupPath(tables.hostGroups, group);
  return exactlyOne(
    '$HostGroup',
    `Get-VMHostGroup -VMMServer $VMMServer | ${whereIs(path, 'Path')}`,
    `host group ${path}`,
  );
};

/** Prompts for the account with which VMM installs or removes its agent. */
export const CREDENTIAL = '$Credential = Get-Credential';

/** Returns the parameters in which the new server differs from the newest host. */
const hardware = ({ tables }: ScriptContext, { like, adapters, ...args }: ScriptArgs<'addHost'>): string =>
  parameters({
    LabLike: !like || like === [...tables.hosts.keys()].at(-1) ? null : quoted(nameOrId(tables.hosts, like)),
    LabModel: quotedIfAny(args.model),
    LabMemoryMB: args.ramMB,
    LabLogicalProcessors: args.logicalCpus,
    LabAdapters: adapters && `@(${adapters.map((id) => quoted(nameOrId(tables.networks, id))).join(', ')})`,
    LabStorageConnection: quotedIfAny(args.fabric),
    LabWindows: quotedIfAny(args.os),
    LabEdition: args.edition,
    LabInstallation: args.install,
    LabLogo: args.logo,
  });

export const HOST_SETUP_SCRIPTS = {
  addHost: (context, args) =>
    inVmm(
      context,
      '# A real server must already be installed and be a member of the domain.',
      CREDENTIAL,
      groupLines(context, args.hostGroup),
      `Add-VMHost -VMMServer $VMMServer -ComputerName ${quoted(args.name)} -VMHostGroup $HostGroup -Credential $Credential${hardware(context, args)} -RunAsynchronously`,
    ),
  removeHost: (context, { host }) =>
    context.tables.hosts.get(host)?.power.kind === 'on'
      ? inVmm(
          context,
          CREDENTIAL,
          hostLines(context, host),
          'Remove-VMHost -VMHost $VMHost -Credential $Credential',
        )
      : inVmm(context, hostLines(context, host), 'Remove-VMHost -VMHost $VMHost -Force'),
  createHostGroup: (context, { name, parent }) =>
    inVmm(
      context,
      groupLines(context, parent),
      `New-VMHostGroup -Name ${quoted(name)} -ParentHostGroup $HostGroup`,
    ),
  renameHostGroup: (context, { hostGroup, name }) =>
    inVmm(
      context,
      groupLines(context, hostGroup),
      `Set-VMHostGroup -VMHostGroup $HostGroup -Name ${quoted(name)}`,
    ),
  deleteHostGroup: (context, { hostGroup }) =>
    inVmm(context, groupLines(context, hostGroup), 'Remove-VMHostGroup -VMHostGroup $HostGroup'),
  moveHost: (context, { host, to }) =>
    inVmm(
      context,
      hostLines(context, host),
      groupLines(context, to),
      'Move-VMHost -VMHost $VMHost -ParentHostGroup $HostGroup',
    ),
  moveCluster: (context, { cluster, to }) =>
    inVmm(
      context,
      clusterLines(context, cluster),
      groupLines(context, to),
      'Move-VMHostCluster -VMHostCluster $Cluster -ParentHostGroup $HostGroup',
    ),
} satisfies { [N in CommandName]?: ScriptWriter<N> };
