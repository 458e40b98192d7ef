import { CHANGES, isOfPool, type Change } from '../../domain/replay/changes.ts';
import type { NotApplicable } from '../../domain/replay/comparison.ts';
import type { Scenario, ScenarioArray } from '../../domain/scenario.ts';
import { parseScenario } from '../../scenario/parse.ts';
import { toFile } from '../../scenario/to-file.ts';
import { CLUSTER_EDITS } from './clusters.ts';
import type { ScenarioEdit } from './edit.ts';
import { ARRAY_EDITS, DATACENTER_EDITS, NETWORK_EDITS } from './hardware.ts';
import { MACHINE_EDITS } from './machines.ts';
import { PROTECTION_EDITS } from './backups.ts';

const EDITS = {
  ...CLUSTER_EDITS,
  ...DATACENTER_EDITS,
  ...NETWORK_EDITS,
  ...ARRAY_EDITS,
  ...MACHINE_EDITS,
  ...PROTECTION_EDITS,
};
const NOUNS = { clusters: 'cluster', networks: 'network', arrays: 'storage array', vms: 'virtual machine' };

const edit = (scenario: Scenario, change: Change & { original: Scenario }): string | void => {
  const { kind, name } = change;
  const { of } = CHANGES[kind];
  const target = of === null ? scenario : scenario[of].find((one) => one.name === name);
  if (of !== null && !target) return `This datacenter has no ${NOUNS[of]}${name ? ` named ${name}` : ''}.`;
  if (of === 'arrays' && isOfPool(kind) !== Boolean((target as ScenarioArray).pool))
    return `${name} is ${isOfPool(kind) ? 'an array, not a storage pool' : 'a storage pool, not an array'}.`;
  // `ScenarioEdits` pairs each edit with its kind of target, which the compiler cannot follow through a union.
  return (EDITS[kind] as ScenarioEdit<typeof target>)(target, scenario, change);
};

/**
 * Returns the datacenter with one or more changes, checked like any datacenter file. It has no timed actions: they belong to
 * the history, which is the same with and without the changes.
 */
export const applyChange = (original: Scenario, ...changes: Change[]): Scenario | NotApplicable =>
  applyAfterFixes(original, original.hosts, changes);

/**
 * Like `applyChange`, for a file whose `hosts` have since gained memory: a departing node is chosen by its earlier
 * size, and keeps it.
 */
export const applyAfterFixes = (
  fixed: Scenario,
  hosts: Scenario['hosts'],
  changes: readonly Change[],
): Scenario | NotApplicable => {
  const original = { ...fixed, hosts };
  const scenario = structuredClone<Scenario>({ ...fixed, orders: [], randomFaults: [], expect: [] });
  for (const change of changes) {
    const reason = edit(scenario, { ...change, original });
    if (reason) return { reason };
  }
  const read = parseScenario(toFile(scenario));
  return read.ok
    ? read.scenario
    : { reason: `The changed datacenter would not be valid. ${read.problems[0].reason}` };
};
