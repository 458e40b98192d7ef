/**
 * Finds the fixes that might meet a target, chosen by the causes of the outages. Settings come first: they are free,
 * and part of every later candidate. Then come hardware additions in all combinations, each also on fewer hosts.
 */

import type { Change } from '../../../simulation/domain/replay/changes.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { FixCandidate, Fix } from '../../../simulation/domain/replay/applied-change.ts';
import { named } from '../../../simulation/engine/checks/names.ts';
import { MEMORY_SHARES, unplacedMachinesIn, settingsFor } from '../../risks/worker/candidates.ts';
import { revised } from '../../risks/worker/fixes.ts';
import { findRemedy } from '../../risks/worker/remedy.ts';
import { Variants } from '../../risks/worker/variants.ts';
import { applyChange } from '../../../simulation/what-if/changes/apply.ts';
import type { OpenedDatacenter } from '../../risks/worker/setup.ts';
import { fewerHosts } from './fewer-hosts.ts';
import { withOrderedMemory, memoryToShrink, withMemory } from './ordered-memory.ts';
import { singleLinksIn, withCauses } from '../../risks/worker/imported.ts';
import type { FailureCase } from '../../risks/model/analysis.ts';
import type { Play, DownReason } from '../../../simulation/domain/failures/outcome.ts';
import { moreNodes } from '../../risks/model/risk-text.ts';
import type { PlayCache } from './play-cache.ts';
import { type Work } from './play-cache.ts';
import type { FailureKind } from '../../../simulation/domain/failures/strike.ts';
import { singleCases } from '../../risks/worker/single-cases.ts';
import { caseOf } from '../../risks/worker/case-of.ts';
import { isOnVmware } from '../../../simulation/replay/setup/platform.ts';
import { Testbed } from '../../risks/worker/testbed.ts';

/** Merges candidates, keeping each change's highest count. */
const joined = (fixCandidates: readonly FixCandidate[]): FixCandidate => {
  const union = <T>(lists: readonly (readonly T[])[]): T[] => {
    const longestByKey = new Map<string, T[]>();
    for (const [key, alike] of lists.flatMap((list) => [...Map.groupBy(list, (it) => JSON.stringify(it))]))
      if (alike.length > (longestByKey.get(key)?.length ?? 0)) longestByKey.set(key, alike);
    return [...longestByKey.values()].flat();
  };
  const all = union(fixCandidates.map((it) => it.fixes ?? []));
  const isOutgrown = (fix: Fix) =>
    fix.kind === 'memory' &&
    all.some((it) => it.kind === 'memory' && it.cluster === fix.cluster && it.gigabytes > fix.gigabytes);
  const fixes = all.filter((it) => !isOutgrown(it));
  return {
    repairs: fixCandidates.some(({ repairs }) => repairs),
    changes: union(fixCandidates.map(({ changes }) => changes)),
    ...(fixes.length > 0 && { fixes }),
  };
};

/** A case of All failures, with what the one outcome function found in it. */
type PlayedCase = { one: FailureCase; play: Play; reasons: DownReason[] };

/** Returns a fix that adds as many nodes as a processor overload needs. */
const nodesFor = ({ world }: Testbed, { one, play }: PlayedCase): FixCandidate | [] => {
  const overload = play.services.find((it) => it.overload)?.overload;
  const cluster = overload && named(world, 'clusters', one.cluster ?? '');
  return cluster
    ? {
        repairs: false,
        changes: moreNodes(cluster.name, Math.ceil((overload.share - 1) * (cluster.nodes.length - 1))),
      }
    : [];
};

function* remediesFor(
  all: readonly PlayedCase[],
  testbed: Testbed,
  variants: Variants,
): Work<FixCandidate[]> {
  const failed = all.filter(
    ({ one, play, reasons }) =>
      reasons.length > 0 ||
      play.services.some(({ waitsFor }) => waitsFor === 'hardware') ||
      (one.kind === 'host' && unplacedMachinesIn(testbed.imported?.evidence ?? [], one).length > 0),
  );
  const alike = Map.groupBy(failed, ({ one: { kind, cluster, faults } }) =>
    [kind, cluster, faults[0].network, faults[0].array].join(),
  );
  const found = all.flatMap((it) => nodesFor(testbed, it));
  for (const own of alike.values()) {
    const { network } = own[0].one.faults[0];
    // A second switch brings a second adapter with it.
    if (
      found.some(({ changes }) =>
        changes.some(({ kind, name }) => kind === 'secondSwitch' && name === network),
      )
    )
      continue;
    const goals = own.map(({ one }) => ({ one, excused: [] }));
    const reasons = own.flatMap((it) => it.reasons);
    const fixCandidate = findRemedy(
      goals,
      reasons.length > 0 ? reasons : testbed.judge(own[0].one).reasons,
      testbed,
      variants,
    ).found;
    // Another version of Windows has another price list, and every design is tried with copies anyway.
    if (fixCandidate?.changes.every(({ kind }) => kind !== 'newestVersion' && kind !== 'replicaSite'))
      found.push(fixCandidate);
    yield;
  }
  return found;
}

const fixCandidateOf = (...changes: Change[]): FixCandidate => ({ repairs: false, changes });

/**
 * Changes that keep replicas more current. All are free, and the first of equal designs wins, so the change with the
 * smallest drawback comes first.
 */
const FRESHER = ['frequentReplicas', 'continuousCopy', 'synchronousCopy'] as const;

/** Asks for any more memory in the clusters that get no capacity yet. It is then rounded up to a size that suffices. */
const moreMemoryFor = (
  cases: readonly PlayedCase[],
  found: readonly FixCandidate[],
  file: Scenario,
): FixCandidate[] =>
  file.clusters.flatMap(({ name: cluster, nodes }) => {
    const isEnlarged = found.some(
      ({ changes, fixes = [] }) =>
        changes.some(
          ({ kind, name }) => name === cluster && (kind in MEMORY_SHARES || kind === 'oneMoreNode'),
        ) || fixes.some((it) => it.kind === 'memory' && it.cluster === cluster),
    );
    if (isEnlarged || !cases.some(({ one }) => one.cluster === cluster)) return [];
    const ramMB = Math.min(...file.hosts.flatMap((it) => (nodes.includes(it.name) ? it.ramMB : [])));
    return {
      ...fixCandidateOf(),
      fixes: [{ kind: 'memory', cluster, gigabytes: Math.floor(ramMB / 1_024) + 1 }],
    };
  });

const withoutCapacity = ({ changes, fixes = [], ...rest }: FixCandidate): FixCandidate => ({
  ...rest,
  changes: changes.filter(({ kind }) => !(kind in MEMORY_SHARES) && kind !== 'oneMoreNode'),
  fixes: fixes.filter(({ kind }) => kind !== 'memory'),
});

const combined = (settings: FixCandidate, parts: readonly FixCandidate[][]): FixCandidate[] =>
  parts
    .filter(({ length }) => length > 0)
    .reduce<FixCandidate[][]>((all, part) => [...all, ...all.map((set) => [...set, ...part])], [[settings]])
    .map(joined);

/**
 * Returns the candidate on the fewest nodes that suffice, plus `spares`. With a spare, it may also get a variant that
 * adds memory in order to remove more nodes.
 */
const onFewerHosts = (
  fixCandidate: FixCandidate,
  spares: 0 | 1,
  { file, testbed }: { file: Scenario; testbed: Testbed },
): FixCandidate[] => {
  // The fixes of an import can free a host of the machines that were bound to it.
  const fixedFile = fixCandidate.fixes ? revised(file, { ...fixCandidate, changes: [] }) : file;
  if ('reason' in fixedFile) return [];
  const shrunk = (base: FixCandidate, minGB?: Map<string, number>) => {
    const grows = ({ name }: Change) =>
      base.changes.some((it) => it.kind === 'oneMoreNode' && it.name === name);
    return joined([
      base,
      fixCandidateOf(...fewerHosts(fixedFile, testbed, { spares, minGB }).filter((it) => !grows(it))),
    ]);
  };
  const sizes = spares > 0 ? memoryToShrink(fixedFile, testbed) : null;
  return [shrunk(fixCandidate), ...(sizes?.size ? [shrunk(withMemory(fixCandidate, sizes), sizes)] : [])];
};

/** Variants that apply `settings` before each candidate. */
class VariantsAfter extends Variants {
  settings = fixCandidateOf();

  override asTested(fixCandidate: FixCandidate): FixCandidate {
    return fixCandidate;
  }

  override testbedWith(fixCandidate: FixCandidate) {
    return super.testbedWith(joined([this.settings, fixCandidate]));
  }
}

function* casesIn(testbed: Testbed, failure: FailureKind, cache: PlayCache): Work<PlayedCase[]> {
  const [{ cases }, evidence] = [singleCases(testbed.world), testbed.imported?.evidence ?? []];
  return (yield* cache.simulated(testbed.origins as Scenario, failure)).flatMap((play) => {
    const one = caseOf(cases, play.strike);
    return one ? { one, play, reasons: withCauses(play.reasons, evidence, one) } : [];
  });
}

/**
 * Collects the helpful settings in `variants.settings`, and returns the datacenter with them. Repeats, because one
 * setting can reveal the need for another, as when a newly clustered machine cannot migrate.
 */
function* withSettings(testbed: Testbed, variants: VariantsAfter, cache: PlayCache): Work<Testbed> {
  const played = [
    ...(yield* casesIn(testbed, 'host', cache)),
    ...(yield* casesIn(testbed, 'patching', cache)),
  ];
  const asked = played.flatMap(({ one, reasons }) =>
    settingsFor(testbed.world, one, reasons, testbed.imported ?? {}),
  );
  const before = variants.settings;
  for (const changes of new Map(asked.map((it) => [JSON.stringify(it), it])).values()) {
    const more = joined([variants.settings, fixCandidateOf(...changes)]);
    if (!('reason' in variants.fileWith(more))) variants.settings = more;
  }
  const next =
    variants.settings.changes.length > before.changes.length && variants.testbedWith(fixCandidateOf());
  return !next || 'reason' in next ? testbed : yield* withSettings(next, variants, cache);
}

/** Returns all fix candidates of the setup `file`, without further copies. The first has no changes. */
export function* fixCandidatesFor(
  opened: OpenedDatacenter,
  file: Scenario,
  cache: PlayCache,
): Work<FixCandidate[]> {
  const variants = new VariantsAfter(opened, file);
  const testbed = yield* withSettings(new Testbed(opened.world, { origins: file }), variants, cache);
  const ofParts = (yield* casesIn(testbed, 'storage', cache)).filter(({ one }) => one.kind !== 'array');
  const isOneSite = new Set(file.hosts.map(({ site }) => site)).size < 2;
  const ofHosts = yield* remediesFor(yield* casesIn(testbed, 'host', cache), testbed, variants);
  // Hosts can have the memory to restart all machines, and still lack a place for a large one during patching.
  const isCramped = ({ reasons }: PlayedCase) => reasons.some(({ kind }) => kind === 'noOwner');
  const cramped = (yield* casesIn(testbed, 'patching', cache)).filter(isCramped);
  const forHosts = ofHosts.map((it) => withOrderedMemory(it, file));
  const others = [
    moreMemoryFor(cramped, ofHosts, file).map((it) => withOrderedMemory(it, file)),
    yield* remediesFor(ofParts, testbed, variants),
    isOneSite ? [] : yield* remediesFor(yield* casesIn(testbed, 'site', cache), testbed, variants),
    ...FRESHER.map((kind) => ('reason' in applyChange(file, { kind }) ? [] : [fixCandidateOf({ kind })])),
  ];
  const links = singleLinksIn(testbed.imported).map((evidence): Fix => ({ kind: 'mend', evidence }));
  if (links.length > 0) forHosts.push({ ...fixCandidateOf(), fixes: links });
  // Failures are played on Hyper-V. VMware overcommits, so it may need the other fixes without the added capacity.
  const all = [forHosts, ...(isOnVmware(file) ? [forHosts.map(withoutCapacity)] : [])].flatMap((hostFixes) =>
    combined(variants.settings, [hostFixes, ...others]),
  );
  const smaller = (fixCandidates: readonly FixCandidate[], spares: 0 | 1) =>
    fixCandidates.flatMap((fixCandidate) => onFewerHosts(fixCandidate, spares, { file, testbed }));
  // The candidates to try without a spare node. In one site, they omit the host fixes, because machines would wait for
  // the host's repair anyway.
  const bare = isOneSite ? combined(variants.settings, others) : all;
  // An import keeps its spare node: without one, it could meet its targets with hosts that are nearly full.
  const fixCandidates = [
    fixCandidateOf(),
    ...all,
    ...smaller(all, 1),
    ...smaller(testbed.imported ? [] : bare, 0),
  ];
  return [...new Map(fixCandidates.map((it) => [JSON.stringify(it), it])).values()];
}
