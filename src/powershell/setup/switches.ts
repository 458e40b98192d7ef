/** The cmdlets for the adapters of a host, and for its one virtual switch. */
import { nameAtPrompt } from '../cluster/names.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import { COMPUTERS, computersOf, hyperVCmdlet } from '../hyper-v/define.ts';
import { NotSimulated } from '../language/errors.ts';
import { hasWildcard, wildcard } from '../language/wildcard.ts';
import type { ProgramCall } from '../programs/arguments.ts';
import { switchName } from '../vmm/objects/devices.ts';
import { CimSession, failure, onHosts, type Host } from './hosts.ts';
import { ignored } from '../language/unlike-windows.ts';

type Port = Host['nics'][number];

const guestPorts = ({ nics }: Host): Port[] => nics.filter(({ purpose }) => purpose === 'guest');

const portsNamed = (host: Host, patterns: readonly string[]): Port[] =>
  patterns.flatMap((pattern) => {
    const found = host.nics.filter(({ name }) => wildcard(pattern)(name));
    if (found.length > 0 || hasWildcard(pattern)) return found;
    throw failure(
      `${host.name} has no adapter named '${pattern}'. Get-NetAdapter lists its adapters.`,
      pattern,
    );
  });

const ADAPTER = objectType<Port>({
  name: 'Microsoft.Management.Infrastructure.CimInstance#MSFT_NetAdapter',
  text: ({ name }) => name,
  properties: {
    Name: ({ name }) => name,
    Status: ({ link }) => (link === 'up' ? 'Up' : 'Disconnected'),
    LabNetwork: async ({ network }, c) =>
      network && nameAtPrompt(c, (await c.table('networks')).get(network)!),
    LabSubnet: async ({ network, subnet }, c) =>
      subnet ?? (network && (await c.table('networks')).get(network)!.subnet),
  },
  table: ['Name', 'Status', 'LabNetwork', 'LabSubnet'],
});

const SWITCH = objectType<{ name: string; host: Host }>({
  name: 'Microsoft.HyperV.PowerShell.VMSwitch',
  text: ({ name }) => name,
  properties: {
    Name: ({ name }) => name,
    SwitchType: () => 'External',
    ComputerName: ({ host }) => host.name,
    LabAdapters: ({ host }) => guestPorts(host).map(({ name }) => name),
  },
  table: ['Name', 'SwitchType', 'ComputerName', 'LabAdapters'],
});

const checkPorts = async (call: ProgramCall, host: Host, names: readonly string[]): Promise<void> => {
  const wanted = guestPorts(host);
  if (wanted.length === 0) return;
  const namedPorts = new Set(portsNamed(host, names));
  const all = wanted.map(({ name }) => `'${name}'`).join(', ');
  if (namedPorts.size === 0 || [...namedPorts].some((port) => !wanted.includes(port)))
    throw new NotSimulated(
      `A switch is simulated only on the adapters for virtual machines. Use -NetAdapterName ${all}.`,
    );
  if (namedPorts.size < wanted.length)
    await call.warning(
      `The switch takes all adapters for virtual machines here. To get the same redundancy in Windows, use -NetAdapterName ${all}.`,
    );
};

export const SWITCH_CMDLETS = [
  cmdlet({
    name: 'Get-NetAdapter',
    module: 'NetAdapter',
    summary: 'Gets the physical network adapters of a host.',
    example: 'Get-NetAdapter -CimSession HVNODE01',
    parameters: {
      Name: { type: 'string', list: true, position: 0 },
      Physical: { type: 'switch' },
      CimSession,
    },
    outputs: [ADAPTER],
    run: ({ Name = ['*'], CimSession: names }, call) =>
      onHosts(call, names, async (host) => {
        if (host.nics.length === 0)
          throw new NotSimulated(`This datacenter does not list the adapters of ${host.name}.`);
        await call.write(portsNamed(host, Name).map((port) => ADAPTER.of(port)));
      }),
  }),
  hyperVCmdlet({
    name: 'Get-VMSwitch',
    summary: 'Gets the virtual switch of each host that has one.',
    example: 'Get-VMSwitch -ComputerName HVNODE01, HVNODE02',
    parameters: { Name: { type: 'string', position: 0, aliases: ['SwitchName'] }, ...COMPUTERS },
    outputs: [SWITCH],
    async run({ Name = '*', ComputerName }, call) {
      const name = await switchName(call.context);
      for (const host of await computersOf(call, ComputerName))
        if (host.guestNetwork && wildcard(Name)(name)) await call.write(SWITCH.of({ name, host }));
        else if (!hasWildcard(Name))
          await call.error(failure(`${host.name} has no virtual switch named '${Name}'.`, Name));
    },
  }),
  hyperVCmdlet({
    name: 'New-VMSwitch',
    summary: 'Creates the external virtual switch of a bare host. It needs the same name on all hosts.',
    example: "New-VMSwitch External -NetAdapterName 'VM 1', 'VM 2' -ComputerName HVNODE01",
    parameters: {
      Name: { type: 'string', position: 0, mandatory: true, aliases: ['SwitchName'] },
      NetAdapterName: { type: 'string', list: true, mandatory: true, aliases: ['InterfaceAlias'] },
      AllowManagementOS: ignored('boolean', 'The host has its own adapter.', false),
      EnableEmbeddedTeaming: ignored('boolean', 'Several adapters always form a team.', true),
      MinimumBandwidthMode: ignored('string', 'Bandwidth is not reserved.', 'None'),
      EnableIov: ignored('boolean', 'SR-IOV is not simulated.', false),
      Notes: ignored('string', 'Notes are not stored.'),
      ...COMPUTERS,
    },
    changes: true,
    outputs: [SWITCH],
    run: ({ Name: name, NetAdapterName, ComputerName }, call) =>
      onHosts(call, ComputerName, async (host) => {
        await checkPorts(call, host, NetAdapterName);
        if (!(await call.shouldProcess(host.name))) return;
        await call.context.run('createVirtualSwitch', { host: host.id, name });
        await call.write(SWITCH.of({ name, host }));
      }),
  }),
];
