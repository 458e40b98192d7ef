/** Names and prices a datacenter as a design of the table. For an import from VMware, the same hosts can also stay there. */

import { type Design, shapeOf } from '../../domain/money/designs.ts';
import type { Scenario } from '../../domain/scenario.ts';
import {
  additionsText,
  familyOf,
  fewerNames,
  fixedNames,
  newNames,
  ownNames,
} from '../../domain/targets/names.ts';
import { type Candidate, isSmaller, type Source } from '../../domain/targets/table.ts';
import type { Trial } from '../../domain/weak-points/analysis.ts';
import type { World } from '../../engine/kernel/world.ts';
import { formatCount } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { importedIn } from '../weak-points/imported.ts';
import { type Baseline, ownDesign } from './baseline.ts';
import { billsOf, vmwareCores, type Way } from './bills.ts';
import { caveatsFor } from './caveats.ts';
import { clustersOf } from './clusters.ts';
import { retiredBy } from './fewer-hosts.ts';

const namesOf = (design: Design, source: Source, { open, vmware }: Baseline) => {
  if (source.kind === 'new') return newNames(design);
  if (source.kind === 'fixed') {
    const names = fixedNames(open, source.trial);
    // The names of the columns for VMware do not say that something is added.
    return vmware.size > 0 ? { ...names, caption: `Plus ${names.caption.toLowerCase()}` } : names;
  }
  return { ...ownNames(open), ...(vmware.size > 0 && { caption: 'Licenses and migration' }) };
};

const keepsOf = (design: Design, trials: readonly Trial[], { owned }: Baseline): Candidate['keeps'] => {
  const { length } = trials.flatMap(({ changes }) => changes).filter(({ kind }) => kind === 'oneNodeLess');
  const [of, retired] = [sumOf(owned.pools, ({ hosts }) => hosts.length), retiredBy(design, owned)];
  return length > 0 ? { hosts: of - retired, of, moved: length - retired } : undefined;
};

type Built = { id: string; source: Source; world: World; origins: Scenario };

export const candidatesOf = ({ id, source, world, origins }: Built, baseline: Baseline): Candidate[] => {
  const imported = importedIn(world, origins);
  const design = ownDesign(world, imported);
  const trials = [baseline.pending, ...(source.kind === 'fixed' ? [source.trial] : [])];
  const termsOf = (way: Way) => ({
    bills: billsOf(design, world, way, baseline),
    caveats: caveatsFor({ design, trials, evidence: imported?.evidence ?? [] }, way, baseline),
  });
  const keeps = source.kind === 'new' ? undefined : keepsOf(design, trials, baseline);
  const candidate: Candidate = {
    id,
    source,
    ...namesOf(design, source, baseline),
    ...(source.kind !== 'new' && {
      additions: additionsText(...trials),
    }),
    ...(keeps && { keeps }),
    ...(keeps && isSmaller(source) && fewerNames(keeps, trials)),
    family: familyOf(design),
    hosts: sumOf(design.pools, ({ hosts }) => hosts.length),
    hasCluster: design.pools.some(({ restarted }) => restarted.length > 0),
    shape: shapeOf(design),
    ...(baseline.clusterOf.size > 0 && { clusters: clustersOf(design, { world, origins }, baseline) }),
    ...termsOf(source.kind === 'new' ? 'new' : 'same'),
    outcomes: {},
  };
  if (baseline.vmware.size === 0 || source.kind === 'new') return [candidate];
  const staying: Candidate = {
    ...candidate,
    id: `${id}-vmware`,
    staysOnVmware: true,
    renewedShare: vmwareCores(baseline.owned, baseline) / vmwareCores(design, baseline),
    phrase: `${candidate.phrase} on VMware`,
    ...(source.kind === 'open' && {
      caption: `${formatCount(vmwareCores(design, baseline))} cores billed`,
    }),
    ...termsOf('stay'),
  };
  return [candidate, staying];
};
