/**
 * What an option needs or assumes beyond its bill. Each sentence completes "This holds if". Add one only if a wrong
 * assumption could change the decision.
 */
import type { OptionContext } from './context.ts';
import { type EvidenceTopic, PRODUCTS } from '../../../../simulation/domain/import/evidence.ts';
import type { AssumptionTopic } from '../../../../simulation/domain/import/assumptions.ts';
import { assumes } from '../../../bill/worker/invented.ts';
import type { ChangeKind } from '../../../../simulation/domain/replay/changes.ts';
import { devicesOf } from '../../../../simulation/domain/business-figures/designs.ts';
import { formatCount } from '../../../../lib/format/format.ts';
import { mainSiteOf } from '../../../../simulation/what-if/changes/backups.ts';
import {
  type ScenarioStore,
  storesOf,
  hourlyText,
  DEFAULT_STORE,
  hasNoBackups,
} from '../../../../simulation/domain/backup/stores.ts';
import { isStoreOf, storeKindOf } from '../../../../simulation/domain/backup/store-kinds.ts';
import { RUNBOOK_FAILURES, blockingMs } from '../../../../simulation/domain/failures/runbook.ts';
import { afterText } from '../../../risks/model/table/text.ts';
import { roundedTimeText } from '../../../../simulation/domain/targets/time-text.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { OS_NAMES } from '../../../../simulation/domain/versions/cluster-os.ts';
import { versionIn } from '../../../../simulation/engine/business/figures/figures.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import { endsInTerm, supportFor } from '../../../../simulation/domain/versions/support.ts';
import { billedCores, renewalOf } from '../../../bill/worker/vmware.ts';
import { hostSizesOf } from '../../../bill/worker/bill-input.ts';
import { machinesOffOnPurpose } from '../../../bill/worker/machines.ts';
import { estimatedText, sampleText, oldGuestsText } from './estimates.ts';
import { someText } from '../../../risks/model/evidence-text.ts';
import { exceededLimitText, assumedLoadText } from '../limits.ts';
import { poolCapacityText } from '../../../bill/worker/vsan-drives.ts';
import { onLocalDisks } from '../../../../simulation/domain/import/findings.ts';
import { VSPHERE_REPLICATION_SECONDS } from '../../../../simulation/replay/setup/platform.ts';
import { SECOND, MINUTE } from '../../../../simulation/domain/units.ts';

type Text = (context: OptionContext) => string | false | undefined;

const shows = ({ findings }: OptionContext, ...topics: EvidenceTopic[]) =>
  findings?.evidence.filter(({ topic }) => topics.includes(topic)) ?? [];

const isAssumed = ({ baseline }: OptionContext, ...topics: AssumptionTopic[]): boolean =>
  assumes(baseline.imported, ...topics);

const makes = ({ fixes }: OptionContext, kind: ChangeKind): boolean =>
  fixes.some(({ changes }) => changes.some((it) => it.kind === kind));

const buysWindows = ({ baseline, bill }: OptionContext): boolean =>
  baseline.imported !== undefined && bill.lines.some(({ key }) => key === 'licenses');

const formsPool = ({ design, reused, kept }: OptionContext): boolean =>
  kept.size > 0 && !reused.hasDrives && devicesOf(design).length < design.arrays.length;

const keepsArray = ({ baseline, reused }: OptionContext): boolean =>
  baseline.imported !== undefined && reused.arrays.length > 0;

/** Modules that an upgrade would displace are not priced. */
const slotsText: Text = ({ setup, kept }) => {
  const sizes = setup.hosts.flatMap(({ name, ramMB }) =>
    ramMB > (kept.get(name)?.ramMB ?? ramMB) ? ramMB : [],
  );
  return (
    sizes.length > 0 &&
    `Our hosts have free slots to reach ${formatCount(Math.round(Math.max(...sizes) / 1_024))} GB of memory.`
  );
};

const linkText: Text = ({ setup, today }) => {
  const main = mainSiteOf(setup);
  const isAdded = (store: ScenarioStore) => !isStoreOf(today, store);
  const targets = new Set(setup.vms.flatMap(({ replica }) => replica?.to ?? []));
  const away = [
    ...setup.hosts.filter(({ name }) => targets.has(name)),
    ...storesOf(setup).filter(isAdded),
  ].find(({ site }) => site && site !== main)?.site;
  const link =
    away && setup.siteLinks?.find(({ between }) => between.includes(away) && between.includes(main!));
  return (
    link && `The link to ${away}, ${formatCount(link.mbits)} Mbit/s, can carry the changes of all machines.`
  );
};

const decisionText: Text = ({ setup, baseline }) =>
  (setup.vms.some(({ replica }) => replica) || setup.arrays.some(({ replication }) => replication)) &&
  `An administrator starts a failover to our copies within ${roundedTimeText(baseline.pricing.money.siteDecisionMinutes * MINUTE)}, also at night.`;

const lineText: Text = ({ setup, today }) => {
  const cloud = storesOf(setup).find((it) => storeKindOf(it) === 'cloud' && !isStoreOf(today, it));
  return (
    cloud &&
    `Our internet line can restore ${hourlyText(cloud.restoreMBs ?? DEFAULT_STORE.restoreMBs)} from the cloud.`
  );
};

const stepsText: Text = ({ setup }) => {
  const [longest] = RUNBOOK_FAILURES.map((failure) => ({
    failure,
    ms: blockingMs(setup.runbook, failure),
  })).sort((a, b) => b.ms - a.ms);
  return (
    longest.ms > 0 && `${afterText(longest)}, our own steps take no more than ${roundedTimeText(longest.ms)}.`
  );
};

const softwareText: Text = ({ setup, today }) => {
  const had = storesOf(today);
  const needs = [
    storesOf(setup).some(({ runsMachines }) => runsMachines === 'onHosts') &&
      had.every(({ runsMachines }) => !runsMachines) &&
      'run machines from backups',
    storesOf(setup).some(({ logs }) => logs) && had.every(({ logs }) => !logs) && 'back up database logs',
  ].filter((it) => it !== false);
  return needs.length > 0 && `Our backup software can ${listed(needs)}.`;
};

/** The price covers the earliest end of support: licenses cost the same for any version, and hosts that stay are upgraded. */
const supportText: Text = ({ world, stays, findings, setup }) => {
  const name = OS_NAMES[versionIn(world)];
  if (!can(versionIn(world), 'laterHardware'))
    return `We plan for the time of ${name}, which is out of support today.`;
  const shown = (findings?.evidence ?? []).flatMap(({ product }) => product ?? []);
  const first = [...shown, ...(stays ? [] : PRODUCTS.filter((it) => it === name))].find(endsInTerm);
  return (
    first &&
    !setup.newestLicenses &&
    `We install the newest version, which the price covers. ${supportFor(first).text}`
  );
};

const renewalText: Text = ({ design, baseline, stays }) => {
  const [cores, today] = [billedCores(design), renewalOf(baseline).cores];
  return (
    stays &&
    cores !== today &&
    `VMware renews ${formatCount(cores)} cores instead of ${formatCount(today)}, at the same price per core.`
  );
};

const rawDisksText: Text = ({ baseline }) => {
  const names =
    baseline.imported?.assumptions.flatMap(({ topic, vms = [] }) => (topic === 'raw-disks' ? vms : [])) ?? [];
  return names.length > 0 && `The raw device mappings of ${listed(names, 3)} can become ordinary disks.`;
};

const sitesText: Text = (context) => {
  const { setup, today, baseline } = context;
  const isApart =
    baseline.imported?.evidence.some(({ topic }) => topic === 'several-sites') && !today.sites?.length;
  if (isApart)
    return 'Our hosts can count as one site, although the files show several. Enter them in Setup.';
  return (
    baseline.imported &&
    (setup.sites?.length ?? 1) > (today.sites?.length || 1) &&
    'We have no second site. If we do, enter it in Setup: it costs less.'
  );
};

const licensesText: Text = (context) => {
  const { baseline, kept, owned } = context;
  if (buysWindows(context)) return 'We need new Microsoft licenses. Ours may carry over, and then cost less.';
  if (!owned || kept.size === hostSizesOf(owned).length) return false;
  return baseline.imported
    ? kept.size > 0 && 'The hosts that we keep are licensed for all their guests.'
    : 'Our Windows licenses can move to other hosts, which OEM licenses cannot.';
};

const stoppedText: Text = ({ world, findings }) => {
  const { size } = machinesOffOnPurpose(world, findings);
  return (
    size > 0 &&
    (size > 1
      ? `The ${formatCount(size)} machines that are off stay off.`
      : 'The machine that is off stays off.')
  );
};

const BROKEN: EvidenceTopic[] = [
  'dead-path',
  'one-path',
  'one-uplink',
  'witness-failed',
  'network-down',
  'drive-unhealthy',
  'volume-unhealthy',
];

/** A machine that is added after an option was made gets no replica in it. */
const withoutReplicaText = ({ setup: { vms }, today }: OptionContext): string | false => {
  const others = vms.flatMap(({ name, replica, state }) => (state === 'running' && !replica ? name : []));
  const countIn = (all: typeof vms) => all.filter(({ replica }) => replica).length;
  return (
    others.length > 0 && countIn(vms) > countIn(today.vms) && `${listed(others)} can do without a replica.`
  );
};

/** The most important come first, because page 1 of the proposal has room for only a few. */
const CONDITIONS: Text[] = [
  withoutReplicaText,
  decisionText,
  (it) => isAssumed(it, 'missing-machines') && 'The machines that the files do not list need nothing more.',
  (it) =>
    it.baseline.isProposed &&
    'None of our hosts can be kept. Their sizes are unknown, so all hardware is priced as new.',
  (it) =>
    storesOf(it.today).length === 0 &&
    !hasNoBackups(it.today) &&
    storesOf(it.setup).length > 0 &&
    'We have no backup store yet. None is entered.',
  (it) => estimatedText(it.baseline),
  (it) => buysWindows(it) && sampleText(it.design, it.baseline),
  (it) => shows(it, ...BROKEN).length > 0 && `We repair this first: ${someText(shows(it, ...BROKEN))}`,
  slotsText,
  (it) =>
    formsPool(it) &&
    `Our hosts have free drive bays, are certified for ${it.stays ? 'vSAN' : 'Storage Spaces Direct'}, and may be down to be rebuilt.`,
  (it) =>
    it.moves &&
    keepsArray(it) &&
    isAssumed(it, 'nfs') &&
    'Our storage offers SMB 3 or iSCSI, because Hyper-V cannot use NFS.',
  (it) =>
    it.moves &&
    it.kept.size > 0 &&
    isAssumed(it, 'vsan') &&
    'The drives of vSAN are certified for Hyper-V, and we have storage for the time of the move.',
  (it) =>
    it.moves && (it.kept.size > 0 || keepsArray(it)) && 'The hardware that we keep supports Windows Server.',
  (it) =>
    isAssumed(it, 'directory') &&
    it.setup.servers?.some(({ name, vm }) => name === 'DC1' && vm === null) &&
    'We have a separate server as domain controller, DC1. The bills count it, although the inventory does not list it.',
  linkText,
  stepsText,
  sitesText,
  lineText,
  softwareText,
  (it) => exceededLimitText(it.world, it.findings),
  (it) => assumedLoadText(it.world, it.baseline.imported),
  (it) => !it.isRebuilt && isAssumed(it, 'vsan') && poolCapacityText(it.design, it.stays, it.baseline),
  (it) =>
    it.baseline.imported?.evidence.some(({ topic }) => topic === 'proxmox') &&
    'Leaving Proxmox costs nothing. That move is not priced.',
  (it) =>
    shows(it, 'mirrored').length > 0 &&
    'The mirror of our array does not help. It is not simulated, and can only shorten an outage.',
  (it) =>
    onLocalDisks(it.findings).size > 0 &&
    `We can do without ${listed([...onLocalDisks(it.findings)])} if local disks fail. They are played as shared storage.`,
  rawDisksText,
  (it) =>
    makes(it, 'processorCompatibility') &&
    `Each machine may restart once, for ${it.stays ? 'EVC' : 'processor compatibility'}.`,
  (it) =>
    it.isRebuilt &&
    it.design.pools.filter(({ workloads }) => workloads.length > 0).length <
      new Set(it.baseline.clusterOf.values()).size &&
    'The machines of all clusters may share hosts.',
  supportText,
  (it) => it.moves && oldGuestsText(it.world, it.baseline),
  licensesText,
  renewalText,
  (it) =>
    it.stays &&
    it.setup.vms.some(({ replica }) => replica) &&
    `vSphere Replication sends the changes every ${roundedTimeText(VSPHERE_REPLICATION_SECONDS * SECOND)}.`,
  (it) => makes(it, 'synchronousCopy') && 'Our arrays are licensed for synchronous replication.',
  stoppedText,
];

export const optionConditionsOf = (context: OptionContext): string[] =>
  CONDITIONS.flatMap((text) => text(context) || []);
