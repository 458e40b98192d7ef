/** Lists the invented facts on which a proposal depends, and describes what the import estimated. */

import { type AssumptionTopic } from '../../domain/import/assumptions.ts';
import type { GuestKey } from '../../domain/machines/guests.ts';
import { type Design, devicesOf } from '../../domain/money/designs.ts';
import type { ImportFindings } from '../../domain/risks/analysis.ts';
import type { World } from '../../engine/kernel/world.ts';
import { formatCount, formatMB, formatQuantity } from '../../lib/format/format.ts';
import { sumOf } from '../../lib/format/numbers.ts';
import { type Baseline } from './baseline.ts';
import { hostsOf } from './bill/bill-input.ts';
import type { ProposalContext } from './caveats.ts';
import { BILLED_CORES, coresOf, PLATFORMS } from '../../domain/money/core-licenses.ts';
import { amountText } from '../../domain/money/amount-text.ts';
import type { EvidenceTopic } from '../../domain/import/evidence.ts';

const assumedAs = (wanted: AssumptionTopic, { imported }: Pick<Baseline, 'imported'>) =>
  imported?.assumptions.filter(({ topic }) => topic === wanted) ?? [];

const estimatedIn = (baseline: Baseline) =>
  new Set(assumedAs('estimated-machines', baseline).flatMap((it) => it.vms ?? []));

const countOf = (topic: AssumptionTopic, baseline: Pick<Baseline, 'imported'>): number =>
  sumOf(assumedAs(topic, baseline), ({ count = 0 }) => count);

/**
 * Whether more than half of the machines are estimated. The hosts reveal the memory and load of unlisted machines, but
 * not their disks.
 */
const isMostlyEstimated = (imported: ImportFindings | undefined, machines: number): boolean =>
  2 * countOf('estimated-machines', { imported }) > machines;

export const estimatedText = (baseline: Baseline): string | false => {
  const estimated = countOf('estimated-machines', baseline);
  return (
    estimated > 0 &&
    `The files list ${formatQuantity(baseline.open.workloads.length - estimated, 'machine')}, and the hosts count ${formatCount(estimated)} more running: sized from the hosts’ sums, with disks and systems like the others.`
  );
};

/** Warns that the few listed machines say little about the operating systems of the others. */
export const sampleText = ({ pools, workloads }: Design, baseline: Baseline): string | false => {
  const [{ money }, { length }] = [baseline.pricing, workloads.filter(({ isWindows }) => isWindows)];
  const maxLicenseCost = sumOf(pools, (pool) => PLATFORMS['Hyper-V with Storage Spaces Direct'](pool, money));
  return (
    isMostlyEstimated(baseline.imported, workloads.length) &&
    2 * length < workloads.length &&
    `If most machines run Windows, its licenses cost up to ${amountText(maxLicenseCost, money.currency)}, which can reverse the choice.`
  );
};

const OLD_GUESTS = new Set<GuestKey>([
  'windows-2000',
  'windows-2003-r2',
  'windows-2008-full',
  'windows-2008-core',
  'windows-2008-r2',
]);

export const oldGuestsText = ({ vms }: World, baseline: Baseline): string | false => {
  const estimated = estimatedIn(baseline);
  const { length } = Object.values(vms).filter(
    ({ name, guest }) => OLD_GUESTS.has(guest) && !estimated.has(name),
  );
  return (
    length > 0 &&
    `Test the move of ${formatQuantity(length, 'machine')} with Windows Server 2008 R2 or older.`
  );
};

const showsToday = ({ baseline }: ProposalContext, topic: EvidenceTopic): boolean =>
  baseline.imported!.evidence.some((it) => it.topic === topic);

/** VMware bills a minimum for each socket, so only hosts with few cores depend on their sockets. */
const needsSockets = ({ baseline }: ProposalContext): boolean =>
  baseline.vmware.size > 0 &&
  hostsOf(baseline.owned).some((it) => !it.sockets && BILLED_CORES.VMware(it) > coresOf(it));

/** Memory that is added to stay on VMware may be needless, unless the files show how much is in use. */
const needsMemoryUse = ({ stays, trials, baseline }: ProposalContext): boolean =>
  stays &&
  trials.some(({ fixes }) => fixes?.some(({ kind }) => kind === 'memory')) &&
  baseline.imported!.evidence.some(
    ({ topic, cluster, neededMB }) => topic === 'vmware' && cluster && neededMB === undefined,
  );

const disksText = ({ baseline }: ProposalContext): string => {
  const [{ count = 0, hasMB = 0 }] = assumedAs('hardware', baseline);
  return `the disk size of ${formatQuantity(count, 'machine')} (assumed: ${formatMB(hasMB)})`;
};

type Dependence = [
  applies: (context: ProposalContext) => unknown,
  text: string | ((context: ProposalContext) => string),
];

/** The invented facts that can change the choice or the price of a design. Each text completes "Find out …". */
const OF_MACHINES: Dependence[] = [
  [(it) => it.assumed('reading'), 'whether the tables were read correctly'],
  [(it) => it.assumed('estimated-machines'), 'the machines that only the hosts count'],
  [(it) => it.assumed('host-size', 'unlisted-hosts', 'single-host-size'), 'the size of the hosts'],
  [
    (it) =>
      it.assumed('hosts') &&
      (showsToday(it, 'vmware') ||
        it.baseline.imported!.evidence.some(({ checked }) => checked?.includes('memory'))),
    'which hosts we own',
  ],
  [(it) => it.assumed('power-state'), 'which machines run'],
  [(it) => it.assumed('memory'), 'the memory of the machines'],
  [(it) => it.assumed('vcpus'), 'the processors of the machines'],
  [(it) => it.assumed('load'), 'how busy the processors are'],
  [(it) => it.assumed('peak-load'), 'whether the peaks of the processors come at the same time'],
  [
    (it) => countOf('hardware', it.baseline) && (it.buysSpace || it.isProposed || it.assumed('vsan')),
    disksText,
  ],
  [
    (it) =>
      countOf('boot-times', it.baseline) &&
      (it.buysWindows ||
        it.stays ||
        hostsOf(it.design).length !== it.kept.length ||
        it.baseline.outdatedHosts.size > 0),
    (it) => `the operating system of ${formatQuantity(countOf('boot-times', it.baseline), 'machine')}`,
  ],
];

/** Like `OF_MACHINES`, for facts that matter only if hardware is owned. */
const OF_HARDWARE: Dependence[] = [
  [(it) => showsToday(it, 'proxmox'), 'the cost of leaving Proxmox, which is not priced'],
  [(it) => showsToday(it, 'other-platform') && !showsToday(it, 'proxmox'), 'the platform of the hosts'],
  // Hosts that the user has entered have no cores.
  [
    (it) =>
      it.assumed('cores') ||
      (assumedAs('hosts', it.baseline).length && it.kept.some(({ threadsPerCore }) => !threadsPerCore)),
    'the cores and threads of the hosts',
  ],
  [needsSockets, 'the sockets of the hosts'],
  [needsMemoryUse, 'how much memory the hosts use'],
  [(it) => it.assumed('version'), 'the version of Windows on the hosts'],
  [(it) => it.keepsArray && it.assumed('volumes', 'drives'), 'whether all machines are on shared storage'],
  [(it) => it.assumed('clustered'), 'which machines are highly available'],
  [
    (it) => it.assumed('array') && devicesOf(it.baseline.owned).length > 0,
    'whether the storage has a mirror',
  ],
  [(it) => it.assumed('switches'), 'whether each network has two switches'],
  [(it) => it.keepsArray && it.assumed('paths'), 'whether each host has two storage paths'],
  [
    (it) => it.assumed('site') && it.design.sites > it.baseline.owned.sites,
    'whether we already have a second site',
  ],
  [
    (it) => it.merges && (it.assumed('site') || showsToday(it, 'several-sites')),
    'whether one site can run all clusters',
  ],
];

export const findOutIn = (context: ProposalContext): string[] =>
  [
    ...(context.baseline.imported ? OF_MACHINES : []),
    ...(context.baseline.imported && !context.isProposed ? OF_HARDWARE : []),
  ].flatMap(([applies, text]) => (!applies(context) ? [] : typeof text === 'string' ? text : text(context)));
