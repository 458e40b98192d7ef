/**
 * The only table of who may import whom, and a check of the sources against it. It lists what is allowed, so that a
 * folder without a row is refused, too.
 */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { dirname, join, posix, relative, sep } from 'node:path';
import { parseSync, Visitor } from 'vite';

type Layer = { folders: readonly string[]; packages: readonly string[] };

const components = ['react', 'react-dom', '@base-ui/react', 'recharts'];
const views = [...components, '@tanstack/react-query', 'zustand', 'zod'];

/** What a folder may import besides itself and `lib`. */
const layers: Record<string, Layer> = {
  lib: { folders: [], packages: [] },
  'lib/workers': { folders: [], packages: [] },
  'lib/parsing': { folders: ['domain'], packages: ['@exodus/bytes', 'jsonc-parser'] },
  domain: { folders: [], packages: [] },
  protocol: { folders: ['domain'], packages: [] },
  engine: { folders: ['domain', 'protocol'], packages: [] },
  scenario: { folders: ['lib/parsing', 'domain'], packages: ['zod', 'jsonc-parser'] },
  'replay/play': { folders: ['engine', 'protocol', 'domain'], packages: [] },
  'replay/conditions': { folders: ['replay/play', 'engine', 'scenario', 'domain'], packages: [] },
  'learn/story': {
    folders: [
      'lib/workers',
      'analysis/cost',
      'analysis/risks',
      'replay/files',
      'replay/conditions',
      'replay/play',
      'engine',
      'scenario',
      'protocol',
      'domain',
    ],
    packages: ['zod'],
  },
  'learn/drill': {
    folders: ['replay/conditions', 'replay/play', 'engine', 'scenario', 'protocol', 'domain'],
    packages: ['zod'],
  },
  'learn/lesson': {
    folders: [
      'learn/story',
      'learn/drill',
      'replay/conditions',
      'replay/play',
      'engine',
      'scenario',
      'protocol',
      'domain',
    ],
    packages: [],
  },
  'learn/practice': { folders: ['learn/lesson', 'engine', 'scenario', 'domain'], packages: [] },
  'learn/trainer': {
    folders: [
      'lib/workers',
      'learn/drill',
      'one-file',
      'replay/files',
      'replay/timeline',
      'replay/conditions',
      'replay/play',
      'engine',
      'scenario',
      'protocol',
      'domain',
    ],
    packages: ['zod'],
  },
  'one-file': { folders: [], packages: [] },
  'one-file/loader': { folders: ['one-file', 'one-file/scorm', 'manual', 'ui', 'domain'], packages: [] },
  'one-file/scorm': { folders: ['domain'], packages: ['fflate'] },
  'import/tables': { folders: ['lib/parsing'], packages: ['papaparse', '@zip.js/zip.js', 'fflate', 'saxen'] },
  'import/assessment': {
    folders: ['lib/workers', 'analysis/cost', 'replay/files', 'scenario', 'import/tables', 'domain'],
    packages: ['idb'],
  },
  'import/inventory': {
    folders: ['lib/workers', 'replay/files', 'scenario', 'import/tables', 'engine', 'protocol', 'domain'],
    packages: ['zod'],
  },
  'analysis/risks': {
    folders: [
      'lib/workers',
      'analysis/what-if',
      'analysis/years',
      'replay/play',
      'scenario',
      'engine',
      'protocol',
      'domain',
    ],
    packages: [],
  },
  powershell: { folders: ['api/client', 'api', 'domain'], packages: ['chevrotain', 're2js', 'papaparse'] },
  'analysis/years': { folders: ['lib/workers', 'replay/play', 'engine', 'domain'], packages: [] },
  'analysis/cost': {
    folders: [
      'lib/workers',
      'analysis/risks',
      'analysis/what-if',
      'analysis/years',
      'import/inventory',
      'scenario',
      'engine',
      'domain',
    ],
    packages: [],
  },
  'replay/timeline': { folders: ['replay/play', 'engine', 'protocol', 'domain'], packages: [] },
  'replay/files': {
    folders: ['lib/workers', 'replay/timeline', 'scenario', 'engine', 'protocol', 'domain'],
    packages: ['idb'],
  },
  'analysis/what-if': {
    folders: ['lib/workers', 'replay/play', 'scenario', 'engine', 'protocol', 'domain'],
    packages: [],
  },
  cli: {
    folders: [
      'lib/parsing',
      'lib/workers',
      'learn/story',
      'learn/drill',
      'replay/conditions',
      'analysis/years',
      'import/inventory',
      'analysis/risks',
      'analysis/cost',
      'analysis/what-if',
      'powershell',
      'api/client',
      'mocks',
      'worker/client',
      'replay/play',
      'replay/files',
      'replay/timeline',
      'engine',
      'scenario',
      'protocol',
      'domain',
    ],
    packages: ['node:', 'comlink'],
  },
  worker: {
    folders: [
      'learn/drill',
      'replay/files',
      'replay/timeline',
      'analysis/years',
      'replay/play',
      'engine',
      'protocol',
      'domain',
    ],
    packages: [],
  },
  'worker/client': { folders: ['protocol', 'domain'], packages: [] },
  'service-worker': { folders: ['protocol'], packages: ['workbox-precaching', 'workbox-strategies'] },
  api: { folders: ['domain'], packages: ['zod'] },
  mocks: {
    folders: ['lib/parsing', 'worker/client', 'api', 'protocol', 'domain'],
    packages: ['msw', 'zod', 'node:'],
  },
  'api/client': { folders: ['api', 'store', 'domain'], packages: ['react', '@tanstack/react-query', 'zod'] },
  store: { folders: ['protocol', 'domain'], packages: ['react', 'zustand'] },
  ui: { folders: [], packages: [...components, 'papaparse', 'zustand'] },
  manual: { folders: ['ui'], packages: [] },
  'view-models': { folders: ['store', 'ui', 'domain'], packages: ['react'] },
  components: { folders: ['view-models', 'store', 'ui', 'domain'], packages: ['react'] },
  features: {
    folders: [
      'lib/parsing',
      'components',
      'view-models',
      'store',
      'api/client',
      'ui',
      'domain',
      'import/tables',
      'import/assessment',
      'import/inventory',
      'powershell',
    ],
    packages: views,
  },
  app: {
    folders: [
      'lib/workers',
      'domain',
      'protocol',
      'scenario',
      'learn/story',
      'learn/drill',
      'replay/files',
      'learn/trainer',
      'analysis/years',
      'import/assessment',
      'import/inventory',
      'analysis/risks',
      'analysis/cost',
      'powershell',
      'analysis/what-if',
      'learn/lesson',
      'learn/practice',
      'one-file',
      'one-file/scorm',
      'worker',
      'worker/client',
      'api',
      'mocks',
      'api/client',
      'store',
      'ui',
      'features',
    ],
    // What the build makes of a file is the app's to load.
    packages: [...views, 'idb', 'comlink', 'virtual:'],
  },
};

/** The levels of the engine, lowest first. Each may import only from those before it. */
const levels = [
  'kernel',
  'records',
  'hardware',
  'cluster',
  'hyperv',
  'guests',
  'vmm',
  'build',
  'faults',
  'load',
  'checks',
  'manage',
  'business',
  'wiring',
  'answers',
];

/** These folders share the highest level with the files directly in `src/engine`. */
const topFolders = ['invariants', 'stored'];

/** Functions whose last bit may differ between browsers, and one whose every bit does. */
const inexact = /^(random|exp|expm1|log|log1p|log2|log10|pow|a?(sin|cos|tan)h?|atan2|hypot|cbrt)$/;

export type Violation = { file: string; line: number; because: string };

/** Reads `src` and `mocks` under a root and tells what breaks the table. */
export function violations(root: string): Violation[] {
  return ['src', 'mocks']
    .flatMap((folder) => sourcesUnder(join(root, folder)))
    .flatMap((path) => {
      const file = relative(root, path).split(sep).join('/');
      return isForTests(file) ? [] : readFile(file, readFileSync(path, 'utf8'));
    });
}

function sourcesUnder(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile() && /\.tsx?$/.test(entry.name))
    .map((entry) => join(entry.parentPath, entry.name))
    .toSorted();
}

function isForTests(file: string): boolean {
  return /\.test\.tsx?$/.test(file) || file.includes('/testing/');
}

function readFile(file: string, code: string): Violation[] {
  // Reading `program` builds the whole syntax tree, which only the checks of the engine need.
  const parsed = parseSync(file, code);
  const { module } = parsed;
  const found: Violation[] = [];
  const report = (offset: number, because: string | undefined) => {
    if (because) found.push({ file, line: code.slice(0, offset).split('\n').length, because });
  };

  for (const { moduleRequest, start } of module.staticImports)
    report(start, refuse(file, moduleRequest.value));
  for (const { entries, start } of module.staticExports) {
    for (const { moduleRequest } of entries)
      if (moduleRequest) report(start, refuse(file, moduleRequest.value));
  }
  for (const { moduleRequest, start } of module.dynamicImports) {
    const named = code.slice(moduleRequest.start, moduleRequest.end).match(/^(['"`])(.*)\1$/);
    report(start, named ? refuse(file, named[2]) : 'imports something that only running it will tell');
  }
  if (layerOf(file) === 'engine') {
    if (levelOf(file) === -1) report(0, `stands in engine/${partOf(file)}/, which has no level`);
    new Visitor({
      BinaryExpression: (node) =>
        report(node.start, node.operator === '**' ? 'uses ** (inexact)' : undefined),
      AssignmentExpression: (node) =>
        report(node.start, node.operator === '**=' ? 'uses **= (inexact)' : undefined),
      MemberExpression: (node) => {
        const ofMath = node.object.type === 'Identifier' && node.object.name === 'Math';
        if (!ofMath) return;
        const name = node.property.type === 'Identifier' && !node.computed ? node.property.name : undefined;
        if (name === undefined) report(node.start, 'takes a function of Math by a computed name');
        else if (inexact.test(name)) report(node.start, `uses Math.${name}`);
      },
      VariableDeclarator: (node) => {
        const ofMath = node.init?.type === 'Identifier' && node.init.name === 'Math';
        report(node.start, ofMath ? 'gives Math another name' : undefined);
      },
    }).visit(parsed.program);
  }
  return found;
}

/** Why a file may not import this, or undefined. */
function refuse(file: string, wanted: string): string | undefined {
  const from = layerOf(file);
  const layer = layers[from];
  if (!layer) return `stands in ${from}/, which has no place in the table`;
  if (!wanted.startsWith('.')) {
    const known = layer.packages.some((name) =>
      name.endsWith(':') ? wanted.startsWith(name) : wanted === name || wanted.startsWith(`${name}/`),
    );
    return known ? undefined : `${from} may not import the package ${wanted}`;
  }
  if (!/\.(tsx?|mjs|css|json|svg)(\?\w+)?$/.test(wanted)) return `imports ${wanted} without its extension`;
  const target = posix.join(posix.dirname(file), wanted);
  if (isForTests(target)) return `imports ${wanted}, which is for tests`;
  const to = layerOf(target);
  if (to === 'lib') return undefined;
  if (to !== from) return layer.folders.includes(to) ? undefined : `${from} may not import ${to}`;
  if (from === 'engine') return refuseLevel(file, target);
  if (from === 'features') return refuseFeature(file, target);
  return undefined;
}

/** Returns -1 for a file in a folder that no list names. */
function levelOf(file: string): number {
  const part = partOf(file);
  const isOnTop = file === `src/engine/${part}` || topFolders.includes(part);
  return isOnTop ? levels.length : levels.indexOf(part);
}

function refuseLevel(file: string, target: string): string | undefined {
  const own = levelOf(file);
  return own !== -1 && levelOf(target) > own
    ? `${partOf(file)} may not import ${partOf(target)}, a level above it`
    : undefined;
}

function refuseFeature(file: string, target: string): string | undefined {
  if (partOf(file) === partOf(target)) return undefined;
  return `the feature ${partOf(file)} may not import the feature ${partOf(target)}`;
}

/**
 * Returns the row of the table that a file belongs to: its folder in `src`, or a subfolder that has its own row, such as
 * `learn/story` or `api/client`. Files directly in `src` belong to `app`.
 */
function layerOf(file: string): string {
  const [top, folder, ...rest] = file.split('/');
  if (top === 'mocks') return 'mocks';
  if (top !== 'src') return dirname(file);
  if (rest.length === 0) return 'app';
  const subfolder = `${folder}/${rest[0]}`;
  const isSubfolderLayer = subfolder in layers || !(folder in layers);
  return rest.length > 1 && isSubfolderLayer ? subfolder : folder;
}

function partOf(file: string): string {
  return file.split('/')[2];
}
