/** Checks Compare and the advice of Why? against headless runs: `npm run what-if -- --pairs 200 --incidents 100`. */
import { isDeepStrictEqual, parseArgs } from 'node:util';
import {
  comparisonExperiment,
  incidentExperiments,
  type Experiment,
} from '../src/simulation/what-if/testing/experiments.ts';

const { values } = parseArgs({
  options: {
    pairs: { type: 'string', default: '200' },
    incidents: { type: 'string', default: '100' },
    seed: { type: 'string', default: 'what-if' },
  },
});

const numbers = (option: 'pairs' | 'incidents'): number[] => {
  if (/^\d{1,6}$/.test(values[option])) return Array.from({ length: Number(values[option]) }, (_, i) => i);
  console.error(`--${option} is ${values[option]}: enter a whole number from 0 to 999999`);
  process.exit(2);
};

const report = (title: string, trials: Experiment[]): void => {
  const wrong = trials.filter(({ got, expected }) => !isDeepStrictEqual(got, expected));
  for (const trial of wrong) console.error(JSON.stringify(trial));
  const kinds = new Set(trials.map(({ change }) => change.kind)).size;
  const differing = trials.filter(({ differs }) => differs).length;
  console.log(
    `${title}: ${trials.length - wrong.length} of ${trials.length} equal the headless runs (${kinds} kinds of change, ${differing} with an effect)`,
  );
  if (wrong.length > 0) process.exitCode = 1;
};

const [pairs, incidents] = [numbers('pairs'), numbers('incidents')];
report(
  'Comparisons',
  pairs.map((number) => comparisonExperiment(values.seed, number)),
);
report(
  `Advice for ${incidents.length} incidents`,
  incidents.flatMap((number) => incidentExperiments(values.seed, number)),
);
