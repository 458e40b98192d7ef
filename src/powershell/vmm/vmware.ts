/** VirtualCenter servers, ESX hosts and the conversion of their virtual machines. */
import { ESX_VERSIONS } from '../../simulation/domain/vmware/esx.ts';
import { NotSimulated } from '../language/errors.ts';
import { runVmmActions, cmdletAction } from './change.ts';
import { A_HOST, A_VM, CREDENTIAL, JOB, NAME, SERVER, vmmCmdlet } from './define.ts';
import { onHost, THE_HOST } from './hosts.ts';
import { resolveHost, matchingNames, oneReading } from './inventory.ts';
import { changedVm } from './machines.ts';
import { namedType } from './objects/library.ts';
import { Vmm } from './objects/types.ts';
import { lunAt } from './values.ts';

const Certificate = namedType('ClientCertificate');
const Manager = namedType('VirtualizationManager');

const COMPUTER = { ComputerName: { type: 'string', position: 0, mandatory: true } } as const;
const TRUST = { ...CREDENTIAL, Certificate: { type: 'object', accepts: [Certificate] } } as const;

export const VMWARE_CMDLETS = [
  vmmCmdlet({
    name: 'Get-Certificate',
    summary: 'Returns the certificate of a VirtualCenter server or an ESX host. It is not checked.',
    example: 'Get-Certificate VC01',
    parameters: { ...COMPUTER, ...SERVER },
    outputs: [Certificate],
    run: ({ ComputerName }) => Certificate.of(ComputerName),
  }),
  vmmCmdlet({
    name: 'Get-VirtualizationManager',
    summary: 'Lists the VirtualCenter servers.',
    example: 'Get-VirtualizationManager',
    parameters: { ComputerName: NAME, ...SERVER },
    outputs: [Manager],
    async run({ ComputerName }, { context: c }) {
      const names = new Set((await c.list('hosts')).flatMap(({ esx }) => esx?.virtualCenter ?? []));
      return matchingNames(
        [...names].map((name) => ({ name })),
        ComputerName,
      ).map(({ name }) => Manager.of(name));
    },
  }),
  vmmCmdlet({
    name: 'Add-VirtualizationManager',
    summary: 'Adds a VirtualCenter server. This cmdlet also creates its ESX hosts and virtual machines.',
    example: 'Add-VirtualizationManager VC01',
    parameters: {
      ...COMPUTER,
      ...TRUST,
      LabVersion: { type: 'string', values: ESX_VERSIONS },
      LabHosts: { type: 'integer', help: 'The number of its ESX hosts.' },
      LabVMs: { type: 'integer', help: 'The number of its virtual machines.' },
      ...SERVER,
      ...JOB,
    },
    changes: true,
    outputs: [Manager],
    async run(args, call) {
      const fields = {
        name: args.ComputerName,
        version: args.LabVersion,
        hosts: args.LabHosts,
        vms: args.LabVMs,
      };
      const outcome = await runVmmActions(
        call,
        args,
        cmdletAction(args.ComputerName, 'addVirtualCenter', fields),
      );
      return outcome === 'declined' ? undefined : Manager.of(args.ComputerName);
    },
  }),
  vmmCmdlet({
    name: 'Associate-VMHost',
    summary: 'Enters the credentials of an ESX host, whose status then changes from OK (Limited) to OK.',
    example: 'Associate-VMHost VC01-ESX1',
    parameters: { ...THE_HOST, ...TRUST },
    changes: true,
    outputs: [Vmm.host],
    run: (args, call) =>
      onHost(call, args, ({ id, name }) => [cmdletAction(name, 'enterCredentials', { host: id })]),
  }),
  vmmCmdlet({
    name: 'New-V2V',
    summary: 'Converts a stopped virtual machine of ESX to Hyper-V. The original is removed.',
    example: 'New-V2V -VM VC01-WEB1 -VMHost NODE1 -StartVM',
    parameters: {
      VM: { ...A_VM, mandatory: true, pipeline: 'value' },
      VMHost: { ...A_HOST, help: 'Without it, the host with the best rating.' },
      Path: { type: 'string', help: 'Without it, the best LUN or a new one.' },
      Name: { type: 'string', help: 'Must be the current name of the virtual machine.' },
      StartVM: { type: 'switch' },
      ...SERVER,
      ...JOB,
    },
    changes: true,
    outputs: [Vmm.vm],
    async run(args, call) {
      const c = call.context;
      const { id, name } = await oneReading(c, args.VM);
      if ((args.Name ?? name) !== name)
        throw new NotSimulated(
          'A converted virtual machine keeps its name, so -Name cannot change it. Rename it afterward with Set-VM.',
        );
      const to = args.VMHost === undefined ? null : (await resolveHost(c, args.VMHost)).id;
      const lun = args.Path === undefined ? null : await lunAt(c, args.Path, to);
      return changedVm(
        c,
        await runVmmActions(
          call,
          args,
          cmdletAction(name, 'convertVm', { vm: id, to, lun, start: args.StartVM }),
        ),
        id,
      );
    },
  }),
];
