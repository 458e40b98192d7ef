/** Creates virtual machines on hosts. */
import type { Destination } from '../../simulation/domain/actions/provisioning.ts';
import { APPS, GUESTS, type AppKey, type GuestKey } from '../../simulation/domain/machines/guests.ts';
import type { LibraryKind } from '../../simulation/domain/records/library.ts';
import { LIBRARY_KINDS } from '../../simulation/domain/machines/library.ts';
import { VOLUME_KINDS } from '../../simulation/domain/storage/volume-limits.ts';
import type { Connection } from '../connection/connection.ts';
import type { Arguments } from '../language/cmdlet.ts';
import { toText } from '../language/convert.ts';
import type { Value } from '../language/values.ts';
import { runVmmActions, cmdletAction, type CmdletAction, type ChangeOutcome } from './change.ts';
import { A_HOST, A_VM, JOB, JOB_GROUP, SERVER, vmmCmdlet } from './define.ts';
import {
  resolveHost,
  isSameName,
  vmmObjectNotFound,
  oneReading,
  resolveRecord,
  type ObjectOrName,
} from './inventory.ts';
import { cannotJoin, dequeue } from './job-groups.ts';
import { changedVm } from './machines.ts';
import { Library, OperatingSystem } from './objects/library.ts';
import { Vmm } from './objects/types.ts';
import { lunAt } from './values.ts';

export const anItem = <K extends LibraryKind>(kind: K) =>
  ({ type: 'objectOrName', accepts: [Library[kind]], completes: 'library' }) as const;

export async function itemOf(c: Connection, kind: LibraryKind, input: ObjectOrName) {
  if (typeof input !== 'string') return resolveRecord(c, 'library', 'library item', input);
  const found = (await c.list('library')).find((item) => item.kind === kind && isSameName(item.name, input));
  return found ?? Promise.reject(vmmObjectNotFound(`item of the type ${LIBRARY_KINDS[kind]}`, input));
}

export const GUEST = {
  OperatingSystem: { type: 'objectOrName', accepts: [OperatingSystem] },
  LabApplication: {
    type: 'string',
    values: Object.keys(APPS) as AppKey[],
    help: 'The application that the guest runs.',
  },
} as const;

export function guestOf(input: ObjectOrName): GuestKey {
  const name = toText(input);
  const found = (Object.keys(GUESTS) as GuestKey[]).find((key) => isSameName(GUESTS[key].label, name));
  if (!found) throw vmmObjectNotFound('operating system', name);
  return found;
}

export const DESTINATION = {
  VMHost: { ...A_HOST, help: 'Without it, the host with the best rating.' },
  Path: { type: 'string', help: 'Without it, a shared volume or a new LUN.' },
  HighlyAvailable: { type: 'boolean' },
  LabNewLun: { type: 'string', help: 'Creates a LUN with this name for the files.' },
  LabNewLunKind: { type: 'string', values: VOLUME_KINDS },
  LabDriveLetter: { type: 'switch', help: 'The new LUN gets the next free drive letter.' },
  LabMountedUnder: { type: 'string', help: 'The path of the volume in which the new LUN is mounted.' },
} as const;

export async function destinationOf(
  c: Connection,
  args: Arguments<typeof DESTINATION>,
): Promise<Omit<Destination, 'start'>> {
  const host = args.VMHost === undefined ? null : (await resolveHost(c, args.VMHost)).id;
  return {
    host,
    lun: args.Path === undefined ? null : await lunAt(c, args.Path, host),
    newLun: args.LabNewLun ?? null,
    newLunKind: args.LabNewLunKind,
    driveLetter: args.LabDriveLetter || undefined,
    mountedUnder: args.LabMountedUnder === undefined ? undefined : await lunAt(c, args.LabMountedUnder, host),
    highlyAvailable: args.HighlyAvailable ?? null,
  };
}

/** Returns the virtual machine that a job creates. */
export async function madeVm(c: Connection, outcome: ChangeOutcome): Promise<Value> {
  const vm = outcome !== 'declined' && outcome.job && (await c.table('jobs')).get(outcome.job)?.vm;
  return vm ? changedVm(c, outcome, vm) : undefined;
}

const NEW = {
  Name: { type: 'string', position: 0, mandatory: true },
  Template: { ...anItem('template'), aliases: ['VMTemplate'], pipeline: 'value' },
  VM: { ...A_VM, help: 'The virtual machine to clone.' },
  VirtualHardDisk: anItem('disk'),
  HardwareProfile: anItem('hardwareProfile'),
  GuestOSProfile: anItem('guestProfile'),
  ...GUEST,
  MemoryMB: { type: 'integer' },
  CPUCount: { type: 'integer' },
  Generation: { type: 'integer', range: [1, 2] },
  ...DESTINATION,
  StartVM: { type: 'switch' },
  ...SERVER,
  ...JOB,
  ...JOB_GROUP,
} as const;

async function creating(c: Connection, args: Arguments<typeof NEW>): Promise<CmdletAction> {
  const queued = dequeue(c, args.JobGroup);
  const disk = queued.find((one) => 'disk' in one)?.disk;
  if (queued.length > (disk && args.VM === undefined ? 1 : 0))
    throw cannotJoin('New-VM', 'only the system disk of a virtual machine that is not a clone');
  const common = { name: args.Name, ...(await destinationOf(c, args)), start: args.StartVM };
  if (args.VM !== undefined)
    return cmdletAction(args.Name, 'cloneVm', { vm: (await oneReading(c, args.VM)).id, ...common });
  const idOf = async (kind: LibraryKind, input: ObjectOrName | undefined) =>
    input === undefined ? null : (await itemOf(c, kind, input)).id;
  return cmdletAction(args.Name, 'createVm', {
    ...common,
    source: (await idOf('template', args.Template)) ?? (await idOf('disk', args.VirtualHardDisk)),
    hardwareProfile: await idOf('hardwareProfile', args.HardwareProfile),
    guestProfile: await idOf('guestProfile', args.GuestOSProfile),
    guest: args.OperatingSystem === undefined ? null : guestOf(args.OperatingSystem),
    app: args.LabApplication,
    ramMB: args.MemoryMB,
    vcpus: args.CPUCount,
    ...(args.Generation !== undefined && { generation: args.Generation === 2 ? 2 : 1 }),
    ...disk,
  });
}

export const newVm = vmmCmdlet({
  name: 'New-VM',
  summary: 'Creates a virtual machine from a template, a virtual hard disk or a blank disk, or clones one.',
  example: "New-VM WEB02 -Template 'Windows Server 2008' -VMHost NODE1 -StartVM",
  parameters: NEW,
  exclusive: [
    ['Template', 'VM', 'VirtualHardDisk'],
    ...['HardwareProfile', 'GuestOSProfile', 'OperatingSystem', 'LabApplication', 'MemoryMB', 'CPUCount'].map(
      (other) => ['VM', other],
    ),
  ],
  changes: true,
  outputs: [Vmm.vm],
  run: async (args, call) =>
    madeVm(call.context, await runVmmActions(call, args, await creating(call.context, args))),
});
