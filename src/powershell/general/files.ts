/** The cmdlets for paths and for the shell's in-memory files. */
import type { CommandInvocation } from '../language/cmdlet.ts';
import { toList, toText } from '../language/convert.ts';
import { NotSimulated, ShellError } from '../language/errors.ts';
import { fullPath } from '../language/files.ts';
import type { PathKind } from '../language/host.ts';
import { checkLimit } from '../language/limits.ts';
import { asText, FILE, INPUT, management, writeToFile, SWITCH } from './define.ts';

const PATHS = {
  type: 'string',
  list: true,
  position: 0,
  mandatory: true,
  pipeline: 'both',
  aliases: ['LiteralPath'],
} as const;

const writing = (name: string, isAppended: boolean) =>
  management({
    name,
    summary: `${isAppended ? 'Adds lines to' : 'Writes lines to'} a file in the memory of the prompt.`,
    example: `${name} notes.txt 'HVNODE01 is drained'`,
    parameters: { ...FILE, Value: { ...INPUT, position: 1, mandatory: true } },
    changes: true,
    begin({ Path }, call) {
      const lines: string[] = [];
      return {
        process: ({ Value }) => toList(Value).forEach((it) => checkLimit('items', lines.push(toText(it)))),
        end: () => writeToFile(call, Path, asText(lines), isAppended),
      };
    },
  });

const getContent = management({
  name: 'Get-Content',
  aliases: ['gc', 'cat', 'type'],
  summary: 'Reads the lines of a file that a command of this session wrote.',
  example: 'Get-Content notes.txt',
  parameters: { Path: PATHS, Raw: SWITCH, Encoding: FILE.Encoding },
  run: ({ Path, Raw }, { files }) =>
    Path.map((it) => files.read(it)).flatMap((text) =>
      text === '' ? [] : Raw ? text : text.replace(/\r?\n$/, '').split(/\r?\n/),
    ),
});

const removeItem = management({
  name: 'Remove-Item',
  aliases: ['del', 'rm', 'ri'],
  summary: 'Deletes files that commands of this session wrote.',
  example: 'Remove-Item notes.txt',
  parameters: { Path: PATHS, Force: SWITCH, Recurse: SWITCH },
  changes: true,
  async run({ Path }, call) {
    for (const path of Path) {
      if (await call.host.pathKind(fullPath(path)))
        throw new NotSimulated(`Deleting ${path} is not simulated.`);
      if (await call.shouldProcess(path)) call.files.remove(path);
    }
  },
});

export async function kindOfPath(
  path: string,
  { files, host }: CommandInvocation<unknown>,
): Promise<PathKind | null> {
  if (files.find(path) !== undefined) return 'Leaf';
  return files.isFolder(path) ? 'Container' : host.pathKind(fullPath(path));
}

const testPath = management({
  name: 'Test-Path',
  summary:
    'Tells whether a file or folder exists: one of this session, or a volume, folder or disk of a virtual machine.',
  example: 'Test-Path notes.txt',
  parameters: {
    Path: PATHS,
    PathType: { type: 'string', aliases: ['Type'], values: ['Any', 'Container', 'Leaf'] },
  },
  async run({ Path, PathType = 'Any' }, call) {
    for (const path of Path) {
      const kind = path === '' ? null : await kindOfPath(path, call);
      await call.write(kind !== null && (PathType === 'Any' || PathType === kind));
    }
  },
});

const splitPath = management({
  name: 'Split-Path',
  summary: 'Returns the folder of a path, or its last part or its drive.',
  example: String.raw`Split-Path C:\ClusterStorage\Volume1 -Leaf`,
  parameters: { Path: PATHS, Parent: SWITCH, Leaf: SWITCH, Qualifier: SWITCH },
  exclusive: [['Parent', 'Leaf', 'Qualifier']],
  run: ({ Path, Leaf, Qualifier }) =>
    Path.map((path) => {
      const parts = path.split(/[\\/]/);
      while (parts.length > 1 && parts.at(-1) === '') parts.pop();
      const drive = /^\w+:/.exec(path)?.[0];
      if (Qualifier && drive === undefined)
        throw new ShellError(`Cannot parse path because path '${path}' does not have a qualifier specified.`);
      const part = Qualifier ? drive! : Leaf ? parts.at(-1)! : parts.slice(0, -1).join('\\');
      return !Qualifier && part === drive ? `${part}\\` : part;
    }),
});

export const FILES = [
  writing('Set-Content', false),
  writing('Add-Content', true),
  getContent,
  removeItem,
  testPath,
  splitPath,
];
