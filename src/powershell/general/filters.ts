/** Where-Object and ForEach-Object. */
import type { CommandInvocation } from '../language/cmdlet.ts';
import { toBoolean } from '../language/convert.ts';
import { NotSimulated, ShellError } from '../language/errors.ts';
import { asObject, getProperty } from '../language/members/members.ts';
import { ANY, callMethod } from '../language/members/methods.ts';
import { sizeOf, weightOf } from '../language/run/meter.ts';
import { isNull, type ScriptBlock, type Value } from '../language/values.ts';
import { binary } from '../language/values/operators.ts';
import { core, INPUT, SWITCH } from './define.ts';

const OPERATORS = 'EQ NE GT GE LT LE Like NotLike Match NotMatch Contains NotContains In NotIn'
  .split(' ')
  .flatMap((name) => [name, `C${name}`]);

const OPERATOR_SWITCHES: Record<never, never> = Object.fromEntries(
  OPERATORS.map((name) => [
    name,
    { ...SWITCH, aliases: name.startsWith('C') && name !== 'Contains' ? [] : [`I${name}`] },
  ]),
);

const invalid = (message: string, id: string) =>
  new ShellError(message, { category: 'InvalidArgument', id, exception: 'PSArgumentException' });

const WHERE = { name: 'Where-Object', aliases: ['where', '?'], outputs: 'input' } as const;

const whereBlock = core({
  ...WHERE,
  summary: 'Passes on the objects for which a condition is true.',
  example: "Get-VM | Where-Object { $_.Name -like 'SQL*' }",
  parameters: { FilterScript: { type: 'block', position: 0, mandatory: true }, InputObject: INPUT },
  async run({ FilterScript, InputObject: item }, call) {
    if (item !== undefined && toBoolean(await FilterScript.evaluate({ item }))) await call.writeWhole(item);
  },
});

const whereProperty = core({
  ...WHERE,
  summary: 'Passes on the objects whose property meets a condition.',
  example: 'Get-ClusterGroup | Where-Object State -ne Online',
  parameters: {
    Property: { type: 'string', position: 0, mandatory: true, completes: 'property' },
    Value: { type: 'any', position: 1 },
    InputObject: INPUT,
    ...OPERATOR_SWITCHES,
  },
  exclusive: [OPERATORS],
  begin(args, call) {
    const { Property, Value } = args;
    const operator = Object.entries(args)
      .find(([name, it]) => it === true && OPERATORS.includes(name))?.[0]
      .toLowerCase();
    if (operator && Value === undefined)
      throw invalid(
        'The specified operator requires both the -Property and -Value parameters.',
        'ValueNotSpecifiedForWhereObject',
      );
    if (!operator && Value !== undefined)
      throw invalid('An operator is required to compare the two specified values.', 'OperatorNotSpecified');
    return {
      async process({ InputObject: item }) {
        if (item === undefined) return;
        const value = await getProperty(item, Property, call.context);
        call.spend(weightOf(value) * (1 + sizeOf(Value)) + weightOf(Value));
        if (
          toBoolean(
            operator
              ? binary(operator, value, Value, (groups) => call.setVariable('Matches', groups))
              : value,
          )
        )
          await call.writeWhole(item);
      },
    };
  },
});

function member(
  item: Value,
  name: string,
  values: readonly Value[],
  { context }: CommandInvocation<unknown>,
) {
  if (isNull(item)) return undefined;
  const isMethod = [asObject(item).type, ANY].some((type) => type.methods.has(name.toLowerCase()));
  return isMethod || values.length > 0
    ? callMethod(item, name, values, context)
    : getProperty(item, name, context);
}

const FOR_EACH = {
  name: 'ForEach-Object',
  aliases: ['foreach', '%'],
} as const;

const forEachBlock = core({
  ...FOR_EACH,
  summary: 'Runs a script block for each object.',
  example: 'Get-VM | ForEach-Object { "$($_.Name) is $($_.Status)" }',
  parameters: {
    Process: { type: 'block', list: true, position: 0, remaining: true, mandatory: true },
    Begin: { type: 'block' },
    End: { type: 'block' },
    InputObject: INPUT,
  },
  async begin({ Process, Begin, End }, call) {
    // Of several blocks, the first is -Begin and the last is -End, unless those are given.
    const blocks = [...Process];
    const first = Begin ?? (blocks.length > 1 ? blocks.shift() : undefined);
    const last = End ?? (blocks.length > 1 ? blocks.pop() : undefined);
    const run = (block: ScriptBlock | undefined, item?: Value) =>
      block?.run({ item }, (it) => call.writeWhole(it));
    await run(first);
    return {
      async process({ InputObject }) {
        for (const block of blocks) await run(block, InputObject ?? null);
      },
      end: () => run(last),
    };
  },
});

const forEachMember = core({
  ...FOR_EACH,
  summary: 'Gets a property or calls a method of each object.',
  example: 'Get-VM | ForEach-Object Name',
  parameters: {
    MemberName: { type: 'string', position: 0, mandatory: true },
    ArgumentList: { type: 'any', list: true, remaining: true, aliases: ['Args'] },
    InputObject: { ...INPUT, mandatory: true },
  },
  run({ MemberName, ArgumentList = [], InputObject }, call) {
    if (/[*?[]/.test(MemberName)) throw new NotSimulated('Wildcards in -MemberName are not supported.');
    return member(InputObject, MemberName, ArgumentList, call);
  },
});

export const FILTERS = [whereBlock, whereProperty, forEachBlock, forEachMember];
