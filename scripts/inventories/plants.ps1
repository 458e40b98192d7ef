# A bad value for each fact that decides a verdict, as a change of the $data of the cluster "pair" in stand-ins.ps1.
# The first machine is SQL 01 on HV1, with the fourth group. The last machine and group are those of the web server on HV2.
[ordered]@{
    nothing = {}
    hostMemory = { $data.Hosts.HV2.Memory = 24GB }
    machineMemory = { $data.Machines[0].Vm.MemoryAssigned = 124GB }
    hostState = { $data.Nodes[1].State = 'Paused' }
    hostProcessors = { $data.Hosts.HV2.Processors = 4; $data.Machines[0].Vm.ProcessorCount = 8 }
    machineProcessors = { $data.Hosts.HV1.Processors = 64; $data.Machines[0].Vm.ProcessorCount = 48 }
    processorUse = { $data.Hosts.HV1.Use = 95 }
    priority = { $data.Groups[3].Priority = 0 }
    witness = { $data.Witness = $null }
    witnessState = { $data.Witness.State = 'Failed' }
    witnessPlace = { $data.Share = '\\HV1\Witness' }
    votes = { $data.Nodes[1].NodeWeight = 0; $data.Nodes[1].DynamicWeight = 0 }
    clustered = { $data.Machines[0].Vm.IsClustered = $false; $data.Groups = $data.Groups | Where-Object Name -NE 'SQL 01' }
    machineOwners = { $data.OwnerCounts['Virtual Machine SQL 01'] = 1 }
    resourceOwners = { $data.OwnerCounts['Virtual Machine Configuration SQL 01'] = 1 }
    configurationPlace = { $data.Machines[0].Vm.ConfigurationLocation = 'D:\VMs' }
    diskPlace = { $data.Machines[0].Disks += 'D:\logs.vhdx' }
    isoPlace = { $data.Machines[0].Vm.DVDDrives[0].Path = 'C:\ISO\setup.iso' }
    volumeState = { $data.Volumes[0].State = 'Failed' }
    resiliency = { $data.VirtualDisks[0].ResiliencySettingName = 'Simple'; $data.VirtualDisks[0].PhysicalDiskRedundancy = 0 }
    volumeHealth = { $data.VirtualDisks[0].HealthStatus = 'Warning' }
    driveHealth = { $data.Drives[0].HealthStatus = 'Warning' }
    networkState = { $data.Networks[0].State = 'Partitioned' }
    switchName = { $data.Hosts.HV2.Switch = 'Guest' }
    switchType = { $data.Hosts.HV2.SwitchType = 'Internal' }
    uplinks = { $data.Hosts.HV2.Links = 'Disconnected', 'Disconnected' }
    rule = { $data.Apart = 'SQL 01', $data.Groups[-1].Name }
    enforcement = { $data.Cluster.ClusterEnforcedAntiAffinity = 1; [void]$data.Groups[-1].AntiAffinityClassNames.Add('databases') }
}
