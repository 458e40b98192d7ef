/** The assumptions behind a design that could change the decision. */

import type { AssumptionTopic } from '../../domain/assumptions.ts';
import type { EvidenceTopic } from '../../domain/evidence.ts';
import { type Design, shapeOf } from '../../domain/money/designs.ts';
import { listed } from '../../domain/text/listed.ts';
import { formatQuantity } from '../../format/format.ts';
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
};

export const caveatsFor = (
  design: Design,
  hosts: Way,
  { imported, vmware, pricing, stopped }: Baseline,
): string[] => {
  const topics = new Set(imported?.assumptions.flatMap(({ topic, answered }) => (answered ? [] : topic)));
  const shows = (...wanted: EvidenceTopic[]) =>
    imported?.evidence.some(({ topic }) => wanted.includes(topic));
  const words = hosts === 'new' ? OF_MACHINES : { ...OF_MACHINES, ...OF_HARDWARE };
  const assumed = [...topics].flatMap((topic) => words[topic] ?? []);
  const isNewPool =
    hosts === 'new' ? shapeOf(design).storage === 'pool' : hosts === 'same' && topics.has('vsan');
  return [
    topics.has('missing-machines') && 'The hosts run more machines than the files list.',
    assumed.length > 0 && `Assumed, not in the files: ${listed(assumed, Infinity)}.`,
    stopped > 0 && `No memory is planned for ${formatQuantity(stopped, 'stopped machine')}.`,
    isNewPool && 'Hosts and drives must be certified for Storage Spaces Direct.',
    vmware.size > 0 && pricing.money.renewalQuote === 0 && 'VMware’s price is our estimate.',
    vmware.size > 0 && 'Moving buys new Windows licenses; yours may still count.',
    hosts === 'stay' && 'Failures are played on Hyper-V, without memory overcommit.',
    hosts === 'stay' && shows('ha-off', 'monitoring-off') && 'VMware HA must be turned on.',
  ].filter((text) => typeof text === 'string');
};
