import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { randomScenario } from '../engine/testing/random-scenario.ts';
import { eachNth } from '../../testing/sample-size.ts';
import { parseScenario, parseScenarioText } from './parse.ts';
import { toFile } from './to-file.ts';

const root = new URL('../../../', import.meta.url);
const files = [
  ...readdirSync(new URL('public/datacenters', root)).map((name) => `public/datacenters/${name}`),
  ...readdirSync(new URL('scenarios', root)).map((name) => `scenarios/${name}/case.json`),
];

describe('a datacenter file from what was read of one', () => {
  it.each(eachNth(3, files))(
    'given %s, when it is written and read again, then it is the same datacenter',
    (file) => {
      const first = parseScenarioText(readFileSync(new URL(file, root), 'utf8'));
      if (!first.ok) throw new Error(`${file} is not a datacenter file`);
      const text = JSON.stringify(toFile(first.scenario));
      expect(parseScenarioText(text)).toEqual({ ok: true, scenario: first.scenario });
    },
  );

  it('given datacenters that never were a file, when they are written, then they are read', () => {
    for (let i = 0; i < 30; i += 1) {
      const read = parseScenario(JSON.parse(JSON.stringify(toFile(randomScenario(`file-${i}`)))));
      expect(read).toMatchObject({ ok: true });
    }
  });
});
