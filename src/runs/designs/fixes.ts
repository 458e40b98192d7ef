/** The fixes of the open datacenter that might gain a target, in all their combinations, and each also on fewer hosts. */

import type { Change } from '../../domain/runs/changes.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { type Outcome, rowOf } from '../../domain/targets/table.ts';
import { staysDown, type Trial } from '../../domain/weak-points/analysis.ts';
import { named } from '../../engine/checks/names.ts';
import { waitingIn } from '../weak-points/candidates.ts';
import { revised } from '../weak-points/fixes.ts';
import { findRemedy } from '../weak-points/remedy.ts';
import type { Testbed } from '../weak-points/testbed.ts';
import type { Variants } from '../weak-points/variants.ts';
import { applyChange } from '../what-if/changes/apply.ts';
import { fewerHosts } from './fewer-hosts.ts';
import { withOrderedMemory, memoryToShrink, withMemory } from './ordered-memory.ts';

/** Each change as often as the trial that has it most often. A replica site is like the hosts, so it comes last. */
const joined = (trials: readonly Trial[]): Trial => {
  const union = <T>(lists: readonly (readonly T[])[]): T[] => {
    const most = new Map<string, T[]>();
    for (const [key, alike] of lists.flatMap((list) => [...Map.groupBy(list, (it) => JSON.stringify(it))]))
      if (alike.length > (most.get(key)?.length ?? 0)) most.set(key, alike);
    return [...most.values()].flat();
  };
  const isLast = ({ kind }: Change) => Number(kind === 'replicaSite');
  const fixes = union(trials.map((it) => it.fixes ?? []));
  return {
    repairs: trials.some(({ repairs }) => repairs),
    changes: union(trials.map(({ changes }) => changes)).toSorted((a, b) => isLast(a) - isLast(b)),
    ...(fixes.length > 0 && { fixes }),
  };
};

/** As many further nodes as the load needs. */
const nodesFor = ({ world }: Testbed, { overload, shown }: Outcome): Trial | [] => {
  const cluster = overload && named(world, 'clusters', shown!.failure.cluster ?? '');
  if (!cluster) return [];
  const length = Math.ceil((overload - 1) * (cluster.nodes.length - 1));
  return {
    repairs: false,
    changes: Array.from({ length }, () => ({ kind: 'oneMoreNode', name: cluster.name })),
  };
};

function* remediesFor(
  outcomes: readonly Outcome[],
  testbed: Testbed,
  variants: Variants,
): Generator<void, Trial[]> {
  const failed = outcomes
    .flatMap(({ shown }) => shown ?? [])
    .filter(
      ({ failure, cell }) =>
        [...cell.machines, ...cell.applications].some(staysDown) ||
        (failure.kind === 'host' && waitingIn(testbed.imported?.evidence ?? [], failure).length > 0),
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
    const trial = findRemedy(
      goals,
      own.flatMap(({ cell }) => cell.reasons),
      testbed,
      variants,
    ).found;
    // Another version has another price list, and so no price that could be compared.
    if (trial?.changes.every(({ kind }) => kind !== 'newestVersion')) found.push(trial);
    yield;
  }
  return found;
}

const trialOf = (...changes: Change[]): Trial => ({ repairs: false, changes });

/** They cost nothing, and of equal designs the first wins. So the one with the least drawback comes first. */
const FRESHER = ['frequentReplicas', 'continuousCopy', 'synchronousCopy'] as const;

/** The first has no change. */
const combined = (parts: readonly Trial[][]): Trial[] =>
  parts
    .filter(({ length }) => length > 0)
    .reduce<Trial[][]>((all, part) => [...all, ...all.map((set) => [...set, ...part])], [[]])
    .map(joined);

/** A trial on the fewest nodes as they are, and for an import also on the fewest that more memory allows. */
const onFewerHosts = (
  trial: Trial,
  spares: 0 | 1,
  { file, testbed }: { file: Scenario; testbed: Testbed },
): Trial[] => {
  // The fixes of an import can free a host of the machines that were bound to it.
  const mended = trial.fixes ? revised(file, { ...trial, changes: [] }) : file;
  if ('reason' in mended) return [];
  const shrunk = (given: Trial, leastGB?: Map<string, number>) => {
    const grows = ({ name }: Change) =>
      given.changes.some((it) => it.kind === 'oneMoreNode' && it.name === name);
    return joined([
      given,
      trialOf(...fewerHosts(mended, testbed, { spares, leastGB }).filter((it) => !grows(it))),
    ]);
  };
  const sizes = testbed.imported && memoryToShrink(mended, testbed);
  return [shrunk(trial), ...(sizes?.size ? [shrunk(withMemory(trial, sizes), sizes)] : [])];
};

/** A replica site that comes before nodes leave gets new hosts instead of them, which can be fewer or need fewer licenses. */
export const withNewReplicaHosts = (trial: Trial): Trial | false => {
  const leaves = ({ kind }: Change) => kind === 'oneNodeLess';
  return (
    trial.changes.some(leaves) &&
    trial.changes.at(-1)!.kind === 'replicaSite' && {
      ...trial,
      changes: trial.changes.toSorted((a, b) => +leaves(a) - +leaves(b)),
    }
  );
};

/** `each`: the outcomes of all cases of the unchanged datacenter. */
export function* trialsFor(
  { each, testbed }: { each: readonly Outcome[]; testbed: Testbed },
  file: Scenario,
  variants: Variants,
): Generator<void, Trial[]> {
  const ofHosts = each.filter(({ kind }) => rowOf(kind) === 'host');
  const ofParts = each.filter(({ kind, shown }) => kind === 'storage' && shown?.failure.kind !== 'array');
  const ofSites = each.filter(
    ({ kind, assumed }) => kind === 'site' && assumed.includes('siteDestroyedMinutes'),
  );
  const isOneSite = Object.keys(testbed.world.sites).length < 2;
  const forHosts = (yield* remediesFor(ofHosts, testbed, variants)).map((trial) =>
    testbed.imported ? withOrderedMemory(trial, file) : trial,
  );
  const others = [
    yield* remediesFor(ofParts, testbed, variants),
    isOneSite
      ? ofSites.map(() => trialOf({ kind: 'replicaSite' }))
      : yield* remediesFor(ofSites, testbed, variants),
    ...FRESHER.map((kind) => ('reason' in applyChange(file, { kind }) ? [] : [trialOf({ kind })])),
  ];
  const all = combined([forHosts, ...others]);
  const smaller = (trials: readonly Trial[], spares: 0 | 1) =>
    trials.flatMap((trial) => onFewerHosts(trial, spares, { file, testbed }));
  // Without a spare node or a second site, machines wait for the repair of a host whatever else is fixed.
  const bare = isOneSite ? combined(others) : all;
  // An import keeps its spare node: without one, it could meet its targets with hosts that are nearly full.
  const trials = [...all, ...smaller(all, 1), ...smaller(testbed.imported ? [] : bare, 0)];
  return [...new Map(trials.map((trial) => [JSON.stringify(trial), trial])).values()].slice(1);
}
