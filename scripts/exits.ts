/** Finds the places where data can leave the page without going through `src/console/ui/export/export-data.ts`. */
import { posix } from 'node:path';
import { parseSync, Visitor } from 'vite';

const EXPORT_FOLDER = 'src/console/ui/export/';

/** The files that the rest of the app may import. Each says whether an export is for the user or for others. */
const OFFERED =
  /\/(export-data|use-export-data|copy-export-button|export-dialog|export-request|export-source)\.tsx?$/;

/** Exports that are not made from a datacenter, with what they contain instead. */
const WITHOUT_DATACENTER: Partial<Record<string, string>> = {
  'src/app/dialogs/one-file-dialog.tsx': 'the app itself',
  'src/plan/assessment/views/assessment-view.tsx': 'the sample table',
  'src/plan/import/views/collector.tsx': 'the collector script',
  'src/learn/views/topics/progress-tools.ts': 'the ids of the items of Learn, and scores',
};

/** Files that use one of the names below for something else. */
const HARMLESS: Partial<Record<string, string[]>> = {
  'src/app/one-file/loader/scripts.ts': ['createObjectURL'],
  'src/console/api-hooks/use-current.ts': ['setData'],
  'src/console/ui/input/dragging.ts': ['setData'],
};

const MEMBERS = /^(clipboard|createObjectURL|download|execCommand|setData|showSaveFilePicker|sendBeacon)$/;
const OF_WINDOW = /^(print|share|showSaveFilePicker)$/;
const WINDOWS = /^(window|globalThis|self|navigator)$/;
/** Few files have any of these, and the others need not be parsed. */
const SUSPECT =
  /export\/|clipboard|ObjectURL|download|execCommand|setData|FilePicker|Beacon|\bprint\b|\bshare\b/;

/** Returns a line for each exit in a source file. `file` is its path from the root of the project. */
export const exitsIn = (file: string, code: string): string[] => {
  if (file.startsWith(EXPORT_FOLDER) || file in WITHOUT_DATACENTER || !SUSPECT.test(code)) return [];
  const { program, module } = parseSync(file, code);
  const found: string[] = [];
  const imported = (wanted: string) => {
    const target = posix.join(posix.dirname(file), wanted);
    if (target.startsWith(EXPORT_FOLDER) && !OFFERED.test(target)) found.push(`imports ${target}`);
  };
  for (const { moduleRequest } of module.staticImports) imported(moduleRequest.value);
  for (const { moduleRequest: it } of module.dynamicImports) imported(code.slice(it.start + 1, it.end - 1));
  new Visitor({
    MemberExpression: ({ object, property }) => {
      const name = property.type === 'Identifier' ? property.name : String(Reflect.get(property, 'value'));
      const isOfWindow = object.type === 'Identifier' && WINDOWS.test(object.name) && OF_WINDOW.test(name);
      if (isOfWindow || (MEMBERS.test(name) && !HARMLESS[file]?.includes(name))) found.push(`uses ${name}`);
    },
    CallExpression: ({ callee, arguments: given }) => {
      if (callee.type === 'Identifier' && callee.name === 'print' && given.length === 0)
        found.push('uses print');
    },
    JSXAttribute: ({ name }) => {
      if (name.name === 'download') found.push('uses download');
    },
  }).visit(program);
  return found.map((what) => `${file} ${what}`);
};
