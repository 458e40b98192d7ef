/** Checks the imports of the sources against `layer-table.ts`, and the engine for inexact arithmetic. */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import { parseSync, Visitor } from 'vite';
import { FOLDERS, JOINING_FILES, LAYERS, LEVELS, PARTS, PLAN_FOLDERS, TOP_FOLDERS } from './layer-table.ts';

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
  if (from === undefined) return `stands in ${posix.dirname(file)}/, which has no place in the table`;
  if (!wanted.startsWith('.')) return refusePackage(from, wanted);
  if (!/\.(tsx?|mjs|css|json|svg)(\?[\w&]+)?$/.test(wanted)) return `imports ${wanted} without its extension`;
  const target = posix.join(posix.dirname(file), wanted);
  if (isForTests(target)) return `imports ${wanted}, which is for tests`;
  return refuseFolder(file, target) ?? refuseLayer(from, target) ?? refuseNeighbor(file, target);
}

function refusePackage(layer: string, wanted: string): string | undefined {
  const known = LAYERS[layer].packages?.some((name) =>
    name.endsWith(':') ? wanted.startsWith(name) : wanted === name || wanted.startsWith(`${name}/`),
  );
  return known ? undefined : `${layer} may not import the package ${wanted}`;
}

function refuseFolder(file: string, target: string): string | undefined {
  const [from, to] = [folderOf(file), folderOf(target)];
  if (PARTS.includes(to) && target === `src/${to}/index.tsx` && file !== 'src/app/parts.tsx')
    return `only app/parts.tsx may import ${to}/index.tsx`;
  if (from === 'app' && PARTS.includes(to) && !JOINING_FILES.includes(file))
    return `app may import ${to} only through app/parts.tsx`;
  return from === to || FOLDERS[from].includes(to) ? undefined : `the folder ${from} may not import ${to}`;
}

function refuseLayer(from: string, target: string): string | undefined {
  const to = layerOf(target) ?? posix.dirname(target);
  return [from, 'lib', ...LAYERS[from].imports].includes(to) ? undefined : `${from} may not import ${to}`;
}

/** Refuses an import of a higher level of the engine or of Plan, and of another feature of the console. */
function refuseNeighbor(file: string, target: string): string | undefined {
  const areIn = (folder: string) => file.startsWith(folder) && target.startsWith(folder);
  const [from, to] = [partOf(file), partOf(target)];
  if (areIn('src/console/features/') && from !== to)
    return `the feature ${from} may not import the feature ${to}`;
  if (areIn('src/simulation/engine/') && levelOf(file) !== -1 && levelOf(target) > levelOf(file))
    return `${from} may not import ${to}, a level above it`;
  return areIn('src/plan/') ? refuseInPlan(file.split('/')[2], target.split('/')[2]) : undefined;
}

function refuseInPlan(from: string, to: string): string | undefined {
  const unknown = [from, to].find((it) => !PLAN_FOLDERS.includes(it));
  if (unknown) return `plan/${unknown} has no place among the folders of Plan`;
  return PLAN_FOLDERS.indexOf(to) > PLAN_FOLDERS.indexOf(from)
    ? `plan/${from} may not import plan/${to}, which is above it`
    : undefined;
}

/** Returns -1 for a file in a folder that no list names. */
function levelOf(file: string): number {
  const part = partOf(file);
  const isOnTop = file === `src/simulation/engine/${part}` || TOP_FOLDERS.includes(part);
  return isOnTop ? LEVELS.length : LEVELS.indexOf(part);
}

/** The path of a file as the tables write it. Files directly in `src` belong to `app`. */
function pathOf(file: string): string {
  return file.replace(/^src\/(?=[^/]+$)/, 'app/').replace(/^src\//, '');
}

function folderOf(file: string): string {
  return pathOf(file).split('/')[0];
}

const PATHS = Object.entries(LAYERS)
  .flatMap(([layer, { paths }]) => paths.map((path) => ({ layer, names: path.split('/') })))
  .toSorted((a, b) => b.names.length - a.names.length);

function layerOf(file: string): string | undefined {
  const own = pathOf(file).split('/');
  return PATHS.find(({ names }) => names.every((name, i) => name === '*' || name === own[i]))?.layer;
}

/** The level of a file of the engine, or the feature of a file of the console. */
function partOf(file: string): string {
  return file.split('/')[3];
}
