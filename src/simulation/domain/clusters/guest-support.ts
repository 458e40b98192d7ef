/** Reports guest clusters that run, but that Microsoft does not support or recommend. */
import { CLUSTERED_GUESTS, GUEST_CLUSTERS, type GuestCluster } from './guest-clusters.ts';
import type { GroupId, VmId } from '../ids.ts';
import { listed } from '../text/listed.ts';
import type { Group } from '../records/groups.ts';
import type { Vm } from '../records/virtual-machines.ts';
import { canGrow, type DiskType } from '../machines/virtual-disks.ts';

type Member = Pick<Vm, 'name' | 'guest' | 'group'> & {
  readonly disks: readonly { readonly type: DiskType }[];
};
type Tables = {
  vm: (id: VmId) => Member;
  group: (id: GroupId) => { readonly antiAffinity: Readonly<Group['antiAffinity']> };
};

/** A problem and, in `next`, how an administrator can correct it. */
export type SupportNote = { text: string; next: string };

const namesOf = (members: readonly Member[]): string => listed(members.map(({ name }) => name));

/** Follows Microsoft's support policies for Windows Server 2008 failover clusters and for Exchange 2007 on Hyper-V. */
export const supportNotes = (
  { kind, members }: Pick<GuestCluster, 'kind'> & { readonly members: readonly { readonly vm: VmId }[] },
  { vm, group }: Tables,
): SupportNote[] => {
  const nodes = members.map((member) => vm(member.vm));
  const isExchange = GUEST_CLUSTERS[kind].app === 'exchange';
  const notes: SupportNote[] = [];
  const old = nodes.filter(({ guest }) => CLUSTERED_GUESTS[guest] === 'unsupported');
  if (old.length > 0)
    notes.push({
      text: `Not supported: on Hyper-V, the nodes of a guest cluster must run Windows Server 2008 or later. A different operating system is installed on ${namesOf(old)}.`,
      next: 'Reinstall these nodes with Windows Server 2008 or later.',
    });
  const clustered = nodes.filter((node) => node.group !== null);
  if (isExchange && clustered.length > 0)
    notes.push({
      text: `Not supported: the nodes of an Exchange cluster must not be highly available virtual machines (${namesOf(clustered)}).`,
      next: 'Run each node on a different host, as a virtual machine that is not highly available.',
    });
  const growing = nodes.filter(({ disks }) => disks.some(({ type }) => canGrow(type)));
  if (isExchange && growing.length > 0)
    notes.push({
      text: `Not supported: Exchange must not use dynamically expanding or differencing disks (${namesOf(growing)}).`,
      next: 'Convert the disks to fixed disks, or use pass-through disks.',
    });
  const classes = clustered.map((node) => group(node.group!).antiAffinity);
  if (clustered.length > 1 && !classes[0].some((name) => classes.every((others) => others.includes(name))))
    notes.push({
      text: 'All nodes of this guest cluster can end up on the same host. If that host fails, the guest cluster fails too.',
      next: 'Add the same anti-affinity class to the groups of all these nodes.',
    });
  return notes;
};
