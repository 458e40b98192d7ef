/** Scripts of the actions that create virtual machines or change the library. Source: cmdlet reference of VMM. */
import type { Destination, ProvisioningJob } from '../../simulation/domain/actions/provisioning.ts';
import type { CreateVm } from '../../simulation/domain/machines/deployment.ts';
import { GUESTS, type GuestKey } from '../../simulation/domain/machines/guests.ts';
import type { LibraryItemId } from '../../simulation/domain/ids.ts';
import { DEFAULT_DISK_MB } from '../../simulation/domain/machines/library.ts';
import { DISK_TYPES } from '../../simulation/domain/machines/virtual-disks.ts';
import { LIBRARY, LIBRARY_NOUNS } from '../../simulation/domain/terms/vmm-names.ts';
import { exactlyOne, whereIs } from '../../simulation/domain/text/powershell.ts';
import { invented } from './invented-names.ts';
import { hostLines, inVmm, JOB_GROUP_LINE, vmLines } from './machines.ts';
import { inPowerShell as quoted } from './quoting.ts';
import { clusterOfHost, nameOrId, type ScriptContext, type ScriptWriter } from './script.ts';
import { inLab, parameters, pathOn, quotedIfAny, switches } from './vmm-parameters.ts';

/** Returns the cmdlet noun for a library item, which also names its parameter and its variable. */
const nounOf = ({ tables }: ScriptContext, id: LibraryItemId): string =>
  LIBRARY_NOUNS[tables.library.get(id)?.kind ?? 'template'];

const itemLines = (context: ScriptContext, id: LibraryItemId): string[] => {
  const [noun, name] = [nounOf(context, id), nameOrId(context.tables.library, id)];
  const test = `$_.Name -eq ${quoted(name)}${noun === 'VM' ? " -and $_.Status -eq 'Stored'" : ''}`;
  return exactlyOne(
    `$${noun}`,
    `Get-${noun} -VMMServer $VMMServer | where { ${test} }`,
    `library item ${name}`,
  );
};
const itemParameter = (context: ScriptContext, id: LibraryItemId): string =>
  ` -${nounOf(context, id)} $${nounOf(context, id)}`;

/** Selects one of the objects that VMM lists under a noun. */
const namedLines = (variable: string, noun: string, what: string, name: string): string[] =>
  exactlyOne(variable, `Get-${noun} -VMMServer $VMMServer | ${whereIs(name)}`, `${what} ${name}`);

const guestLines = (guest: GuestKey): string[] =>
  namedLines('$OperatingSystem', 'OperatingSystem', 'operating system', GUESTS[guest].label);

const libraryLines = (context: ScriptContext): string[] => [
  ...namedLines(
    '$LibraryServer',
    'LibraryServer',
    'library server',
    LIBRARY.server + invented(context, 'the library'),
  ),
  ...namedLines('$Share', 'LibraryShare', 'library share', LIBRARY.share),
];
const IN_LIBRARY = '-LibraryServer $LibraryServer -SharePath $Share.Path';

/** Returns the lines that put a virtual machine on a host. `unlikeVmm` says why no parameter set of VMM allows `line`. */
const placingLines = (
  context: ScriptContext,
  { host, lun }: Destination,
  line: string,
  unlikeVmm: string | null = null,
): string[] => {
  const why =
    unlikeVmm ?? (host && lun ? null : 'For a real server, choose a host and a volume that exists.');
  return [...(host ? hostLines(context, host) : []), ...(why ? inLab(line, why) : [line])];
};

const destination = (
  context: ScriptContext,
  { host, lun, highlyAvailable, newLun, ...choice }: Destination,
): string =>
  parameters({
    VMHost: host && '$VMHost',
    Path: pathOn(context, host, lun),
    HighlyAvailable: highlyAvailable,
    LabNewLun: quotedIfAny(newLun),
    LabNewLunKind: quotedIfAny(choice.newLunKind),
    LabMountedUnder: pathOn(context, host, choice.mountedUnder),
  }) + switches({ LabDriveLetter: choice.driveLetter });

/** Defines the blank disk in a job group. The job of New-VM then creates it. */
const blankDiskLines = (
  { tables }: ScriptContext,
  { name, diskMB, diskType, passThrough }: CreateVm,
): string[] => {
  const drive = 'New-VirtualDiskDrive -VMMServer $VMMServer -IDE -Bus 0 -LUN 0';
  const file = `-Size ${diskMB ?? DEFAULT_DISK_MB} -${DISK_TYPES[diskType ?? 'fixed']} -Filename ${quoted(name)}`;
  if (!passThrough) return [JOB_GROUP_LINE, `${drive} ${file} -JobGroup $JobGroup`];
  return [
    JOB_GROUP_LINE,
    ...namedLines('$HostDisk', 'VMHostDisk', 'disk', nameOrId(tables.luns, passThrough)),
    `${drive} -HostDisk $HostDisk -JobGroup $JobGroup`,
  ];
};

const unlikeVmmIn = (
  context: ScriptContext,
  { source, guestProfile, generation }: CreateVm,
): string | null => {
  if (source && nounOf(context, source) === 'Template')
    return generation ? 'VMM takes the generation from the template.' : null;
  return guestProfile ? 'VMM takes a guest profile only with a template.' : null;
};

/** A clone in VMM is highly available if its source is. */
const cloneVm: ScriptWriter<'cloneVm'> = (context, args) => {
  const isAsSource =
    (args.highlyAvailable ?? null) === null ||
    args.highlyAvailable ===
      Boolean(context.tables.vms.get(args.vm)?.group && args.host && clusterOfHost(context, args.host));
  const where = destination(context, isAsSource && args.host ? { ...args, highlyAvailable: null } : args);
  const line = `New-VM -Name ${quoted(args.name)} -VM $VM${where}${switches({ StartVM: args.start })} -RunAsynchronously`;
  return inVmm(
    context,
    vmLines(context, args.vm),
    '# A real server may clone only a virtual machine that is stopped.',
    placingLines(
      context,
      args,
      line,
      isAsSource ? null : 'VMM gives a clone the availability of its source.',
    ),
  );
};

const createVm: ScriptWriter<'createVm'> = (context, args) => {
  const { source, hardwareProfile, guestProfile } = args;
  if (args.configurationVersion)
    return { none: 'VMM has no parameter for the configuration version. Use New-VM -Version of Hyper-V.' };
  const items = [source, hardwareProfile, guestProfile].filter((id) => id !== null);
  // The wizard repeats the guest and the application of the profile or source, so those values are omitted.
  const from = guestProfile ?? source;
  const inherited = from && context.tables.library.get(from)?.system;
  const guest = args.guest === inherited?.guest ? null : args.guest;
  const settings = parameters({
    OperatingSystem: guest && '$OperatingSystem',
    MemoryMB: args.ramMB,
    CPUCount: args.vcpus,
    Generation: args.generation,
    LabApplication: args.app === (inherited?.app ?? 'none') ? null : quotedIfAny(args.app),
    JobGroup: source ? null : '$JobGroup',
  });
  const sources = items.map((id) => itemParameter(context, id)).join('');
  const line = `New-VM -Name ${quoted(args.name)}${sources}${destination(context, args)}${settings}${switches({ StartVM: args.start })} -RunAsynchronously`;
  return inVmm(
    context,
    ...items.map((id) => itemLines(context, id)),
    guest ? guestLines(guest) : [],
    ...(source ? [] : blankDiskLines(context, args)),
    placingLines(context, args, line, unlikeVmmIn(context, args)),
  );
};

export const PROVISIONING_SCRIPTS: { [N in ProvisioningJob]: ScriptWriter<N> } = {
  createVm,
  cloneVm,
  deployVm: (context, args) => {
    const name = args.name === nameOrId(context.tables.library, args.libraryItem) ? null : args.name;
    const more = parameters({ LabName: quotedIfAny(name) }) + switches({ StartVMOnTarget: args.start });
    return inVmm(
      context,
      itemLines(context, args.libraryItem),
      placingLines(context, args, `Move-VM -VM $VM${destination(context, args)}${more} -RunAsynchronously`),
    );
  },
  storeVm: (context, { vm }) =>
    inVmm(
      context,
      vmLines(context, vm),
      libraryLines(context),
      `Store-VM -VM $VM ${IN_LIBRARY} -RunAsynchronously`,
    ),
  createTemplate: (context, { vm, name }) =>
    inVmm(
      context,
      vmLines(context, vm),
      libraryLines(context),
      '# A real server deletes the source of a template. There, use a clone.',
      `New-Template -Name ${quoted(name)} -VM $VM ${IN_LIBRARY} -LabKeepSource -RunAsynchronously`,
    ),
  createHardwareProfile: (context, { name, ramMB, vcpus, highlyAvailable }) =>
    inVmm(
      context,
      `New-HardwareProfile -VMMServer $VMMServer -Name ${quoted(name)}${parameters({ MemoryMB: ramMB, CPUCount: vcpus, HighlyAvailable: highlyAvailable })}`,
    ),
  createGuestProfile: (context, { name, guest, app }) =>
    inVmm(
      context,
      guestLines(guest),
      `New-GuestOSProfile -VMMServer $VMMServer -Name ${quoted(name)} -OperatingSystem $OperatingSystem${parameters({ LabApplication: app === 'none' ? null : quotedIfAny(app) })}`,
    ),
  removeLibraryItem: (context, { libraryItem: id }) =>
    inVmm(context, itemLines(context, id), `Remove-${nounOf(context, id)}${itemParameter(context, id)}`),
};
