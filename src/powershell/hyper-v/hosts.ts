/** Hosts, and their settings for migrations. */
import { same } from '../../lib/same.ts';
import { can } from '../../simulation/domain/versions/versions.ts';
import type { ApiRecord } from '../connection/records.ts';
import { needs, needsAnywhere } from '../connection/versions.ts';
import type { Arguments } from '../language/cmdlet.ts';
import { ignored } from '../language/unlike-windows.ts';
import { each, cmdletAction } from '../vmm/change.ts';
import type { CmdletCall } from '../vmm/define.ts';
import { resolveHost, hostRefOf, installedOs } from '../vmm/inventory.ts';
import { hostsOfCluster } from '../vmm/objects/hosts.ts';
import { HyperV } from '../vmm/objects/types.ts';
import { definedFields, isEmpty, settingFor, allowedValuesOf } from '../vmm/values.ts';
import { answering, runActions, COMPUTERS, computersOf, hyperVCmdlet, PASSTHRU } from './define.ts';
import { defaultFolders, onlyForNodes, TRANSPORTS } from './objects/host.ts';
import {
  defaultVmVersion,
  vmVersionsOn,
  type VmVersion,
} from '../../simulation/domain/machines/vm-versions.ts';
import { objectType } from '../connection/definitions.ts';
import { HYPER_V } from './objects/machine.ts';

type Host = ApiRecord<'hosts'>;

const HOSTS = {
  ...COMPUTERS,
  ComputerName: { ...COMPUTERS.ComputerName, position: 0, pipeline: 'string' },
  InputObject: {
    type: 'object',
    accepts: ['nodes', 'hosts'],
    pipeline: 'value',
    help: 'A piped node or host.',
  },
} as const;

const hostsOf = async (
  call: CmdletCall,
  { ComputerName, InputObject }: Arguments<typeof HOSTS>,
): Promise<Host[]> =>
  InputObject ? [answering(await resolveHost(call.context, InputObject))] : computersOf(call, ComputerName);

const FOLDER = { type: 'string', help: 'The default for New-VM, kept until the session ends.' } as const;
const NOT_NEEDED = 'No migration depends on it.';

const SET = {
  ...HOSTS,
  MaximumVirtualMachineMigrations: { type: 'integer' },
  MaximumStorageMigrations: { type: 'integer' },
  VirtualMachineMigrationPerformanceOption: { type: 'string', values: allowedValuesOf(TRANSPORTS) },
  VirtualMachinePath: FOLDER,
  VirtualHardDiskPath: FOLDER,
  VirtualMachineMigrationAuthenticationType: ignored('string', NOT_NEEDED),
  UseAnyNetworkForMigration: ignored('boolean', NOT_NEEDED),
  NumaSpanningEnabled: ignored('boolean', 'A host has one NUMA node.'),
  EnableEnhancedSessionMode: ignored('boolean', 'Connect has one kind of session.'),
  ...PASSTHRU,
} as const;

const SETTING = 'Set-VMHost with settings for migrations';

const settingsIn = (args: Partial<Arguments<typeof SET>>) =>
  definedFields({
    liveMigrations: args.MaximumVirtualMachineMigrations,
    storageMigrations: args.MaximumStorageMigrations,
    transport: settingFor(TRANSPORTS, args.VirtualMachineMigrationPerformanceOption),
  });

/**
 * Returns the actions that change a host's migration settings. The simulation stores them per cluster, so only the
 * first given host of each cluster gets any.
 */
async function actionsOn(call: CmdletCall, args: Arguments<typeof SET>, host: Host, all: readonly Host[]) {
  const c = call.context;
  const settings = settingsIn(args);
  const { cluster } = host;
  if (isEmpty(settings) || all.find((one) => one.cluster === cluster) !== host) return [];
  const server = await hostRefOf(c, host);
  needs(SETTING, 'migrationQueue', server);
  if (cluster === null) {
    await call.warning(`${onlyForNodes(host.name)} They were not changed.`);
    return [];
  }
  if (settings.liveMigrations !== undefined && can(server.os, 'clusterMigrationLimit')) {
    await call.warning(
      `The cluster of ${host.name} overrides -MaximumVirtualMachineMigrations. Set (Get-Cluster).MaximumParallelMigrations instead.`,
    );
    delete settings.liveMigrations;
    if (isEmpty(settings)) return [];
  }
  const { name } = (await c.table('clusters')).get(cluster)!;
  const isWhole = (await hostsOfCluster(c, { id: cluster })).every(({ id }) =>
    all.some((one) => one.id === id),
  );
  const present = await c.read('roleSettings', { params: { cluster } });
  if (!isWhole && !same(present, { ...present, ...settings }))
    await call.warning(`In Failover Lab, these settings apply to all nodes of ${name}.`);
  return [cmdletAction(name, 'configureRoles', { cluster, ...settings })];
}

async function setFolders(call: CmdletCall, args: Arguments<typeof SET>, host: Host): Promise<void> {
  const folders = definedFields({
    VirtualMachinePath: args.VirtualMachinePath,
    VirtualHardDiskPath: args.VirtualHardDiskPath,
  });
  if (isEmpty(folders) || !(await call.shouldProcess(host.name))) return;
  const all = defaultFolders(call.context);
  all.set(host.id, { ...all.get(host.id), ...folders });
  await call.warning(`The default folders of ${host.name} apply only to New-VM in this session.`);
}

/** The release that introduced each configuration version. */
const RELEASES: Record<VmVersion, string> = {
  '5.0': 'Microsoft Windows 8.1/Server 2012 R2',
  '6.2': 'Microsoft Windows 10 1507/Server 2016 Technical Preview 3',
  '7.0': 'Microsoft Windows 10 1511/Server 2016 Technical Preview 4',
  '7.1': 'Microsoft Windows Server 2016 Technical Preview 5',
  '8.0': 'Microsoft Windows 10 Anniversary Update/Server 2016',
  '8.1': 'Microsoft Windows 10 Creators Update',
  '8.2': 'Microsoft Windows 10 Fall Creators Update/Server 1709',
  '8.3': 'Microsoft Windows 10 April 2018 Update/Server 1803',
  '9.0': 'Microsoft Windows 10 October 2018 Update/Server 2019',
  '9.1': 'Microsoft Windows 10 May 2019 Update/Server 1903',
  '9.2': 'Microsoft Windows 10 May 2020 Update/Server 2004',
  '9.3': 'Microsoft Windows 10 (Manganese)',
  '10.0': 'Microsoft Windows Server 2022',
  '11.0': 'Microsoft Windows 11 22H2',
  '12.0': 'Microsoft Windows 11 24H2/Server 2025',
};

const SUPPORTED_VERSION = objectType<{ version: VmVersion; isDefault: boolean }>({
  name: 'Microsoft.HyperV.PowerShell.VMHostSupportedVersion',
  module: HYPER_V,
  properties: {
    Name: ({ version }) => RELEASES[version],
    Version: ({ version }) => version,
    IsDefault: ({ isDefault }) => isDefault,
  },
  table: ['Name', 'Version', 'IsDefault'],
});

export const HOST_CMDLETS = [
  hyperVCmdlet({
    name: 'Get-VMHost',
    summary: 'Gets the hardware and settings of Hyper-V hosts.',
    example: 'Get-ClusterNode | Get-VMHost',
    parameters: HOSTS,
    outputs: [HyperV.host],
    run: async (args, call) =>
      each(call, await hostsOf(call, args), async (host) =>
        HyperV.host.of(await hostRefOf(call.context, host)),
      ),
  }),
  hyperVCmdlet({
    name: 'Get-VMHostSupportedVersion',
    summary: 'Lists the configuration versions of virtual machines that a host runs.',
    example: 'Get-VMHostSupportedVersion -ComputerName NODE1',
    parameters: { ...HOSTS, Default: { type: 'switch', help: 'Only the version of new virtual machines.' } },
    outputs: [SUPPORTED_VERSION],
    requires: (_, c) => needsAnywhere(c, 'Get-VMHostSupportedVersion', 'versionUpgrades'),
    run: async (args, call) =>
      each(call, await hostsOf(call, args), async (host) => {
        const server = await hostRefOf(call.context, host);
        const os = await installedOs(call.context, host);
        needs('Get-VMHostSupportedVersion', 'versionUpgrades', { name: host.name, os });
        return vmVersionsOn(os)
          .map((version) => ({ version, isDefault: version === defaultVmVersion(server.os) }))
          .filter(({ isDefault }) => isDefault || !args.Default)
          .map((one) => SUPPORTED_VERSION.of(one));
      }),
  }),
  hyperVCmdlet({
    name: 'Set-VMHost',
    summary:
      'Changes the default folders of a host, and the settings for migrations, which all nodes of a cluster share.',
    example: 'Set-VMHost -ComputerName (Get-ClusterNode) -MaximumStorageMigrations 4',
    parameters: SET,
    changes: true,
    outputs: [HyperV.host],
    async requires(args, c) {
      if (!isEmpty(settingsIn(args))) await needsAnywhere(c, SETTING, 'migrationQueue');
    },
    async run(args, call) {
      const hosts = await hostsOf(call, args);
      await each(call, hosts, async (host) => {
        await setFolders(call, args, host);
        return runActions(call, args, await actionsOn(call, args, host, hosts), async () =>
          HyperV.host.of(await hostRefOf(call.context, host)),
        );
      });
    },
  }),
];
