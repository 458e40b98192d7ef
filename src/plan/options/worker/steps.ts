/** Lists what a design keeps, builds, changes and retires, in words that need no other page. */

import { type DesignSteps, regroupingsOf } from '../model/table.ts';
import {
  type Design,
  devicesOf,
  designShapeOf,
} from '../../../simulation/domain/business-figures/designs.ts';
import { evidenceFixText } from '../../risks/model/evidence-text.ts';
import { fixCandidateTexts } from '../../risks/model/risk-text.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { hostSizesOf } from './bill/bill-input.ts';
import type { ProposalContext } from './caveats.ts';
import { closedSitesText } from './closed-sites.ts';

const STORAGE = { local: 'with local disks', pool: 'on mirrored drives', array: 'on an array' };

const layoutText = (design: Design): string => {
  const { storage, sites, replicaHosts = 0 } = designShapeOf(design);
  const hosts = hostSizesOf(design).length - replicaHosts;
  const clusters = design.pools.filter(({ isCluster }) => isCluster).length;
  const what =
    clusters > 1
      ? `${clusters} clusters with ${hosts} nodes`
      : formatQuantity(hosts, clusters > 0 ? 'clustered host' : 'host');
  return `${what} ${STORAGE[storage]}${sites > 1 && replicaHosts === 0 ? ' in two sites' : ''}`;
};

/** The fixes that say where the purchases go, and those that the other steps already cover. */
const [BUILT, UNLISTED] = [
  new Set(['oneMoreNode', 'memory']),
  new Set(['oneNodeLess', 'replicaSite', 'answer']),
];

const fixTexts = ({ trials }: ProposalContext, isWanted: (kind: string) => boolean): string[] =>
  trials.flatMap(({ changes, fixes = [] }) =>
    fixCandidateTexts({
      repairs: false,
      changes: changes.filter(({ kind }) => isWanted(kind)),
      fixes: fixes.filter(({ kind }) => isWanted(kind)),
    }),
  );

const addsSite = ({ source, changes, shown }: ProposalContext): boolean =>
  source.kind !== 'new' && changes('replicaSite') && shown('several-sites').length > 0;

const buildsOf = (context: ProposalContext): string[] => {
  const { design, source, isNew, changes, baseline } = context;
  const { sites, replicaHosts = 0 } = designShapeOf(design);
  const hasCopy = replicaHosts > 0 && (isNew || changes('replicaSite'));
  return [
    ...(isNew || baseline.isProposed ? [layoutText(design)] : []),
    ...regroupingsOf(source).flatMap((it) =>
      it.isNew ? `a cluster for the machines of ${listed(it.hosts, 3)}` : [],
    ),
    ...fixTexts(context, (kind) => BUILT.has(kind)),
    ...(hasCopy
      ? [
          sites > 1
            ? `a replica site with ${formatQuantity(replicaHosts, 'host')}${addsSite(context) ? ', besides our present sites' : ''}`
            : formatQuantity(replicaHosts, 'standby host'),
        ]
      : []),
  ];
};

const changesOf = (context: ProposalContext): string[] => [
  ...regroupingsOf(context.source).flatMap((it) =>
    it.isNew ? [] : `the machines of ${listed(it.hosts, 3)} moved into ${it.cluster}`,
  ),
  ...fixTexts(context, (kind) => !BUILT.has(kind) && !UNLISTED.has(kind)),
  ...(context.stays ? context.shown('ha-off', 'monitoring-off').map(evidenceFixText) : []),
];

/** The most names that a step lists. */
const MAX_NAMED = 4;

/** Counts things, and names them if all their names are known. */
const counted = (count: number, noun: string, names: readonly string[]): string | [] => {
  if (count <= 0) return [];
  const isNamed = names.length === count && count <= MAX_NAMED;
  return formatQuantity(count, noun) + (isNamed ? ` (${names.join(', ')})` : '');
};

/** An import's arrays and sites are assumed, and its caveats name the hosts. */
const retiredNames = ({ design, reused, baseline, world }: ProposalContext) => {
  const { owned, imported, siteNames, arrayNames } = baseline;
  if (imported) return { hosts: [], arrays: [], sites: [] };
  const kept = new Set(Object.values(world.arrays).map(({ name }) => name));
  return {
    // A node that an earlier fix retired has only an id as its name.
    hosts: hostSizesOf(owned).flatMap(({ id, name }) =>
      name === id || reused.hosts.includes(name!) ? [] : name!,
    ),
    arrays: devicesOf(owned)
      .flatMap(({ id }) => arrayNames.get(id) ?? [])
      .filter((name) => reused.arrays === 0 || !kept.has(name)),
    sites: siteNames.slice(design.sites),
  };
};

export const designStepsOf = (context: ProposalContext): DesignSteps => {
  const { design, reused, baseline } = context;
  const { owned, isProposed } = baseline;
  const [had, kept] = isProposed ? [0, 0] : [hostSizesOf(owned).length, reused.hosts.length];
  const arrays = isProposed ? 0 : devicesOf(owned).length;
  const keptArrays = Math.min(arrays, reused.arrays);
  const [closes, names] = [closedSitesText(context), retiredNames(context)];
  return {
    keeps: [
      ...(kept > 0 ? [`${kept < had ? `${kept} of ` : ''}our ${had > 1 ? `${had} hosts` : 'host'}`] : []),
      ...(keptArrays > 0 ? ['our shared storage'] : []),
    ],
    builds: buildsOf(context),
    changes: changesOf(context),
    retires: [
      counted(had - kept, 'host', names.hosts),
      counted(arrays - keptArrays, 'array', names.arrays),
      counted(closes ? 0 : owned.sites - design.sites, 'site', names.sites),
    ]
      .flat()
      .join(', '),
    closes,
    ...(addsSite(context) && { addsSite: true }),
  };
};
