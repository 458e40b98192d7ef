/** The ways in which a datacenter can differ from its inventory. Each text says what was found and what was done. */
import { formatCount, formatQuantity } from '../../../../lib/format/format.ts';
import { LIMITS } from '../../../../simulation/scenario/limits.ts';
import type { ReviewFinding } from '../review.ts';

type Text = readonly [kind: ReviewFinding['kind'], text: (count: number) => string];

/** In the template, `#` is the count, and `[singular|plural]` depends on it. */
const text = (kind: ReviewFinding['kind'], template: string): Text => [
  kind,
  (count) =>
    template.replaceAll(/\[([^|]*)\|([^\]]*)\]/g, count === 1 ? '$1' : '$2').replace('#', formatCount(count)),
];

const VMS = '# virtual [machine|machines]';

export const FINDING_TEXTS = {
  estimated: text(
    'contradiction',
    '# running [machine is|machines are] missing from the files, and [was|were] estimated from the sums of the hosts.',
  ),
  'load-differs': text(
    'contradiction',
    '# [host is|hosts are] listed as less busy than [its|their] virtual machines together. The higher load is used.',
  ),
  'single-node': text(
    'doubt',
    '# [cluster has|clusters have] only one node, so nothing can fail over. If there are more, add their files, or enter the number of hosts.',
  ),
  'answered-load': text(
    'doubt',
    'Your answer on processor use applies to each virtual machine, and gives # [group|groups] of hosts this load. If the real hosts are busier, add a column "CPU usage %" to their list.',
  ),
  'no-machines': text('doubt', '# [cluster has|clusters have] no virtual machines in the files.'),
  'processors-differ': text(
    'doubt',
    '# [cluster has|clusters have] processors of different generations or vendors. On Hyper-V, processor compatibility mode is assumed to be off, so running virtual machines cannot move to every node.',
  ),
  'processors-unknown': text(
    'doubt',
    '# [cluster has|clusters have] different processors, and it is not known whether running virtual machines can move between them. The simulation assumes that they can.',
  ),
  'replica-left-out': text(
    'left-out',
    `${VMS} [is|are] imported without [its replica|their replicas], so no failover to [it|them] is played.`,
  ),
  'replica-server': text(
    'changed',
    '# replica [server is|servers are] assumed, with separate storage and enough memory. Add the files of the real [one|ones] to check that.',
  ),
  replicated: text(
    'changed',
    `${VMS} [has its replica|have their replicas]. Assumed: a copy every 5 min, no older recovery points, and a volume with room. Both ends are simulated in one site.`,
  ),
  'from-vmware': text(
    'changed',
    '# VMware [host becomes a Hyper-V host|hosts become Hyper-V hosts] with the same virtual machines. Datastores become volumes; restart priorities and rules are kept.',
  ),
  'ha-off': text(
    'changed',
    '# [cluster has|clusters have] VMware HA turned off, so nothing fails over there today. On Hyper-V, [its|their] virtual machines are highly available. The verdict gives both answers.',
  ),
  'monitoring-off': text(
    'doubt',
    '# [cluster has|clusters have] host monitoring turned off, so VMware HA restarts nothing after the loss of a host.',
  ),
  support: text('doubt', '# [cluster has|clusters have] hosts whose support ends before 2028, or has ended.'),
  'witness-inside': text(
    'doubt',
    '# file share [witness is|witnesses are] on a node or virtual machine of [its|their] own cluster.',
  ),
  'node-share': text(
    'doubt',
    `${VMS} [has|have] a file on a share of a node, and [goes|go] down with that node.`,
  ),
  'admission-off': text(
    'doubt',
    '# [cluster has|clusters have] admission control turned off, so VMware keeps no memory free for a failover.',
  ),
  'witness-failed': text('doubt', '# [witness is|witnesses are] not online, and [starts|start] failed.'),
  'few-paths': text('doubt', '# [host has|hosts have] a dead storage path, or only one path.'),
  'one-uplink': text('doubt', '# virtual [switch has|switches have] at most one adapter with a link.'),
  'no-link': text(
    'doubt',
    '# [volume or virtual switch has|volumes or virtual switches have] no working link on a host. Virtual machines that need [it|them] cannot fail over to that host.',
  ),
  'local-disk': text(
    'doubt',
    `${VMS} [has|have] a file on storage that only one host reaches, and cannot fail over.`,
  ),
  'local-iso': text('doubt', `${VMS} [has|have] an ISO file mounted that only one host reaches.`),
  'stays-off': text(
    'changed',
    `${VMS} [does|do] not fit on the hosts and [starts|start] turned off, so failures look milder than they are.`,
  ),
  moved: text(
    'changed',
    `${VMS} [does|do] not fit on [its host|their hosts] and [starts|start] on another node. Hyper-V does not overcommit static memory.`,
  ),
  'host-down': text(
    'changed',
    `${VMS} [is|are] on a host that is down, and [starts|start] elsewhere or turned off.`,
  ),
  'hosts-started': text(
    'changed',
    '# [host is|hosts are] down, but [starts|start] turned on, because the cluster would not have quorum otherwise.',
  ),
  paused: text(
    'changed',
    '# [host is|hosts are] in maintenance and [starts|start] as a paused node, which takes no virtual machines.',
  ),
  split: text(
    'changed',
    '# [cluster has|clusters have] more nodes than [its|their] version of Windows Server allows, and [is|are] divided.',
  ),
  'host-limit': text(
    'changed',
    '# [size|sizes] of hosts [is|are] outside of the limits of Hyper-V, and [was|were] adjusted.',
  ),
  'machine-limit': text(
    'changed',
    '# [size|sizes] of virtual machines [is|are] outside of the limits of host, guest or simulation, and [was|were] adjusted.',
  ),
  'static-memory': text(
    'changed',
    `${VMS} [has|have] Dynamic Memory, which is simulated only in clusters from 2008 R2 on. [Its|Their] present memory is static.`,
  ),
  'startup-memory': text(
    'changed',
    `${VMS} [has|have] less memory than at startup. The simulation starts [it|them] with the present amount.`,
  ),
  resumed: text('changed', `${VMS} [is|are] paused, and [starts|start] running.`),
  'on-local-storage': text(
    'changed',
    `${VMS} [has its|have their] files on storage that only one host reaches, and [is|are] not clustered.`,
  ),
  'few-owners': text(
    'changed',
    `${VMS} [needs|need] a volume, a network, an ISO file or processors that some nodes lack. Those nodes are not possible owners.`,
  ),
  setting: text(
    'changed',
    '# [setting|settings] cannot be simulated as given, and [is|are] replaced by the nearest that can.',
  ),
  'volume-grown': text(
    'changed',
    '# [volume is|volumes are] too small for the disks and the saved memory of [its|their] virtual machines, and [was|were] enlarged.',
  ),
  'volume-kind': text(
    'changed',
    '# [volume is|volumes are] of a kind that is not simulated, and [becomes a shared volume|become shared volumes] on an array.',
  ),
  pool: text(
    'changed',
    '# [cluster keeps its|clusters keep their] data on drives inside the hosts, in a form that is not simulated. The volumes never fail, and no loss of an array is played.',
  ),
  'vsan-pool': text(
    'changed',
    '# [cluster has|clusters have] vSAN, which becomes Storage Spaces Direct on Hyper-V. The drives are a proposal, and the hardware must be certified for it.',
  ),
  'volume-unhealthy': text(
    'doubt',
    '# [volume is|volumes are] not healthy, so the pool is not simulated. Run the collector again after the repair.',
  ),
  'drive-unhealthy': text(
    'doubt',
    '# [node has|nodes have] a drive that is not healthy, so the pool is not simulated. Replace the drive, then run the collector again.',
  ),
  'pool-assumed': text(
    'doubt',
    '# [detail|details] of Storage Spaces Direct [is|are] not in the files, and [is|are] assumed.',
  ),
  'other-guest': text(
    'changed',
    '# operating [system has|systems have] no boot time in the simulation, and [takes|take] that of a similar one.',
  ),
  renamed: text('changed', '# [name is|names are] not valid or not unique, and [was|were] changed.'),
  physical: text('left-out', '# physical [server is|servers are] left out, as you chose.'),
  'too-many': text(
    'left-out',
    `# [host or machine is|hosts and machines are] left out, because a datacenter has at most ${LIMITS.clusters} clusters, ${formatQuantity(LIMITS.hosts, 'host')} and ${formatQuantity(LIMITS.vms, 'virtual machine')}. Import fewer clusters at a time.`,
  ),
  'empty-cluster': text(
    'left-out',
    '# [cluster has|clusters have] neither hosts nor machines, and [is|are] left out.',
  ),
  'unused-volume': text(
    'left-out',
    '# [volume holds|volumes hold] no imported virtual machine, and [is|are] left out.',
  ),
  'unused-network': text(
    'left-out',
    '# [network is|networks are] down, not used by the cluster, or one too many, and [is|are] left out.',
  ),
} satisfies Record<string, Text>;

export type ConversionFindingCode = keyof typeof FINDING_TEXTS;
