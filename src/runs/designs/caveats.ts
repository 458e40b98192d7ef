/** The assumptions behind a design that could change the decision. */

import type { AssumptionTopic } from '../../domain/assumptions.ts';
import { type Evidence, type EvidenceTopic, PRODUCTS } from '../../domain/evidence.ts';
import { MOST_BUSY } from '../../domain/load/profiles.ts';
import { BILLED_CORES, coresOf, PACK_CORES } from '../../domain/money/core-licenses.ts';
import { type Design, devicesOf, shapeOf } from '../../domain/money/designs.ts';
import { timeText } from '../../domain/targets/cell-text.ts';
import { VSPHERE_REPLICATION_MS } from '../../domain/targets/platforms.ts';
import type { ClusterRow, Regrouping } from '../../domain/targets/table.ts';
import { listed } from '../../domain/text/listed.ts';
import { someText } from '../../domain/weak-points/evidence-text.ts';
import type { Gap } from '../../domain/weak-points/gaps.ts';
import { supportFor } from '../../domain/weak-points/support.ts';
import type { World } from '../../engine/kernel/world.ts';
import { formatCount, formatMB, formatPercent, formatQuantity } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { arrayText, usesOwnedArray } from './array-upkeep.ts';
import { assumes, type Baseline } from './baseline.ts';
import { poolCapacityText } from './vsan-drives.ts';
import { buysHosts, vmwareCores, type Way } from './ways.ts';
import { MOST_FULL } from '../../domain/hosts/proposed-memory.ts';
import { formsFirstCluster, retiredText, slotsText, drivesText } from './kept-hosts.ts';
import {
  sampleText,
  disksText,
  estimatedText,
  windowsText,
  spaceText,
  isMostlyEstimated,
  UNSIZED,
  oldGuestsText,
} from './unknowns.ts';
import { memoryLeftMB, upgradeGB } from './joined-hosts.ts';
import { amountText } from '../../domain/money/amount-text.ts';
import { usableMB, usualResiliency } from '../../domain/pools/layouts.ts';
import { OS_NAMES } from '../../domain/cluster-os.ts';
import { versionIn } from '../../engine/business/money/figures.ts';

const OF_MACHINES: Partial<Record<AssumptionTopic, string>> = {
  load: 'processor load',
  memory: 'memory of some machines',
  'power-state': 'which machines run',
};
const OF_HOSTS: Partial<Record<AssumptionTopic, string>> = {
  'host-size': 'memory of the hosts',
  cores: 'cores',
  'unlisted-hosts': 'the size of some hosts',
  witness: 'a witness',
  version: 'the version of Windows',
  ha: 'VMware HA',
};
const OF_SERVERS = { directory: 'a domain controller' };
const OF_HARDWARE: Partial<Record<AssumptionTopic, string>> = {
  vsan: 'the drives of vSAN',
  switches: 'switches',
  ...OF_SERVERS,
};

/** Reported for orders of VMware since 2025, but not everywhere, so it is not priced. */
const LEAST_ORDER = 72;

/** Fewer are not worth a sentence about their migration. */
const MANY_STOPPED = 10;

/** An end of support before this year may fall into the term. */
const NEAR_YEAR = '2030';

const CERTIFIED = 'Hosts and drives must be certified for Storage Spaces Direct.';
const OF_POOLS: Record<Way, string> = {
  new: CERTIFIED,
  same: CERTIFIED,
  stay: 'The vSAN policies must tolerate one failure; extra capacity licenses are not priced.',
  refresh: 'vSAN needs certified hosts and, for two, a witness.',
};

/** Small hosts pay for more cores than they have. */
const billedText = ({ owned, vmware }: Baseline): string | false => {
  const hosts = owned.pools.flatMap((pool) => (vmware.has(pool.name ?? '') ? pool.hosts : []));
  const small = hosts.filter((host) => BILLED_CORES.VMware(host) > coresOf(host));
  const guess = small.every(({ sockets }) => sockets) ? '' : ', and we assume two in each host';
  return (
    small.length > 0 &&
    `VMware bills today’s ${formatCount(sumOf(hosts, coresOf))} cores as ${formatCount(sumOf(hosts, BILLED_CORES.VMware))}: at least ${PACK_CORES} a socket${guess}.`
  );
};

/** What must hold for machines that leave single hosts or local disks. */
const regroupedTexts = ({ steps, local, design }: Proposed, stays: boolean, { owned }: Baseline) => {
  const moved = steps.filter(({ isNew }) => !isNew);
  const names = [...new Set(local), ...moved.flatMap(({ vms }) => vms)];
  return [
    moved.length > 0 && 'The machines that move must not depend on their present host or location.',
    moved.length < steps.length &&
      `Each new cluster needs two switches, a witness, and hosts certified for ${stays ? 'vSAN' : 'Storage Spaces Direct'}.`,
    names.length > 0 &&
      devicesOf(design).length <= devicesOf(owned).length &&
      `The added storage is for ${names.length > 3 ? formatQuantity(names.length, 'machine') : listed(names)} on local disks; free space on our shared storage may do instead.`,
  ];
};

/** A design, and the evidence that its fixes leave. `local`: the machines that these take off local disks. */
type Proposed = {
  design: Design;
  clusters: readonly ClusterRow[];
  world: World;
  joins: boolean;
  reuses: boolean;
  steps: readonly Regrouping[];
  local: readonly string[];
  becomesSynchronous: boolean;
  evidence: readonly Evidence[];
  gaps: readonly Gap[];
};

/** Hosts that meet the targets are not upgraded, but the reader gets the price. */
const tightText = (
  { name: key, label: name = key, hosts, margin, isGuessed }: ClusterRow,
  { pricing: { money, basis } }: Baseline,
): string | false => {
  if (!margin || isGuessed) return false;
  const neededMB = (margin.memory.share ?? 0) * memoryLeftMB(hosts);
  const size = upgradeGB(hosts, neededMB);
  if (size === 0)
    return (
      (margin.processors.share ?? 0) > MOST_BUSY &&
      `The processors of ${name} are ${formatPercent(margin.processors.share!)} busy after a host failure.`
    );
  const more = sumOf(hosts, ({ ramGB }) => Math.max(0, size - ramGB));
  const state =
    neededMB > memoryLeftMB(hosts)
      ? 'lacks the memory for a host failure'
      : 'has little room for growth. Optional';
  return `${name} ${state}: ${formatCount(size)} GB in each host (${formatCount(more)} GB more, ${amountText(more * (basis.priceYear === 2008 ? money.memoryPerGB : money.memoryToday), money.currency)}) brings memory to ${formatPercent(neededMB / memoryLeftMB(hosts, size))}.`;
};

/** What the new pools hold after their copies and their reserve. */
const poolsText = ({ arrays }: World): string | false => {
  const mb = sumOf(Object.values(arrays), ({ pool }) =>
    pool
      ? usableMB(usualResiliency(pool.servers.length), pool.servers.length, {
          ...pool,
          drives: pool.servers[0].drives,
        })
      : 0,
  );
  return mb > 0 && `The new drives hold ${formatMB(mb)} as Windows counts, after mirroring and reserve.`;
};

const BROKEN: ReadonlySet<EvidenceTopic> = new Set([
  'dead-path',
  'witness-failed',
  'network-down',
  'drive-unhealthy',
  'volume-unhealthy',
]);

/** The needs of the present hardware that no line of the bill covers. */
const unpricedIn = ({ evidence }: Proposed, way: Way, { imported }: Baseline) => {
  const broken = evidence.filter(({ topic }) => BROKEN.has(topic));
  const kept = evidence.flatMap(({ product }) =>
    product && (way === 'stay' || !product.startsWith('ESXi')) ? product : [],
  );
  const ending = kept
    .map(supportFor)
    .filter(({ endsOn }) => endsOn < NEAR_YEAR)
    .toSorted((a, b) => +(a.endsOn > b.endsOn) - +(a.endsOn < b.endsOn));
  return [
    broken.length > 0 && `Repair first: ${someText(broken)}`,
    way === 'same' &&
      assumes(imported, 'nfs') &&
      'Hyper-V cannot use NFS: the storage must offer SMB 3 or iSCSI.',
    way === 'same' &&
      assumes(imported, 'vsan') &&
      'Converting vSAN hosts needs temporary storage, which is not priced.',
    ending.length > 0 && `${ending[0].text} No upgrade is priced.`,
  ];
};

/** A license of today also covers earlier versions, so new hosts can start on the newest at the same price. */
const versionText = (world: World, buysWindows: boolean): string | false => {
  const name = OS_NAMES[versionIn(world)];
  const product = PRODUCTS.find((it) => it === name);
  if (!product) return `${name} is out of support today.`;
  return (
    supportFor(product).endsOn < NEAR_YEAR &&
    `${supportFor(product).text} ${buysWindows ? 'New licenses cover version 2025.' : 'No upgrade is priced.'}`
  );
};

/** The weightiest come first, because the signed page may have room for only a few. */
export const caveatsFor = (proposed: Proposed, way: Way, baseline: Baseline): string[] => {
  const { design, clusters, steps, local, gaps, world } = proposed;
  const joins = proposed.joins || (proposed.reuses && baseline.imported !== undefined);
  const { imported, vmware, pricing, stopped, owned } = baseline;
  const [isNew, stays] = [buysHosts(way), way === 'stay' || way === 'refresh'];

  const topics = new Set(imported?.assumptions.flatMap(({ topic, answered }) => (answered ? [] : topic)));
  // The estimate covers the memory that a listed machine lacks.
  if (topics.has('estimated-machines')) topics.delete('memory');

  if (!stays) topics.delete('ha');
  const shows = (...wanted: EvidenceTopic[]) =>
    imported?.evidence.some(({ topic }) => wanted.includes(topic));
  const assumed = (opening: string, words: typeof OF_MACHINES) => {
    const own = [...topics].flatMap((topic) => words[topic] ?? []);
    return own.length > 0 && `${opening}: ${listed(own, Infinity)}.`;
  };

  const keepsLicenses =
    joins && proposed.reuses && (stays || vmware.size === 0) && !formsFirstCluster(design, owned);
  const buysWindows =
    imported !== undefined &&
    ((isNew && !keepsLicenses) || topics.has('hosts') || (way === 'same' && vmware.size > 0));
  const hasPool = isNew ? shapeOf(design).storage === 'pool' : topics.has('vsan');
  const addsSite = imported !== undefined && !isNew && design.sites > owned.sites;
  const buysSpace =
    isNew ||
    addsSite ||
    steps.length + local.length > 0 ||
    devicesOf(design).length > devicesOf(owned).length;
  const migrates = isNew || (way === 'same' && vmware.size > 0);
  const [cores, today] = [vmwareCores(design, baseline, way), vmwareCores(owned, baseline)];
  return [
    topics.has('missing-machines')
      ? 'The hosts run more machines than the files list.'
      : gaps.length > 0 && `A host failure cannot be judged: ${gaps[0].lacks}. ${gaps[0].next}`,
    topics.has('hosts') && 'The files list no hosts, so all hardware is priced as new.',
    estimatedText(baseline),

    buysWindows && (stays || !hasPool) && sampleText(design, baseline),
    imported &&
      isNew &&
      !proposed.joins &&
      usesOwnedArray(owned, baseline) &&
      'Our present array is given up.',
    !isNew &&
      topics.has('vsan') &&
      ((!stays && poolCapacityText(design, baseline)) || drivesText(design, world, baseline)),
    ...regroupedTexts(proposed, stays, baseline),
    ...(isNew ? [] : unpricedIn(proposed, way, baseline)),
    imported && !stays && (isNew || !shows('product')) && versionText(world, buysWindows),
    !topics.has('hosts') && (!isNew || joins) && slotsText(design, baseline),
    joins &&
      (hasPool
        ? `Our hosts need free drive bays, and certification for ${stays ? 'vSAN' : 'Storage Spaces Direct'}.`
        : 'Our hosts need room for the new drives or adapters.'),
    ...((isNew && !joins) || topics.has('hosts') ? [] : clusters.map((row) => tightText(row, baseline))),
    buysSpace && disksText(baseline),

    joins &&
      proposed.reuses &&
      owned.arrays.some(({ drivesMB }) => drivesMB) &&
      'Our present pool is dissolved, which needs a backup or temporary storage. Its drives may save new ones.',
    (joins || steps.some((it) => it.isNew)) && 'Rebuilding hosts that are in use needs planned downtime.',
    vmware.size > 0 && !stays && oldGuestsText(world, baseline),

    buysWindows && !stays && 'Licenses are priced new: ours may carry over, and System Center is optional.',

    assumed('Not in the files, so assumed', isNew && !joins ? OF_MACHINES : { ...OF_HOSTS, ...OF_MACHINES }),
    isNew && hasPool && (joins ? stays : !proposed.reuses) && OF_POOLS[way],
    stays &&
      cores < today &&
      `VMware must renew ${formatCount(cores)} cores instead of ${formatCount(today)} at the same price per core.`,
    stays &&
      design.pools.some(({ replicas }) => replicas) &&
      `We assume vSphere Replication every ${timeText(VSPHERE_REPLICATION_MS)}.`,
    (keepsLicenses || (way === 'same' && !buysWindows && clusters.some(({ added }) => added.hosts < 0))) &&
      'We assume that the hosts we keep are licensed for all their guests.',
    (!isNew || joins) && !topics.has('hosts') && retiredText(design, baseline),
    way === 'stay' && shows('ha-off', 'monitoring-off') && 'VMware HA must be turned on.',

    proposed.becomesSynchronous &&
      'Synchronous replication is a setting of arrays licensed for it, as we assume ours are; the site’s price covers its link.',
    !isNew && hasPool && OF_POOLS[way],
    stopped > 0 && `No memory is planned for ${formatQuantity(stopped, 'stopped machine')}.`,

    (way === 'same' || (joins && !stays)) &&
      vmware.size > 0 &&
      'Hosts and storage must support Windows Server.',
    buysWindows && stays && 'Windows licenses are bought new; ours may carry over.',
    imported &&
      (isNew || addsSite || clusters.some(({ added }) => added.hosts < 0 || added.ramGB > 0)) &&
      `Where hosts change, memory is planned to be at most ${formatPercent(MOST_FULL)} full${design.pools.some(({ isCluster }) => isCluster) ? ' after a failover' : ''}.`,
    imported && (isNew || addsSite) && spaceText(world, baseline, addsSite),
    imported && isNew && poolsText(world),

    isMostlyEstimated(imported, design.workloads.length) && UNSIZED,
    clusters.filter(({ hosts }) => hosts.length > 0).length > 1 &&
      'Merging clusters may cost less, and was not tested.',
    stopped >= MANY_STOPPED &&
      imported &&
      migrates &&
      !stays &&
      `Not migrating stopped machines would save ${amountText(stopped * pricing.money.hoursPerVm * pricing.money.projectHour, pricing.money.currency)}.`,
    buysWindows && windowsText(design, world, baseline),
    vmware.size > 0 && pricing.money.renewalQuote === 0 && 'VMware’s price is our estimate.',
    billedText(baseline),
    way === 'stay' && 'We assume that today’s Windows guests are licensed already.',
    stays &&
      cores < LEAST_ORDER &&
      (cores !== today || pricing.money.renewalQuote === 0) &&
      `A reseller may require at least ${LEAST_ORDER} cores.`,
    !isNew && usesOwnedArray(design, baseline) && arrayText(baseline),
    assumed('Upkeep includes assumed parts', isNew || topics.has('hosts') ? OF_SERVERS : OF_HARDWARE),
    imported && way === 'new' && hasPool && 'The cluster uses a cloud witness, which needs an Azure account.',
    imported && `We assume an offsite backup every ${pricing.money.backupHours} h.`,
    stays && 'Failures are played on Hyper-V, without memory overcommit.',
  ].filter((text) => typeof text === 'string');
};
