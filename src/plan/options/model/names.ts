/** What designs and their fixes are called. */

import { formatCount } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import {
  type Design,
  designShapeOf,
  hasSecondCopy,
  type DesignFamily,
} from '../../../simulation/domain/business-figures/designs.ts';
import type { ChangeKind, Change } from '../../../simulation/domain/replay/changes.ts';
import { listed, capitalizeFirst } from '../../../simulation/domain/text/listed.ts';
import type { Fix, FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { spelled } from '../../risks/model/wording.ts';
import { fixCandidateText } from '../../risks/model/risk-text.ts';
import type { DesignCandidate, Regrouping } from './table.ts';

export type Names = Pick<DesignCandidate, 'name' | 'phrase' | 'isPlural' | 'caption' | 'purchase'>;

const some = (count: number, one: string): string => `${spelled(count)} ${one}${count === 1 ? '' : 's'}`;

export const familyOf = (design: Design): DesignFamily => {
  if (design.pools.some(({ restarted }) => restarted.length > 0))
    return hasSecondCopy(design) ? 'replica' : 'cluster';
  return hasSecondCopy(design) ? 'standby' : 'host';
};

const memoryText = (pools: Design['pools']): string => {
  const sizes = pools.flatMap(({ hosts }) => hosts.map(({ ramGB }) => formatCount(ramGB)));
  if (new Set(sizes).size > 1) return 'Mixed sizes';
  return `${sizes.length > 1 ? `${sizes.length}×` : ''}${sizes[0]} GB`;
};

export const newNames = (design: Design): Names => {
  const own = design.pools.filter(({ workloads }) => workloads.length > 0);
  const [count, { isCluster }] = [sumOf(own, ({ hosts }) => hosts.length), own[0]];
  const hosts = some(count, isCluster ? 'node' : 'host');
  const hasArray = designShapeOf(design).storage === 'array';
  const clusters = own.length === 1 ? `a cluster of ${hosts}` : `${hosts} in ${some(own.length, 'cluster')}`;
  const bought = isCluster ? clusters : hosts;
  const caption = design.sites > 1 ? 'Two sites' : memoryText(design.pools) + (hasArray ? ', array' : '');
  const named = (name: string, rest: string): Names => ({
    name: capitalizeFirst(name),
    phrase: hosts + rest,
    isPlural: count > 1,
    caption,
    purchase: bought + rest,
  });
  if (own.length === design.pools.length)
    return design.sites > 1
      ? named('stretched cluster', ' in two sites')
      : named(hosts, hasArray ? ' with an array' : '');
  const first = isCluster ? 'nodes' : count > 1 ? 'hosts' : 'host';
  if (design.sites > 1)
    return {
      ...named(`${first} and replica`, ` with ${hasArray ? 'an array and ' : ''}a replica site`),
      ...(!isCluster && { purchase: `${hosts} for each of two sites` }),
    };
  if (isCluster) return named('nodes and standby', ' with an array and a standby');
  return count > 1
    ? named('hosts and standbys', ' with standbys')
    : named('host and standby', ' with a standby');
};

export const ownNames = ({ pools }: Design): Names => {
  const count = sumOf(pools, ({ hosts }) => hosts.length);
  const hosts = count === 1 ? 'host' : some(count, 'host');
  return {
    name: `Your ${hosts}`,
    phrase: `your ${hosts}`,
    isPlural: count > 1,
    caption: memoryText(pools),
    purchase: `the planned ${hosts}`,
  };
};

const memory = () => 'memory';
const SHORT: Partial<Record<ChangeKind, (count: number) => string>> = {
  secondSwitch: (count) => (count === 1 ? 'a second switch' : `${spelled(count)} more switches`),
  oneMoreNode: (count) => (count === 1 ? 'a host' : some(count, 'host')),
  replicaSite: () => 'a replica site',
  frequentReplicas: () => 'faster replication',
  witness: () => 'a witness',
  processorCompatibility: () => 'processor compatibility',
  shorterIsolation: () => 'a shorter wait for lost nodes',
  continuousCopy: () => 'continuous replication',
  synchronousCopy: () => 'synchronous replication',
  teamedAdapters: () => 'teamed adapters',
  quarterMoreMemory: memory,
  halfMoreMemory: memory,
  moreMemory: memory,
};

export const needsSharedStorage = (fix: Fix): boolean =>
  fix.kind === 'mend' && ['local-only', 'local-disk'].includes(fix.evidence.topic);

const fixText = (fix: Fix): string => {
  if (fix.kind === 'memory') return memory();
  if (fix.kind === 'mend' && ['one-path', 'one-uplink'].includes(fix.evidence.topic))
    return 'second adapters';
  if (fix.kind === 'mend' && fix.evidence.topic === 'dead-path') return 'a working second path';
  return needsSharedStorage(fix)
    ? 'shared storage'
    : fixCandidateText({ repairs: false, changes: [], fixes: [fix] });
};

const partsOf = (fixCandidates: readonly FixCandidate[]): Set<string> => {
  const [changes, fixes] = [
    fixCandidates.flatMap((it) => it.changes),
    fixCandidates.flatMap((it) => it.fixes ?? []),
  ];
  // Memory comes first, because at the end it would read as part of the change before it.
  return new Set([
    ...fixes.filter(({ kind }) => kind === 'memory').map(fixText),
    ...Array.from(
      Map.groupBy(
        changes.filter(({ kind }) => kind !== 'oneNodeLess'),
        ({ kind }) => kind,
      ),
      ([kind, alike]) => SHORT[kind]?.(alike.length) ?? fixCandidateText({ repairs: false, changes: alike }),
    ),
    ...fixes.map(fixText),
  ]);
};

export const additionsText = (...fixCandidates: FixCandidate[]): string =>
  listed([...partsOf(fixCandidates)], Infinity);

export const fixedNames = (open: Design, fixCandidate: FixCandidate): Names => {
  const purchase = additionsText(fixCandidate) || 'the repairs';
  const { phrase, isPlural } = ownNames(open);
  return {
    name: 'Yours, with fixes',
    phrase: `${phrase} with fixes`,
    isPlural,
    caption: capitalizeFirst(purchase.length <= 20 ? purchase : 'fixes'),
    purchase,
  };
};

type RetainedHosts = NonNullable<DesignCandidate['keeps']>;

/** "3 of our 16 hosts". */
export const retainedHostsText = ({ hosts, of, closes }: RetainedHosts, whose: 'our' | 'your'): string =>
  `${hosts < of ? `${hosts} of ` : ''}${whose} ${of} hosts${closes ? ' in one site' : ''}`;

/** The clause after the hosts that are kept: ", move 1 of them to a replica site, and add a second switch". */
export const stepsText = (moved: number, added: string, first: string | false = false): string => {
  const steps = [
    first,
    moved > 0 && `move ${moved} of them to a replica site`,
    added && `add ${added}`,
  ].filter(Boolean);
  return steps.map((step, i) => `, ${i === steps.length - 1 ? 'and ' : ''}${step}`).join('');
};

/** Lists the purchases other than the site to which owned hosts move. */
export const besideSiteText = (fixCandidates: readonly FixCandidate[]): string =>
  additionsText(
    ...fixCandidates.map((it) => ({
      ...it,
      changes: it.changes.filter(({ kind }) => kind !== 'replicaSite'),
    })),
  );

export const fewerNames = (keeps: RetainedHosts, fixCandidates: readonly FixCandidate[]): Names => {
  const [purchase, { hosts, of, moved }] = [additionsText(...fixCandidates), keeps];
  return {
    name: keeps.closes ? 'Yours, in one site' : hosts < of ? 'Fewer of yours' : 'Yours, in two sites',
    phrase: retainedHostsText(keeps, 'your') + (moved > 0 ? ' in two sites' : purchase && ' with fixes'),
    isPlural: hosts > 1,
    caption: `${hosts < of ? `${hosts} of ${of}` : `${moved} moved`}${purchase ? ', with fixes' : ' hosts'}`,
    purchase,
  };
};

/** Names a design in which single hosts form a cluster, or hand their machines over to one. */
export const regroupedNames = (
  design: Design,
  owned: Design,
  fixCandidates: readonly FixCandidate[],
  steps: readonly Regrouping[],
) => {
  const had = new Map(owned.pools.flatMap(({ hosts }) => hosts.map(({ name, ramGB }) => [name, ramGB])));
  const kept = design.pools.flatMap(({ hosts }) => hosts.filter(({ name }) => had.has(name)));
  const partners = steps.flatMap(({ hosts, isNew }): Change[] =>
    isNew && hosts.length === 1 ? [{ kind: 'oneMoreNode' }] : [],
  );
  const parts = partsOf([{ repairs: false, changes: partners }, ...fixCandidates]);
  if (kept.some(({ name, ramGB }) => ramGB > had.get(name)!)) parts.add(memory());
  parts.delete('shared storage');
  const purchase = listed([...parts, 'drives'], Infinity);
  const keeps = kept.length < had.size && { hosts: kept.length, of: had.size, moved: 0, besideSite: '' };
  return {
    name: 'Yours, clustered',
    phrase: 'your hosts in clusters',
    isPlural: true,
    caption: keeps ? `${keeps.hosts} of ${keeps.of} hosts` : 'Plus clustering',
    purchase,
    additions: purchase,
    ...(keeps && { keeps }),
  };
};
