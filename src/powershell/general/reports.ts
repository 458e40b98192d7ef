/** The cmdlets with which a script prepares the files of its report, and hands the report over. */
import type { CommandInvocation } from '../language/cmdlet.ts';
import { toText } from '../language/convert.ts';
import { NotSimulated, ShellError } from '../language/errors.ts';
import { fullPath } from '../language/files.ts';
import { objectType } from '../language/members/builtin.ts';
import { management, SWITCH, utility } from './define.ts';
import { kindOfPath } from './files.ts';

const joined = (parent: string, child: string): string =>
  `${parent.replace(/[\\/]$/, '')}\\${child.replace(/^[\\/]/, '')}`.replaceAll('/', '\\');

const joinPath = management({
  name: 'Join-Path',
  summary: 'Joins a folder and a name with one backslash.',
  example: 'Join-Path $env:TEMP report.html',
  parameters: {
    Path: { type: 'string', list: true, position: 0, mandatory: true, pipeline: 'both' },
    ChildPath: { type: 'string', position: 1, mandatory: true },
  },
  run: ({ Path, ChildPath }) => Path.map((it) => joined(it, ChildPath)),
});

const itemType = (name: string) =>
  objectType<string>({
    name: `System.IO.${name}`,
    text: (path) => path,
    properties: { Name: (path) => path.split('\\').at(-1)!, FullName: (path) => path },
    table: ['Name', 'FullName'],
  });

const [FILE_INFO, FOLDER_INFO] = [itemType('FileInfo'), itemType('DirectoryInfo')];

type NewItem = { isFolder: boolean; text: string; Force: boolean };

async function create(
  call: CommandInvocation<unknown>,
  inputPath: string,
  { isFolder, text, Force }: NewItem,
) {
  const path = fullPath(inputPath);
  const kind = await kindOfPath(path, call);
  if (kind !== null && (!Force || isFolder !== (kind === 'Container')))
    return call.error(
      new ShellError(`An item with the specified name ${path} already exists.`, {
        category: 'ResourceExists',
        id: isFolder ? 'DirectoryExist' : 'NewItemIOError',
        target: path,
      }),
    );
  if (kind === 'Leaf' && call.files.find(path) === undefined)
    throw new NotSimulated(`Overwriting ${path} is not simulated.`);
  if (!(await call.shouldProcess(path))) return undefined;
  if (kind !== 'Container') call.files.write(path, isFolder ? null : text);
  return call.write((isFolder ? FOLDER_INFO : FILE_INFO).of(path));
}

/** As in Windows, the beginning of a type's name is enough. */
function isFolderType(type = 'File'): boolean {
  const begins = (name: string) => type !== '' && name.startsWith(type.toLowerCase());
  if (!begins('directory') && !begins('file'))
    throw new NotSimulated(`The item type ${type} is not simulated. Only File and Directory are.`);
  return begins('directory');
}

const ITEM = {
  Path: { type: 'string', list: true, position: 0 },
  Name: { type: 'string' },
  Force: { ...SWITCH, help: 'Accepts a folder that exists, and overwrites a file.' },
} as const;

type Place = { Path: readonly string[] | undefined; Name: string | undefined };

function pathsOf({ Path, Name }: Place): readonly string[] {
  if (Name !== undefined) return (Path ?? ['.']).map((it) => joined(it, Name));
  if (Path) return Path;
  throw new ShellError('Specify -Path or -Name.', { category: 'InvalidArgument' });
}

const newItem = management({
  name: 'New-Item',
  aliases: ['ni'],
  summary: 'Creates a file or a folder in the memory of the prompt.',
  example: String.raw`New-Item C:\Reports -ItemType Directory -Force`,
  parameters: {
    ...ITEM,
    ItemType: { type: 'string', help: 'File or Directory.' },
    Value: { type: 'any', pipeline: 'value' },
  },
  changes: true,
  outputs: [FILE_INFO, FOLDER_INFO],
  check: ({ ItemType }) => void isFolderType(ItemType),
  async run(args, call) {
    const item = { isFolder: isFolderType(args.ItemType), text: toText(args.Value), Force: args.Force };
    for (const path of pathsOf(args)) await create(call, path, item);
  },
});

const mkdir = management({
  name: 'mkdir',
  aliases: ['md'],
  summary: 'Creates a folder in the memory of the prompt.',
  example: String.raw`mkdir C:\Reports`,
  parameters: ITEM,
  changes: true,
  outputs: [FOLDER_INFO],
  async run(args, call) {
    for (const path of pathsOf(args))
      await create(call, path, { isFolder: true, text: '', Force: args.Force });
  },
});

const invokeItem = management({
  name: 'Invoke-Item',
  aliases: ['ii'],
  summary: 'Opens no window here. Only checks that a file of this session exists.',
  example: 'Invoke-Item report.html',
  parameters: { Path: { type: 'string', list: true, position: 0, mandatory: true, pipeline: 'both' } },
  outputs: [],
  async run({ Path }, call) {
    for (const path of Path) {
      if (!call.files.isFolder(path)) call.files.read(path);
      await call.warning(`No window opens for ${fullPath(path)}. Download the file, or use Get-Content.`);
    }
  },
});

const ADDRESSES = { type: 'string', list: true } as const;

const sendMailMessage = utility({
  name: 'Send-MailMessage',
  summary: 'Sends no mail here. Prints the message instead.',
  example:
    "Send-MailMessage -To admin@example.com -From lab@example.com -Subject 'Node down' -SmtpServer mail",
  parameters: {
    To: { ...ADDRESSES, position: 0, mandatory: true },
    Subject: { type: 'string', position: 1, mandatory: true },
    Body: { type: 'string', position: 2 },
    SmtpServer: { type: 'string', position: 3 },
    From: { type: 'string', mandatory: true },
    Cc: ADDRESSES,
    Bcc: ADDRESSES,
    Attachments: { type: 'string', list: true, pipeline: 'value', help: 'Files of this session.' },
    Priority: { type: 'string', values: ['Normal', 'Low', 'High'] },
    BodyAsHtml: SWITCH,
    Encoding: { type: 'any' },
    Port: { type: 'integer' },
    UseSsl: SWITCH,
    Credential: { type: 'any', help: 'Not checked.' },
  },
  outputs: [],
  begin(args, call) {
    const attached: string[] = [];
    return {
      process({ Attachments = [] }) {
        for (const path of Attachments) call.files.read(path);
        attached.push(...Attachments.map(fullPath));
      },
      async end() {
        const { From, To, Cc, Bcc, Subject, Body } = args;
        const head = Object.entries({ From, To, Cc, Bcc, Subject, Attachments: attached })
          .map(([name, value = []]) => [name, [value].flat().join(', ')])
          .flatMap(([name, text]) => (text === '' ? [] : `${name}: ${text}\n`));
        await call.warning('No mail is sent. The message follows as text.');
        call.print(`${head.join('')}${Body === undefined ? '' : `\n${Body}\n`}`);
      },
    };
  },
});

export const REPORTING = [joinPath, newItem, mkdir, invokeItem, sendMailMessage];
