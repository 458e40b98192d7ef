/** Advice for risks that no change from the catalog removes. None of the advice is simulated. */
import { listed } from '../../../simulation/domain/text/listed.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import type { FailureCase } from './analysis.ts';
import type { DownReason } from '../../../simulation/domain/failures/outcome.ts';

const MORE_CAPACITY = 'More or larger hosts would help, or fewer running virtual machines.';

const byReason = (isOne: boolean): Partial<Record<string, string>> => ({
  memory: `${isOne ? 'This virtual machine' : 'Each of these virtual machines'} needs another host that has enough free memory for all of it.`,
  parked: MORE_CAPACITY,
  apart: 'Another node would help, or anti-affinity that is only preferred.',
  tooMany: MORE_CAPACITY,
  processors: 'Another host with enough processors would help, or fewer virtual processors.',
  votes: 'More nodes would help, so that a majority of the votes is left.',
  network: 'Another network between the nodes would help.',
  noOwner: `Another node would help that may own ${isOne ? 'this virtual machine and reaches its' : 'these virtual machines and reaches their'} disks.`,
  noEsxHost: 'Another host in the VMware cluster would help.',
  notClustered: `${isOne ? 'This virtual machine' : 'These virtual machines'} would have to be highly available, which needs a host in a failover cluster or VMware HA, and disks on shared storage.`,
  otherSubnet:
    'The same subnet for virtual machines on all nodes would help, or addresses that follow the site.',
  iso: 'Ejecting the ISO image would help, or keeping it on shared storage.',
  idle: `${isOne ? 'This virtual machine could run, but an administrator must start it. Check its' : 'These virtual machines could run, but an administrator must start them. Check their'} settings for automatic start and restart.`,
});

const OF_LOST_FILES = new Set(['filesLost', 'noCopy', 'reinstall']);

const NO_COPY = 'Without a copy of the disks, the way back is a repair or a restore from backup.';
const UNUSED_COPY =
  'The disks have a copy in another site, but the cluster does not switch to it automatically. An administrator must fail the site over.';
const FAILED_COPY =
  'A site failover does not bring these virtual machines back. Each needs a finished copy of all its disks, and a node with enough memory in the other site.';
const OF_ARRAY =
  'No simulated design survives the loss of an array automatically. With a copy of the disks in another site, an administrator could fail the site over.';
const REPLICA =
  'From Windows Server 2012 R2, Hyper-V Replica can keep such a copy, except of guest clusters and pass-through disks.';
const UNUSED_REPLICA =
  'A failover to the replicas does not bring these virtual machines back. Each needs a finished copy elsewhere, a host with enough memory, and a network that its users reach. Check the Replication tab.';
const OF_SITE = 'A synchronous copy of the disks in another site would help.';
const OF_ONLY_SITE =
  'Only a second site would help, with its own nodes and a copy of the disks. The sample datacenter "Four nodes in two sites" shows one.';
const NOT_REPLICATED =
  'Other virtual machines have a replica, and these have none. Replicate them too, to a host that has the memory and the space. Guest clusters and pass-through disks cannot be replicated.';
const LEFT_BEHIND = 'A virtual machine that is not highly available does not follow a failover.';

/** What a replica can lack on its host. */
const SHORTAGES: ReadonlySet<string> = new Set(['memory', 'space', 'processors']);

const ofReplicas = (reasons: readonly DownReason[]): string => {
  const short = reasons.filter(({ kind }) => SHORTAGES.has(kind));
  if (short.length === 0) return UNUSED_REPLICA;
  const names = listed(
    short.flatMap(({ vms }) => vms),
    3,
  );
  return `A failover to the replicas does not bring back ${names}. ${short[0].text}`;
};

/**
 * The copies of the virtual machines that stay down. `array`: all their disks are copied to another array. `replica`: some
 * have a replica. `ofOthers`: only other machines have one. `burnt`: their only disks are destroyed with a site.
 */
export type Copies = 'array' | 'replica' | 'ofOthers' | 'burnt' | null;

export const riskAdviceFor = (
  { kind: lost, faults: [{ fault }] }: FailureCase,
  reasons: readonly DownReason[],
  copies: Copies,
): string => {
  if (copies === 'replica' && (lost === 'site' || lost === 'array')) return ofReplicas(reasons);
  if (copies === 'ofOthers' && (lost === 'site' || lost === 'array')) return NOT_REPLICATED;
  const hasCopy = copies === 'array';
  const ofDisks = (some: readonly DownReason[], help: string) =>
    sentences(
      hasCopy ? (lost === 'site' || lost === 'array' ? FAILED_COPY : UNUSED_COPY) : `${help} ${NO_COPY}`,
      hasCopy && some.some((it) => !it.isHighlyAvailable) && LEFT_BEHIND,
    );
  if (fault === 'arrayDown') return ofDisks(reasons, `${OF_ARRAY} ${REPLICA}`);
  if (fault === 'datacenterDestroyed') return sentences(OF_ONLY_SITE, REPLICA);
  if (copies === 'burnt' || (lost === 'site' && reasons.every(({ kind }) => OF_LOST_FILES.has(kind))))
    return ofDisks(reasons, OF_SITE);
  const all = [...Map.groupBy(reasons, ({ kind }) => kind)].map(([kind, some]) =>
    kind === 'site' ? ofDisks(some, OF_SITE) : byReason(some.flatMap(({ vms }) => vms).length === 1)[kind],
  );
  return sentences(...new Set(all));
};
