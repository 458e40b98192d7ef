/** Random comparisons and proofs, each with the expected result from headless runs. */
import { isDeepStrictEqual } from 'node:util';
import { changesToTry, examinedOutage } from '../../../console/view-models/advice/changes-to-try.ts';
import {
  COMPARED_KINDS,
  CHANGES,
  isOfPool,
  type Change,
  type ChangeKind,
} from '../../domain/replay/changes.ts';
import { KINDS } from '../../domain/records.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { runToCompletion } from '../../../lib/slices.ts';
import type { World } from '../../engine/kernel/world.ts';
import { outages, why } from '../../engine/answers/outage-list.ts';
import { diceOf } from '../../engine/testing/dice.ts';
import type { Tables } from '../../../console/store/datacenter-store.ts';
import { applyChange } from '../changes/apply.ts';
import { compareRuns, type ComparedRuns } from '../compare.ts';
import { proveChanges } from '../prove.ts';
import { headless, headlessWith, outcomeIn } from './headless.ts';
import { datacenterOf, finished, randomHistory } from './histories.ts';

export type Experiment = { seed: string; change: Change; got: unknown; expected: unknown; differs: boolean };

/** Tries one seed after another until a datacenter fits. */
const firstOf = <T>(seed: string, attempt: (seed: string, tried: number) => T | null): T => {
  for (let i = 0; i < 500; i += 1) {
    const found = attempt(`${seed}/${i}`, i);
    if (found) return found;
  }
  throw new Error(`No random datacenter fits ${seed}.`);
};

const applicable = (scenario: Scenario, kind: ChangeKind): Change | undefined => {
  const { of } = CHANGES[kind];
  const changes = of === null ? [{ kind }] : scenario[of].map(({ name }) => ({ kind, name }));
  const from = diceOf(scenario.seed).below(changes.length);
  return [...changes.slice(from), ...changes.slice(0, from)].find(
    (change) => !('reason' in applyChange(scenario, change)),
  );
};

export const TRIED_KINDS = COMPARED_KINDS.filter((kind) => !isOfPool(kind));

/** Cycles through the kinds of change, so that rare ones are tried as often as the others. */
export const comparisonExperiment = (series: string, number: number): Experiment =>
  firstOf(`${series}-${number}`, (seed, tried) => {
    const change = applicable(datacenterOf(seed), TRIED_KINDS[number % TRIED_KINDS.length]);
    if (!change) return null;
    const { history, file } = randomHistory(seed);
    const { comparison } = finished(compareRuns(history, change, history.at)) as ComparedRuns;
    const original = headless(file);
    const changed = headlessWith(file, change, original);
    const names = [original, changed].flatMap((world) => [
      ...Object.values(world.vms),
      ...runToCompletion(outages(world, {})).outages,
    ]);
    const expected = [...new Set(names.map(({ name }) => name))]
      .toSorted((a, b) => a.localeCompare(b))
      .map((name) => ({ name, left: outcomeIn(original, name), right: outcomeIn(changed, name) }))
      .filter(({ left, right }) => !isDeepStrictEqual(left, right));
    const got = comparison.differences.toSorted((a, b) => a.name.localeCompare(b.name));
    // Most changes do not affect a random history, so every second experiment tries a few more seeds to find an effect.
    if (number % 2 === 0 && tried < 4 && got.length + expected.length === 0) return null;
    return { seed, change, got, expected, differs: expected.length > 0 };
  });

const tablesOf = (world: World) =>
  Object.fromEntries(KINDS.map((kind) => [kind, new Map(Object.entries(world[kind]))])) as unknown as Tables;

/** Returns the experiments for the proofs that Why? gives about one random outage. */
export const incidentExperiments = (series: string, number: number): Experiment[] =>
  firstOf(`${series}-incident-${number}`, (seed) => {
    const { history, file, engine } = randomHistory(seed);
    const { world } = engine;
    // Why? tries no changes for a deleted virtual machine, and the runs below look machines up by name.
    const isRenamed = (vm: string) => file.orders.some((it) => 'vm' in it && 'name' in it && it.name === vm);
    const all = runToCompletion(outages(world, {})).outages.filter(
      ({ vm, name }) => vm in world.vms && !isRenamed(name),
    );
    if (all.length === 0) return null;
    const outage = diceOf(seed).pick(all);
    const answer = why(world, outage)!;
    const [told, vm] = [{ ...answer, outage: answer.outage! }, world.vms[outage.vm]];
    const proofs = finished(
      proveChanges(history, examinedOutage(told, vm), changesToTry(told, vm, tablesOf(world))),
    );
    const experiments = proofs.flatMap((proof): Experiment[] => {
      if ('reason' in proof) return [];
      const { change, from, until } = proof;
      const between = (run: (file: Scenario) => World) =>
        outcomeIn(run({ ...file, untilMs: until }), vm.name).downtimeMs -
        outcomeIn(run({ ...file, untilMs: from }), vm.name).downtimeMs;
      const left = outage.to === null ? between(headless) : outage.ms;
      const right = between((it) => headlessWith(it, change, world));
      const got = [proof.left.downtimeMs, proof.right.downtimeMs];
      return [{ seed, change, got, expected: [left, right], differs: left !== right }];
    });
    return experiments.length > 0 ? experiments : null;
  });
