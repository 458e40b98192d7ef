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

/** What a folder may import besides itself and `format`. */
const layers: Record<string, Layer> = {
  format: { folders: [], packages: [] },
  threads: { folders: ['domain'], packages: [] },
  domain: { folders: [], packages: [] },
  protocol: { folders: ['domain'], packages: [] },
  engine: { folders: ['domain', 'protocol'], packages: [] },
  scenario: { folders: ['domain'], packages: ['zod'] },
  'runs/play': { folders: ['engine', 'protocol', 'domain'], packages: [] },
  'runs/conditions': { folders: ['runs/play', 'engine', 'scenario', 'domain'], packages: [] },
  'runs/story': {
    folders: ['runs/designs', 'runs/conditions', 'runs/play', 'engine', 'scenario', 'protocol', 'domain'],
    packages: ['zod'],
  },
  'runs/drill': {
    folders: ['runs/conditions', 'runs/play', 'engine', 'scenario', 'protocol', 'domain'],
    packages: ['zod'],
  },
  'runs/lesson': {
    folders: [
      'runs/story',
      'runs/drill',
      'runs/conditions',
      'runs/play',
      'engine',
      'scenario',
      'protocol',
      'domain',
    ],
    packages: [],
  },
  'runs/practice': { folders: ['runs/lesson', 'engine', 'scenario', 'domain'], packages: [] },
  'runs/trainer': {
    folders: [
      'threads',
      'runs/drill',
      'runs/files',
      'runs/timeline',
      'runs/conditions',
      'runs/play',
      'engine',
      'scenario',
      'protocol',
      'domain',
    ],
    packages: ['zod'],
  },
  'import/tables': { folders: [], packages: ['papaparse', 'fflate'] },
  'import/assessment': {
    folders: ['threads', 'runs/files', 'scenario', 'import/tables', 'domain'],
    packages: ['idb'],
  },
  'import/inventory': {
    folders: ['threads', 'runs/files', 'scenario', 'import/tables', 'engine', 'protocol', 'domain'],
    packages: ['zod'],
  },
  'runs/weak-points': {
    folders: [
      'threads',
      'runs/what-if',
      'runs/years',
      'runs/play',
      'scenario',
      'engine',
      'protocol',
      'domain',
    ],
    packages: [],
  },
  shell: { folders: ['client', 'api', 'domain'], packages: ['chevrotain', 're2js', 'papaparse'] },
  'runs/years': { folders: ['threads', 'runs/play', 'engine', 'domain'], packages: [] },
  'runs/designs': {
    folders: ['threads', 'runs/weak-points', 'runs/what-if', 'runs/years', 'scenario', 'engine', 'domain'],
    packages: [],
  },
  'runs/timeline': { folders: ['runs/play', 'engine', 'protocol', 'domain'], packages: [] },
  'runs/files': {
    folders: ['threads', 'runs/timeline', 'scenario', 'engine', 'protocol', 'domain'],
    packages: ['idb'],
  },
  'runs/what-if': {
    folders: ['runs/play', 'scenario', 'engine', 'protocol', 'domain'],
    packages: [],
  },
  lab: {
    folders: [
      'threads',
      'runs/story',
      'runs/drill',
      'runs/conditions',
      'runs/years',
      'import/inventory',
      'runs/weak-points',
      'runs/designs',
      'shell',
      'mocks',
      'link',
      'runs/play',
      'runs/files',
      'runs/timeline',
      'engine',
      'scenario',
      'protocol',
      'domain',
    ],
    packages: ['node:'],
  },
  worker: {
    folders: [
      'runs/drill',
      'runs/files',
      'runs/timeline',
      'runs/years',
      'runs/play',
      'engine',
      'protocol',
      'domain',
    ],
    packages: [],
  },
  link: { folders: ['protocol', 'domain'], packages: [] },
  api: { folders: ['domain'], packages: ['zod'] },
  mocks: {
    folders: ['link', 'api', 'protocol', 'domain'],
    packages: ['msw', 'zod', 'node:'],
  },
  client: { folders: ['api', 'store', 'domain'], packages: ['react', '@tanstack/react-query', 'zod'] },
  store: { folders: ['protocol', 'domain'], packages: ['react', 'zustand'] },
  ui: { folders: [], packages: [...components, 'papaparse', 'zustand'] },
  manual: { folders: ['ui'], packages: [] },
  explain: { folders: ['store', 'ui', 'domain'], packages: ['react'] },
  widgets: { folders: ['explain', 'store', 'ui', 'domain'], packages: ['react'] },
  features: {
    folders: [
      'widgets',
      'explain',
      'store',
      'client',
      'ui',
      'domain',
      'import/tables',
      'import/assessment',
      'import/inventory',
      'shell',
    ],
    packages: views,
  },
  app: {
    folders: [
      'domain',
      'protocol',
      'scenario',
      'runs/story',
      'runs/drill',
      'runs/files',
      'runs/trainer',
      'runs/years',
      'import/assessment',
      'import/inventory',
      'runs/weak-points',
      'runs/designs',
      'shell',
      'runs/what-if',
      'runs/lesson',
      'runs/practice',
      'worker',
      'link',
      'api',
      'mocks',
      'client',
      'store',
      'ui',
      'features',
    ],
    // What the build makes of a file is the app's to load.
    packages: [...views, 'virtual:'],
  },
};

/** The levels of the engine, lowest first. Each may import only from those before it. */
const floors = [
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
  const { program, module } = parseSync(file, code);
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
    if (floorOf(file) === -1) report(0, `stands in engine/${partOf(file)}/, which has no floor`);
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
    }).visit(program);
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
  if (to === 'format') return undefined;
  if (to !== from) return layer.folders.includes(to) ? undefined : `${from} may not import ${to}`;
  if (from === 'engine') return refuseFloor(file, target);
  if (from === 'features') return refuseFeature(file, target);
  return undefined;
}

/** Returns -1 for a file in a folder that no list names. */
function floorOf(file: string): number {
  const part = partOf(file);
  const isOnTop = file === `src/engine/${part}` || topFolders.includes(part);
  return isOnTop ? floors.length : floors.indexOf(part);
}

function refuseFloor(file: string, target: string): string | undefined {
  const own = floorOf(file);
  return own !== -1 && floorOf(target) > own
    ? `${partOf(file)} may not import ${partOf(target)}, a floor above it`
    : undefined;
}

function refuseFeature(file: string, target: string): string | undefined {
  if (partOf(file) === partOf(target)) return undefined;
  return `the feature ${partOf(file)} may not import the feature ${partOf(target)}`;
}

/** src/engine/kernel/queue.ts -> engine; src/runs/story/take.ts -> runs/story; mocks/browser.ts -> mocks; src/main.tsx wires the app. */
function layerOf(file: string): string {
  const [top, folder, ...rest] = file.split('/');
  if (top === 'mocks') return 'mocks';
  if (top !== 'src') return dirname(file);
  if (['runs', 'import'].includes(folder) && rest.length > 1) return `${folder}/${rest[0]}`;
  return rest.length === 0 ? 'app' : folder;
}

function partOf(file: string): string {
  return file.split('/')[2];
}
