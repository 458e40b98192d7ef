/**
 * The parameters of the commonest cmdlets, from the syntax in Microsoft's reference for Windows Server 2022 and 2025
 * (MicrosoftDocs/windows-powershell-docs) and for PowerShell 5.1 (MicrosoftDocs/PowerShell-Docs), without the common
 * parameters.
 */
import { expect, it } from 'vitest';
import { COMMANDS } from '../commands.ts';
import { commandTable } from '../language/command-table.ts';
import { NotSimulated } from '../language/errors.ts';
import { parameterNamed } from '../language/parameters.ts';

const IN_CLUSTER = 'InputObject Cluster';
const ASKING = 'WhatIf Confirm';
const REMOTE = 'CimSession ComputerName Credential';
const LOGON = `TargetPortalAddress TargetPortalPortNumber InitiatorPortalAddress IsHeaderDigest IsDataDigest
  AuthenticationType InitiatorInstanceName ChapUsername ChapSecret CimSession`;
const REPLICATION = `VMName VM ReplicaServerName ReplicaServerPort AuthenticationType CertificateThumbprint
  CompressionEnabled ReplicateHostKvpItems BypassProxyServer EnableWriteOrderPreservationAcrossDisks
  VSSSnapshotFrequencyHour RecoveryHistory ReplicationFrequencySec AutoResynchronizeEnabled AsReplica
  AutoResynchronizeIntervalStart AutoResynchronizeIntervalEnd AllowedPrimaryServer AsJob Passthru ${REMOTE} ${ASKING}`;

const REFERENCE = {
  'Get-Cluster': 'Name Domain',
  'Stop-Cluster': `Force Wait ${IN_CLUSTER} ${ASKING}`,
  'Get-ClusterLog': `Node Destination TimeSpan UseLocalTime SkipClusterState Health ${IN_CLUSTER}`,
  'Get-ClusterQuorum': IN_CLUSTER,
  'Update-ClusterFunctionalLevel': `Force ${IN_CLUSTER} ${ASKING}`,
  'Set-ClusterQuorum': `DiskOnly NoWitness DiskWitness FileShareWitness CloudWitness AccountName Endpoint AccessKey
    SASToken ContainerName Credential ${IN_CLUSTER}`,
  'Get-ClusterNode': `Name ${IN_CLUSTER}`,
  'Suspend-ClusterNode': `Name Drain ForceDrain Wait TargetNode ${IN_CLUSTER} ${ASKING}`,
  'Resume-ClusterNode': `Name Failback ${IN_CLUSTER}`,
  'Start-ClusterNode': `Name ForceQuorum ClearQuarantine IgnorePersistentState PreventQuorum Wait ${IN_CLUSTER}`,
  'Stop-ClusterNode': `Name Wait ${IN_CLUSTER} ${ASKING}`,
  'Add-ClusterNode': `Name NoStorage ${IN_CLUSTER}`,
  'Remove-ClusterNode': `Name Force Wait IgnoreStorageConnectivityLoss CleanupDisks ${IN_CLUSTER} ${ASKING}`,
  'Get-ClusterGroup': `Name VMId ${IN_CLUSTER}`,
  'Move-ClusterGroup': `Name Node IgnoreLocked Wait ${IN_CLUSTER}`,
  'Remove-ClusterGroup': `VMId Name Force RemoveResources ${IN_CLUSTER} ${ASKING}`,
  'Move-ClusterVirtualMachineRole': `Name Node Cancel MigrationType IgnoreLocked VMId Wait ${IN_CLUSTER}`,
  'Add-ClusterVirtualMachineRole': `Name VMName VirtualMachine VMId ${IN_CLUSTER}`,
  'Get-ClusterResource': `Name VMId ${IN_CLUSTER}`,
  'Get-ClusterOwnerNode': `Resource Group ResourceType ${IN_CLUSTER}`,
  'Set-ClusterOwnerNode': `Resource Group Owners ${IN_CLUSTER}`,
  'Get-ClusterSharedVolume': `Name ${IN_CLUSTER}`,
  'Add-ClusterSharedVolume': `Name ${IN_CLUSTER}`,
  'Remove-ClusterSharedVolume': `Name ${IN_CLUSTER} ${ASKING}`,
  'Move-ClusterSharedVolume': `Name Node Wait ${IN_CLUSTER}`,
  'Invoke-CauRun': `MaxFailedNodes MaxRetriesPerNode NodeOrder PreUpdateScript PostUpdateScript ConfigurationName
    RequireAllNodesOnline WarnAfter StopAfter RebootTimeoutMinutes SeparateReboots EnableFirewallRules FailbackMode
    SuspendClusterNodeTimeoutMinutes SuspendRetriesPerNode WaitForStorageRepairTimeoutMinutes Force ForcePauseNoDrain
    ForcePauseAndDrain ForcePauseDrainAndReboot SkipUpdateChecks ForceSelfUpdate SiteAwareUpdatingOrder ClusterName
    AttemptSoftReboot CauPluginName Credential CauPluginArguments RunPluginsSerially StopOnPluginFailure
    OsRollingUpgrade RebootMode ForceRecovery ClearCorruptReports ${ASKING}`,
  'Get-VM': `Name Id ClusterObject ${REMOTE}`,
  'Start-VM': `Name VM AsJob Passthru ${REMOTE} ${ASKING}`,
  'Stop-VM': `Name VM Save TurnOff Force AsJob Passthru ${REMOTE} ${ASKING}`,
  'Remove-VM': `Name VM Force AsJob Passthru ${REMOTE} ${ASKING}`,
  'New-VM': `Name MemoryStartupBytes BootDevice NoVHD SwitchName Path SourceGuestStatePath Version Prerelease
    Experimental Generation GuestStateIsolationType Force AsJob NewVHDPath NewVHDSizeBytes VHDPath ${REMOTE} ${ASKING}`,
  'Set-VM': `Name VM GuestControlledCacheTypes LowMemoryMappedIoSpace HighMemoryMappedIoSpace ProcessorCount
    DynamicMemory StaticMemory MemoryMinimumBytes MemoryMaximumBytes MemoryStartupBytes AutomaticStartAction
    AutomaticStopAction AutomaticStartDelay AutomaticCriticalErrorAction AutomaticCriticalErrorActionTimeout
    AutomaticCheckpointsEnabled LockOnDisconnect Notes NewVMName SnapshotFileLocation SmartPagingFilePath CheckpointType
    Passthru AllowUnverifiedPaths ${REMOTE} ${ASKING}`,
  'Set-VMProcessor': `VMName VM VMProcessor Count CompatibilityForMigrationEnabled
    CompatibilityForOlderOperatingSystemsEnabled HwThreadCountPerCore Maximum Reserve RelativeWeight
    MaximumCountPerNumaNode MaximumCountPerNumaSocket ResourcePoolName Perfmon EnableHostResourceProtection
    ExposeVirtualizationExtensions Passthru ${REMOTE} ${ASKING}`,
  'Set-VMMemory': `VMName VM VMMemory Buffer DynamicMemoryEnabled MaximumBytes StartupBytes MinimumBytes Priority
    MaximumAmountPerNumaNodeBytes ResourcePoolName Passthru ${REMOTE} ${ASKING}`,
  'Get-VMSnapshot': `VMName VM Name SnapshotType Id ParentOf ChildOf ${REMOTE}`,
  'Get-VMNetworkAdapter': `IsLegacy VMName VM Name ManagementOS SwitchName All VMSnapshot ${REMOTE}`,
  'Get-VMHost': REMOTE,
  'New-Cluster': `Name Node StaticAddress IgnoreNetwork NoStorage S2D AdministrativeAccessPoint Force
    ManagementPointNetworkType`,
  'Get-ClusterAvailableDisk': `Disk All ${IN_CLUSTER}`,
  'Add-ClusterDisk': IN_CLUSTER,
  'Add-ClusterServerRole': `DnsName NetworkNameName Storage StaticAddress IgnoreNetwork Name Wait ${IN_CLUSTER}`,
  'Get-WindowsFeature': 'Name Vhd ComputerName Credential LogPath',
  'Install-WindowsFeature': `Name Restart IncludeAllSubFeature IncludeManagementTools Source ComputerName Credential
    LogPath Vhd ConfigurationFilePath ${ASKING}`,
  'Get-Service':
    'Name DisplayName InputObject ComputerName DependentServices RequiredServices Include Exclude',
  'Start-Service': `Name DisplayName InputObject PassThru Include Exclude ${ASKING}`,
  'Set-Service': `Name InputObject ComputerName DisplayName Description StartupType Status PassThru ${ASKING}`,
  'Set-Disk':
    'Number InputObject Path UniqueId IsOffline IsReadOnly Signature Guid PartitionStyle CimSession',
  'Get-Partition': `DiskNumber PartitionNumber DriveLetter UniqueId DiskId Offset Disk Volume StorageSubSystem
    CimSession`,
  'New-IscsiTargetPortal': LOGON,
  'Connect-IscsiTarget': `NodeAddress IsPersistent IsMultipathEnabled ReportToPnP ${LOGON}`,
  'Get-IscsiTarget': 'NodeAddress IscsiConnection IscsiSession IscsiTargetPortal InitiatorPort CimSession',
  'New-VMSwitch': `Name Id AllowManagementOS NetAdapterName NetAdapterInterfaceDescription SwitchType Notes EnableIov
    MinimumBandwidthMode EnablePacketDirect EnableEmbeddedTeaming AllowNetLbfoTeams ${REMOTE} ${ASKING}`,
  'Enable-VMReplication': `ExcludedVhd ExcludedVhdPath ${REPLICATION}`,
  'Set-VMReplication': `VMReplication InitialReplicationStartTime DisableVSSSnapshotReplication ReplicatedDisks
    ReplicatedDiskPaths Reverse UseBackup ${REPLICATION}`,
  'Resume-VMReplication': `VMName VM VMReplication ReplicationRelationshipType ResynchronizeStartTime Resynchronize
    Continue AsJob Passthru ${REMOTE} ${ASKING}`,
  'Start-VMInitialReplication': `VMName VM VMReplication DestinationPath InitialReplicationStartTime UseBackup AsJob
    Passthru ${REMOTE} ${ASKING}`,
};

const table = commandTable(COMMANDS);

it.each(Object.entries(REFERENCE))(
  'given %s, then each parameter works or is refused as not simulated',
  (name, list) => {
    const cmdlet = table
      .find(name)
      .filter((one) => one.kind === 'cmdlet')
      .find(({ module }) => module !== 'VirtualMachineManager')!;
    const isKnown = (parameter: string) => {
      try {
        return parameterNamed(cmdlet, parameter)?.isExact;
      } catch (error) {
        return error instanceof NotSimulated && error.message.includes(`-${parameter} is not simulated`);
      }
    };
    expect(list.split(/\s+/).filter((parameter) => !isKnown(parameter))).toEqual([]);
    // The others warn of a -WhatIf that Windows does not have.
    expect(cmdlet.changes === true || cmdlet.changes === 'asks').toBe(list.includes('WhatIf'));
  },
);
