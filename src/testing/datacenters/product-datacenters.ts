/** The small datacenters that come with the product, for random histories. */
import { readdirSync, readFileSync } from 'node:fs';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { usesReplica } from '../../simulation/domain/replica/replica.ts';

const FOLDER = new URL('../../../public/datacenters/', import.meta.url);

export const productDatacenter = (name: string): Scenario => {
  const text = readFileSync(new URL(`${name}.json`, FOLDER), 'utf8');
  const read = parseScenario(JSON.parse(text));
  if (!read.ok) throw new Error(`${name}: ${read.problems[0].reason}`);
  return read.scenario;
};

export const PRODUCT_DATACENTERS: readonly Scenario[] = ['reference', 'two-node', 'r2-shared-volumes'].map(
  productDatacenter,
);

/** The larger samples have 120 machines, and reveal nothing that the small ones do not reveal faster. */
const MAX_MACHINES = 40;

let small: readonly Scenario[] | undefined;

/**
 * Returns every small sample with machines, so that a new one is swept automatically. Samples with replicas have their
 * own histories. Cached on first use.
 */
export const smallSamples = (): readonly Scenario[] =>
  (small ??= readdirSync(FOLDER)
    .toSorted()
    .map((file) => productDatacenter(file.replace('.json', '')))
    .filter((it) => it.vms.length > 0 && it.vms.length <= MAX_MACHINES && !usesReplica(it)));
