/** The small datacenters that come with the product, for random histories. */
import { readFileSync } from 'node:fs';
import type { Scenario } from '../domain/scenario.ts';
import { parseScenario } from '../scenario/parse.ts';

export const productDatacenter = (name: string): Scenario => {
  const text = readFileSync(new URL(`../../public/datacenters/${name}.json`, import.meta.url), 'utf8');
  const read = parseScenario(JSON.parse(text));
  if (!read.ok) throw new Error(`${name}: ${read.problems[0].reason}`);
  return read.scenario;
};

export const PRODUCT_DATACENTERS: readonly Scenario[] = ['reference', 'two-node', 'r2-shared-volumes'].map(
  productDatacenter,
);
