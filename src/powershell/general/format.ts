/** The cmdlets that turn objects into text: Format-* and Out-*. */
import type { CommandInvocation, CmdletSteps } from '../language/cmdlet.ts';
import { checkLimit } from '../language/limits.ts';
import type { Awaitable, Value } from '../language/values.ts';
import { selectorOf } from '../output/fields.ts';
import { FORMATTED, Formatter, type FormatOptions } from '../output/formatter.ts';
import { core, FILE, INPUT, PROPERTIES, writeToFile, SWITCH, utility } from './define.ts';

type RenderText = (width: number) => string;

function formatting(
  call: CommandInvocation<unknown>,
  options: FormatOptions,
  end: (text: RenderText) => Awaitable<Value> | void,
): CmdletSteps<{ InputObject: Value }> {
  const formatter = new Formatter(call.context, options);
  let isEmpty = true;
  return {
    process({ InputObject }) {
      isEmpty &&= InputObject === undefined;
      call.spend(10);
      return formatter.add(InputObject);
    },
    end: () => (isEmpty && options.shape ? undefined : (end(formatter.finish()) ?? undefined)),
  };
}

const SHARED = {
  GroupBy: { type: 'any', completes: 'property' },
  Force: SWITCH,
  InputObject: INPUT,
} as const;

const shared = ({ GroupBy, Force }: { GroupBy: Value; Force: boolean }): FormatOptions => ({
  groupBy: GroupBy === undefined ? undefined : selectorOf(GroupBy, ['name', 'label']),
  isForced: Force,
});

const asFormatted = (text: RenderText) => FORMATTED.of(text);

const table = utility({
  name: 'Format-Table',
  aliases: ['ft'],
  summary: 'Shows objects as a table.',
  example: 'Get-ClusterGroup | Format-Table Name, OwnerNode, State -AutoSize',
  parameters: { Property: PROPERTIES, AutoSize: SWITCH, Wrap: SWITCH, HideTableHeaders: SWITCH, ...SHARED },
  outputs: [FORMATTED],
  begin(args, call) {
    const selectors = args.Property?.map((it) =>
      selectorOf(it, ['name', 'label', 'width', 'alignment', 'formatstring']),
    );
    const style = { wraps: args.Wrap, hidesHeadings: args.HideTableHeaders, isAutoSized: args.AutoSize };
    return formatting(call, { ...shared(args), ...style, shape: 'table', selectors }, asFormatted);
  },
});

const list = utility({
  name: 'Format-List',
  aliases: ['fl'],
  summary: 'Shows objects as a list, with one property on each line.',
  example: 'Get-Cluster | Format-List *Subnet*',
  parameters: { Property: PROPERTIES, ...SHARED },
  outputs: [FORMATTED],
  begin(args, call) {
    const selectors = args.Property?.map((it) => selectorOf(it, ['name', 'label', 'formatstring']));
    return formatting(call, { ...shared(args), shape: 'list', selectors }, asFormatted);
  },
});

const wide = utility({
  name: 'Format-Wide',
  aliases: ['fw'],
  summary: 'Shows one property of each object, in several columns.',
  example: 'Get-VM | Format-Wide Name -Column 4',
  parameters: {
    Property: { type: 'any', position: 0, completes: 'property' },
    Column: { type: 'integer', range: [1, 1000] },
    AutoSize: SWITCH,
    ...SHARED,
  },
  exclusive: [['Column', 'AutoSize']],
  outputs: [FORMATTED],
  begin(args, call) {
    const selectors = args.Property === undefined ? undefined : [selectorOf(args.Property, ['formatstring'])];
    const columns = args.AutoSize ? null : args.Column;
    return formatting(call, { ...shared(args), shape: 'wide', selectors, columns }, asFormatted);
  },
});

const outString = utility({
  name: 'Out-String',
  summary: 'Returns objects as the text that would be printed.',
  example: 'Get-VM | Format-Table | Out-String -Width 200',
  parameters: { Width: { type: 'integer', range: [2, 2 ** 31 - 1] }, Stream: SWITCH, InputObject: INPUT },
  begin: ({ Width, Stream }, call) =>
    formatting(call, {}, (render) => {
      const text = render(Math.min(Width ?? call.host.width(), 10_000));
      checkLimit('text', text.length);
      return Stream ? text.split('\n').slice(0, -1) : text.replaceAll('\n', '\r\n');
    }),
});

const outFile = utility({
  name: 'Out-File',
  summary: 'Writes objects, as they would be printed, to a file in the memory of the prompt.',
  example: 'Get-ClusterGroup | Out-File groups.txt',
  parameters: {
    ...FILE,
    Append: SWITCH,
    Width: { type: 'integer', range: [2, 2 ** 31 - 1] },
    InputObject: INPUT,
  },
  changes: true,
  begin: ({ Path, Append, Width }, call) =>
    formatting(call, {}, (render) =>
      writeToFile(
        call,
        Path,
        render(Math.min(Width ?? call.host.width(), 10_000)).replaceAll('\n', '\r\n'),
        Append,
      ),
    ),
});

const printing = (call: CommandInvocation<unknown>, options: FormatOptions) =>
  formatting(call, options, (render) => call.host.print('output', render(call.host.width())));

const outHost = core({
  name: 'Out-Host',
  aliases: ['oh', 'Out-Default'],
  summary: 'Prints objects instead of passing them on.',
  example: 'Get-VM | Out-Host',
  parameters: { InputObject: INPUT },
  begin: (_, call) => printing(call, {}),
});

const outGridView = utility({
  name: 'Out-GridView',
  aliases: ['ogv'],
  summary: 'Prints objects as a table; here it opens no window.',
  example: 'Get-VM | Select-Object Name, Status | Out-GridView',
  parameters: { Title: { type: 'string' }, InputObject: INPUT },
  begin({ Title }, call) {
    if (Title !== undefined) call.print(`${Title}\n`);
    return printing(call, { shape: 'table' });
  },
});

const outNull = core({
  name: 'Out-Null',
  summary: 'Discards objects.',
  example: 'Start-VM SQL01 | Out-Null',
  parameters: { InputObject: INPUT },
  run: () => undefined,
});

export const FORMATTING = [table, list, wide, outString, outFile, outHost, outGridView, outNull];
