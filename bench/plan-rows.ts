/** The time for a recovery plan of 120 virtual machines and for a healthy diagnosis. */
import { readFileSync } from 'node:fs';
import { createDiagnoser } from '../src/simulation/engine/answers/diagnosis/diagnose.ts';
import { createEngine } from '../src/simulation/engine/engine.ts';
import { parseScenario } from '../src/simulation/scenario/parse.ts';
import { ENGINE_MEASURES } from './engine-measures.ts';
import { msOf, infoRow, type Row } from './row.ts';

const open = () => {
  const file = readFileSync(new URL('../public/datacenters/twelve-nodes.json', import.meta.url), 'utf8');
  const read = parseScenario(JSON.parse(file));
  if (!read.ok) throw new Error(read.problems[0].reason);
  return createEngine(read.scenario);
};

const healthyRow = (frames: number): Row => {
  const { world } = open();
  const diagnose = createDiagnoser();
  const ms = msOf(() => Array.from({ length: frames }, () => diagnose(world, {})));
  return infoRow(
    'diagnosis of a healthy datacenter, for each frame',
    (1_000 * ms) / frames,
    'µs',
    `mean of ${frames} frames`,
  );
};

export const planRows = async (quick: boolean): Promise<Row[]> => [
  ...ENGINE_MEASURES.plan(),
  healthyRow(quick ? 10_000 : 100_000),
];
