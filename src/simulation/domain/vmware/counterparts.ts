/** The terms of vSphere, each with its counterpart in a current Hyper-V cluster. docs/vmware.md has the sources. */

export type Counterpart = {
  /** The word of vSphere, then that of Hyper-V. */
  title: string;
  /** What differs. */
  text: string;
  /** Other words of vSphere that people search for. */
  also?: string;
};

export const COUNTERPARTS: readonly Counterpart[] = [
  {
    title: 'vSphere HA: failover',
    text: 'Both restart the virtual machines of a failed host. A failover cluster first waits four minutes, needs a majority of its votes, and protects only the machines that you have made highly available.',
    also: 'VMware high availability',
  },
  {
    title: 'vMotion: live migration',
    text: 'Both move a running virtual machine to another host while it stays available. A live migration pauses it for about a second.',
  },
  {
    title: 'Storage vMotion: storage migration',
    text: 'Both move the disks of a running virtual machine to other storage.',
  },
  {
    title: 'Maintenance mode: drain',
    text: 'Drain roles pauses a node and live migrates its virtual machines. Resume node ends the pause, and can bring them back.',
  },
  {
    title: 'DRS: load balancing',
    text: 'By default, the cluster checks every half hour, and moves virtual machines only off a node that is more than 80 % busy. Virtual Machine Manager has its own Dynamic Optimization.',
    also: 'Distributed Resource Scheduler',
  },
  {
    title: 'Datastore: Cluster Shared Volume',
    text: 'A volume that all nodes use at once. One node, the coordinator, owns it, and another takes over if that one fails.',
    also: 'VMFS',
  },
  {
    title: 'vSAN: Storage Spaces Direct',
    text: 'Both pool the drives of the hosts. After you restart a node, wait for its storage jobs before you restart the next.',
    also: 'Virtual SAN',
  },
  {
    title: 'Admission control: cluster reserve',
    text: 'A failover cluster does not keep memory free for a failure. Virtual Machine Manager has a cluster reserve, and marks a cluster that lacks it as over-committed.',
    also: 'failover capacity',
  },
  {
    title: 'Memory overcommitment: Dynamic Memory',
    text: 'Dynamic Memory shares out the memory that a host really has. A virtual machine whose startup memory is not free does not start, even after a failover.',
    also: 'overcommit ballooning swapping',
  },
  {
    title: 'Datastore heartbeats: votes and the witness',
    text: 'A failover cluster does not use its volumes to find out whether a silent host is alive. The side with more than half of the votes continues, and a witness breaks the tie.',
    also: 'heartbeating primary host',
  },
  {
    title: 'Isolation response: resiliency period',
    text: 'By default, vSphere leaves the virtual machines of an isolated host running. A failover cluster pauses those on a shared volume, and restarts them elsewhere after four minutes.',
  },
  {
    title: 'Restart priority: priority of a role',
    text: 'After a failover, the cluster starts roles of high priority first.',
  },
  {
    title: 'VMware Tools: integration services',
    text: 'Software in the guest that lets the host shut it down, and see its heartbeat.',
  },
  {
    title: 'EVC: processor compatibility',
    text: 'It hides newer features of the processor, so that a virtual machine can move to an older one. In Hyper-V, it is a setting of each virtual machine.',
    also: 'Enhanced vMotion Compatibility',
  },
  {
    title: 'Site Recovery Manager: Hyper-V Replica',
    text: 'Hyper-V Replica keeps a copy of a virtual machine in another site, with test, planned and unplanned failover. It has no recovery plans: you fail each machine over, or write a script.',
    also: 'SRM vSphere Replication',
  },
  {
    title: 'Fault Tolerance: no counterpart',
    text: 'Hyper-V runs no second copy that takes over without a restart. The closest is a guest cluster, in which the application moves to a virtual machine that is already running.',
    also: 'FT',
  },
  {
    title: 'Port group: virtual switch and VLAN ID',
    text: 'Hyper-V has no port groups. The adapter of a virtual machine names a virtual switch, and has its own VLAN ID. The switch must have the same name on every node.',
    also: 'portgroup',
  },
  {
    title: 'vCenter: Failover Cluster Manager, or Virtual Machine Manager',
    text: 'Failover, live migration and drains belong to the cluster itself, and need no management server.',
  },
];
