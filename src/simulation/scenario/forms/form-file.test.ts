/** The form for a new datacenter, its file, and the way back. */
import { readFileSync } from 'node:fs';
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
import { readFormText, formValuesIn } from './form-file.ts';
import { parseScenario } from '../parse.ts';
import { toFile } from '../to-file.ts';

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
  it('given any answers, when their file is read, then it is a datacenter with the same answers', () => {
    for (let i = 0; i < RUNS; i += 1) {
      const values = drawn(diceOf(`form-${i}`));
      const scenario = scenarioOf(values);
      expect(formValuesIn(scenario)).toEqual({ values });
      expect(readFormText(jsonText(newDatacenterFileOf(values)))).toMatchObject({ ok: true, values });
      expect(readFormText(JSON.stringify(toFile(scenario)))).toMatchObject({ ok: true, values });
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
  it('given a setting that the form does not ask for, then it is named with its line', () => {
    const text = textOf(FIRST_VALUES).replace('"sizeMB": 51200', '"sizeMB": 60000');
    const line = lineWith(text, '60000');
    expect(readFormText(text)).toEqual({
      ok: true,
      name: 'My datacenter',
      values: null,
      beyond: [{ field: 'arrays[0].luns[0].sizeMB', line }],
    });
  });

  it('given a setting that the form asks for, then the form has it', () => {
    const text = textOf(FIRST_VALUES).replaceAll('"ramMB": 32768', '"ramMB": 65536');
    expect(readFormText(text)).toMatchObject({ values: { ...FIRST_VALUES, memoryGB: 64 } });
  });

  it.each(['reference', 'r2-shared-volumes', 'two-node'])(
    'given %s, which no form made, then only the file is used',
    (name) => {
      const file = new URL(`../../../../public/datacenters/${name}.json`, import.meta.url);
      const read = readFormText(readFileSync(file, 'utf8'));
      expect(read).toMatchObject({ ok: true, values: null });
      expect(read.ok && read.beyond.length).toBeGreaterThan(0);
    },
  );

  it('given a wrong value, then the problem has the line of that value', () => {
    const text = textOf(FIRST_VALUES).replace('"on": "HVNODE03"', '"on": "HVNODE09"');
    const read = readFormText(text);
    expect(read.ok ? [] : read.problems.map(({ line }) => line)).toContain(lineWith(text, 'HVNODE09'));
  });

  it('given a missing value, then the problem has the line where its object begins', () => {
    const text =
      '{\n  "format": "failover-lab/1",\n  "name": "A",\n  "hosts": [\n    { "name": "B" }\n  ]\n}';
    expect(readFormText(text)).toMatchObject({ problems: [{ field: 'hosts[0].ramMB', line: 5 }] });
  });

  it.each([
    ['a missing comma', '{\n  "a": 1\n  "b": 2\n}', 3, /comma/],
    ['a comma too many', '{\n  "a": [1, 2],,\n}', 2, /Remove the comma/],
    ['a missing colon', '{\n\n  "a" 1\n}', 3, /Write :/],
    ['a missing end', '{\n  "a": [1', 2, /Complete the text/],
    ['a missing quote', '{\n  "a": "b\n}', 2, /closing double quote/],
    ['something after the end', '{}\n{}', 2, /remove the rest/],
  ])('given %s, then the problem is at that line', (_, text, line, next) => {
    expect(readFormText(text)).toMatchObject({ problems: [{ line, next: expect.stringMatching(next) }] });
  });
});
