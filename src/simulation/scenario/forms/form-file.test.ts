/** The form for a new datacenter, its file, and the way back. */
import { describe, expect, it } from 'vitest';
import { OS_KEYS } from '../../domain/versions/cluster-os.ts';
import { newDatacenterFileOf } from '../../domain/new-datacenter/file.ts';
import { jsonText } from '../../domain/new-datacenter/json-text.ts';
import { hardwareOffersFor } from '../../domain/new-datacenter/offers.ts';
import {
  withChange,
  FIRST_VALUES,
  MIN_HOSTS,
  MAX_PER_ROLE,
  ROLE_KEYS,
  SECOND_SITES,
  type FormValues,
} from '../../domain/new-datacenter/values.ts';
import { modelsOf } from '../../domain/clusters/quorum.ts';
import { MINUTE } from '../../domain/units.ts';
import { VERSIONS } from '../../domain/versions/versions.ts';
import { diceOf, type Dice } from '../../engine/testing/dice.ts';
import { watched } from '../../engine/testing/watched.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { fileTextOf, readFileText } from '../file-text.ts';
import { parseScenario } from '../parse.ts';

/** Each field as a person would set it, in this order. */
const drawn = (dice: Dice): FormValues => {
  const max = dice.pick([0, 1, 3, 10, MAX_PER_ROLE]);
  const machines = ROLE_KEYS.map((role) => [role, dice.below(max + 1)]);
  const os = dice.pick(OS_KEYS);
  const offers = hardwareOffersFor(os);
  const changes: Partial<FormValues>[] = [
    { name: dice.pick(['My datacenter', 'Zürich 2', 'A']) },
    { os, install: dice.pick(['Full', 'Core'] as const) },
    { hosts: MIN_HOSTS + dice.below(Math.min(20, VERSIONS[os].nodes) - 1) },
    {
      memoryGB: dice.pick<number>(offers.memoryGB),
      processors: dice.pick<FormValues['processors']>(offers.processors),
    },
    {
      storage: dice.pick<FormValues['storage']>(offers.storage),
      volumes: dice.pick(['luns', 'csv', 'smb'] as const),
    },
    dice.roll() < 0.5 ? {} : { quorum: dice.pick(modelsOf(os)) },
    { secondSite: dice.pick(['none', ...SECOND_SITES] as const) },
    { machines: Object.fromEntries(machines) as FormValues['machines'] },
  ];
  return changes.reduce(withChange, FIRST_VALUES);
};

const scenarioOf = (values: FormValues) => {
  const read = parseScenario(newDatacenterFileOf(values));
  if (!read.ok) throw new Error(`${JSON.stringify(values)}: ${JSON.stringify(read.problems)}`);
  return read.scenario;
};

const RUNS = sampleSize(5, 120);

describe('the file of a form', () => {
  it('given any answers, when their file is read, written and read again, then it is the same datacenter', () => {
    for (let i = 0; i < RUNS; i += 1) {
      const values = drawn(diceOf(`form-${i}`));
      const scenario = scenarioOf(values);
      expect(readFileText(jsonText(newDatacenterFileOf(values)))).toEqual({ ok: true, scenario });
      expect(readFileText(fileTextOf(scenario))).toEqual({ ok: true, scenario });
    }
  });

  it('given any answers, when their datacenter runs for ten minutes, then no rule is broken', () => {
    for (let i = 0; i < RUNS; i += 1) {
      const values = drawn(diceOf(`form-${i}`));
      const run = watched(scenarioOf(values));
      run.reach(10 * MINUTE);
      expect({ values, wrong: run.wrong }).toEqual({ values, wrong: [] });
    }
  });
});

const textOf = (values: FormValues): string => JSON.stringify(newDatacenterFileOf(values), null, 2);
const lineWith = (text: string, part: string): number =>
  text.split('\n').findIndex((line) => line.includes(part)) + 1;

describe('a file that was edited', () => {
  it('given a wrong value, then the problem has the line of that value', () => {
    const text = textOf(FIRST_VALUES).replace('"on": "HVNODE03"', '"on": "HVNODE09"');
    const read = readFileText(text);
    expect(read.ok ? [] : read.problems.map(({ line }) => line)).toContain(lineWith(text, 'HVNODE09'));
  });

  it('given a missing value, then the problem has the line where its object begins', () => {
    const text =
      '{\n  "format": "failover-lab/1",\n  "name": "A",\n  "hosts": [\n    { "name": "B" }\n  ]\n}';
    expect(readFileText(text)).toMatchObject({ problems: [{ field: 'hosts[0].ramMB', line: 5 }] });
  });

  it.each([
    ['a missing comma', '{\n  "a": 1\n  "b": 2\n}', 3, /comma/],
    ['a comma too many', '{\n  "a": [1, 2],,\n}', 2, /Remove the comma/],
    ['a missing colon', '{\n\n  "a" 1\n}', 3, /Write :/],
    ['a missing end', '{\n  "a": [1', 2, /Complete the text/],
    ['a missing quote', '{\n  "a": "b\n}', 2, /closing double quote/],
    ['something after the end', '{}\n{}', 2, /remove the rest/],
  ])('given %s, then the problem is at that line', (_, text, line, next) => {
    expect(readFileText(text)).toMatchObject({ problems: [{ line, next: expect.stringMatching(next) }] });
  });
});
