/** Sizes hosts for machines, within the limits of memory and processors. Options and the import both use it. */
import { sumOf, maxOf } from '../../../lib/format/numbers.ts';
import { MAX_BUSY_SHARE } from '../load/profiles.ts';
import { distributeWorkloads } from '../business-figures/designs.ts';
import { hardwareOffersFor } from '../new-datacenter/offers.ts';
import type { ScenarioHost } from '../scenario.ts';
import type { ClusterOs } from '../versions/cluster-os.ts';
import { maxHostVcpus, maxRunningVms } from '../versions/limits.ts';
import { can } from '../versions/versions.ts';
import { HOST_RESERVE_MB, vmMemoryMB } from './memory.ts';
import { MAX_MEMORY_SHARE, TYPICAL_MEMORY_GB } from './proposed-memory.ts';
import { threadsFor, TYPICAL_THREADS } from './proposed-processors.ts';

/** `ramMB` and the busy `processors` are zero for a machine that is off. It needs `settings.ramMB` to start. */
export type MachineDemand = { ramMB: number; vcpus: number; processors: number; settings: { ramMB: number } };

/** Hosts of one size, each with its machines. */
export type SizedHosts<M> = { logicalCpus: number; ramGB: number; hosts: M[][] };

/** The limit of a two-socket server of 2008. */
const EARLY_SMALL = { logicalCpus: 8, ramGB: 64 };
/** The rounding step for memory of no standard size. */
const STEP_GB = 8;

const memoryOf = ({ ramMB }: MachineDemand): number => ramMB && vmMemoryMB(ramMB);
const loadOf = ({ processors }: MachineDemand): number => processors;
const vcpusOf = ({ ramMB, vcpus }: MachineDemand): number => ramMB && vcpus;
const threadsOf = (one: MachineDemand): number => threadsFor(vcpusOf(one));

/** Divides machines among `count` hosts, balancing memory and processor load together. */
export const divided = <M extends MachineDemand>(machines: readonly M[], count: number): M[][] => {
  const mbPerProcessor = sumOf(machines, memoryOf) / (sumOf(machines, loadOf) || 1);
  const weighed = machines.map((one) => ({ one, ramMB: one.ramMB + mbPerProcessor * one.processors }));
  return distributeWorkloads(weighed, count).map((own) => own.map(({ one }) => one));
};

/** `like`: an owned host, which keeps its processors, and gets more memory only if it needs some. */
type HostPurchase = { count: number; isCluster: boolean; like?: Pick<ScenarioHost, 'logicalCpus' | 'ramMB'> };

/** Sizes `count` hosts with the fewest processors that suffice; null if no offer does. */
export const sizeHosts = <M extends MachineDemand>(
  machines: readonly M[],
  { count, isCluster, like }: HostPurchase,
  { os, threadsPerCore }: { os: ClusterOs; threadsPerCore: 1 | 2 },
): SizedHosts<M> | null => {
  const [hosts, offers] = [divided(machines, count), hardwareOffersFor(os)];
  const need = (amount: (one: MachineDemand) => number) =>
    Math.max(
      maxOf(hosts, (own) => sumOf(own, amount)),
      isCluster ? sumOf(machines, amount) / (count - 1) : 0,
    );
  // A failover does not pack perfectly. With this slack, the emptiest node always has room for the next machine.
  const slackMB = isCluster ? (maxOf(machines, memoryOf) * (count - 2)) / (count - 1) : 0;
  const isLater = can(os, 'laterHardware');

  const inSteps = (mb: number) => {
    const gb = (mb + HOST_RESERVE_MB) / 1_024;

    return TYPICAL_MEMORY_GB.find((size) => isLater && size >= gb) ?? STEP_GB * Math.ceil(gb / STEP_GB);
  };
  const largestMB = maxOf(machines, ({ settings }) => vmMemoryMB(settings.ramMB));
  const neededMB = Math.max(largestMB, need(memoryOf) + slackMB, need(memoryOf) / MAX_MEMORY_SHARE);
  const isEnough = like !== undefined && like.ramMB >= neededMB + HOST_RESERVE_MB;
  const ramGB = isEnough ? like.ramMB / 1_024 : Math.max(offers.memoryGB[0], inSteps(neededMB));
  const minCpus = maxOf(machines, ({ vcpus, processors }) => Math.max(vcpus, processors / MAX_BUSY_SHARE));
  const perCpu = isLater ? 2 / threadsPerCore : 1;
  const commonCpuCounts = isLater ? TYPICAL_THREADS.map((threads) => threads / perCpu) : offers.processors;
  const logicalCpus = (like ? [like.logicalCpus] : [...commonCpuCounts, 8 * Math.ceil(minCpus / 8)]).find(
    (cpus) =>
      cpus >= minCpus &&
      need(loadOf) <= MAX_BUSY_SHARE * cpus &&
      need(threadsOf) <= perCpu * cpus &&
      need(vcpusOf) <= maxHostVcpus(cpus, os) &&
      need(({ ramMB }) => Math.sign(ramMB)) <=
        maxRunningVms({ logicalCpus: cpus, processorUpdate: false }, os) &&
      (isLater || isEnough || cpus > EARLY_SMALL.logicalCpus || ramGB <= EARLY_SMALL.ramGB),
  );
  const maxGB = Math.max(
    offers.memoryGB.at(-1)!,
    inSteps(maxOf(machines, memoryOf) / MAX_MEMORY_SHARE),
    inSteps(largestMB),
  );
  return logicalCpus && (isEnough || ramGB <= maxGB) ? { logicalCpus, ramGB, hosts } : null;
};
