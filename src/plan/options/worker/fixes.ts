/**
 * Finds the fixes that might meet a target, chosen by the causes of the outages. Settings come first: they are free,
 * and part of every later candidate. Then come hardware additions in all combinations, each also on fewer hosts.
 */

import type { Change } from '../../../simulation/domain/replay/changes.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { type FailureOutcome, targetRowOf } from '../model/table.ts';
import { staysDown } from '../../risks/model/analysis.ts';
import type { FixCandidate, Fix } from '../../../simulation/domain/replay/applied-change.ts';
import { waitsForRepair } from '../model/remaining.ts';
import { named } from '../../../simulation/engine/checks/names.ts';
import { MEMORY_SHARES, unplacedMachinesIn, settingsFor } from '../../risks/worker/candidates.ts';
import { revised } from '../../risks/worker/fixes.ts';
import { findRemedy } from '../../risks/worker/remedy.ts';
import type { Testbed } from '../../risks/worker/testbed.ts';
import { Variants } from '../../risks/worker/variants.ts';
import { applyChange } from '../../../simulation/what-if/changes/apply.ts';
import type { OpenedDatacenter } from '../../risks/worker/setup.ts';
import { fewerHosts } from './fewer-hosts.ts';
import { withOrderedMemory, memoryToShrink, withMemory } from './ordered-memory.ts';
import { playing } from './outcomes.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';
import { versionIn } from '../../../simulation/engine/business/figures/figures.ts';
import { singleLinksIn } from '../../risks/worker/imported.ts';

/** Merges candidates, keeping each change's highest count. A replica site copies the hosts, so it comes last. */
const joined = (fixCandidates: readonly FixCandidate[]): FixCandidate => {
  const union = <T>(lists: readonly (readonly T[])[]): T[] => {
    const longestByKey = new Map<string, T[]>();
    for (const [key, alike] of lists.flatMap((list) => [...Map.groupBy(list, (it) => JSON.stringify(it))]))
      if (alike.length > (longestByKey.get(key)?.length ?? 0)) longestByKey.set(key, alike);
    return [...longestByKey.values()].flat();
  };
  const replicaSiteLast = ({ kind }: Change) => Number(kind === 'replicaSite');
  const all = union(fixCandidates.map((it) => it.fixes ?? []));
  const isOutgrown = (fix: Fix) =>
    fix.kind === 'memory' &&
    all.some((it) => it.kind === 'memory' && it.cluster === fix.cluster && it.gigabytes > fix.gigabytes);
  const fixes = all.filter((it) => !isOutgrown(it));
  return {
    repairs: fixCandidates.some(({ repairs }) => repairs),
    changes: union(fixCandidates.map(({ changes }) => changes)).toSorted(
      (a, b) => replicaSiteLast(a) - replicaSiteLast(b),
    ),
    ...(fixes.length > 0 && { fixes }),
  };
};

/** Returns a fix that adds as many nodes as a processor overload needs. */
const nodesFor = ({ world }: Testbed, { overload, shown }: FailureOutcome): FixCandidate | [] => {
  const cluster = overload && named(world, 'clusters', shown!.failure.cluster ?? '');
  if (!cluster) return [];
  const length = Math.ceil((overload.share - 1) * (cluster.nodes.length - 1));
  return {
    repairs: false,
    changes: Array.from({ length }, () => ({ kind: 'oneMoreNode', name: cluster.name })),
  };
};

function* remediesFor(
  outcomes: readonly FailureOutcome[],
  testbed: Testbed,
  variants: Variants,
): Generator<void, FixCandidate[]> {
  const failed = outcomes
    .flatMap(({ shown }) => shown ?? [])
    .filter(
      ({ failure, cell }) =>
        [...cell.machines, ...cell.applications].some(staysDown) ||
        (failure.kind === 'host' && unplacedMachinesIn(testbed.imported?.evidence ?? [], failure).length > 0),
    );
  const alike = Map.groupBy(
    failed,
    ({
      failure: {
        kind,
        cluster,
        faults: [{ network, array }],
      },
    }) => [kind, cluster, network, array].join(),
  );
  const found = outcomes.flatMap((one) => nodesFor(testbed, one));
  for (const own of alike.values()) {
    const { network } = own[0].failure.faults[0];
    // A second switch brings a second adapter with it.
    if (
      found.some(({ changes }) =>
        changes.some(({ kind, name }) => kind === 'secondSwitch' && name === network),
      )
    )
      continue;
    const goals = own.map(({ failure }) => ({ one: failure, excused: [] }));
    const fixCandidate = findRemedy(
      goals,
      own.flatMap(({ cell }) => cell.reasons),
      testbed,
      variants,
    ).found;
    // Skip a Windows upgrade: another version has another price list, so its price could not be compared.
    if (fixCandidate?.changes.every(({ kind }) => kind !== 'newestVersion')) found.push(fixCandidate);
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

/**
 * Returns the candidate with its replica site added before nodes are removed, so that the site gets new hosts instead
 * of those nodes. New hosts can be fewer or need fewer licenses. False if the candidate does not do both.
 */
export const withNewReplicaHosts = (fixCandidate: FixCandidate): FixCandidate | false => {
  const leaves = ({ kind }: Change) => kind === 'oneNodeLess';
  return (
    fixCandidate.changes.some(leaves) &&
    fixCandidate.changes.at(-1)!.kind === 'replicaSite' && {
      ...fixCandidate,
      changes: fixCandidate.changes.toSorted((a, b) => +leaves(a) - +leaves(b)),
    }
  );
};

/**
 * Variants that apply `settings` before each candidate. With `repairs`, what the file has broken is repaired too, so
 * that it cannot make a fix fail. Cost judges the repaired datacenter anyway, so no fix names the repair.
 */
class VariantsAfter extends Variants {
  settings = fixCandidateOf();
  repairs = false;

  override asTested(fixCandidate: FixCandidate): FixCandidate {
    return fixCandidate;
  }

  override testbedWith(fixCandidate: FixCandidate) {
    const both = joined([this.settings, fixCandidate]);
    return super.testbedWith({ ...both, repairs: both.repairs || this.repairs });
  }
}

/** `each`: the outcomes of all cases. */
type Played = { each: readonly FailureOutcome[]; testbed: Testbed };

/**
 * Collects the helpful settings in `variants.settings`, and returns the outcomes with them. Repeats, because one
 * setting can reveal the need for another, as when a newly clustered machine cannot migrate.
 */
function* withSettings({ each, testbed }: Played, variants: VariantsAfter): Generator<void, Played> {
  const { world, imported = {} } = testbed;
  const asked = each.flatMap(({ shown }) => (shown ? settingsFor(world, shown, imported) : []));
  const before = variants.settings;
  for (const changes of new Map(asked.map((it) => [JSON.stringify(it), it])).values()) {
    const more = joined([variants.settings, fixCandidateOf(...changes)]);
    if (!('reason' in variants.fileWith(more))) variants.settings = more;
  }
  const next =
    variants.settings.changes.length > before.changes.length && variants.testbedWith(fixCandidateOf());
  if (!next || 'reason' in next) return { each, testbed };
  const after = each.filter(({ kind }) => kind !== 'host' && kind !== 'patching');
  for (const kind of ['host', 'patching'] as const)
    after.push(...(yield* playing(next.origins as Scenario, kind)).each);
  return yield* withSettings({ each: after, testbed: next }, variants);
}

/** Returns all fix candidates. The first has no changes. */
export function* fixCandidatesFor(
  played: Played,
  { opened, setup: file }: { opened: OpenedDatacenter; setup: Scenario },
  repairs: boolean,
): Generator<void, FixCandidate[]> {
  const variants = Object.assign(new VariantsAfter(opened, file), { repairs });
  const { each, testbed } = yield* withSettings(played, variants);
  const ofHosts = each.filter(({ kind }) => targetRowOf(kind) === 'host');
  const ofParts = each.filter(({ kind, shown }) => kind === 'storage' && shown?.failure.kind !== 'array');
  const ofSites = each.filter((outcome) => outcome.kind === 'site' && waitsForRepair(outcome));
  const isOneSite = Object.keys(testbed.world.sites).length < 2;
  const replicaSites = can(versionIn(testbed.world), 'replica')
    ? [fixCandidateOf({ kind: 'replicaSite' })]
    : [];
  const forHosts = (yield* remediesFor(ofHosts, testbed, variants)).map((fixCandidate) =>
    testbed.imported ? withOrderedMemory(fixCandidate, file) : fixCandidate,
  );
  const others = [
    yield* remediesFor(ofParts, testbed, variants),
    isOneSite ? replicaSites : yield* remediesFor(ofSites, testbed, variants),
    ...FRESHER.map((kind) => ('reason' in applyChange(file, { kind }) ? [] : [fixCandidateOf({ kind })])),
  ];
  const links = singleLinksIn(testbed.imported).map((evidence): Fix => ({ kind: 'mend', evidence }));
  if (links.length > 0) forHosts.push({ ...fixCandidateOf(), fixes: links });
  // Failures are played on Hyper-V. VMware overcommits, so it may need the other fixes without the added capacity.
  const runsVmware = testbed.imported?.evidence.some(({ topic }) => topic === 'vmware');
  const all = [forHosts, ...(runsVmware ? [forHosts.map(withoutCapacity)] : [])].flatMap((hostFixes) =>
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
  return [
    ...new Map(fixCandidates.map((fixCandidate) => [JSON.stringify(fixCandidate), fixCandidate])).values(),
  ];
}
