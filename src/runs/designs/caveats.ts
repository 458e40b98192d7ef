/** The assumptions behind a design that could change the decision. */

import type { AssumptionTopic } from '../../domain/assumptions.ts';
import type { EvidenceTopic } from '../../domain/evidence.ts';
import { BILLED_CORES, coresOf, PACK_CORES } from '../../domain/money/core-licenses.ts';
import { type Design, shapeOf } from '../../domain/money/designs.ts';
import { listed } from '../../domain/text/listed.ts';
import { formatCount, formatQuantity } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import type { Baseline } from './baseline.ts';
import type { Way } from './bills.ts';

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
    `VMware bills ${formatCount(sumOf(hosts, BILLED_CORES.VMware))} cores for ${formatCount(sumOf(hosts, coresOf))}: at least ${PACK_CORES} a socket${guess}.`
  );
};

/** The weightiest come first. */
export const caveatsFor = (design: Design, hosts: Way, baseline: Baseline): string[] => {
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
    hosts === 'stay' && shows('ha-off', 'monitoring-off') && 'VMware HA must be turned on.',
    assumed.length > 0 && `Assumed in times and prices: ${listed(assumed, Infinity)}.`,
    hosts === 'new' && imported && 'New hosts are sized for the load in the files, without growth.',
    stopped > 0 && `No memory is planned for ${formatQuantity(stopped, 'stopped machine')}.`,
    hosts === 'stay' && topics.has('vsan') && 'The vSAN policies must tolerate one failure.',
    isNewPool && 'Hosts and drives must be certified for Storage Spaces Direct.',
    vmware.size > 0 && pricing.money.renewalQuote === 0 && 'VMware’s price is our estimate.',
    billedText(baseline),
    vmware.size > 0 && 'Moving buys new Windows licenses; yours may still count.',
    hosts === 'stay' && 'Failures are played on Hyper-V, without memory overcommit.',
  ].filter((text) => typeof text === 'string');
};
