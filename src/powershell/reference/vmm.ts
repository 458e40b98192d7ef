/**
 * The rows for Virtual Machine Manager, after the syntax in Microsoft's reference for System Center 2016
 * (MicrosoftDocs/systemcenter-docs-powershell), with the names of VMM 2008 as aliases. `reference.ts` explains the
 * notation.
 */

const SERVER = 'VMMServer:ServerConnection<';
const BEHALF = 'OnBehalfOfUser OnBehalfOfUserRole';
const JOB = 'RunAsynchronously PROTipID JobVariable';
const GET = `${SERVER} ${BEHALF}`;
const CHANGE = `${JOB} ${BEHALF}`;
const CUSTOM = Array.from({ length: 10 }, (_, index) => `Custom${index + 1}`).join(' ');
const OF_PROFILES = 'VMTemplate=Template< HardwareProfile<';
const EQUIVALENT = 'FamilyName Release ID';

const HARDWARE = `Description Owner UserRole CapabilityProfile CPUCount CPUType CPURelativeWeight CPULimitFunctionality
  CPULimitForMigration CPUPerVirtualNumaNodeMaximum MemoryMB MemoryWeight MemoryPerVirtualNumaNodeMaximumMB
  DynamicMemoryEnabled DynamicMemoryMinimumMB DynamicMemoryMaximumMB DynamicMemoryBufferPercentage
  VirtualNumaNodesPerSocketMaximum NumaIsolationRequired VirtualVideoAdapterEnabled MonitorMaximumCount
  MonitorMaximumResolution SecureBootEnabled SecureBootTemplate HighlyAvailable DRProtectionRequired
  RecoveryPointObjective ProtectionProvider ReplicationGroup AutomaticCriticalErrorAction
  AutomaticCriticalErrorActionTimeout CheckpointType JobGroup`;
const PROFILE = `HAVMPriority NumLock BootOrder FirstBootDevice CPUExpectedUtilizationPercent DiskIops
  NetworkUtilizationMbps CPUReserve CPUMaximumPercent`;
const GUEST = `GuestOSProfile FullName OrganizationName ComputerName ProductKey GuiRunOnceCommands TimeZone AnswerFile
  MergeAnswerFile LocalAdministratorCredential Domain DomainJoinCredential Workgroup LinuxDomainName
  LinuxAdministratorSSHKey LinuxAdministratorSSHKeyString`;
const UNATTENDED =
  'Shielded AutoLogonCredential AutoLogonCount UnattendSettings DomainJoinOrganizationalUnit';
const STARTING = 'StartAction StopAction DelayStartSeconds=DelayStart';
const ADAPTER = `IPv4AddressType IPv6AddressType EnableMACAddressSpoofing EnableGuestIPNetworkVirtualizationUpdates
  EnableVMNetworkOptimization VMNetwork VMSubnet PortClassification PortACL VLanEnabled VLanID LogicalNetwork
  ApplyInfrastructurePortProfileForNetworkController VMwarePortGroup NetworkLocation NetworkTag
  DevicePropertiesAdapterNameMode SlotID`;
const MIGRATION = `Description VMPaths BaseDiskPaths RemoteConnectEnabled RemoteConnectPort EnableLiveMigration
  LiveMigrationMaximum LiveStorageMigrationMaximum UseAnyMigrationSubnet MigrationSubnet MigrationAuthProtocol
  MigrationPerformanceOption`;
const HOST = `MaintenanceHost AvailableForPlacement CPUPercentageReserve NetworkPercentageReserve DiskSpaceReserveMB
  MaxDiskIOReservation MemoryReserveMB IsDedicatedToNetworkVirtualizationGateway ${MIGRATION}`;
const HOST_GROUP = 'Description EnableUnencryptedFileTransfer InheritNetworkSettings';
const SSH = 'TCPPort Certificate SshTcpPort SshPublicKey SshPublicKeyFile';
const MACHINES = `Cloud< Service< ComputerTier< ${GET}`;

export const OF_VMM = {
  'Get-VM': MACHINES,
  'Get-SCVirtualMachine': MACHINES,
  'Start-VM': CHANGE,
  'Stop-VM': CHANGE,
  'Shutdown-VM': CHANGE,
  'SaveState-VM': CHANGE,
  'DiscardSavedState-VM': CHANGE,
  'Suspend-VM': CHANGE,
  'Resume-VM': CHANGE,
  'Reset-VM': CHANGE,
  'Stop-SCVirtualMachine': CHANGE,
  'Refresh-VM': `VMHost:Host@0< ${CHANGE}`,
  'Repair-VM': `Force Agent MigrateDBOnlyVM VMHost ${CHANGE}`,
  'Remove-VM': `SkipFileRemoval Force ${CHANGE}`,
  'New-VM': `VM< VirtualHardDisk< VMConfiguration< VMConfigurationScaleOut Cloud LibraryServer SharePath StoreToLibrary
    UseLocalVirtualHardDisk UseDiffDiskOptimization SelfServiceRole CPUCyclesReservePercent CPUCyclesLimitPercent
    BlockDynamicOptimization=ExcludeFromPRO VMShieldingData SkipInstallVirtualizationGuestServices ReturnImmediately
    ${STARTING} ${HARDWARE} ${GUEST} ${SERVER} ${CHANGE}`,
  'Set-VM': `EnableTimeSync=EnableTimeSynchronization VMwareResourcePool RemoveSelfServiceUserRole OperatingSystem
    Enabled VMShieldingData RunAsSystem RunAsUserCredential UseHardwareAssistedVirtualization Cloud
    RemoveCapabilityProfile RemoveFromCloud ClusterNonPossibleOwner ClusterPreferredOwner AvailabilitySetNames QuotaPoint
    CostCenter Tag BlockDynamicOptimization=ExcludeFromPRO ClearDRProtection ${CUSTOM} ${HARDWARE} ${PROFILE} ${CHANGE}`,
  'Move-VM': `BlockLiveMigrationIfHostBusy=BlockLMIfHostBusy DiscardSavedState UseDiffDiskOptimization ReplicationGroup
    ${CHANGE}`,
  'Store-VM': `UseLAN ${CHANGE}`,
  'Get-VirtualNetwork': `VMHostCluster< ID ${SERVER}`,
  'Get-VirtualNetworkAdapter': `ID@0 Name@1 VMHost< ParentTypeVMOrHost ${OF_PROFILES} ${GET}`,
  'New-VirtualNetworkAdapter': `VirtualNetwork@0 NoVMNetwork ${OF_PROFILES} ${ADAPTER} ${SERVER} ${CHANGE}`,
  'Set-VirtualNetworkAdapter': `VMNetworkServiceSetting RequiredBandwidth NoLogicalNetwork NoPortClassification
    IPv4Addresses IPv6Addresses ${ADAPTER} ${CHANGE}`,
  'Remove-VirtualNetworkAdapter': `SlotID ${CHANGE}`,
  'Get-VirtualDVDDrive': `ID ${OF_PROFILES} ${GET}`,
  'Set-VirtualDVDDrive': `VMHostDrive=HostDrive AnyVMHostDrive=AnyHostDrive Bus LUN SourceBus SourceLUN ${CHANGE}`,
  'Get-VMHostDisk': SERVER,
  'Get-VMHostVolume': `LibraryServer< StorageArray< ${SERVER}`,
  'Get-VirtualDiskDrive': `ID@0 VMTemplate=Template< ${GET}`,
  'New-VirtualDiskDrive': `VirtualHardDisk< VMTemplate=Template< UseLocalVirtualHardDisk VirtualHardDiskFormatType
    CreateDiffDisk SharedStorage BootVolume SystemVolume VolumeType StorageClassification StorageQoSPolicy AnyStorageDisk
    ReturnImmediately ${SERVER} ${CHANGE}`,
  'Remove-VirtualDiskDrive': `SkipDeleteVHD JobGroup Force ${CHANGE}`,
  'Convert-VirtualDiskDrive': `VHDX VHD Path FileName VHDFormatType DeleteSource ValidateOnCompletion BlockSizeBytes
    LogicalSectorSizeBytes JobGroup ${JOB}`,
  'Expand-VirtualDiskDrive': `JobGroup ${CHANGE}`,
  'Get-VMCheckpoint': `ID ${GET}`,
  'New-VMCheckpoint': `VMMServer ${CHANGE}`,
  'Restore-VMCheckpoint': CHANGE,
  'Remove-VMCheckpoint': CHANGE,
  'Get-Template': `ComputerTierTemplate< ID ${GET}`,
  'New-Template': `VMTemplate=Template< VirtualHardDisk< HardwareProfile OperatingSystem Generation ApplicationProfile
    SQLProfile NoCustomization ${HARDWARE} ${PROFILE} ${GUEST} ${UNATTENDED} ${SERVER} ${JOB}`,
  'Remove-Template': `Force ${JOB}`,
  'Get-HardwareProfile': `ID ${GET}`,
  'New-HardwareProfile': `HardwareProfile< Generation ${HARDWARE} ${PROFILE} ${SERVER} ${JOB}`,
  'Remove-HardwareProfile': JOB,
  'Get-GuestOSProfile': `AnswerFile< OperatingSystem< ID ${GET}`,
  'New-GuestOSProfile': `Description Owner UserRole RemoveServerFeatures DisableAutoLogon
    RemoveDomainJoinOrganizationalUnit ${GUEST} ${UNATTENDED} ${SERVER} ${JOB}`,
  'Remove-GuestOSProfile': `Force ${JOB}`,
  'Get-VirtualHardDisk': `VM< VMTemplate=Template< ${EQUIVALENT} ${GET}`,
  'Remove-VirtualHardDisk': `JobGroup Force ${JOB}`,
  'Get-ISO': `${EQUIVALENT} ${GET}`,
  'Remove-ISO': `Force ${JOB}`,
  'Get-LibraryServer': `ComputerName@0 ID ${SERVER}`,
  'Get-LibraryShare': `ID ${GET}`,
  'Get-OperatingSystem': `ID ApplicationProfile< ${SERVER}`,
  'Get-VMHost': SERVER,
  'Add-VMHost': `Reassociate PerimeterNetworkHost NonTrustedDomainHost XenServerHost VirtualizationManager VMHostCluster
    SecurityFile EncryptionKey EnableSecureMode ${SSH} ${HOST} ${SERVER} ${JOB}`,
  'Set-VMHost': `BMCAddress BMCRunAsAccount BMCPort BMCProtocol BMCCustomConfigurationProvider SMBiosGuid
    ManagementAdapterMACAddress KeyProtectionServerUrl AttestationServerUrl CodeIntegrityPolicy
    ApplyLatestCodeIntegrityPolicy BypassMaintenanceModeCheck SecureRemoteConnectEnabled RemoteConnectCertificatePath
    RemoveRemoteConnectCertificate VMHostManagementCredential NumaSpanningEnabled FibreChannelWorldWidePortNameMinimum
    FibreChannelWorldWidePortNameMaximum FibreChannelWorldWideNodeName JobGroup ${CUSTOM} ${HOST} ${JOB}`,
  'Disable-VMHost': JOB,
  'Enable-VMHost': JOB,
  'Refresh-VMHost': `RefreshOutOfBandProperties ${JOB}`,
  'Remove-VMHost': `VMMServer RemoveHostWithVMs ${JOB}`,
  'Move-VMHost': JOB,
  'Associate-VMHost': `${SSH} ${JOB}`,
  'Get-VMHostGroup': `ID ParentHostGroup< ${SERVER}`,
  'New-VMHostGroup': `${HOST_GROUP} ${SERVER} ${JOB}`,
  'Set-VMHostGroup': `JobGroup ${HOST_GROUP} ${JOB}`,
  'Remove-VMHostGroup': JOB,
  'Get-VMHostCluster': `ID ${SERVER}`,
  'Add-VMHostCluster': `VirtualizationManager ClusterReserve AddVMHostJobsListVariable Reassociate NonTrustedDomainHost
    ${MIGRATION} ${SERVER} ${JOB}`,
  'Set-VMHostCluster': `Description JobGroup SetQuorumNodeMajority SetQuorumDisk VMHostManagementCredential ${JOB}`,
  'Move-VMHostCluster': JOB,
  'Refresh-VMHostCluster': JOB,
  'Get-VMMServer': `TCPPort ConnectAs UserRoleName Credential RetainObjectCache RetainDeletedObjects AllowJobGC
    ForOnBehalfOf`,
  'Set-VMMServer': `DiagnosticsAndUsageData VMRCAccessAccount VMRCDefaultPort VMConnectDefaultPort LibraryRefresherEnabled
    LibraryRefresherFrequency AutomaticLogicalNetworkCreationEnabled LogicalNetworkMatch BackupLogicalNetworkMatch
    AutomaticVirtualNetworkCreationEnabled VMSubnetIDRangeStart VMSubnetIDRangeEnd VMConnectTimeToLiveInMinutes
    VMConnectGatewayCertificatePath VMConnectGatewayCertificatePassword VMConnectHyperVCertificatePath
    VMConnectHyperVCertificatePassword VMConnectNCCertificatePath VMConnectNCCertificatePassword
    VMConnectHostIdentificationMode KeyProtectionServerUrl AttestationServerUrl ShieldingHelperVhd ${JOB}`,
  'Get-VMHostRating': `VMHost< VMHostGroup< VMConfiguration Cloud RequireGuardedHost CPUPriority MemoryPriority
    DiskPriority NetworkPriority ReplicationGroup CPUExpectedUtilizationPercent NetworkUtilizationExpectedMbps
    DiskIOExpectedCountPerSecond IsCloudOnlyRating LUNCountRequirement
    UseDefaultPath OperatingSystem DiscoveryID ReturnFirstSuitableHost JobGroup
    RunAsynchronously JobVariable ${OF_PROFILES} ${SERVER}`,
  'Get-Job': `Job< ${GET}`,
  'Get-Step': `Name ${BEHALF}`,
  'Stop-Job': BEHALF,
  'Restart-Job': `SkipLastFailedStep ${BEHALF}`,
  'Get-PROTip': `VMHost< VMHostCluster< ${SERVER}`,
  'Invoke-PROTip': `VMMServer ${JOB}`,
  'Dismiss-PROTip': `VMMServer ${JOB}`,
  'Get-Certificate': `TCPPort Filename ${SERVER}`,
  'Get-VirtualizationManager': SERVER,
  'Add-VirtualizationManager': `TCPPort EnableSecureMode=SecureMode Description ${SERVER} ${JOB}`,
  'New-V2V': `VMXPath VMXComputerConfiguration LibraryServer JobGroup Trigger Description Owner UserRole CPUCount
    CPURelativeWeight CPUType MemoryMB EnableVMNetworkOptimization EnableMACAddressSpoofing LogicalNetwork VMNetwork
    NoConnection MACAddress MACAddressType SourceNetworkConnectionID VirtualNetwork VirtualNetworkAdapter VLanEnabled
    VLanID OverridePatchPath SkipInstallVirtualizationGuestServices NetworkLocation NetworkTag ${STARTING} ${SERVER}
    ${JOB}`,
};
