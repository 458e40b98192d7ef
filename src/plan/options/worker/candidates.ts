/**
 * Names and prices a datacenter as a candidate in the Cost table. An import from VMware also gets candidates that stay
 * on VMware.
 */

import {
  type Design,
  devicesOf,
  designShapeOf,
} from '../../../simulation/domain/business-figures/designs.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import {
  additionsText,
  besideSiteText,
  familyOf,
  fewerNames,
  fixedNames,
  type Names,
  newNames,
  ownNames,
  regroupedNames,
} from '../model/names.ts';
import { rebuiltNames } from '../model/rebuilt.ts';
import {
  type DesignCandidate,
  closesSite,
  isSmaller,
  regroupingsOf,
  replacesHosts,
  type DesignSource,
} from '../model/table.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { openDesign } from '../../../simulation/engine/business/figures/open-design.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { formatCount, formatQuantity } from '../../../lib/format/format.ts';
import { importedIn } from '../../risks/worker/imported.ts';
import { type Baseline, ownDesign, quoteWithSameDiscount } from './baseline.ts';
import { type BilledDesign, billsOf, reusedBy } from './bill/bills.ts';
import { hostSizesOf } from './bill/bill-input.ts';
import { hostSizesText } from './bill/hardware-lines.ts';
import { billedCores, furtherTiB, withVmwareHosts, renewalOf } from './bill/vmware.ts';
import { caveatsFor, contextOf } from './caveats.ts';
import { designClustersOf, poolsByCluster } from './clusters.ts';
import { copyCountIn, designDetailsOf } from './details.ts';
import { withDrivesFor } from './local-machines.ts';
import { designStepsOf } from './steps.ts';

export type BuiltDesign = { source: DesignSource; world: World; origins: Scenario };

/** Gives a design's file the open datacenter's discount and renewal price per core. */
export const withQuotes = (file: Scenario, world: World, baseline: Baseline): Scenario => {
  const [{ money }, design] = [baseline.pricing, openDesign(world)];
  const [renewal, cores] = [renewalOf(baseline), billedCores(withVmwareHosts(design, baseline))];
  const quotes = {
    ...(money.quote > 0 && { quote: quoteWithSameDiscount(design, baseline) }),
    ...(file.evidence &&
      baseline.vmware.size > 0 &&
      renewal.isQuoted && { renewalQuote: Math.round((cores / renewal.cores) * renewal.perYear) }),
  };
  return Object.keys(quotes).length > 0 ? { ...file, money: { ...file.money, ...quotes } } : file;
};

const fixCandidatesOf = (source: DesignSource, { pending }: Baseline): FixCandidate[] =>
  source.kind === 'fixed' ? [pending, source.trial] : [pending];

/** Returns the design on Hyper-V and, for an import from VMware, also on VMware. */
export const designOnPlatforms = (
  { source, world, origins }: BuiltDesign,
  baseline: Baseline,
): BilledDesign[] => {
  const { owned, vmware, clusterOf } = baseline;
  const built = ownDesign(world, importedIn(world, origins), owned);
  const changes = { trials: fixCandidatesOf(source, baseline), steps: regroupingsOf(source) };
  const design = source.kind === 'new' ? built : withDrivesFor(changes, built, owned, world);
  const moving = {
    design,
    source,
    stays: false,
    clusters: (it: Design) => poolsByCluster(it, world, baseline),
  };
  // A new design on VMware would also move the clusters that run Hyper-V today, so none is offered.
  const isMixed = source.kind === 'new' && [...clusterOf.values()].some((name) => !vmware.has(name));
  return vmware.size === 0 || isMixed
    ? [moving]
    : [moving, { ...moving, design: withVmwareHosts(design, baseline, source), stays: true }];
};

/**
 * Repeats a `secondSwitch` change for each site that gets a switch, so that the design's name counts as many as its
 * bill. Used only for names.
 */
const perSite = (fixCandidate: FixCandidate, { hosts }: Scenario): FixCandidate => ({
  ...fixCandidate,
  changes: fixCandidate.changes.flatMap((change) => {
    if (change.kind !== 'secondSwitch') return change;
    const doubled = hosts.filter(({ nics }) => {
      const first = nics.find(({ network }) => network === change.name);
      return nics.some(({ purpose, network }) => purpose === first?.purpose && network !== change.name);
    });
    return Array.from({ length: new Set(doubled.map(({ site }) => site)).size || 1 }, () => change);
  }),
});

const retainedHardwareOf = (
  design: Design,
  source: DesignSource,
  fixCandidates: FixCandidate[],
  { owned }: Baseline,
): DesignCandidate['keeps'] => {
  const { length } = fixCandidates
    .flatMap(({ changes }) => changes)
    .filter(({ kind }) => kind === 'oneNodeLess');
  const had = hostSizesOf(owned).map(({ name }) => name);
  const [hosts, of] = [hostSizesOf(design).filter(({ name }) => had.includes(name)).length, had.length];
  if (closesSite(source)) return { hosts, of, moved: 0, besideSite: '', closes: true };
  return length > 0
    ? { hosts, of, moved: length - (of - hosts), besideSite: besideSiteText(fixCandidates) }
    : undefined;
};

const namesOf = (design: Design, { source, origins }: BuiltDesign, baseline: Baseline) => {
  const { open, owned, vmware } = baseline;
  if (source.kind === 'new')
    return { ...newNames(design), ...(source.reuses && rebuiltNames(design, owned, source.reuses)) };
  const fixCandidates = fixCandidatesOf(source, baseline).map((fixCandidate) =>
    perSite(fixCandidate, origins),
  );
  const [steps, keeps] = [regroupingsOf(source), retainedHardwareOf(design, source, fixCandidates, baseline)];
  const changed = { additions: additionsText(...fixCandidates), ...(keeps && { keeps }) };
  if (steps.length > 0) return regroupedNames(design, owned, fixCandidates, steps);
  if (keeps && isSmaller(source)) return { ...changed, ...fewerNames(keeps, fixCandidates) };
  if (source.kind === 'fixed') {
    const names = fixedNames(open, fixCandidates[1]);
    // "Plus" is needed because the VMware column names do not show that something is added.
    return {
      ...changed,
      ...names,
      ...(vmware.size > 0 && { caption: `Plus ${names.caption.toLowerCase()}` }),
    };
  }
  return {
    ...changed,
    ...ownNames(open),
    ...(baseline.isProposed && { purchase: newNames(open).purchase }),
    ...(vmware.size > 0 && { caption: 'Licenses and migration' }),
  };
};

/** Says that a design buys the hosts again that are written off, so that it is not taken for one that keeps them. */
const replacingOf = (
  design: Design,
  source: DesignSource,
  { owned, isProposed }: Baseline,
  additions?: string,
) => {
  const names = new Set(hostSizesOf(owned).flatMap(({ name, isWrittenOff }) => (isWrittenOff ? name : [])));
  const { length } = hostSizesOf(design).filter(({ name }) => names.has(name));
  const hosts = formatQuantity(length, 'replacement host');
  return (
    length > 0 &&
    source.kind !== 'new' &&
    !isProposed && { caption: hosts, additions: additions ? `${hosts}, ${additions}` : hosts }
  );
};

const hasSharedStorage = ({ arrays }: Design): boolean => arrays.some(({ holds }) => holds === 'machines');

const hasEsx = (design: Design): boolean => hostSizesOf(design).some(({ isEsx }) => isEsx);

/** Returns whether the design replaces the storage or the platform, which the user may want to keep. */
const replacedBy = ({ design, source }: BilledDesign, baseline: Baseline): DesignCandidate['replaces'] => {
  const { owned } = baseline;
  const { arrays, drives } = reusedBy(design, source, owned);
  const isKept =
    hasSharedStorage(design) &&
    (designShapeOf(design).storage === 'array' || devicesOf(owned).length > 0 ? arrays : drives) > 0 &&
    (source.kind !== 'new' || designShapeOf(design).storage === designShapeOf(owned).storage);
  return {
    storage: source.kind !== 'open' && hasSharedStorage(owned) && !baseline.isProposed && !isKept,
    platform: hasEsx(withVmwareHosts(owned, baseline)) && !hasEsx(design),
  };
};

const stayingOf = (moving: DesignCandidate, { design, source }: BilledDesign, baseline: Baseline) => {
  const { cores, ...renewal } = renewalOf(baseline);
  return {
    id: `${moving.id}-vmware`,
    staysOnVmware: true as const,
    renewal: { ...renewal, share: cores / (billedCores(design) + furtherTiB(design, source.kind === 'new')) },
    phrase: `${moving.phrase} on VMware`,
    ...(replacesHosts(source) && { caption: formatQuantity(moving.hosts, 'new host') }),
    ...(source.kind === 'open' && { caption: `${formatCount(billedCores(design))} cores billed` }),
  };
};

export const designCandidatesOf = (id: string, built: BuiltDesign, baseline: Baseline): DesignCandidate[] => {
  const { source, world, origins } = built;
  const imported = importedIn(world, origins);
  const design = ownDesign(world, imported, baseline.owned);
  const clusters = baseline.clusterOf.size > 0 ? designClustersOf(design, built, baseline) : [];
  const [moving, staying] = designOnPlatforms(built, baseline);
  const termsOf = (billed: BilledDesign) => {
    const fixCandidates = source.kind === 'new' ? [] : fixCandidatesOf(source, baseline);
    const context = contextOf({
      ...billed,
      world,
      rows: clusters,
      trials: fixCandidates,
      own: imported,
      baseline,
    });
    return {
      bills: billsOf(billed, baseline),
      replaces: replacedBy(billed, baseline),
      steps: designStepsOf(context),
      caveats: caveatsFor(context),
    };
  };
  const names: Names & Pick<DesignCandidate, 'additions'> = namesOf(design, built, baseline);
  const replacing = replacingOf(design, source, baseline, names.additions);
  const candidate: DesignCandidate = {
    id,
    source,
    ...names,
    ...replacing,
    family: familyOf(design),
    details: designDetailsOf(world),
    copies: copyCountIn(world),
    equipment: hostSizesText(hostSizesOf(design), baseline.pricing),
    hosts: hostSizesOf(design).length,
    hasCluster: design.pools.some(({ restarted }) => restarted.length > 0),
    shape: designShapeOf(design),
    ...(clusters.length > 0 && { clusters }),
    ...(baseline.isProposed && source.kind !== 'new' && { isProposed: true }),
    ...termsOf(moving),
    outcomes: {},
  };
  return staying
    ? [
        candidate,
        { ...candidate, ...stayingOf(candidate, staying, baseline), ...replacing, ...termsOf(staying) },
      ]
    : [candidate];
};
