/** Scripts that set up a bare host, and prepare a blank disk. */
import type { SetupJob } from '../../simulation/domain/actions/setup.ts';
import { hostOs } from '../../simulation/domain/versions/cluster-os.ts';
import { DISK_STEPS, hasReached, lacks } from '../../simulation/domain/hosts/bare.ts';
import type { HostId } from '../../simulation/domain/ids.ts';
import type { Host } from '../../simulation/domain/records/hardware.ts';
import { pathsOf } from '../../simulation/domain/storage/fabrics.ts';
import { portalAddress } from '../../simulation/domain/storage/iscsi.ts';
import { can } from '../../simulation/domain/versions/versions.ts';
import { virtualNetworkName } from '../../simulation/domain/terms/vmm-names.ts';
import { exactlyOne, fillIn, whereIs } from '../../simulation/domain/text/powershell.ts';
import { invented } from './invented-names.ts';
import { inPowerShell as quoted } from './quoting.ts';
import {
  noScriptForRemoved,
  STOP,
  type ScriptContext,
  type NoScript,
  type ScriptPart,
  type ScriptWriter,
} from './script.ts';

const START = ['Set-Service -Name MSiSCSI -StartupType Automatic', 'Start-Service -Name MSiSCSI'];
const CLAIM = `Enable-MSDSMAutomaticClaim -BusType iSCSI ${STOP}`;

const onHost = (
  { tables }: ScriptContext,
  id: HostId,
  linesFor: (host: Host) => string[],
): ScriptPart[] | NoScript => {
  const host = tables.hosts.get(id);
  if (!host) return noScriptForRemoved('host');
  if (!can(hostOs(host, host.cluster && tables.clusters.get(host.cluster)), 'drain'))
    return { none: 'The cmdlets for this step came with Windows Server 2012.' };
  const lines = linesFor(host);
  return lines.length > 0
    ? [{ shell: 'powerShell', on: host.name, lines }]
    : { none: 'These choices change nothing.' };
};

const connectIscsi: ScriptWriter<'connectIscsi'> = (context, { host: id, network, multipath, persistent }) =>
  onHost(context, id, (host) => [
    ...(lacks(host, 'initiator') ? START : []),
    ...(multipath && lacks(host, 'claim') ? [CLAIM] : []),
    ...[...context.tables.networks.values()]
      .filter((it) => (network ?? it.id) === it.id)
      .filter((it) =>
        host.nics.some((nic) => nic.network === it.id && (persistent ? nic.session : nic.session === 'none')),
      )
      .map((it) => `-TargetPortalAddress ${portalAddress(it)}${invented(context, 'the iSCSI target')}`)
      .flatMap((portal) => [
        `$Portal = New-IscsiTargetPortal ${portal} ${STOP}`,
        ...exactlyOne(
          '$Target',
          `Get-IscsiTarget -IscsiTargetPortal $Portal ${STOP}`,
          'target at this portal',
        ),
        `Connect-IscsiTarget -NodeAddress $Target.NodeAddress ${portal} -IsMultipathEnabled $true -IsPersistent $${persistent} ${STOP}`,
      ]),
  ]);

const prepareDisk: ScriptWriter<'prepareDisk'> = (context, { lun: id, stage, letter }) => {
  const lun = context.tables.luns.get(id);
  if (!lun) return noScriptForRemoved('LUN');
  const host = [...context.tables.hosts.values()].find(
    (it) => !it.esx && it.power.kind === 'on' && pathsOf(it).up > 0,
  );
  if (!host) return { none: `No host sees ${lun.name} yet.` };
  const disk = exactlyOne(
    '$Disk',
    `Get-Disk ${STOP} | ${whereIs(lun.name, 'FriendlyName')}`,
    `disk ${lun.name}`,
  );
  // A GPT disk also has a reserved partition of up to 128 MB.
  const partition = exactlyOne(
    '$Partition',
    `Get-Partition -DiskNumber $Disk.Number ${STOP} | where { $_.Size -gt 128MB }`,
    'partition',
  );
  const lines = {
    online: [`Set-Disk -Number $Disk.Number -IsOffline $false ${STOP}`],
    initialized: [`Initialize-Disk -Number $Disk.Number -PartitionStyle GPT ${STOP}`],
    partitioned: [
      `$Partition = New-Partition -DiskNumber $Disk.Number -UseMaximumSize${letter ? ` -DriveLetter ${letter}` : ''} ${STOP}`,
    ],
    formatted: [
      ...(lun.blank === 'partitioned' ? partition : []),
      `$Partition | Format-Volume -FileSystem NTFS ${STOP}`,
    ],
  };
  const steps = DISK_STEPS.slice(0, DISK_STEPS.indexOf(stage) + 1).filter((step) => !hasReached(lun, step));
  return onHost(context, host.id, () =>
    steps.length > 0 ? [...disk, ...steps.flatMap((step) => lines[step])] : [],
  );
};

export const BARE_SCRIPTS: { [N in SetupJob]: ScriptWriter<N> } = {
  installFeatures: (context, { host, clustering, multipath }) => {
    const names = [clustering && 'Failover-Clustering', multipath && 'Multipath-IO']
      .filter(Boolean)
      .join(', ');
    return onHost(context, host, () =>
      names ? [`Install-WindowsFeature -Name ${names} -IncludeManagementTools`] : [],
    );
  },
  createVirtualSwitch: (context, { host, name }) =>
    onHost(context, host, ({ nics }) => {
      const ports = nics.flatMap((nic) => (nic.purpose === 'guest' ? quoted(nic.name) : [])).join(', ');
      const named = quoted(name ?? virtualNetworkName(context.tables.networks.values()));
      return [
        ...(ports ? [] : [fillIn('$Adapter', 'Name of the network adapter for virtual machines')]),
        `New-VMSwitch -Name ${named} -NetAdapterName ${ports || '$Adapter'}${invented(context, 'the network adapters')} -AllowManagementOS $false`,
      ];
    }),
  startIscsiService: (context, { host }) => onHost(context, host, () => START),
  claimIscsiDisks: (context, { host }) => onHost(context, host, () => [CLAIM]),
  connectIscsi,
  prepareDisk,
};
