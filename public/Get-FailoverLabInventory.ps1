#Requires -Version 5.1
#Requires -PSEdition Desktop
#Requires -RunAsAdministrator
<#
.SYNOPSIS
Writes an inventory of a Hyper-V failover cluster to a file that Failover Lab can import.

.DESCRIPTION
Run it as an administrator on one node, in Windows PowerShell 5.1. It only reads, and sends nothing anywhere.
The file contains names, sizes, states, processor use, failover settings, the server of a file share witness,
the health of Hyper-V Replica, and the paths of virtual disks and ISO files.
It contains no notes, accounts, IP addresses, serial numbers, error messages or witness keys.
A node that does not respond is recorded in the file, and the other nodes are still read.
It asks before it replaces a file, unless you add -Force.

This script has been tested with stand-in cmdlets in PowerShell 7, also in the constrained language of App Control.
It has not run on a real cluster.

.EXAMPLE
powershell -ExecutionPolicy Bypass -File .\Get-FailoverLabInventory.ps1 -Path .\inventory.json
#>
param([string]$Path = 'failover-lab-inventory.json', [switch]$Force)

$ErrorActionPreference = 'Stop'

$folder = Split-Path -Path $Path -Parent
if ($folder -and -not (Test-Path -LiteralPath $folder -PathType Container)) {
    throw "The folder $folder does not exist. Create it, or give another -Path."
}
if (Test-Path -LiteralPath $Path -PathType Container) { throw "$Path is a folder. Add the name of a file." }
if ((Test-Path -LiteralPath $Path) -and -not $Force -and (Read-Host "$Path exists. Replace it? (y/n)") -notin 'y', 'yes') {
    throw "$Path was not replaced. Give another -Path, or add -Force."
}

# App Control allows only a few types and their methods, so every record is a plain hashtable.
$found = @{ Failures = @() }

# Returns what $Read returns. A failure is recorded by its category, because its message can name an account.
function Read-Part([string]$Command, [string]$Target, [scriptblock]$Read) {
    try { & $Read }
    catch {
        $found.Failures += [ordered]@{ FailedCommand = $Command; Target = $Target; Category = "$($_.CategoryInfo.Category)" }
        Write-Warning "$Command failed for ${Target}: $($_.Exception.Message)"
    }
}

# The same for what only some clusters have. Without it, the import asks.
function Read-Extra([string]$What, [scriptblock]$Read) {
    try { & $Read }
    catch { Write-Warning "$What could not be read: $($_.Exception.Message)" }
}

function Test-Command([string]$Name) { [bool](Get-Command $Name -ErrorAction Ignore) }
function Get-OwnerName($Object) { ($Object | Get-ClusterOwnerNode).OwnerNodes | ForEach-Object { $_.Name } }

# A role moves only to a node that may own each of its resources. A resource without a list allows all nodes.
function Get-SharedOwnerName($Group, $Resources) {
    $shared = @()
    foreach ($resource in $Resources) {
        $owners = @(Get-OwnerName $resource | Where-Object { $_ })
        if (-not $owners) { continue }
        $shared = @($owners | Where-Object { -not $shared -or $_ -in $shared })
        if (-not $shared) { return "$($Group.OwnerNode.Name)" }
    }
    $shared
}

# Returns the mean use of a node's processors over five seconds, in percent.
# Only the counter of the hypervisor includes the guests, and the name of its class is the same in every language.
function Get-ProcessorUse([string]$Node) {
    $class = 'Win32_PerfFormattedData_HvStats_HyperVHypervisorLogicalProcessor'
    $readings = @(foreach ($second in 0..5) {
        if ($second) { Start-Sleep -Seconds 1 }
        $total = Get-CimInstance -ComputerName $Node -ClassName $class | Where-Object { $_.Name -eq '_Total' }
        # The first reading has no interval to refer to.
        if ($second -and $total) { $total.PercentTotalRunTime }
    })
    if ($readings) { [int]($readings | Measure-Object -Average).Average }
}

# Returns how many physical adapters of an external switch have a link, also through a team.
function Get-UplinkCount($Switch, [string]$Node) {
    $adapters = @(Get-NetAdapter -CimSession $Node)
    $descriptions = @($Switch.NetAdapterInterfaceDescriptions) + $Switch.NetAdapterInterfaceDescription
    $names = foreach ($adapter in $adapters | Where-Object { $_.InterfaceDescription -in $descriptions }) {
        if ($adapter.InterfaceDescription -notlike '*Multiplexor*') { $adapter.Name; continue }
        $team = (Get-NetLbfoTeamNic -CimSession $Node | Where-Object { $_.Name -eq $adapter.Name }).Team
        (Get-NetLbfoTeamMember -CimSession $Node | Where-Object { $_.Team -eq $team }).Name
    }
    if ($names) { @($adapters | Where-Object { $_.Name -in $names -and "$($_.Status)" -eq 'Up' }).Count }
}

# The name of the module keeps PowerCLI, which also has a Get-Cluster, from answering.
$own = FailoverClusters\Get-Cluster
$letters = Read-Extra 'The drive letters of cluster disks' {
    $paths = @(Get-CimInstance -Namespace root/MSCluster -ClassName MSCluster_DiskPartition | ForEach-Object { "$($_.Path)" })
    if ($paths -match '^[A-Z]:$') { ($paths -match '^[A-Z]:$') -join ', ' } else { 'no letters' }
}
$cluster = $own | Select-Object Name, SameSubnetDelay, SameSubnetThreshold, CrossSubnetDelay, CrossSubnetThreshold,
    DynamicQuorum, DrainOnShutdown, QuarantineThreshold, ResiliencyDefaultPeriod, S2DEnabled, ClusterEnforcedAntiAffinity,
    @{ Name = 'ClusterDrives'; Expression = { $letters } }

# A node can be in a chassis and a rack within its site.
$domains = @(if (Test-Command Get-ClusterFaultDomain) { Read-Extra 'The sites' { Get-ClusterFaultDomain } })
function Get-SiteName([string]$Name) {
    $domain = $domains | Where-Object { $_.Name -eq $Name -and "$($_.Type)" -eq 'Node' }
    foreach ($level in 1..3) {
        $domain = $domains | Where-Object { $domain.ParentName -and $_.Name -eq $domain.ParentName } | Select-Object -First 1
        if ("$($domain.Type)" -eq 'Site') { return $domain.Name }
    }
}

# ConvertTo-Json would write a state as a number, and an owner as a whole object, so these become text.
$nodes = @(foreach ($node in Get-ClusterNode) {
    [ordered]@{
        Name = $node.Name; State = "$($node.State)"; NodeWeight = $node.NodeWeight; DynamicWeight = $node.DynamicWeight
        BuildNumber = $node.BuildNumber; Site = "$(Get-SiteName $node.Name)"
    }
})
$quorum = Read-Part Get-ClusterQuorum $own.Name {
    $votes = Get-ClusterQuorum
    # Only this parameter is asked for, because a cloud witness has its key among them.
    $share = if ($votes.QuorumResource.ResourceType.Name -eq 'File Share Witness') {
        Read-Extra 'The share of the witness' { ($votes.QuorumResource | Get-ClusterParameter -Name SharePath).Value }
    }
    [ordered]@{
        QuorumType = "$($votes.QuorumType)"; QuorumResource = "$($votes.QuorumResource.Name)"
        ResourceType = "$($votes.QuorumResource.ResourceType.Name)"; WitnessState = "$($votes.QuorumResource.State)"
        WitnessServer = "$(("$share" -split '\\')[2])" -replace '^[\d.]+$'
    }
}
$networks = @(foreach ($network in @(Read-Part Get-ClusterNetwork $own.Name { Get-ClusterNetwork })) {
    [ordered]@{ Name = $network.Name; State = "$($network.State)"; Role = "$($network.Role)"; Metric = $network.Metric }
})

$virtualDisks = @(if ($own.S2DEnabled) { Read-Extra 'The volumes of the pool' { Get-VirtualDisk } })
$drives = @(if ($own.S2DEnabled) {
    Read-Extra 'The drives of the pool' {
        $pooled = (Get-StoragePool -IsPrimordial $false | Get-PhysicalDisk).UniqueId
        # A node can be listed once for each storage subsystem.
        foreach ($node in Get-StorageNode | Sort-Object Name -Unique) {
            foreach ($drive in Get-PhysicalDisk -StorageNode $node -PhysicallyConnected | Where-Object { $_.UniqueId -in $pooled }) {
                [ordered]@{
                    StorageNode = $node.Name; MediaType = "$($drive.MediaType)"; Usage = "$($drive.Usage)"
                    HealthStatus = "$($drive.HealthStatus)"; Size = $drive.Size
                }
            }
        }
    }
})
$volumes = @(foreach ($volume in @(Read-Part Get-ClusterSharedVolume $own.Name { Get-ClusterSharedVolume })) {
    $info = @($volume.SharedVolumeInfo)[0]
    # A volume can be renamed, and its default name depends on the language, so its id comes first.
    $id = if ($virtualDisks) { Read-Extra "The id of $($volume.Name)" { ($volume | Get-ClusterParameter -Name VirtualDiskId).Value } }
    $disk = $virtualDisks | Where-Object { $id -and $_.ObjectId -like "*$id*" }
    if (-not $disk) { $disk = $virtualDisks | Where-Object { $volume.Name -eq "Cluster Virtual Disk ($($_.FriendlyName))" } }
    [ordered]@{
        Name = $volume.Name; State = "$($volume.State)"; FriendlyVolumeName = $info.FriendlyVolumeName; Size = $info.Partition.Size
        ResiliencySettingName = $disk.ResiliencySettingName; PhysicalDiskRedundancy = $disk.PhysicalDiskRedundancy
        HealthStatus = "$($disk.HealthStatus)"
    }
})

$groups = @(foreach ($group in @(Read-Part Get-ClusterGroup $own.Name { Get-ClusterGroup })) {
    $resources = @(Read-Part Get-ClusterResource $group.Name { $group | Get-ClusterResource })
    [ordered]@{
        Name = $group.Name; OwnerNode = "$($group.OwnerNode.Name)"; State = "$($group.State)"
        GroupType = "$($group.GroupType)"; Priority = $group.Priority; AutoFailbackType = $group.AutoFailbackType
        FailoverThreshold = $group.FailoverThreshold; FailoverPeriod = $group.FailoverPeriod
        AntiAffinityClassNames = @($group.AntiAffinityClassNames | Where-Object { $_ })
        PreferredOwners = @(Read-Part Get-ClusterOwnerNode $group.Name { Get-OwnerName $group })
        PossibleOwners = @(Read-Part Get-ClusterOwnerNode $group.Name { Get-SharedOwnerName $group $resources })
        ResourceCount = $resources.Count
    }
})
$rules = @(if (Test-Command Get-ClusterAffinityRule) {
    foreach ($rule in @(Read-Extra 'The affinity rules' { Get-ClusterAffinityRule })) {
        [ordered]@{
            Name = $rule.Name; RuleType = "$($rule.RuleType)"; Enabled = $rule.Enabled; SoftAntiAffinity = $rule.SoftAntiAffinity
            Groups = @($rule.Groups | ForEach-Object { "$_" })
        }
    }
})

# The name of the module keeps VMM and PowerCLI, which also have a Get-VM, from answering.
$hosts = @(foreach ($node in $nodes) {
    Read-Part Get-VMHost $node.Name {
        $size = Hyper-V\Get-VMHost -ComputerName $node.Name
        $cores = Read-Extra "The cores of $($node.Name)" {
            (Get-CimInstance -ComputerName $node.Name -ClassName Win32_Processor | Measure-Object -Property NumberOfCores -Sum).Sum
        }
        $use = Read-Extra "The processor use of $($node.Name)" { Get-ProcessorUse $node.Name }
        [ordered]@{
            Name = $size.Name; MemoryCapacity = $size.MemoryCapacity; LogicalProcessorCount = $size.LogicalProcessorCount
            CoreCount = "$cores"; CpuUtilization = "$use"
        }
    }
})
$switches = @(foreach ($node in $nodes) {
    foreach ($switch in @(Read-Part Get-VMSwitch $node.Name { Hyper-V\Get-VMSwitch -ComputerName $node.Name })) {
        $uplinks = if ("$($switch.SwitchType)" -eq 'External') { Read-Extra "The adapters of $($node.Name)" { Get-UplinkCount $switch $node.Name } }
        [ordered]@{ Name = $switch.Name; ComputerName = $node.Name; SwitchType = "$($switch.SwitchType)"; AdaptersUp = $(if ($null -ne $uplinks) { $uplinks } else { '' }) }
    }
})
$machines = @(foreach ($node in $nodes) {
    foreach ($vm in @(Read-Part Get-VM $node.Name { Hyper-V\Get-VM -ComputerName $node.Name })) {
        $role = if ($vm.IsClustered) { Read-Part Get-ClusterGroup $vm.Name { Get-ClusterGroup -VMId $vm.VMId } }
        # A replica that feeds an extended replica has two replications, so the time is that of the first one.
        $replicated = if ("$($vm.ReplicationMode)" -in 'Primary', 'Replica', 'ExtendedReplica') {
            Read-Extra "The replication of $($vm.Name)" {
                $time = @(Hyper-V\Get-VMReplication -VM $vm)[0].LastReplicationTime
                if ($time) { $time.ToString('s') }
            }
        }
        [ordered]@{
            Name = $vm.Name; VMId = "$($vm.VMId)"; ComputerName = $node.Name; State = "$($vm.State)"
            IsClustered = $vm.IsClustered; ClusterGroup = "$($role.Name)"; ProcessorCount = $vm.ProcessorCount
            MemoryAssigned = $vm.MemoryAssigned; MemoryStartup = $vm.MemoryStartup
            DynamicMemoryEnabled = $vm.DynamicMemoryEnabled; MemoryDemand = $vm.MemoryDemand
            MemoryMinimum = $vm.MemoryMinimum; MemoryMaximum = $vm.MemoryMaximum
            ConfigurationLocation = "$($vm.ConfigurationLocation)"
            ReplicationMode = "$($vm.ReplicationMode)"; ReplicationHealth = "$($vm.ReplicationHealth)"; LastReplicationTime = "$replicated"
            SwitchNames = @($vm.NetworkAdapters | ForEach-Object { $_.SwitchName } | Where-Object { $_ })
            IsoFiles = @($vm.DVDDrives | ForEach-Object { $_.Path } | Where-Object { $_ })
            HardDrives = @(Read-Part Get-VMHardDiskDrive $vm.Name {
                Hyper-V\Get-VMHardDiskDrive -VM $vm | ForEach-Object { "$($_.Path)" }
            })
        }
    }
})

[ordered]@{
    format = 'failover-lab-inventory/1'; cluster = $cluster; quorum = $quorum; nodes = $nodes; hosts = $hosts
    networks = $networks; switches = $switches; volumes = $volumes; drives = $drives; groups = $groups; rules = $rules
    machines = $machines; failures = @($found.Failures)
} | ConvertTo-Json -Depth 4 | Set-Content -LiteralPath $Path -Encoding UTF8

"Wrote $Path. Nodes: $($nodes.Count). Virtual machines: $($machines.Count). Failed requests: $($found.Failures.Count)."
