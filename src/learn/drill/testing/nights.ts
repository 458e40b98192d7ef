/** Nights on call in the sample datacenters, for tests. */
import { readFileSync } from 'node:fs';
import type { Drill } from '../../../simulation/domain/exercise/drill.ts';
import { parseScenarioText } from '../../../simulation/scenario/parse.ts';
import { nightFile } from '../on-call/night.ts';
import { drillFrom } from './drills.ts';

/** Five nights in each of four datacenters. */
export const TOURED_NIGHTS = ['three-nodes', 'reference', 'hyperconverged', 'two-sites'].flatMap(
  (sample, i) => Array.from({ length: 5 }, (_, n) => [sample, 5 * i + n + 1] as const),
);

export const sampleNightJson = (datacenter: string, number: number): object => {
  const path = `${import.meta.dirname}/../../../../public/datacenters/${datacenter}.json`;
  const read = parseScenarioText(readFileSync(path, 'utf8'));
  const night = read.ok && nightFile(read.scenario, number);
  if (!night || !night.ok) throw new Error(`There is no night ${number} in ${datacenter}.`);
  return JSON.parse(JSON.stringify(night.file)) as object;
};

export const sampleNight = (...night: Parameters<typeof sampleNightJson>): Drill =>
  drillFrom(sampleNightJson(...night));
