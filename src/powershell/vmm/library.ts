/** The library: templates, profiles, disks, ISO images and stored virtual machines. */
import { GUESTS, type GuestKey } from '../../simulation/domain/machines/guests.ts';
import type { LibraryKind } from '../../simulation/domain/records/library.ts';
import { LATER_PARAMETERS, LIBRARY, LIBRARY_NOUNS } from '../../simulation/domain/terms/vmm-names.ts';
import type { Connection } from '../connection/connection.ts';
import type { Value } from '../language/values.ts';
import { runVmmActions, cmdletAction, type ChangeOutcome } from './change.ts';
import { A_VM, FIRST, JOB, NAME, SERVER, vmmCmdlet } from './define.ts';
import { anItem, GUEST, guestOf, itemOf } from './deployment.ts';
import { matchingNames, oneReading, type ObjectOrName } from './inventory.ts';
import { eachVm, VMS } from './machines.ts';
import { itemObject, Library, namedType, OperatingSystem } from './objects/library.ts';

const LibraryServer = namedType('LibraryServer');
const LibraryShare = namedType('LibraryShare', { Path: (name) => `\\\\${LIBRARY.server}\\${name}` });

const IN_LIBRARY = {
  LibraryServer: { type: 'objectOrName', accepts: [LibraryServer] },
  SharePath: { type: 'string' },
} as const;

/** Returns the library item that a cmdlet created, or undefined while its job is still copying. */
async function madeItem(
  c: Connection,
  outcome: ChangeOutcome,
  kind: LibraryKind,
  name: string,
): Promise<Value> {
  const item =
    outcome === 'declined'
      ? undefined
      : (await c.list('library')).findLast((one) => one.kind === kind && one.name === name);
  return item && itemObject(c, item);
}

function cmdletsFor(kind: Exclude<LibraryKind, 'storedVm'>, items: string) {
  const noun = LIBRARY_NOUNS[kind];
  const newerParameters = LATER_PARAMETERS[noun];
  return [
    vmmCmdlet({
      name: `Get-${noun}`,
      summary: `Lists the ${items} of the library.`,
      example: `Get-${noun} | Format-Table Name, Description`,
      parameters: { Name: NAME, All: { type: 'switch' }, ...SERVER },
      outputs: [Library[kind]],
      run: async ({ Name }, { context: c }) =>
        matchingNames(await c.list('library'), Name).flatMap((item) =>
          item.kind === kind ? itemObject(c, item) : [],
        ),
    }),
    vmmCmdlet({
      name: `Remove-${noun}`,
      summary: `Deletes one of the ${items} of the library.`,
      example: `Get-${noun} | Select-Object -Last 1 | Remove-${noun}`,
      parameters: {
        [noun]: { ...anItem(kind), ...FIRST, aliases: newerParameters ? [newerParameters] : [] },
        ...JOB,
      },
      changes: true,
      outputs: [],
      async run(args, call) {
        // The parameter's name is computed, so TypeScript cannot infer its type.
        const { id, name } = await itemOf(
          call.context,
          kind,
          (args as unknown as Record<string, ObjectOrName>)[noun],
        );
        await runVmmActions(call, args, cmdletAction(name, 'removeLibraryItem', { libraryItem: id }));
      },
    }),
  ];
}

const only = (noun: string, summary: string, object: ReturnType<typeof LibraryServer.of>) =>
  vmmCmdlet({
    name: `Get-${noun}`,
    summary,
    example: `Get-${noun}`,
    parameters: SERVER,
    outputs: [object.type],
    run: () => object.type.of(object.data),
  });

const NEW_NAME = { Name: { type: 'string', position: 0, mandatory: true }, ...SERVER, ...JOB } as const;

export const LIBRARY_CMDLETS = [
  ...cmdletsFor('template', 'templates'),
  ...cmdletsFor('hardwareProfile', 'hardware profiles'),
  ...cmdletsFor('guestProfile', 'guest OS profiles'),
  ...cmdletsFor('disk', 'virtual hard disks'),
  ...cmdletsFor('iso', 'ISO images'),
  only('LibraryServer', 'Returns the library server.', LibraryServer.of(LIBRARY.server)),
  only('LibraryShare', 'Returns the share of the library.', LibraryShare.of(LIBRARY.share)),
  vmmCmdlet({
    name: 'Get-OperatingSystem',
    summary: 'Lists the operating systems that a guest can have.',
    example: 'Get-OperatingSystem | Format-Table Name',
    parameters: SERVER,
    outputs: [OperatingSystem],
    run: () => (Object.keys(GUESTS) as GuestKey[]).map((guest) => OperatingSystem.of(guest)),
  }),
  vmmCmdlet({
    name: 'Store-VM',
    summary: 'Moves a stopped virtual machine from its host into the library.',
    example: 'Store-VM WEB01',
    parameters: { ...VMS, ...IN_LIBRARY, ...JOB },
    changes: true,
    outputs: [Library.storedVm],
    run: (args, call) =>
      eachVm(call, args.VM, async ({ id, name }) =>
        madeItem(
          call.context,
          await runVmmActions(call, args, cmdletAction(name, 'storeVm', { vm: id })),
          'storedVm',
          name,
        ),
      ),
  }),
  vmmCmdlet({
    name: 'New-Template',
    summary: 'Turns a stopped virtual machine into a template. The virtual machine is deleted.',
    example: "New-Template 'Web server' -VM WEB01 -LabKeepSource",
    parameters: {
      ...NEW_NAME,
      VM: { ...A_VM, mandatory: true, pipeline: 'value' },
      ...IN_LIBRARY,
      LabKeepSource: { type: 'switch', help: 'Leaves the virtual machine as it is.' },
    },
    changes: true,
    outputs: [Library.template],
    async run(args, call) {
      const { id: vm, name } = await oneReading(call.context, args.VM);
      const usedUp = args.LabKeepSource ? [] : [cmdletAction(name, 'deleteVm', { vm, keepLuns: true })];
      const outcome = await runVmmActions(
        call,
        args,
        cmdletAction(name, 'createTemplate', { vm, name: args.Name }),
        ...usedUp,
      );
      return madeItem(call.context, outcome, 'template', args.Name);
    },
  }),
  vmmCmdlet({
    name: 'New-HardwareProfile',
    summary: 'Adds a hardware profile to the library.',
    example: 'New-HardwareProfile Huge -MemoryMB 16384 -CPUCount 4 -HighlyAvailable $true',
    parameters: {
      ...NEW_NAME,
      MemoryMB: { type: 'integer' },
      CPUCount: { type: 'integer' },
      HighlyAvailable: { type: 'boolean' },
    },
    changes: true,
    outputs: [Library.hardwareProfile],
    async run(args, call) {
      const fields = {
        name: args.Name,
        ramMB: args.MemoryMB,
        vcpus: args.CPUCount,
        highlyAvailable: args.HighlyAvailable ?? false,
      };
      const outcome = await runVmmActions(
        call,
        args,
        cmdletAction(args.Name, 'createHardwareProfile', fields),
      );
      return madeItem(call.context, outcome, 'hardwareProfile', args.Name);
    },
  }),
  vmmCmdlet({
    name: 'New-GuestOSProfile',
    summary: 'Adds a guest OS profile to the library.',
    example: "New-GuestOSProfile Linux -OperatingSystem 'SUSE Linux Enterprise Server 10'",
    parameters: { ...NEW_NAME, ...GUEST, OperatingSystem: { ...GUEST.OperatingSystem, mandatory: true } },
    changes: true,
    outputs: [Library.guestProfile],
    async run(args, call) {
      const fields = { name: args.Name, guest: guestOf(args.OperatingSystem), app: args.LabApplication };
      const outcome = await runVmmActions(call, args, cmdletAction(args.Name, 'createGuestProfile', fields));
      return madeItem(call.context, outcome, 'guestProfile', args.Name);
    },
  }),
];
