/** How long a recovery plan takes for 120 virtual machines on 12 nodes, and what the diagnosis costs while all is well. */
import { readFileSync } from 'node:fs';
import type { Fault } from '../src/domain/faults.ts';
import { MINUTE } from '../src/domain/units.ts';
import { createDiagnoser } from '../src/engine/answers/diagnosis/diagnose.ts';
import { createEngine } from '../src/engine/engine.ts';
import { toldPlan } from '../src/engine/answers/recovery/told.ts';
import { parseScenario } from '../src/scenario/parse.ts';
import { msOf, told, type Row } from './row.ts';

const withoutPower = (count: number): Fault[] =>
  Array.from({ length: count }, (_, i) => ({ kind: 'nodePowerLoss', host: `host:${i + 1}` }));

const OUTAGES: Record<string, Fault[]> = {
  'the array is off': [{ kind: 'arrayDown', array: 'array:1' }],
  'quorum is lost with 7 nodes': withoutPower(7),
  'all 12 nodes have no power': withoutPower(12),
};

const open = () => {
  const file = readFileSync(new URL('../public/datacenters/twelve-nodes.json', import.meta.url), 'utf8');
  const read = parseScenario(JSON.parse(file));
  if (!read.ok) throw new Error(read.problems[0].reason);
  return createEngine(read.scenario);
};

const planRow = (what: string, faults: readonly Fault[], rounds: number): Row => {
  const engine = open();
  for (const fault of faults) engine.order('injectFault', { fault });
  engine.runUntil(5 * MINUTE);
  const times = Array.from({ length: rounds }, () => msOf(() => toldPlan(engine.world)));
  return {
    what: `recovery plan for 120 VMs, ${what}`,
    value: times.toSorted((a, b) => a - b)[rounds >> 1],
    unit: 'ms',
    better: 'less',
    must: 300,
    goal: 100,
    how: `median of ${rounds}; the first took ${times[0].toFixed(0)} ms; ${toldPlan(engine.world).stages.length} stages`,
  };
};

const FRAMES = 100_000;

const healthyRow = (): Row => {
  const { world } = open();
  const diagnose = createDiagnoser();
  const ms = msOf(() => Array.from({ length: FRAMES }, () => diagnose(world, {})));
  return told(
    'diagnosis of a healthy datacenter, for each frame',
    (1_000 * ms) / FRAMES,
    'µs',
    `mean of ${FRAMES} frames`,
  );
};

export const planRows = async (quick: boolean): Promise<Row[]> => [
  ...Object.entries(OUTAGES).map(([what, faults]) => planRow(what, faults, quick ? 1 : 7)),
  healthyRow(),
];
