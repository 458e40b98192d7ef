/**
 * What a first visit requests before the live picture of the Overview: the scripts and style sheets that index.html names, the
 * simulation's worker and the first datacenter, each with all that it imports statically. Fails above the limits:
 * node scripts/size.mjs [DIST]
 */
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { pathToRead } from '../src/cli/typed-path.mjs';
import { LIMITS } from './size-limits.mjs';

const dist = pathToRead(process.argv[2] ?? fileURLToPath(new URL('../dist', import.meta.url)));

if (!existsSync(join(dist, 'index.html'))) {
  console.error('There is no build to measure. Run "npm run build" first.');
  process.exit(1);
}

const isScript = (file) => file.endsWith('.js');
const page = readFileSync(join(dist, 'index.html'), 'utf8');
const named = Array.from(page.matchAll(/(?:src|href)="\.\/([^"]+\.(?:js|css))"/g), ([, file]) =>
  join(dist, file),
);
const scripts = readdirSync(join(dist, 'assets'))
  .filter(isScript)
  .map((name) => join(dist, 'assets', name));

/** The one script whose name begins like this. */
function chunk(start) {
  const found = scripts.filter((file) => relative(join(dist, 'assets'), file).startsWith(start));
  if (found.length === 1) return found[0];
  console.error(`${found.length} scripts are named ${start}…. The build or this script is faulty.`);
  return process.exit(1);
}

function closure(files) {
  const found = new Set(files);
  for (const file of found)
    if (isScript(file))
      for (const [, path] of readFileSync(file, 'utf8').matchAll(
        /(?:\bfrom|\bimport)\s*["'](\.{1,2}\/[^"']+\.js)["']/g,
      ))
        found.add(join(dirname(file), path));
  return [...found];
}

const gzipped = (file) => gzipSync(readFileSync(file), { level: 9 }).length;
const weight = (files) => files.reduce((sum, file) => sum + gzipped(file), 0);
const kB = (bytes) => `${(bytes / 1000).toFixed(1)} kB`;
const print = (name, ...cells) => console.log(name.padEnd(52), ...cells.map((cell) => cell.padStart(10)));

const first = closure([...named, chunk('engine.worker-'), chunk('_virtual_first-datacenter-')]);

print('before the live picture', 'minified', 'gzip');
for (const file of [join(dist, 'index.html'), ...first.toSorted((a, b) => gzipped(b) - gzipped(a))])
  print(relative(dist, file), kB(readFileSync(file).length), kB(gzipped(file)));

const counts = [
  { name: 'scripts and style sheets', value: first.length, limit: LIMITS.requests, text: String },
  { name: 'script among them', value: weight(first.filter(isScript)), limit: LIMITS.script, text: kB },
  { name: 'all scripts of the build', value: weight(scripts), limit: LIMITS.allScripts, text: kB },
  {
    name: 'the one file',
    value: statSync(join(dist, 'failover-lab.html')).size,
    limit: LIMITS.oneFile,
    text: kB,
  },
];
print('', 'measured', 'limit');
for (const { name, value, limit, text } of counts) print(name, text(value), text(limit));

for (const { name, value, limit, text } of counts)
  if (value > limit) {
    console.error(`Over the limit by ${text(value - limit)}: ${name}. Load some code later, or remove it.`);
    process.exitCode = 1;
  }
