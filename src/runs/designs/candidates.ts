/** Names and prices a datacenter as a design of the table. For an import from VMware, each design can also run VMware. */

import { type Design, shapeOf } from '../../domain/money/designs.ts';
import type { Scenario } from '../../domain/scenario.ts';
import {
  joinedNames,
  additionsText,
  besideSiteText,
  familyOf,
  fewerNames,
  fixedNames,
  newNames,
  ownNames,
} from '../../domain/targets/names.ts';
import { regroupedNames } from '../../domain/targets/proposal-text.ts';
import { rebuiltNames } from '../../domain/targets/rebuilt.ts';
import {
  closesSite,
  joinsHosts,
  replacesHosts,
  type Candidate,
  isSmaller,
  type Source,
  regroupingsOf,
} from '../../domain/targets/table.ts';
import type { Trial } from '../../domain/weak-points/analysis.ts';
import type { World } from '../../engine/kernel/world.ts';
import { formatCount, formatQuantity } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { importedIn } from '../weak-points/imported.ts';
import { assumes, type Baseline, ownDesign } from './baseline.ts';
import { billsOf } from './bills.ts';
import { caveatsFor } from './caveats.ts';
import { clustersOf } from './clusters.ts';
import { detailsOf, copiesIn } from './details.ts';
import { retiredBy } from './fewer-hosts.ts';
import { unsupportedIn } from './kept-hosts.ts';
import { withDrivesFor, leavingLocalDisks } from './local-machines.ts';
import { gapsIn } from './outcomes.ts';
import { areDisksGuessed, lackText } from './unknowns.ts';
import { hostsText } from '../../domain/targets/bill.ts';
import { furtherTiB, renewalOf, vmwareCores, type Way } from './ways.ts';

/** For names only: repeats a second switch for each site that gets one, so that the headline counts as the bill does. */
const perSite = (trial: Trial, { hosts }: Scenario): Trial => ({
  ...trial,
  changes: trial.changes.flatMap((change) => {
    if (change.kind !== 'secondSwitch') return change;
    const doubled = hosts.filter(({ nics }) => {
      const first = nics.find(({ network }) => network === change.name);
      return nics.some(({ purpose, network }) => purpose === first?.purpose && network !== change.name);
    });
    return Array.from({ length: new Set(doubled.map(({ site }) => site)).size || 1 }, () => change);
  }),
});

const namesOf = (
  design: Design,
  { source, origins }: Pick<Built, 'source' | 'origins'>,
  { open, owned, vmware, imported }: Baseline,
) => {
  if (joinsHosts(source)) return joinedNames(design, open);
  if (source.kind === 'new')
    return { ...newNames(design), ...(source.reuses && rebuiltNames(design, owned, source.reuses)) };
  if (source.kind === 'fixed') {
    const names = fixedNames(open, perSite(source.trial, origins));
    // The names of the columns for VMware do not say that something is added.
    return vmware.size > 0 ? { ...names, caption: `Plus ${names.caption.toLowerCase()}` } : names;
  }
  if (assumes(imported, 'hosts')) return { ...ownNames(open), purchase: newNames(open).purchase };
  return { ...ownNames(open), ...(vmware.size > 0 && { caption: 'Licenses and migration' }) };
};

const keepsOf = (
  { design, source }: { design: Design; source: Source },
  trials: readonly Trial[],
  { owned }: Baseline,
): Candidate['keeps'] => {
  const { length } = trials.flatMap(({ changes }) => changes).filter(({ kind }) => kind === 'oneNodeLess');
  const [of, retired] = [sumOf(owned.pools, ({ hosts }) => hosts.length), retiredBy(design, owned)];
  if (closesSite(source)) return { hosts: of - retired, of, moved: 0, besideSite: '', closes: true };
  return length > 0
    ? { hosts: of - retired, of, moved: length - retired, besideSite: besideSiteText(trials) }
    : undefined;
};

type Built = { id: string; source: Source; world: World; origins: Scenario };

export const candidatesOf = ({ id, source, world, origins }: Built, baseline: Baseline): Candidate[] => {
  const imported = importedIn(world, origins);
  const design = ownDesign(world, imported, baseline.owned);
  const trials = [baseline.pending, ...(source.kind === 'fixed' ? [source.trial] : [])];
  const isNew = source.kind === 'new';
  const steps = regroupingsOf(source);
  const billed = isNew ? design : withDrivesFor({ trials, steps }, design, baseline.owned, world);
  const clusters =
    baseline.clusterOf.size > 0 ? clustersOf(design, { world, origins, source }, baseline) : [];
  const termsOf = (way: Way) => ({
    bills: billsOf(billed, { world, source }, way, baseline),
    unsupported: unsupportedIn(imported?.evidence ?? [], way === 'stay', baseline),
    caveats: caveatsFor(
      {
        design,
        clusters,
        joins: joinsHosts(source),
        reuses: source.kind === 'new' && source.reuses !== undefined,
        world,
        steps,
        local: leavingLocalDisks(trials),

        becomesSynchronous: trials.some(({ changes }) =>
          changes.some(({ kind }) => kind === 'synchronousCopy'),
        ),
        evidence: imported?.evidence ?? [],
        gaps: gapsIn(world, imported),
      },
      way,
      baseline,
    ),
  });
  const named = trials.map((trial) => perSite(trial, origins));
  const keeps = source.kind === 'new' ? undefined : keepsOf({ design, source }, named, baseline);
  const filesLack = lackText(baseline);
  const candidate: Candidate = {
    id,
    source,
    ...namesOf(design, { source, origins }, baseline),
    ...(source.kind !== 'new' && {
      additions: additionsText(...named),
    }),
    ...(keeps && { keeps }),
    ...(keeps && isSmaller(source) && fewerNames(keeps, named)),
    ...(steps.length > 0 && regroupedNames(design, baseline.owned, named, steps)),
    family: familyOf(design),
    details: detailsOf(world),
    copies: copiesIn(world),
    equipment: hostsText(
      design.pools.flatMap(({ hosts }) => hosts),
      baseline.pricing,
    ),
    hosts: sumOf(design.pools, ({ hosts }) => hosts.length),
    hasCluster: design.pools.some(({ restarted }) => restarted.length > 0),
    shape: shapeOf(design),
    ...(clusters.length > 0 && { clusters }),
    ...(assumes(imported, 'hosts') && { isProposed: true }),
    ...(filesLack && { filesLack }),
    ...(areDisksGuessed(baseline) && { areDisksGuessed: true }),
    ...termsOf(source.kind === 'new' ? 'new' : 'same'),
    outcomes: {},
  };
  const { vmware, clusterOf, owned, pricing } = baseline;
  // New hosts for VMware would also move the clusters that run Hyper-V today.
  if (vmware.size === 0 || (isNew && [...clusterOf.values()].some((name) => !vmware.has(name))))
    return [candidate];
  const way = isNew ? 'refresh' : 'stay';
  const staying: Candidate = {
    ...candidate,
    id: `${id}-vmware`,
    staysOnVmware: true,
    renewal: {
      perYear: renewalOf(baseline),
      isQuoted: pricing.money.renewalQuote > 0,
      share:
        vmwareCores(owned, baseline) /
        (vmwareCores(design, baseline, way) + furtherTiB(design, baseline, way)),
    },
    ...(replacesHosts(source) && { caption: formatQuantity(candidate.hosts, 'new host') }),
    phrase: `${candidate.phrase} on VMware`,
    ...(source.kind === 'open' && {
      caption: `${formatCount(vmwareCores(design, baseline))} cores billed`,
    }),
    ...termsOf(way),
  };
  return [candidate, staying];
};
