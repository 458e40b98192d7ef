/** Opens the bundled datacenters, optionally changed, and reads their validation reports. */
import { readFileSync } from 'node:fs';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import type { ValidationReport, ValidationTestName } from '../../simulation/domain/validation.ts';
import { parseScenarioText } from '../../simulation/scenario/parse.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import { validate } from '../../simulation/engine/manage/validation/report.ts';

const FILES = {
  '2008': 'reference',
  '2008R2': 'r2-shared-volumes',
  'two nodes': 'two-node',
  'two sites': 'two-sites',
  pool: 'hyperconverged',
  replica: 'replica',
};
export type Bundled = keyof typeof FILES;

export const bundled = (which: Bundled): Scenario => {
  const file = new URL(`../../../public/datacenters/${FILES[which]}.json`, import.meta.url);
  const parsed = parseScenarioText(readFileSync(file, 'utf8'));
  if (!parsed.ok) throw new Error(parsed.problems[0].reason);
  return structuredClone(parsed.scenario);
};

export const opened = (which: Bundled, change: (scenario: Scenario) => void = () => {}): Engine => {
  const scenario = bundled(which);
  change(scenario);
  return createEngine(scenario);
};

export const reportOf = (engine: Pick<Engine, 'world'>): ValidationReport =>
  validate(engine.world, 'cluster:1')!;

export const testIn = (report: ValidationReport, name: ValidationTestName) =>
  report.tests.find((test) => test.name === name)!;

/** Returns each finding except notes, as `level test: text`. */
export const faultsIn = ({ tests }: ValidationReport): string[] =>
  tests.flatMap(({ name, findings }) =>
    findings.filter(({ level }) => level !== 'Note').map(({ level, text }) => `${level} ${name}: ${text}`),
  );
