/** Measure-Object. */
import type { CommandInvocation } from '../language/cmdlet.ts';
import { asNumeric, toNumber, toText } from '../language/convert.ts';
import { ShellError } from '../language/errors.ts';
import { objectType } from '../language/members/builtin.ts';
import { isNull, type Value } from '../language/values.ts';
import { sortOrder } from '../language/values/compare.ts';
import { double, plain } from '../language/values/numbers.ts';
import { selectedFieldsOf, selectorOf } from '../output/fields.ts';
import { gatheringSteps, INPUT, PROPERTIES, SWITCH, utility } from './define.ts';

const NAMES = ['Count', 'Average', 'Sum', 'Maximum', 'Minimum', 'Property'] as const;

type Measured = Record<(typeof NAMES)[number], Value>;
type Wanted = Record<'Average' | 'Sum' | 'Maximum' | 'Minimum', boolean>;

const MEASURED = objectType<Measured>({
  name: 'Microsoft.PowerShell.Commands.GenericMeasureInfo',
  properties: Object.fromEntries(NAMES.map((name) => [name, (it: Measured) => it[name]])),
});

async function measured(
  values: readonly Value[],
  wanted: Wanted,
  Property: Value,
  call: CommandInvocation<unknown>,
): Promise<Value> {
  const present = values.filter((it) => !isNull(it));
  const numbers = present.map(asNumeric).flatMap((it) => (it === null ? [] : plain(it)));
  const isNumbers = numbers.length === present.length;
  if (wanted.Sum || wanted.Average)
    for (const it of present.filter((value) => asNumeric(value) === null))
      await call.error(
        new ShellError(`Input object "${toText(it)}" is not numeric.`, {
          category: 'InvalidType',
          id: 'NonNumericInputObject',
        }),
      );
  const sum = numbers.reduce((total, it) => total + it, 0);
  const compared = values.map((it) => (isNumbers && !isNull(it) ? double(toNumber(it)) : it));
  const extreme = (sign: number) =>
    compared.reduce<Value>((best, it) => (isNull(best) || sortOrder(it, best) * sign > 0 ? it : best), null);
  return MEASURED.of({
    Count: values.length,
    Average: wanted.Average && isNumbers && values.length > 0 ? double(sum / values.length) : null,
    Sum: wanted.Sum && isNumbers ? double(sum) : null,
    Maximum: wanted.Maximum ? extreme(1) : null,
    Minimum: wanted.Minimum ? extreme(-1) : null,
    Property,
  });
}

export const MEASURE = utility({
  name: 'Measure-Object',
  aliases: ['measure'],
  summary: 'Counts objects, and calculates the sum, average, maximum and minimum of a property.',
  example: 'Get-VM | Measure-Object Memory -Sum -Average',
  parameters: {
    Property: PROPERTIES,
    Sum: SWITCH,
    Average: SWITCH,
    Maximum: SWITCH,
    Minimum: SWITCH,
    InputObject: INPUT,
  },
  outputs: [MEASURED],
  begin(args, call) {
    const selectors = args.Property?.map((it) => selectorOf(it));
    return gatheringSteps(call, async (items) => {
      if (!selectors) return measured(items, args, null, call);
      const results: Value[] = [];
      for (const field of items.length > 0 ? selectedFieldsOf(selectors, items[0], call.context) : []) {
        const values: Value[] = [];
        for (const item of items) if (!field.isMissingIn?.(item)) values.push(await field.read(item));
        if (values.length > 0) results.push(await measured(values, args, field.label, call));
        else {
          const message = `The property "${field.label}" cannot be found in the input for any objects.`;
          await call.error(
            new ShellError(message, { category: 'InvalidArgument', id: 'GenericMeasurePropertyNotFound' }),
          );
        }
      }
      return results;
    });
  },
});
