/**
 * Writes what follows from the source: the OpenAPI document, the JSON Schema of datacenter files, and the shape of what is
 * stored. That one may change with another version only, or older datacenters would be taken for new ones.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { WORLD_VERSION } from '../src/simulation/engine/kernel/world.ts';
import { publishedDocuments } from './docs/documents.ts';
import { changes, KEPT, keptShape, namesSince, storedShape } from './compatibility/stored-shape.ts';

for (const { path, file, text } of publishedDocuments()) {
  if (process.argv.includes('--check')) {
    if (readFileSync(file, 'utf8') === text) continue;
    console.error(`${path} is out of date: run npm run docs:generate`);
    process.exitCode = 1;
  } else {
    writeFileSync(file, text);
    console.log(path);
  }
}

const kept = keptShape();
const shape = storedShape();
const written = { version: WORLD_VERSION, names: namesSince(kept.names), shape };
const changed = changes(kept.shape, shape);
if (changed.length > 0 && (kept.version === WORLD_VERSION || process.argv.includes('--check'))) {
  console.error(
    `${changed.join('\n')}\n\nRaise WORLD_VERSION in src/simulation/engine/kernel/world.ts, then run npm run docs:generate.`,
  );
  process.exitCode = 1;
} else if (!process.argv.includes('--check')) {
  writeFileSync(new URL(`../${KEPT}`, import.meta.url), `${JSON.stringify(written, null, 1)}\n`);
  console.log(KEPT);
}
