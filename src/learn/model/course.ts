/** The lessons. A route such as `#/learn/3` refers to a position here, so add new lessons at the end. */
export const COURSE = [
  { id: 'what-a-failover-costs', title: 'What a failover costs', minutes: 5 },
  { id: 'quick-and-live-migration', title: 'Quick migration and live migration', minutes: 5 },
  { id: 'why-quorum', title: 'Why a cluster needs quorum', minutes: 4 },
  { id: 'the-witness', title: 'The witness', minutes: 5 },
  { id: 'one-disk-one-owner', title: 'One disk, one owner', minutes: 5 },
  { id: 'two-of-everything', title: 'Two of everything', minutes: 5 },
  { id: 'maintenance-and-patching', title: 'Maintenance and patching', minutes: 4 },
  { id: 'domain-controllers', title: 'Domain controllers', minutes: 3 },
  { id: 'guest-clusters', title: 'Clusters inside virtual machines', minutes: 4 },
  { id: 'how-many-nodes-may-fail', title: 'How many nodes may fail?', minutes: 5 },
  { id: 'a-new-virtual-machine', title: 'A new virtual machine, and where to put it', minutes: 4 },
  { id: 'building-a-cluster', title: 'Validating and building a cluster', minutes: 5 },
  { id: 'votes-that-adapt', title: 'Votes that adapt', minutes: 6 },
  { id: 'what-a-cluster-is', title: 'What a cluster is', minutes: 8 },
  { id: 'drain-and-update', title: 'Drain and Cluster-Aware Updating', minutes: 7 },
  { id: 'reading-events', title: 'Reading events', minutes: 7 },
  { id: 'the-same-in-powershell', title: 'The same in PowerShell', minutes: 8 },
  { id: 'forcing-quorum', title: 'Forcing quorum', minutes: 10 },
  { id: 'checkpoints', title: 'Checkpoints', minutes: 7 },
  { id: 'storage-spaces-direct', title: 'Storage Spaces Direct', minutes: 7 },
  { id: 'coming-from-vsphere', title: 'Hyper-V for those who know vSphere', minutes: 12 },
  { id: 'hyper-v-replica', title: 'Test, planned and unplanned failover', minutes: 10 },
  { id: 'from-bare-hosts', title: 'From bare hosts to a cluster', minutes: 15 },
  { id: 'upgrading-a-cluster', title: 'Upgrading a cluster', minutes: 8 },
] as const;

export type LessonId = (typeof COURSE)[number]['id'];
