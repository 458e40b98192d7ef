# Stand-ins for the cmdlets of FailoverClusters and Hyper-V, which PowerShell on Linux lacks.
# States are enums and owners are objects, as in the real modules, so that JSON and CSV get the real shapes.
# The cluster "weak" has a pool, two sites, a failed witness on one of its machines, renamed volumes, and a switch, an adapter and an ISO file that hinder a failover.
# The cluster "replicas" has a replica, a primary that is critical, and one without a first copy.
# The cluster "pair" has two nodes and a pool, and is sound unless $Plant names an entry of plants.ps1.
param([ValidateSet('one-node', 'whole', 'silent-node', 'weak', 'replicas', 'pair')][string]$Case, [string]$Plant)

enum VMState { Running = 2; Off = 3; Saved = 6 }
enum VMReplicationMode { None; Primary; Replica; TestReplica; ExtendedReplica }
enum VMReplicationHealthState { NotApplicable; Normal; Warning; Critical }
enum NodeState { Up; Down; Paused }
enum GroupState { Online; Offline; Failed }
enum GroupType { Cluster = 1; AvailableStorage = 2; FileServer = 100; VirtualMachine = 111 }
enum NetworkRole { None = 0; Cluster = 1; ClusterAndClient = 3 }

function New-Named([string]$Name, $Properties = @{}) {
    $object = [pscustomobject]@{ Name = $Name }
    foreach ($key in $Properties.Keys) { $object | Add-Member $key $Properties[$key] }
    $object | Add-Member -MemberType ScriptMethod -Name ToString -Value { $this.Name } -Force -PassThru
}

$nodes = foreach ($name in $(if ($Case -eq 'one-node') { 'HV1' } elseif ($Case -eq 'pair') { 'HV1', 'HV2' } else { 'HV1', 'HV2', 'HV3' })) {
    New-Named $name ([ordered]@{ State = [NodeState]::Up; NodeWeight = 1; DynamicWeight = 1; BuildNumber = 20348 })
}

$replications = @(if ($Case -eq 'replicas') {
    'Name,Mode,Health,Time', 'SQL 01,Primary,Critical,2025-03-04T07:05:09', 'Büro,Replica,Normal,2025-03-04T16:55:02', 'Mail,Primary,Warning,' | ConvertFrom-Csv
})

$number = 0
$machines = @'
Name,Node,State,GB,Role,Volumes
SQL 01,HV1,Running,32,SQL 01,Volume1 Volume2
Büro,HV1,Off,4,Büro,Volume1
Web server with a very long name,HV2,Running,1.5,Web server with a very long name,Volume2
DC,HV2,Running,2,,
Mail,HV3,Running,16,SCVMM Mail Resources,Volume1
'@ | ConvertFrom-Csv | Select-Object -First $(if ($Case -eq 'one-node') { 1 } elseif ($Case -eq 'pair') { 3 } else { 5 }) | ForEach-Object {
    $bytes = [long]([double]$_.GB * 1GB)
    $folders = if ($_.Volumes) { $_.Volumes.Split(' ').ForEach{ "C:\ClusterStorage\$_" } } else { 'D:\VMs' }
    $replication = $replications | Where-Object Name -EQ $_.Name
    @{ Row = $_; Replication = $replication; Disks = @($folders.ForEach{ "$_\disk.vhdx" }); Vm = [pscustomobject]@{
        Name = $_.Name; State = [VMState]$_.State; ComputerName = $_.Node; IsClustered = [bool]$_.Role
        VMId = [guid]('00000000-0000-0000-0000-{0:d12}' -f ++$number); ProcessorCount = 2
        MemoryAssigned = $(if ($_.State -eq 'Off') { 0 } else { $bytes }); MemoryStartup = $bytes
        DynamicMemoryEnabled = $_.Name -like 'Web*'; MemoryDemand = 1GB; MemoryMinimum = 512MB; MemoryMaximum = 1TB
        ConfigurationLocation = "$(@($folders)[0])\$($_.Name)"; NetworkAdapters = @([pscustomobject]@{ SwitchName = 'Guests' })
        DVDDrives = @([pscustomobject]@{ Path = $(if ($Case -eq 'weak' -and $_.Name -eq 'Mail') { 'C:\ISO\setup.iso' }) })
        ReplicationMode = [VMReplicationMode]($replication.Mode ?? 'None'); ReplicationHealth = [VMReplicationHealthState]($replication.Health ?? 'NotApplicable')
        Path = @($folders)[0]; Notes = "password: secret`nsecond line"
    } }
}

function New-Group([string]$Name, [string]$Node, [GroupState]$State, [GroupType]$Type) {
    $classes = [Collections.Specialized.StringCollection]::new()
    if ($Name -like 'SQL*') { [void]$classes.Add('databases') }
    New-Named $Name ([ordered]@{
        OwnerNode = $nodes | Where-Object Name -EQ $Node; State = $State; GroupType = $Type
        Priority = $(if ($Name -like 'SQL*') { 3000 } elseif ($Type -eq 'Cluster') { 13000 } else { 2000 })
        AntiAffinityClassNames = $classes; AutoFailbackType = 0; FailoverThreshold = [uint32]::MaxValue; FailoverPeriod = 6
    })
}
$groups = @(
    New-Group 'Available Storage' HV1 Offline AvailableStorage
    New-Group 'Cluster Group' HV1 Online Cluster
    if ($Case -ne 'one-node') { New-Group Files HV2 Online FileServer }
    foreach ($row in $machines.Row | Where-Object Role) {
        New-Group $row.Role $row.Node $(if ($row.State -eq 'Off') { 'Offline' } else { 'Online' }) VirtualMachine
    }
)
$witness = if ($Case -ne 'one-node') {
    New-Named 'File Share Witness' ([ordered]@{
        ResourceType = New-Named 'File Share Witness'; State = $(if ($Case -eq 'weak') { 'Failed' } else { 'Online' })
    })
}
$cluster = New-Named CL1 ([ordered]@{ SameSubnetDelay = 1000; SameSubnetThreshold = 20; DynamicQuorum = 1; S2DEnabled = [int]($Case -in 'weak', 'pair'); ClusterEnforcedAntiAffinity = [int]($Case -eq 'weak') })
$data = @{ Case = $Case; Cluster = $cluster; Nodes = $nodes; Machines = $machines; Groups = $groups; Witness = $witness }
$data.Networks = @(New-Named 'Cluster Network 1' ([ordered]@{ State = 'Up'; Metric = 70000; Role = [NetworkRole]3 }))
$data.Volumes = 1, 2 | ForEach-Object {
    $info = [pscustomobject]@{ FriendlyVolumeName = "C:\ClusterStorage\Volume$_"; Partition = @{ Size = 2TB } }
    New-Named $(if ($Case -eq 'weak') { "Renamed $_" } else { "Cluster Disk $_" }) ([ordered]@{ State = 'Online'; SharedVolumeInfo = @($info) })
}

$data.Share = if ($Case -eq 'weak') { '\\DC.corp.example\Witness' } else { '\\FS1\Witness' }
$data.OwnerCounts = @{ 'SQL 01' = 1; 'Virtual Machine SQL 01' = 2 }
$data.Apart = if ($Case -eq 'weak') { 'SQL 01', 'SCVMM Mail Resources' }
$data.VirtualDisks = 1, 2 | ForEach-Object {
    [pscustomobject]@{
        FriendlyName = "Volume$_"; ObjectId = "VD:{pool}{disk-$_}"; ResiliencySettingName = 'Mirror'; HealthStatus = 'Healthy'
        PhysicalDiskRedundancy = $(if ($Case -eq 'pair') { 1 } else { $_ })
    }
}
$data.Drives = if ($Case -eq 'pair') {
    1..4 | ForEach-Object { [pscustomobject]@{ UniqueId = "data$_"; MediaType = 'SSD'; Usage = 'Auto-Select'; HealthStatus = 'Healthy'; Size = 4TB } }
} else {
    [pscustomobject]@{ UniqueId = 'cache'; MediaType = 'SSD'; Usage = 'Journal'; HealthStatus = 'Healthy'; Size = 800GB }
    [pscustomobject]@{ UniqueId = 'data'; MediaType = 'HDD'; Usage = 'Auto-Select'; HealthStatus = 'Healthy'; Size = 4TB }
}
$data.Hosts = @{}
foreach ($name in $nodes.Name) {
    $data.Hosts[$name] = @{ Memory = 128GB - 300KB; Processors = 32; Use = 12; Switch = 'Guests'; SwitchType = 'External'; Links = 'Up', 'Up' }
}
if ($Case -eq 'weak') { $data.Hosts.HV2.Switch = 'Guest'; $data.Hosts.HV3.Links = 'Up', 'Disconnected' }
if ($Plant) {
    $plants = & "$PSScriptRoot/plants.ps1"
    & $plants[$Plant]
}

New-Module -Name FailoverClusters -ArgumentList $data {
    param($data)
    function Get-Cluster { $data.Cluster }
    function Get-ClusterNode { $data.Nodes }
    function Get-ClusterNetwork { $data.Networks }
    function Get-ClusterSharedVolume { $data.Volumes }
    function Get-ClusterQuorum { [pscustomobject]@{ Cluster = $data.Cluster; QuorumResource = $data.Witness; QuorumType = 'Majority' } }
    function Get-ClusterGroup($VMId) {
        $role = ($data.Machines | Where-Object { $_.Vm.VMId -eq $VMId }).Row.Role
        $data.Groups | Where-Object { -not $VMId -or $_.Name -eq $role }
    }
    if ($data.Apart) {
        function Get-ClusterAffinityRule { [pscustomobject]@{ Name = 'Apart'; RuleType = 'DifferentNode'; Enabled = 1; Groups = $data.Apart } }
    }
    if ($data.Case -eq 'weak') {
        function Get-ClusterFaultDomain {
            'Name,Type,ParentName', 'North,Site,', 'South,Site,', 'Rack 1,Rack,North', 'HV1,Node,Rack 1', 'HV2,Node,North', 'HV3,Node,South' | ConvertFrom-Csv
        }
    }
    filter Get-ClusterParameter($Name) {
        $values = @{ SharePath = $data.Share; VirtualDiskId = $_.Name -replace '^\D+', 'disk-' }
        [pscustomobject]@{ Name = $Name; Value = $values[$Name] }
    }
    filter Get-ClusterResource {
        if ($_.GroupType -ne 'VirtualMachine') { return }
        foreach ($type in 'Virtual Machine', 'Virtual Machine Configuration') { [pscustomobject]@{ Name = "$type $_"; ResourceType = @{ Name = $type } } }
    }
    filter Get-ClusterOwnerNode {
        $count = $data.OwnerCounts[$_.Name]
        [pscustomobject]@{ ClusterObject = $_.Name; OwnerNodes = @($data.Nodes | Select-Object -First ([int]$count)) }
    }
} | Import-Module -Global -Force

# HV1 has a switch-embedded team, and the others a classic one.
New-Module -Name Windows -ArgumentList $data {
    param($data)
    function Start-Sleep($Seconds) {}
    function Get-CimInstance($Namespace, $ClassName, $ComputerName) {
        switch ($ClassName) {
            MSCluster_DiskPartition { 'Path', '\\?\Volume{1}\', 'Q:' | ConvertFrom-Csv }
            Win32_Processor { 1, 2 | ForEach-Object { [pscustomobject]@{ NumberOfCores = $data.Hosts[$ComputerName].Processors / 4 } } }
            Win32_PerfFormattedData_HvStats_HyperVHypervisorLogicalProcessor {
                [pscustomobject]@{ Name = 'Hv LP 0'; PercentTotalRunTime = 100 }
                [pscustomobject]@{ Name = '_Total'; PercentTotalRunTime = $data.Hosts[$ComputerName].Use }
            }
        }
    }
    function Get-NetAdapter($CimSession) {
        $first, $second = $data.Hosts[$CimSession].Links
        'Name,InterfaceDescription,Status', "NIC1,Port 1,$first", "NIC2,Port 2,$second", 'NIC3,Port 3,Up', 'Team,Network Adapter Multiplexor Driver,Up' | ConvertFrom-Csv
    }
    function Get-NetLbfoTeamNic($CimSession) { 'Name,Team', 'Team,Team' | ConvertFrom-Csv }
    function Get-NetLbfoTeamMember($CimSession) { 'Name,Team', 'NIC1,Team', 'NIC2,Team' | ConvertFrom-Csv }
    function Get-VirtualDisk { $data.VirtualDisks }
    function Get-StoragePool($IsPrimordial) { 'Pool' }
    function Get-StorageNode { $data.Nodes + $data.Nodes | ForEach-Object { [pscustomobject]@{ Name = "$($_.Name).corp.example" } } }
    function Get-PhysicalDisk($StorageNode, [switch]$PhysicallyConnected) {
        $data.Drives
        if ($StorageNode) { [pscustomobject]@{ UniqueId = 'boot'; MediaType = 'SSD'; Size = 200GB } }
    }
} | Import-Module -Global -Force

New-Module -Name Hyper-V -ArgumentList $data {
    param($data)
    function Assert-Answer($Names) {
        if ($data.Case -eq 'silent-node' -and $Names -contains 'HV3') {
            Write-Error 'HV3 does not respond to EXAMPLE\secret.' -Category ResourceUnavailable -ErrorAction Stop
        }
    }
    function Get-VMHost($ComputerName) {
        Assert-Answer $ComputerName
        foreach ($name in $ComputerName) { [pscustomobject]@{ Name = $name; LogicalProcessorCount = $data.Hosts[$name].Processors; MemoryCapacity = $data.Hosts[$name].Memory } }
    }
    function Get-VM($ComputerName) { Assert-Answer $ComputerName; $data.Machines.Vm | Where-Object ComputerName -In $ComputerName }
    function Get-VMSwitch($ComputerName) {
        Assert-Answer $ComputerName
        [pscustomobject]@{
            Name = $data.Hosts[$ComputerName].Switch; SwitchType = $data.Hosts[$ComputerName].SwitchType
            NetAdapterInterfaceDescriptions = $(if ($ComputerName -eq 'HV1') { 'Port 1', 'Port 2' } else { 'Network Adapter Multiplexor Driver' })
        }
        [pscustomobject]@{ Name = 'Lab'; SwitchType = 'Private' }
    }
    function Get-VMReplication($VM) {
        $time = ($data.Machines | Where-Object { $_.Vm -eq $VM }).Replication.Time
        [pscustomobject]@{ LastReplicationTime = $(if ($time) { [datetime]$time }) }
    }
    function Get-VMHardDiskDrive($VM) { ($data.Machines | Where-Object { $_.Vm -eq $VM }).Disks | ForEach-Object { @{ Path = $_ } } }
} | Import-Module -Global -Force
