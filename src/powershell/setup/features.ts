/** The cmdlets for roles and features of Windows Server. */
import { lacks } from '../../simulation/domain/hosts/bare.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import { NotSimulated } from '../language/errors.ts';
import { hasWildcard, wildcard } from '../language/wildcard.ts';
import type { ProgramCall } from '../programs/arguments.ts';
import { CREDENTIAL } from '../vmm/define.ts';
import { onHosts, type Host } from './hosts.ts';
import { ignored } from '../language/unlike-windows.ts';

const module = 'ServerManager';

/** The simulated features. Those whose `part` is null are installed on every host. */
const FEATURES = [
  { name: 'Hyper-V', title: 'Hyper-V', part: null },
  { name: 'Failover-Clustering', title: 'Failover Clustering', part: 'clustering' },
  { name: 'Multipath-IO', title: 'Multipath I/O', part: 'multipath' },
  { name: 'RSAT-Clustering', title: 'Failover Clustering Tools', part: null },
  { name: 'RSAT-Clustering-PowerShell', title: 'Failover Cluster Module for Windows PowerShell', part: null },
  { name: 'RSAT-Hyper-V-Tools', title: 'Hyper-V Management Tools', part: null },
  { name: 'Hyper-V-PowerShell', title: 'Hyper-V Module for Windows PowerShell', part: null },
] as const;
type Feature = (typeof FEATURES)[number];

const ONLY = `Only these features are simulated: ${FEATURES.map(({ name }) => name).join(', ')}.`;

const featuresLike = (pattern: string): Feature[] => FEATURES.filter(({ name }) => wildcard(pattern)(name));

/**
 * Returns the matching features. Throws only if none of the names is simulated, so that one unknown feature does not
 * cancel the others.
 */
const featuresNamed = (patterns: readonly string[] = ['*']): Feature[] => {
  const found = new Set(patterns.flatMap(featuresLike));
  if (found.size > 0 || patterns.length === 0) return [...found];
  throw new NotSimulated(`The feature '${patterns[0]}' is not simulated. ${ONLY}`);
};

const warnOfUnknown = async (call: ProgramCall, patterns: readonly string[]): Promise<void> => {
  for (const name of patterns.filter((it) => featuresLike(it).length === 0))
    await call.warning(
      `The feature '${name}' is not simulated, and was left out. Check its name: Windows installs nothing if one is wrong.`,
    );
};

const has = (host: Host, { part }: Feature): boolean => part === null || !lacks(host, part);

const FEATURE = objectType<Feature & { isInstalled: boolean }>({
  name: 'Microsoft.Windows.ServerManager.Commands.Feature',
  text: ({ name }) => name,
  properties: {
    Name: ({ name }) => name,
    DisplayName: ({ title }) => title,
    Installed: ({ isInstalled }) => isInstalled,
    InstallState: ({ isInstalled }) => (isInstalled ? 'Installed' : 'Available'),
  },
  table: ['DisplayName', 'Name', 'InstallState'],
});

const RESULT = objectType<{ added: Feature[] }>({
  name: 'Microsoft.Windows.ServerManager.Commands.FeatureOperationResult',
  properties: {
    Success: () => true,
    RestartNeeded: () => 'No',
    ExitCode: ({ added }) => (added.length > 0 ? 'Success' : 'NoChangeNeeded'),
    FeatureResult: ({ added }) => added.map(({ title }) => title),
  },
  table: ['Success', 'RestartNeeded', 'ExitCode', 'FeatureResult'],
});

const Name = { type: 'string', list: true, position: 0 } as const;
const ON_HOST = {
  ComputerName: { type: 'string', aliases: ['Cn'], completes: 'hosts' },
  LogPath: ignored('string', 'No log is written.'),
  ...CREDENTIAL,
} as const;

export const FEATURE_CMDLETS = [
  cmdlet({
    name: 'Get-WindowsFeature',
    module,
    summary: 'Shows whether a host has Hyper-V, Failover Clustering and Multipath I/O.',
    example: 'Get-WindowsFeature Failover-Clustering -ComputerName HVNODE01',
    parameters: { Name: { ...Name, pipeline: 'value' }, ...ON_HOST },
    outputs: [FEATURE],
    check: (args) => void featuresNamed(args.Name),
    run: (args, call) =>
      onHosts(call, args.ComputerName, async (host) => {
        if (args.Name?.some((it) => hasWildcard(it) || featuresLike(it).length === 0) ?? true)
          await call.warning(ONLY);
        await call.write(
          featuresNamed(args.Name).map((it) => FEATURE.of({ ...it, isInstalled: has(host, it) })),
        );
      }),
  }),
  cmdlet({
    name: 'Install-WindowsFeature',
    aliases: ['Add-WindowsFeature'],
    module,
    summary: 'Installs Failover Clustering or Multipath I/O on a bare host.',
    example:
      'Install-WindowsFeature Failover-Clustering, Multipath-IO -IncludeManagementTools -ComputerName HVNODE01',
    parameters: {
      Name: { ...Name, mandatory: true, pipeline: 'both' },
      IncludeManagementTools: { type: 'switch', help: 'Every host has the tools already.' },
      IncludeAllSubFeature: { type: 'switch', help: 'Always applies.' },
      Source: ignored('any', 'Every host has the files already.'),
      Restart: { type: 'switch', help: 'No restart is needed here, although a real server may ask for one.' },
      ...ON_HOST,
    },
    changes: true,
    outputs: [RESULT],
    check: (args) => void featuresNamed(args.Name),
    run: (args, call) =>
      onHosts(call, args.ComputerName, async (host) => {
        const added = featuresNamed(args.Name).filter((it) => !has(host, it));
        await warnOfUnknown(call, args.Name);
        const adds = (part: Feature['part']) => added.some((it) => it.part === part);
        if (!(await call.shouldProcess(host.name))) return;
        if (added.length > 0)
          await call.context.run('installFeatures', {
            host: host.id,
            clustering: adds('clustering'),
            multipath: adds('multipath'),
          });
        await call.write(RESULT.of({ added }));
      }),
  }),
];
