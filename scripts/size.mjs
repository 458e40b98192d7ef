/**
 * The JavaScript a visitor waits for before the first live grid: the page's scripts, the simulation's
 * worker and the heaviest of the views with a grid, each with all that it imports statically. Compressed, and never above the limit: node scripts/size.mjs [DIST]
 */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { pathToRead } from '../src/lab/typed-path.mjs';

/** The page has its own limit, so that the rest is left to the rules that the engine needs from the start. */
const limit = 280_000;
const pageLimit = 164_500;
/** Every visitor downloads all scripts in the end. A second copy of the engine would not fit. */
const allLimit = 2_500_000;
const dist = pathToRead(process.argv[2] ?? fileURLToPath(new URL('../dist', import.meta.url)));

const gridViews = /^(hosts|virtual-machines|storage|jobs)-view-/;

if (!existsSync(join(dist, 'index.html'))) {
  console.error('There is no build to measure. Run "npm run build" first.');
  process.exit(1);
}

const page = readFileSync(join(dist, 'index.html'), 'utf8');
const chunks = readdirSync(join(dist, 'assets')).filter((name) => name.endsWith('.js'));
const named = [...page.matchAll(/(?:src|href)="\.\/(assets\/[^"]+\.js)"/g)].map((match) =>
  join(dist, match[1]),
);
const workers = chunks
  .filter((name) => name.startsWith('simulation.worker-'))
  .map((name) => join(dist, 'assets', name));

const inAssets = (name) => join(dist, 'assets', name);
const start = closure([...named, ...workers]);
const views = chunks.filter((name) => gridViews.test(name)).map((name) => closure([inAssets(name)]));
const needed = views
  .map((view) => new Set([...start, ...view]))
  .reduce((heaviest, set) => (weight(set) > weight(heaviest) ? set : heaviest), start);

function closure(files) {
  const found = new Set();
  const follow = (file) => {
    if (found.has(file)) return;
    found.add(file);
    const code = readFileSync(file, 'utf8');
    for (const [, path] of code.matchAll(/(?:\bfrom|\bimport)\s*["'](\.{1,2}\/[^"']+\.js)["']/g)) {
      const imported = join(dirname(file), path);
      if (existsSync(imported)) follow(imported);
    }
  };
  for (const file of files) follow(file);
  return found;
}

function gzipped(file) {
  return gzipSync(readFileSync(file), { level: 9 }).length;
}

function weight(files) {
  return [...files].reduce((sum, file) => sum + gzipped(file), 0);
}

const rows = [...needed].map((file) => ({
  name: relative(dist, file),
  raw: readFileSync(file).length,
  gzip: gzipped(file),
}));
rows.sort((a, b) => b.gzip - a.gzip);
const total = rows.reduce((sum, row) => sum + row.gzip, 0);
const ofPage = total - weight(closure(workers));
const all = weight(chunks.map(inAssets));

const kB = (bytes) => `${(bytes / 1000).toFixed(1)} kB`.padStart(10);
console.log('before the first live grid'.padEnd(52), '  minified', '      gzip');
for (const row of rows) console.log(row.name.padEnd(52), kB(row.raw), kB(row.gzip));
console.log('the page alone'.padEnd(63), kB(ofPage));
console.log('its limit'.padEnd(63), kB(pageLimit));
console.log('total'.padEnd(63), kB(total));
console.log('limit'.padEnd(63), kB(limit));
console.log('all scripts of the build'.padEnd(63), kB(all));
console.log('their limit'.padEnd(63), kB(allLimit));

if (named.length === 0 || views.length === 0) {
  console.error('The page has no script, or no view has a grid. The build or this script is faulty.');
  process.exit(1);
}
const excess = Math.max(total - limit, ofPage - pageLimit, all - allLimit);
if (excess > 0) {
  console.error(`Over the limit by ${kB(excess).trim()}. Load some of the code later, or remove it.`);
  process.exit(1);
}
