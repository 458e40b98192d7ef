/**
 * The caveats of a design: what it needs or assumes beyond its bill. Add one only if a wrong assumption could change
 * the decision.
 */

import type { AssumptionTopic } from '../../../simulation/domain/import/assumptions.ts';
import { OS_NAMES } from '../../../simulation/domain/versions/cluster-os.ts';
import { type EvidenceTopic, PRODUCTS } from '../../../simulation/domain/import/evidence.ts';
import { designShapeOf } from '../../../simulation/domain/business-figures/designs.ts';
import type { ChangeKind } from '../../../simulation/domain/replay/changes.ts';
import { roundedTimeText } from '../../../simulation/domain/targets/time-text.ts';
import { VSPHERE_REPLICATION_MS } from '../model/platforms.ts';
import { type ClusterRow, regroupingsOf } from '../model/table.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { ImportFindings } from '../../risks/model/analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { someText } from '../../risks/model/evidence-text.ts';
import { supportFor, endsInTerm } from '../../../simulation/domain/versions/support.ts';
import { versionIn } from '../../../simulation/engine/business/figures/figures.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { formatCount, formatQuantity } from '../../../lib/format/format.ts';
import { type Baseline } from './baseline.ts';
import { assumes } from './invented.ts';
import { type BilledDesign, reusedBy } from './bill/bills.ts';
import { hostSizesOf } from './bill/bill-input.ts';
import { billedCores, renewalOf } from './bill/vmware.ts';
import { poolCapacityText } from './bill/vsan-drives.ts';
import { leavingLocalDisks } from './local-machines.ts';
import { gapsIn } from './outcomes.ts';
import { estimatedText, oldGuestsText, sampleText } from './estimates.ts';

/** `own`: the import's findings that still apply to this design. A design built from scratch has none. */
type Proposal = BilledDesign & {
  world: World;
  rows: readonly ClusterRow[];
  trials: readonly FixCandidate[];
  own: ImportFindings | undefined;
  baseline: Baseline;
};

/** Returns the products that stay on the hosts, sorted by end of support. */
const productsIn = ({ own, stays }: Pick<Proposal, 'own' | 'stays'>) =>
  (own?.evidence ?? [])
    .flatMap(({ product }) => (product && (stays || !product.startsWith('ESXi')) ? supportFor(product) : []))
    .toSorted((a, b) => +(a.endsOn > b.endsOn) - +(a.endsOn < b.endsOn));

export const contextOf = (proposal: Proposal) => {
  const { design, source, stays, trials, own, baseline } = proposal;
  const { imported, owned, vmware, isProposed } = baseline;
  const reused = reusedBy(design, source, owned);
  const kept = isProposed ? [] : hostSizesOf(owned).filter(({ name }) => reused.hosts.includes(name!));
  const [isNew, steps] = [source.kind === 'new', regroupingsOf(source)];
  return {
    ...proposal,
    isProposed,
    reused,
    /**
     * The owned hosts that the design keeps. Empty unless imported: `plan/options/model/conditions.ts` covers datacenter
     * files.
     */
    kept: imported ? kept : [],
    keepsArray: imported !== undefined && !isProposed && reused.arrays > 0,
    moves: vmware.size > 0 && !stays,
    isNew,
    merges:
      isNew &&
      proposal.rows.filter(({ machines }) => machines > 0).length < new Set(baseline.clusterOf.values()).size,
    formsPool: isNew ? designShapeOf(design).storage === 'pool' : steps.some((it) => it.isNew),
    buysWindows: imported !== undefined && (kept.length === 0 || (vmware.size > 0 && !stays)),
    buysSpace: isNew || design.sites > owned.sites || steps.length + leavingLocalDisks(trials).length > 0,
    assumed: (...topics: AssumptionTopic[]) => assumes(imported, ...topics),
    shown: (...topics: EvidenceTopic[]) => own?.evidence.filter((it) => topics.includes(it.topic)) ?? [],
    changes: (kind: ChangeKind) => trials.some(({ changes }) => changes.some((it) => it.kind === kind)),
  };
};

export type ProposalContext = ReturnType<typeof contextOf>;

/**
 * No host is bought for an assumed processor load, so this names the load at which one would be needed.
 */
const loadText = ({ rows, baseline: { imported } }: ProposalContext): string | false => {
  const percent = imported?.assumptions.find(({ topic, count }) => topic === 'load' && count)?.count;
  const [busiest] = rows
    .flatMap(({ name, label = name, margin }) =>
      margin?.processors.isAssumed && margin.processors.share
        ? { label, share: margin.processors.share }
        : [],
    )
    .sort((a, b) => b.share - a.share);
  if (!percent || !busiest) return false;
  const limit = Math.floor(percent / busiest.share);
  return (
    limit < 100 &&
    `If machines keep over ${limit} % of their virtual processors busy, ${busiest.label} needs more cores to survive a host failure.`
  );
};

/**
 * Warns of the earliest end of support, which the price covers: licenses cost the same for any version up to the newest,
 * and the hosts that stay on their platform are upgraded.
 */
const supportText = (context: ProposalContext): string | false => {
  const { world, stays, buysWindows } = context;
  const name = OS_NAMES[versionIn(world)];
  const simulated = PRODUCTS.find((it) => it === name);
  const first = productsIn(context).at(0) ?? (!stays && simulated && supportFor(simulated));
  if (!first) return !stays && `${name} is out of support today.`;
  return (
    endsInTerm(first.product) &&
    `${first.text} ${buysWindows && !stays ? 'New licenses cover version 2025.' : 'The upgrade is in the price.'}`
  );
};

/** Warns that a memory upgrade needs free slots, because modules that it would displace are not priced. */
const slotsText = ({ design, kept }: ProposalContext): string | false => {
  const sizes = hostSizesOf(design).flatMap(({ name, ramGB }) =>
    kept.some((it) => it.name === name && it.ramGB < ramGB) ? ramGB : [],
  );
  return (
    sizes.length > 0 && `Our hosts need free memory slots to reach ${formatCount(Math.max(...sizes))} GB.`
  );
};

/**
 * Names the owned hosts that the design retires. Nodes retired by an earlier fix have only an id as their name, and are
 * left out.
 */
const retiredText = ({ kept, baseline }: ProposalContext): string | false => {
  const retired = hostSizesOf(baseline.owned).filter((it) => !kept.includes(it));
  const names = retired.flatMap(({ id, name }) => (name === id ? [] : name!));
  return names.length > 0 && `We retire ${listed(names, 6)}.`;
};

const rawDisksText = ({ baseline }: ProposalContext): string => {
  const names = baseline.imported!.assumptions.flatMap(({ topic, vms = [] }) =>
    topic === 'raw-disks' ? vms : [],
  );
  return `The raw device mappings of ${listed(names, 3)} are not simulated, and are priced as ordinary disks.`;
};

const renewalText = ({ design, baseline }: ProposalContext): string | false => {
  const [cores, today] = [billedCores(design), renewalOf(baseline).cores];
  return (
    cores < today &&
    `VMware must renew ${formatCount(cores)} cores instead of ${formatCount(today)} at the same price per core.`
  );
};

const obsoleteText = ({ baseline: { obsolete } }: ProposalContext): string =>
  `No design keeps the hosts with ${listed(obsolete, 2)}, which Windows Server 2025 does not support.`;

const BROKEN: EvidenceTopic[] = [
  'dead-path',
  'one-path',
  'one-uplink',
  'witness-failed',
  'network-down',
  'drive-unhealthy',
  'volume-unhealthy',
];

const gapText = ({ world, own }: ProposalContext): string | false => {
  const gap = gapsIn(world, own).at(0);
  return gap !== undefined && `A host failure cannot be judged: ${gap.lacks}. ${gap.next}`;
};

type Caveat = [
  applies: (context: ProposalContext) => unknown,
  text: string | ((context: ProposalContext) => string | false),
];

/** The caveats, most important first, because the report's decision page has room for only a few. */
const CAVEATS: Caveat[] = [
  [(it) => it.assumed('missing-machines'), 'The hosts run more machines than the files list.'],
  [(it) => !it.assumed('missing-machines'), gapText],
  [(it) => it.isProposed, 'The sizes of our hosts are unknown, so all hardware is priced as new.'],
  [(it) => it.baseline.obsolete.length, obsoleteText],
  [(it) => it.assumed('estimated-machines'), (it) => estimatedText(it.baseline)],
  [(it) => it.buysWindows && !it.formsPool, (it) => sampleText(it.design, it.baseline)],
  [
    (it) => it.baseline.imported && !it.isProposed && it.design.sites > it.baseline.owned.sites,
    (it) =>
      it.shown('several-sites').length > 0
        ? 'Replicating between our present sites is not tested, and may cost less.'
        : 'All our hosts count as one site. If we have a second, replicating to it may cost less.',
  ],
  [
    (it) => it.baseline.imported?.evidence.some(({ topic }) => topic === 'proxmox'),
    'The cost of leaving Proxmox is not priced.',
  ],
  [
    (it) => it.shown('mirrored').length,
    'The mirror of our array is not simulated: its loss counts as without one.',
  ],
  [(it) => it.assumed('load'), loadText],
  [(it) => it.assumed('raw-disks'), rawDisksText],
  [(it) => it.shown(...BROKEN).length, (it) => `Repair first: ${someText(it.shown(...BROKEN))}`],
  [
    (it) => it.changes('processorCompatibility'),
    (it) => `${it.stays ? 'Turning on EVC' : 'Processor compatibility'} takes one restart of each machine.`,
  ],
  [
    (it) => it.moves && it.keepsArray && it.assumed('nfs'),
    'Hyper-V cannot use NFS: the storage must offer SMB 3 or iSCSI.',
  ],
  [
    (it) => it.moves && it.kept.length && it.assumed('vsan'),
    'Converting vSAN hosts needs certified drives, and temporary storage that is not priced.',
  ],
  [(it) => !it.isNew && it.assumed('vsan'), (it) => poolCapacityText(it.design, it.stays, it.baseline)],
  [
    (it) => it.formsPool && it.kept.length,
    (it) =>
      `Our hosts need free drive bays, certification for ${it.stays ? 'vSAN' : 'Storage Spaces Direct'}, and planned downtime to be rebuilt.`,
  ],
  [
    (it) => regroupingsOf(it.source).some(({ isNew }) => !isNew),
    'The machines that move must not depend on their present host or location.',
  ],
  [(it) => it.merges, 'The machines of all clusters share the new hosts.'],
  [(it) => it.baseline.imported, supportText],
  [(it) => it.kept.length, slotsText],
  [(it) => it.moves, (it) => oldGuestsText(it.world, it.baseline)],
  [
    (it) => it.moves && (it.kept.length || it.keepsArray),
    'The hardware that we keep must support Windows Server.',
  ],
  [
    (it) => it.buysWindows || it.stays,
    (it) =>
      `${it.buysWindows ? '' : 'For a move, '}Microsoft licenses are priced new, although ours may carry over.`,
  ],
  [
    (it) =>
      it.kept.length &&
      !it.buysWindows &&
      (it.isNew || it.kept.length < hostSizesOf(it.baseline.owned).length),
    'We assume that the hosts we keep are licensed for all their guests.',
  ],
  [(it) => it.stays, renewalText],
  [
    (it) => it.stays && it.design.pools.some(({ replicas }) => replicas),
    `We assume vSphere Replication every ${roundedTimeText(VSPHERE_REPLICATION_MS)}.`,
  ],
  [
    (it) => it.changes('synchronousCopy'),
    'We assume that our arrays are licensed for synchronous replication.',
  ],
  [(it) => it.kept.length, retiredText],
  [
    (it) => it.baseline.stopped,
    (it) => `No memory is planned for ${formatQuantity(it.baseline.stopped, 'stopped machine')}.`,
  ],
  [(it) => it.keepsArray, 'The upkeep of our array and its switches is not counted.'],
];

export const caveatsFor = (context: ProposalContext): string[] =>
  CAVEATS.flatMap(
    ([applies, text]) =>
      (Boolean(applies(context)) && (typeof text === 'string' ? text : text(context))) || [],
  );
