/**
 * Scripts with the cmdlets of VMM 2008 and 2008 R2, in the style of its own wizards: get the objects, then run the action.
 * Source: cmdlet reference of VMM, where the nouns of later versions begin with SC.
 */
import type { CommandName } from '../../console/api-hooks/run-action.tsx';
import type { ScriptArgs } from '../../api/client/script-action.ts';
import { diskNamed, nextDiskSlot, diskSlotOf } from '../../simulation/domain/machines/disk-slots.ts';
import { guidOf } from '../../simulation/domain/text/guid.ts';
import type { ClusterId, HostId, VmId } from '../../simulation/domain/ids.ts';
import { can } from '../../simulation/domain/versions/versions.ts';
import { DISK_TYPES } from '../../simulation/domain/machines/virtual-disks.ts';
import { owningHostIn } from '../../console/store/selectors/vms/owning-host.ts';
import { exactlyOne, whereIs } from '../../simulation/domain/text/powershell.ts';
import { invented, withoutMarks } from './invented-names.ts';
import { inPowerShell as quoted } from './quoting.ts';
import {
  clusterOfHost,
  nameOrId,
  type ScriptContext,
  type ScriptPart,
  type WriteScript,
  type ScriptWriter,
} from './script.ts';
import { inLab, parameters, pathOn, switches } from './vmm-parameters.ts';

/** Returns the name of the VMM server: one of the virtual machines, or else `localhost`. An import only guesses roles. */
const server = ({ tables, namesInFiles }: ScriptContext): string =>
  quoted([...tables.vms.values()].find(({ app }) => app === 'scvmm' && !namesInFiles)?.name ?? 'localhost');

const needsLabCmdlet = (line: string): boolean =>
  /^\w+-(?!Lab).* -Lab[A-Z]/.test(line.replaceAll(/'[^']*'/g, ''));

export const inVmm = (context: ScriptContext, ...lines: (string | readonly string[])[]): ScriptPart[] => [
  {
    shell: 'vmm',
    on: null,
    lines: [
      `$VMMServer = Get-VMMServer -ComputerName ${server(context)}`,
      ...lines
        .flat()
        .flatMap((line) =>
          needsLabCmdlet(line)
            ? inLab(line, 'Its Lab parameters stand for work that VMM does not do.')
            : line,
        ),
    ],
  },
];

export const JOB_GROUP_LINE = '$JobGroup = [guid]::NewGuid()';

/** Get-VM also lists the library, where a stored virtual machine may have the same name. */
export const vmLines = ({ tables }: ScriptContext, vm: VmId): string[] => {
  const name = nameOrId(tables.vms, vm);
  const test = `$_.Name -eq ${quoted(name)} -and $_.Status -ne 'Stored'`;
  return exactlyOne('$VM', `Get-VM -VMMServer $VMMServer | where { ${test} }`, `virtual machine ${name}`);
};

/** Selects a virtual machine in Hyper-V, which allows namesakes even on one host. */
export const onHyperV = (variable: string, name: string, computers: string): string[] =>
  exactlyOne(
    variable,
    `Hyper-V\\Get-VM -ComputerName ${computers} | ${whereIs(name)}`,
    `virtual machine ${name}`,
  );

export const hostLines = ({ tables }: ScriptContext, host: HostId): string[] => {
  const name = nameOrId(tables.hosts, host);
  return exactlyOne(
    '$VMHost',
    `Get-VMHost -VMMServer $VMMServer -ComputerName ${quoted(name)}`,
    `host ${name}`,
  );
};

export const clusterLines = ({ tables }: ScriptContext, cluster: ClusterId): string[] => {
  const name = nameOrId(tables.clusters, cluster);
  return exactlyOne(
    '$Cluster',
    `Get-VMHostCluster -VMMServer $VMMServer -Name ${quoted(name)}`,
    `cluster ${name}`,
  );
};

const onVm =
  (cmdlet: string): WriteScript<{ vm: VmId }> =>
  (context, { vm }) =>
    inVmm(context, vmLines(context, vm), `${cmdlet} -VM $VM -RunAsynchronously`);

const migratesLive = (context: ScriptContext, host: HostId): boolean => {
  const cluster = clusterOfHost(context, host);
  return cluster !== null && can(context.tables.clusters.get(cluster)?.os, 'liveMigration');
};

/** In R2, Move-VM uses live migration unless -UseCluster asks for quick migration. */
const migrate =
  (isQuick: boolean): WriteScript<{ vm: VmId; to: HostId }> =>
  (context, { vm, to }) => {
    if (!isQuick && !migratesLive(context, to))
      return { none: 'Live migration needs a cluster with Windows Server 2008 R2 or later.' };
    const way = isQuick && migratesLive(context, to) ? ' -UseCluster' : '';
    return inVmm(
      context,
      vmLines(context, vm),
      hostLines(context, to),
      `Move-VM -VM $VM -VMHost $VMHost${way} -RunAsynchronously`,
    );
  };

const onCheckpoint =
  (cmdlet: string): WriteScript<{ vm: VmId; checkpoint: string }> =>
  (context, { vm, checkpoint }) =>
    inVmm(
      context,
      vmLines(context, vm),
      exactlyOne(
        '$Checkpoint',
        `Get-VMCheckpoint -VM $VM | ${whereIs(checkpoint)}`,
        `checkpoint ${checkpoint}`,
      ),
      `${cmdlet} -VMCheckpoint $Checkpoint -RunAsynchronously`,
    );

const onDisk = (
  context: ScriptContext,
  { vm: id, disk: name }: { vm: VmId; disk: string },
  cmdlet: string,
  more = '',
) => {
  const vm = context.tables.vms.get(id);
  if (!vm || !diskNamed({ ...vm, name: withoutMarks(vm.name) }, name))
    return { none: 'This disk no longer exists.' };
  const named = whereIs(name + invented(context, `the disk ${name}`), 'VirtualHardDisk.Name');
  return inVmm(
    context,
    vmLines(context, id),
    exactlyOne('$Disk', `Get-VirtualDiskDrive -VM $VM | ${named}`, `disk ${name}`),
    `${cmdlet} -VirtualDiskDrive $Disk${more} -RunAsynchronously`,
  );
};

/** Converts a slot such as `SCSI 0:1` into parameters. */
const diskLocationParameters = (context: ScriptContext, id: VmId, place: string | null): string => {
  const taken = context.tables.vms.get(id)?.disks.map(diskSlotOf) ?? [];
  const [bus, channel, number] = (place ?? nextDiskSlot(taken)).split(/[ :]/);
  // An import does not read where the real disks are attached.
  return `-${bus} -Bus ${channel} -LUN ${number}${place === null ? invented(context, 'the next free channel') : ''}`;
};

/** Given the current path of a machine's files, VMM moves their LUNs if it can. -UseLAN makes it copy the files. */
const moveVm: ScriptWriter<'moveVm'> = (context, { vm: id, to, transfer, lun, newLunMB }) => {
  const vm = context.tables.vms.get(id);
  if (!vm) return { none: 'This virtual machine no longer exists.' };
  const from = owningHostIn(context.tables, vm);
  const host = to ?? from;
  const sharesStorage =
    host === from ||
    vm.esx !== null ||
    (vm.group !== null && clusterOfHost(context, host) === clusterOfHost(context, from));
  const copies = transfer === 'network' || lun !== null || newLunMB !== null || sharesStorage;
  const Path = pathOn(context, host, copies ? lun : vm.luns[0]);
  const line = `Move-VM -VM $VM -VMHost $VMHost${parameters({ Path, LabNewLunMB: newLunMB })}${switches({ UseLAN: copies })} -RunAsynchronously`;
  return inVmm(
    context,
    vmLines(context, id),
    hostLines(context, host),
    Path === null ? inLab(line, 'For a real server, choose a volume that exists.') : line,
  );
};

const MB_PER_GB = 1_024;

const onHost =
  (cmdlet: string): WriteScript<{ host: HostId }> =>
  (context, { host }) =>
    inVmm(context, hostLines(context, host), `${cmdlet} -VMHost $VMHost -RunAsynchronously`);

const cancelJob: ScriptWriter<'cancelJob'> = (context, { job }) =>
  context.tables.jobs.has(job)
    ? inVmm(
        context,
        exactlyOne(
          '$Job',
          `Get-Job -VMMServer $VMMServer -ID ${quoted(guidOf(job) + invented(context, 'this job'))}`,
          'job with this ID',
        ),
        'Stop-Job -Job $Job',
      )
    : { none: 'This job no longer exists.' };

/** Returns the memory parameters. Settings that do not change are omitted. */
export const memoryParameters = (
  { tables }: ScriptContext,
  { vm, ramMB, dynamicMemory: wanted }: ScriptArgs<'configureMemory'>,
): string => {
  const present = tables.vms.get(vm)?.dynamicMemory;
  const changed = (field: keyof NonNullable<typeof wanted>) =>
    wanted?.[field] === present?.[field] ? null : wanted?.[field];
  return parameters({
    MemoryMB: ramMB,
    DynamicMemoryEnabled: wanted === undefined ? null : wanted !== null,
    DynamicMemoryMaximumMB: changed('maximumMB'),
    DynamicMemoryBufferPercentage: changed('bufferPercent'),
    MemoryWeight: changed('weight'),
  });
};

export const MACHINE_SCRIPTS = {
  cancelJob,
  quickMigrate: migrate(true),
  liveMigrate: migrate(false),
  moveVm,
  startVm: onVm('Start-VM'),
  shutDownVm: onVm('Shutdown-VM'),
  turnOffVm: onVm('Stop-VM'),
  saveVm: onVm('SaveState-VM'),
  pauseVm: onVm('Suspend-VM'),
  resumeVm: onVm('Resume-VM'),
  resetVm: onVm('Reset-VM'),
  discardSavedState: onVm('DiscardSavedState-VM'),
  createCheckpoint: (context, { vm, checkpoint, description }) => {
    const what = description === '' ? '' : ` -Description ${quoted(description)}`;
    return inVmm(
      context,
      vmLines(context, vm),
      `New-VMCheckpoint -VM $VM -Name ${quoted(checkpoint)}${what} -RunAsynchronously`,
    );
  },
  restoreCheckpoint: onCheckpoint('Restore-VMCheckpoint'),
  deleteCheckpoint: onCheckpoint('Remove-VMCheckpoint'),
  addDisk: (context, { vm, disk, type, sizeMB, place, lun }) => {
    const known = context.tables.vms.get(vm);
    const host = known ? owningHostIn(context.tables, known) : null;
    const cluster = host && clusterOfHost(context, host);
    const os = cluster
      ? context.tables.clusters.get(cluster)?.os
      : host && context.tables.hosts.get(host)?.os;
    const format = can(os, 'vhdx') ? 'vhdx' : 'vhd';
    const where = `${diskLocationParameters(context, vm, place)} -${DISK_TYPES[type]} -Size ${sizeMB}`;
    return inVmm(
      context,
      vmLines(context, vm),
      `New-VirtualDiskDrive -VM $VM ${where} -Filename ${quoted(`${disk}.${format}`)}${parameters({ Path: pathOn(context, host, lun) })} -RunAsynchronously`,
    );
  },
  removeDisk: (context, args) => onDisk(context, args, 'Remove-VirtualDiskDrive'),
  convertDisk: (context, args) =>
    onDisk(context, args, 'Convert-VirtualDiskDrive', ` -${DISK_TYPES[args.type]}`),
  // VMM takes only whole gigabytes.
  expandDisk: (context, { sizeMB, ...disk }) =>
    onDisk(
      context,
      disk,
      'Expand-VirtualDiskDrive',
      parameters(sizeMB % MB_PER_GB === 0 ? { Size: sizeMB / MB_PER_GB } : { LabSizeMB: sizeMB }),
    ),
  configureMemory: (context, args) =>
    inVmm(
      context,
      vmLines(context, args.vm),
      `Set-VM -VM $VM${memoryParameters(context, args)} -RunAsynchronously`,
    ),
  startMaintenanceMode: (context, { host, machines }) =>
    onHost(machines === 'migrate' ? 'Disable-VMHost -MoveWithinCluster' : 'Disable-VMHost')(context, {
      host,
    }),
  stopMaintenanceMode: onHost('Enable-VMHost'),
} satisfies { [N in CommandName]?: ScriptWriter<N> };
