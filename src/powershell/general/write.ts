/** The cmdlets that write to a stream or prompt the user. */
import { itemsOf, toText } from '../language/convert.ts';
import { ShellError } from '../language/errors.ts';
import { joinedWithinLimit } from '../language/limits.ts';
import { objectType } from '../language/members/builtin.ts';
import { flattened } from '../language/members/members.ts';
import { promptUser } from '../language/run/call.ts';
import { DateTime, type Value } from '../language/values.ts';
import { formatted } from '../language/values/format-text.ts';
import { core, security, SWITCH, utility } from './define.ts';

const ALL = { type: 'any', position: 0, remaining: true, pipeline: 'value' } as const;
const MESSAGE = { type: 'any', position: 0, mandatory: true, pipeline: 'value', aliases: ['Msg'] } as const;

const COLOR = {
  type: 'string',
  values: [
    'Black',
    'White',
    ...['Blue', 'Green', 'Cyan', 'Red', 'Magenta', 'Yellow', 'Gray'].flatMap((it) => [it, `Dark${it}`]),
  ],
} as const;

const output = utility({
  name: 'Write-Output',
  aliases: ['echo', 'write'],
  summary: 'Sends objects down the pipeline.',
  example: "Write-Output 'Done'",
  parameters: { InputObject: { ...ALL, mandatory: true }, NoEnumerate: SWITCH },
  run: ({ InputObject, NoEnumerate }, call) =>
    NoEnumerate ? call.writeWhole(InputObject) : call.write(InputObject),
});

const hostText = (value: Value) => (value instanceof DateTime ? formatted(value) : toText(value));

const host = utility({
  name: 'Write-Host',
  summary: 'Prints text, which does not go down the pipeline.',
  example: "Write-Host 'Done' -ForegroundColor Green",
  parameters: {
    Object: ALL,
    NoNewline: SWITCH,
    Separator: { type: 'any' },
    ForegroundColor: COLOR,
    BackgroundColor: COLOR,
  },
  run({ Object: value, NoNewline, Separator = ' ', ForegroundColor }, call) {
    const text = joinedWithinLimit(flattened(itemsOf(value) ?? [value], 0).map(hostText), toText(Separator));
    call.print(text.replaceAll('\r\n', '\n') + (NoNewline ? '' : '\n'), ForegroundColor);
  },
});

const warning = utility({
  name: 'Write-Warning',
  summary: 'Prints a warning.',
  example: "Write-Warning 'The node is paused.'",
  parameters: { Message: MESSAGE },
  run: ({ Message }, call) => call.warning(toText(Message)),
});

const verbose = utility({
  name: 'Write-Verbose',
  summary: 'Prints a message if -Verbose or $VerbosePreference asks for it.',
  example: "Write-Verbose 'Checking the nodes' -Verbose",
  parameters: { Message: MESSAGE },
  run: ({ Message }, call) => call.verbose(toText(Message)),
});

const debug = utility({
  name: 'Write-Debug',
  summary: 'Prints a message if $DebugPreference asks for it.',
  example: "Write-Debug 'Checking the nodes'",
  parameters: { Message: MESSAGE },
  run: ({ Message }, call) => call.debug(toText(Message)),
});

const COUNT = { type: 'integer' } as const;

const progress = utility({
  name: 'Write-Progress',
  summary: 'Does nothing, because this prompt has no progress bar.',
  example: "Write-Progress 'Draining' -PercentComplete 50",
  parameters: {
    Activity: { type: 'any', position: 0 },
    Status: { type: 'any', position: 1 },
    Id: { ...COUNT, position: 2 },
    PercentComplete: { ...COUNT, range: [-1, 100] },
    SecondsRemaining: COUNT,
    ParentId: COUNT,
    CurrentOperation: { type: 'any' },
    Completed: SWITCH,
  },
  run: () => undefined,
});

const error = utility({
  name: 'Write-Error',
  summary: 'Reports an error, after which the script continues.',
  example: "Write-Error 'The node is down.'",
  parameters: { Message: MESSAGE },
  run: ({ Message }, call) =>
    call.error(new ShellError(toText(Message), { exception: 'WriteErrorException' })),
});

const clear = core({
  name: 'Clear-Host',
  aliases: ['cls', 'clear'],
  summary: 'Clears the window.',
  example: 'Clear-Host',
  parameters: {},
  run: (_, call) => call.host.clear(),
});

const readHost = utility({
  name: 'Read-Host',
  summary: 'Asks for a line of text.',
  example: "$Name = Read-Host 'Virtual machine'",
  parameters: { Prompt: { type: 'any', position: 0, remaining: true } },
  run: ({ Prompt }, call) => promptUser(call, Prompt === undefined ? '' : `${toText(Prompt)}: `),
});

const pause = utility({
  name: 'Pause',
  summary: 'Waits for Enter.',
  example: 'Pause',
  parameters: {},
  run: async (_, call) => {
    await promptUser(call, 'Press Enter to continue...: ');
  },
});

const CREDENTIAL = objectType<string>({
  name: 'System.Management.Automation.PSCredential',
  properties: { UserName: (name) => name, Password: () => 'System.Security.SecureString' },
});

/** Asks for no password: nothing would check it, and a user might type a real one. */
const credential = security({
  name: 'Get-Credential',
  summary: 'Returns the credential of a user; the simulation needs no password.',
  example: '$Credential = Get-Credential Administrator',
  parameters: {
    Credential: { type: 'string', position: 0, aliases: ['UserName'] },
    Message: { type: 'string' },
  },
  outputs: [CREDENTIAL],
  async run({ Credential, Message }, call) {
    if (Message !== undefined) call.print(`${Message}\n`);
    const name =
      Credential ?? (await call.host.readLine('User (no password is needed): ', { signal: call.signal }));
    return CREDENTIAL.of(name || 'Administrator');
  },
});

export const WRITING = [
  output,
  host,
  warning,
  verbose,
  debug,
  progress,
  error,
  clear,
  readHost,
  pause,
  credential,
];
