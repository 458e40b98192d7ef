/** Each fault is injected in a scenario that the rule of this fault names. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { FAULT_CATALOGUE, FAULT_KINDS } from '../../simulation/domain/faults.ts';
import { RULES } from './documented-rules.ts';

const SCENARIOS = new URL('../../../scenarios/', import.meta.url);

const injects = (scenario: string, kind: string): boolean =>
  !/[/.]/.test(scenario) &&
  readFileSync(new URL(`${scenario}/case.json`, SCENARIOS), 'utf8').includes(
    `"do": "injectFault", "fault": "${kind}"`,
  );

describe('the fault catalogue', () => {
  it.each(FAULT_KINDS.map((kind) => [kind, FAULT_CATALOGUE[kind].rule] as const))(
    'given %s, then a scenario of rule %s injects it',
    (kind, rule) => {
      const named = RULES.filter(({ number }) => number === rule).flatMap((row) => row.named);
      expect(named.filter((scenario) => injects(scenario, kind))).not.toEqual([]);
    },
  );
});
