/** Builds the PowerShell commands that would make a change on the real cluster. Hardware changes have none. */
import type { ImportEvidence } from '../../../simulation/domain/import/evidence.ts';
import type { Change } from '../../../simulation/domain/replay/changes.ts';
import {
  exactlyOne,
  fillIn,
  inPowerShell as quoted,
  stoppingAtErrors,
  whereIs,
  withQuestionsFirst,
} from '../../../simulation/domain/text/powershell.ts';
import type { Survey } from './analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { evidenceOf } from './origins.ts';

const UNTESTED = 'Not tested on a real cluster. Check names and paths before you run it.';

/** The lines of one fix. With `vms`, they run for each of these machines, which is then `$VM`. */
type Step = { vms?: readonly string[] | undefined; lines: readonly string[] };

const inPowerCli = ({ topic, vms }: ImportEvidence): Step[] => {
  const moving = {
    vms,
    lines: [
      fillIn('$Target', 'A datastore that all hosts reach'),
      ...exactlyOne(
        '$Datastore',
        'Get-Datastore | where { $_.Name -eq $Target }',
        'datastore with this name',
      ),
      'Move-VM -VM $VM -Datastore $Datastore',
    ],
  };
  const steps: Partial<Record<ImportEvidence['topic'], Step>> = {
    'ha-off': { lines: ['$Cluster | Set-Cluster -HAEnabled:$true'] },
    'monitoring-off': {
      lines: [
        "$Cluster.ExtensionData.ReconfigureComputeResource((New-Object VMware.Vim.ClusterConfigSpecEx -Property @{ DasConfig = @{ HostMonitoring = 'enabled' } }), $true)",
      ],
    },
    'admission-off': { lines: ['$Cluster | Set-Cluster -HAAdmissionControlEnabled:$true'] },
    'local-iso': {
      vms,
      lines: [
        ...exactlyOne('$Drive', 'Get-CDDrive -VM $VM | where { $_.IsoPath }', 'drive with an image'),
        '$Drive | Set-CDDrive -NoMedia',
      ],
    },
    'local-disk': moving,
    'local-only': moving,
    reach: moving,
  };
  return [steps[topic] ?? []].flat();
};

const ADD_ROLE = 'Add-ClusterVirtualMachineRole -VMId $VM.VMId -Cluster $Cluster.Name';

const inHyperV = ({ topic, vms }: ImportEvidence): Step[] => {
  const move = [
    fillIn('$Folder', 'A folder on shared storage'),
    'Move-VMStorage -VM $VM -DestinationStoragePath (Join-Path $Folder $VM.Name)',
  ];
  const steps: Partial<Record<ImportEvidence['topic'], Step>> = {
    'witness-failed': {
      lines: [
        '# First repair the share, disk or key of the witness.',
        ...exactlyOne('$Witness', '(Get-ClusterQuorum -Cluster $Cluster.Name).QuorumResource', 'witness'),
        '$Witness | Start-ClusterResource',
      ],
    },
    'local-disk': { vms, lines: move },
    'local-only': { vms, lines: [...move, ADD_ROLE] },
    'local-iso': {
      vms,
      lines: [
        ...exactlyOne('$Drive', 'Get-VMDvdDrive -VM $VM | where { $_.Path }', 'drive with an image'),
        '$Drive | Set-VMDvdDrive -Path $null',
      ],
    },
  };
  return [steps[topic] ?? []].flat();
};

/** A role need not have the name of its virtual machine. */
const ROLE = exactlyOne(
  '$Group',
  'Get-ClusterGroup -VMId $VM.VMId -Cluster $Cluster.Name',
  'role of this machine',
);

const ofChange = ({ kind, name = '' }: Change): Step[] => {
  const steps: Partial<Record<Change['kind'], Step>> = {
    witness: {
      lines: [
        fillIn('$Share', 'A share outside of the cluster'),
        'Set-ClusterQuorum -NodeAndFileShareMajority $Share -Cluster $Cluster.Name',
      ],
    },
    highlyAvailable: { vms: [name], lines: [ADD_ROLE] },
    allOwners: {
      vms: [name],
      lines: [
        ...ROLE,
        '$Group | Get-ClusterResource | Set-ClusterOwnerNode -Owners (Get-ClusterNode -Cluster $Cluster.Name).Name',
      ],
    },
    autoStart: { vms: [name], lines: [...ROLE, '$Group.Priority = 2000'] },
  };
  return [steps[kind] ?? []].flat();
};

const PLATFORMS = {
  vmware: {
    title: 'For VMware PowerCLI.',
    cluster: (name: string) => exactlyOne('$Cluster', `Get-Cluster | ${whereIs(name)}`, `cluster ${name}`),
    machines: 'Get-VM -Location $Cluster',
  },
  hyperV: {
    title: 'For a node of the cluster.',
    cluster: (name: string) => exactlyOne('$Cluster', `Get-Cluster -Name ${quoted(name)}`, `cluster ${name}`),
    machines:
      'Hyper-V\\Get-VM -ComputerName (Get-ClusterNode -Cluster $Cluster.Name | Where-Object State -in Up, Paused).Name',
  },
};

/**
 * Returns the script that fixes a risk of an imported `cluster`. It is empty if there is no real cluster to run it on, or
 * if the import invented one of its names.
 */
export const fixScriptOf = (
  { changes, fixes = [] }: FixCandidate,
  survey: Survey,
  cluster: string | null,
): string => {
  const today = evidenceOf(survey, cluster, 'vmware', 'other-platform').at(0)?.topic;
  const { namesInFiles, renamed = [] } = survey.imported ?? {};
  if (cluster === null || !namesInFiles?.clusters.includes(cluster) || today === 'other-platform') return '';
  const evidence = fixes.flatMap((fix) => (fix.kind === 'mend' ? fix.evidence : []));
  const steps =
    today === 'vmware'
      ? evidence.flatMap(inPowerCli)
      : [...evidence.flatMap(inHyperV), ...changes.flatMap(ofChange)];
  const inFiles = new Map(renamed.map((it) => [it.name, it.inFiles]));
  const real = (name: string) => inFiles.get(name) ?? name;
  const known = new Set(namesInFiles.vms);
  if (!steps.every(({ vms = [] }) => vms.every((name) => known.has(real(name))))) return '';
  const platform = PLATFORMS[today === 'vmware' ? 'vmware' : 'hyperV'];
  const machine = (name: string) =>
    exactlyOne('$VM', `${platform.machines} | ${whereIs(name)}`, `virtual machine ${name}`);
  const blocks = steps.flatMap(
    ({ vms, lines }) => vms?.map((name) => [...machine(real(name)), ...lines]) ?? [lines],
  );
  const lines = [...new Map(blocks.map((block) => [block.join('\n'), block])).values()].flat();
  if (lines.length === 0) return '';
  return [
    `# ${platform.title} ${UNTESTED}`,
    ...stoppingAtErrors(withQuestionsFirst([...platform.cluster(cluster), ...lines])),
  ].join('\n');
};
