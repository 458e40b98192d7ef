/** The assumptions behind a design that could change the decision. */

import type { AssumptionTopic } from '../../domain/assumptions.ts';
import type { Evidence, EvidenceTopic } from '../../domain/evidence.ts';
import { BILLED_CORES, coresOf, PACK_CORES } from '../../domain/money/core-licenses.ts';
import { type Design, devicesOf, shapeOf } from '../../domain/money/designs.ts';
import { needsSharedStorage } from '../../domain/targets/names.ts';
import { listed } from '../../domain/text/listed.ts';
import type { Trial } from '../../domain/weak-points/analysis.ts';
import { someText } from '../../domain/weak-points/evidence-text.ts';
import { endsSoon, supportFor } from '../../domain/weak-points/support.ts';
import { formatCount, formatQuantity } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import type { Baseline } from './baseline.ts';
import { vmwareCores, type Way } from './bills.ts';

const OF_MACHINES: Partial<Record<AssumptionTopic, string>> = {
  load: 'processor load',
  memory: 'memory of some machines',
};
const OF_HARDWARE: Partial<Record<AssumptionTopic, string>> = {
  hosts: 'hosts',
  'host-size': 'memory of the hosts',
  cores: 'cores',
  array: 'storage',
  switches: 'switches',
  directory: 'a domain controller',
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

/** A design with the fixes that lead to it, and the evidence that they leave. */
type Proposed = { design: Design; trials: readonly Trial[]; evidence: readonly Evidence[] };

const BROKEN: ReadonlySet<EvidenceTopic> = new Set([
  'dead-path',
  'witness-failed',
  'network-down',
  'drive-unhealthy',
  'volume-unhealthy',
]);

/** The needs of the present hardware that no line of the bill covers. */
const unpricedIn = ({ design, trials, evidence }: Proposed, way: Way, { owned }: Baseline) => {
  const broken = evidence.filter(({ topic }) => BROKEN.has(topic));
  const kept = evidence.flatMap(({ product }) =>
    product && (way === 'stay' || !product.startsWith('ESXi')) ? product : [],
  );
  const ending = kept
    .filter(endsSoon)
    .map(supportFor)
    .toSorted((a, b) => +(a.endsOn > b.endsOn) - +(a.endsOn < b.endsOn));
  return [
    broken.length > 0 && `Repair first: ${someText(broken)}`,
    trials.some(({ fixes }) => fixes?.some(needsSharedStorage)) &&
      devicesOf(design).length <= devicesOf(owned).length &&
      'No shared storage is priced: the present one must take the local machines.',
    ending.length > 0 && `${ending[0].text} No upgrade is priced.`,
  ];
};

/** Fewer cores save money on either platform, so that saving is no reason to leave VMware. */
const consolidatedText = ({ pools }: Design, baseline: Baseline): string | false => {
  const cores = sumOf(pools, ({ hosts }) => sumOf(hosts, BILLED_CORES.VMware));
  const today = vmwareCores(baseline.owned, baseline);
  return (
    cores < today &&
    `VMware on the new hosts was not compared: it would bill ${formatCount(cores)} cores instead of ${formatCount(today)}.`
  );
};

/** The weightiest come first. */
export const caveatsFor = (proposed: Proposed, hosts: Way, baseline: Baseline): string[] => {
  const { design } = proposed;
  const { imported, vmware, pricing, stopped } = baseline;
  const estimated = sumOf(imported?.assumptions ?? [], ({ topic, count = 0 }) =>
    topic === 'estimated-machines' ? count : 0,
  );
  const topics = new Set(imported?.assumptions.flatMap(({ topic, answered }) => (answered ? [] : topic)));
  const shows = (...wanted: EvidenceTopic[]) =>
    imported?.evidence.some(({ topic }) => wanted.includes(topic));
  const words = hosts === 'new' ? OF_MACHINES : { ...OF_MACHINES, ...OF_HARDWARE };
  const assumed = [...topics].flatMap((topic) => words[topic] ?? []);
  const isNewPool =
    hosts === 'new' ? shapeOf(design).storage === 'pool' : hosts === 'same' && topics.has('vsan');
  return [
    topics.has('missing-machines') && 'The hosts run more machines than the files list.',
    estimated > 0 &&
      `The files lack ${formatQuantity(estimated, 'running machine')}: memory and load come from the hosts’ sums, systems and disks are assumed.`,
    ...(hosts === 'new' ? [consolidatedText(design, baseline)] : unpricedIn(proposed, hosts, baseline)),
    hosts === 'stay' && shows('ha-off', 'monitoring-off') && 'VMware HA must be turned on.',
    assumed.length > 0 && `Assumed in times and prices: ${listed(assumed, Infinity)}.`,
    hosts === 'new' && imported && 'New hosts are sized for the load in the files, without growth.',
    stopped > 0 && `No memory is planned for ${formatQuantity(stopped, 'stopped machine')}.`,
    hosts === 'stay' && topics.has('vsan') && 'The vSAN policies must tolerate one failure.',
    isNewPool && 'Hosts and drives must be certified for Storage Spaces Direct.',
    vmware.size > 0 && pricing.money.renewalQuote === 0 && 'VMware’s price is our estimate.',
    pricing.money.renewalQuote === 0 && billedText(baseline),
    vmware.size > 0 && 'Moving buys new Windows licenses; yours may still count.',
    hosts === 'stay' && 'Failures are played on Hyper-V, without memory overcommit.',
  ].filter((text) => typeof text === 'string');
};
