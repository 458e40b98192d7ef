import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createEngine } from '../../simulation/engine/engine.ts';
import { stateHash } from '../../simulation/engine/kernel/hash.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { productDatacenter } from './product-datacenters.ts';

const SAMPLES = readdirSync(new URL('../../../public/datacenters', import.meta.url)).map((file) =>
  file.replace('.json', ''),
);

it.each(SAMPLES)(
  'given the sample %s, when it is saved and opened, then it has the same state hash',
  (name) => {
    const sample = productDatacenter(name);
    const read = parseScenario(toFile(sample));
    expect(read.ok && stateHash(createEngine(read.scenario).world)).toBe(
      stateHash(createEngine(sample).world),
    );
  },
);
