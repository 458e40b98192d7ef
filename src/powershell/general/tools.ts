/** Compare-Object, Get-Random and Set-StrictMode. */
import { itemsOf, toList, toNumeric } from '../language/convert.ts';
import { NotSimulated, ShellError } from '../language/errors.ts';
import { getProperty } from '../language/members/members.ts';
import { PsObject } from '../language/object-type.ts';
import type { Random } from '../language/random.ts';
import { CustomObject, Hashtable, isNull, type Value } from '../language/values.ts';
import { sortOrder } from '../language/values/compare.ts';
import { double, numberType, plain } from '../language/values/numbers.ts';
import { core, gatheringSteps, INPUT, SWITCH, utility } from './define.ts';
import { addNote } from './objects.ts';

type Compared = { item: Value; key: Value[] };

const compareObject = utility({
  name: 'Compare-Object',
  aliases: ['compare', 'diff'],
  summary: 'Lists what is only in the first (<=) or only in the second (=>) of two lists.',
  example: 'Compare-Object (Get-ClusterNode).Name (Get-ClusterGroup).OwnerNode.Name',
  parameters: {
    ReferenceObject: { type: 'any', position: 0, mandatory: true },
    DifferenceObject: { ...INPUT, position: 1, mandatory: true },
    Property: { type: 'string', list: true },
    IncludeEqual: SWITCH,
    ExcludeDifferent: SWITCH,
    PassThru: SWITCH,
    CaseSensitive: SWITCH,
  },
  begin({ ReferenceObject, Property, IncludeEqual, ExcludeDifferent, PassThru, CaseSensitive }, call) {
    const listOf = (name: string, value: Value) => {
      if (!isNull(value)) return toList(value);
      throw new ShellError(`Cannot bind argument to parameter '${name}' because it is null.`, {
        category: 'InvalidData',
        isTerminating: true,
      });
    };
    const keyed = async (item: Value): Promise<Compared> => {
      if (!Property && (item instanceof CustomObject || item instanceof Hashtable))
        throw new NotSimulated(
          'Compare-Object is supported for custom objects and hashtables only with -Property.',
        );
      return {
        item,
        key: Property
          ? await Promise.all(Property.map(async (it) => getProperty(item, it, call.context)))
          : [item],
      };
    };
    const isSame = (a: Compared, b: Compared) =>
      a.key.every((it, at) => sortOrder(it, b.key[at], CaseSensitive) === 0);
    const marked =
      (side: string) =>
      ({ item, key }: Compared) => {
        if (!PassThru)
          return new CustomObject([
            ...(Property ?? ['InputObject']).map((it, at) => [it, key[at]] as const),
            ['SideIndicator', side],
          ]);
        if (item instanceof CustomObject || item instanceof PsObject) addNote(item, 'SideIndicator', side);
        return item;
      };
    const references = listOf('ReferenceObject', ReferenceObject);
    const differences: Value[] = [];
    return {
      process: ({ DifferenceObject }) =>
        listOf('DifferenceObject', DifferenceObject).forEach((it) => differences.push(it)),
      async end() {
        const [equal, left, right]: Compared[][] = [[], [], []];
        const take = (from: Compared[], wanted: Compared) => {
          call.spend(from.length / 2);
          const at = from.findIndex((it) => isSame(it, wanted));
          return at === -1 ? undefined : from.splice(at, 1)[0];
        };
        // Both lists are read side by side, which decides the order of the results.
        for (let at = 0; at < Math.max(references.length, differences.length); at++) {
          const a = at < references.length ? await keyed(references[at]) : undefined;
          const b = at < differences.length ? await keyed(differences[at]) : undefined;
          if (a && b && isSame(a, b)) {
            equal.push(a);
            continue;
          }
          const earlier = b && take(left, b);
          if (earlier) equal.push(earlier);
          if (a) (take(right, a) ? equal : left).push(a);
          if (b && !earlier) right.push(b);
        }
        return [
          ...(IncludeEqual ? equal.map(marked('==')) : []),
          ...(ExcludeDifferent ? [] : [...right.map(marked('=>')), ...left.map(marked('<='))]),
        ];
      },
    };
  },
});

function between(random: Random, minimum: Value, maximum: Value): Value {
  const limits = [toNumeric(minimum ?? 0), toNumeric(maximum ?? 2 ** 31 - 1)];
  const [min, max] = limits.map(plain);
  if (min >= max)
    throw new ShellError(
      `The Minimum value (${min}) cannot be greater than or equal to the Maximum value (${max}).`,
      { category: 'InvalidArgument', isTerminating: true },
    );
  const drawn = min + random.next() * (max - min);
  return limits.some((it) => numberType(it) === 'Double') ? double(drawn) : Math.floor(drawn);
}

const getRandom = utility({
  name: 'Get-Random',
  aliases: ['random'],
  summary: 'Returns a random number, or random items of a list. Each session draws the same ones.',
  example: 'Get-ClusterNode | Get-Random',
  parameters: {
    Maximum: { type: 'any', position: 0 },
    Minimum: { type: 'any' },
    InputObject: INPUT,
    Count: { type: 'integer', range: [1, 2 ** 31 - 1] },
    SetSeed: { type: 'integer' },
  },
  begin({ Maximum, Minimum, InputObject, Count, SetSeed }, call) {
    const { random } = call;
    if (SetSeed !== undefined) random.state = SetSeed;
    const candidates = InputObject === undefined ? itemsOf(Maximum) : toList(InputObject);
    const pick = (all: readonly Value[]) => {
      const items = [...all];
      const count = Math.min(Count ?? 1, items.length);
      for (let at = 0; at < count; at++) {
        const other = at + Math.floor(random.next() * (items.length - at));
        [items[at], items[other]] = [items[other], items[at]];
      }
      return items.slice(0, count);
    };
    if (call.isPiped) return gatheringSteps(call, pick);
    if (!candidates && Count !== undefined)
      throw new NotSimulated('-Count is supported only with a list to choose from.');
    return { end: () => (candidates ? pick(candidates) : between(random, Minimum, Maximum)) };
  },
});

function strictnessOf({ Version }: { Version?: string | undefined }): number {
  const version = Version === undefined ? 0 : /^latest$/i.test(Version) ? 3 : Number(Version);
  if (Version === undefined || version >= 2) return version;
  throw new NotSimulated(`Set-StrictMode -Version ${Version} is not supported. Use 2, 3 or Latest.`);
}

const setStrictMode = core({
  name: 'Set-StrictMode',
  summary: 'Makes an error of a variable, property or, from version 3, an index that does not exist.',
  example: 'Set-StrictMode -Version Latest',
  parameters: { Version: { type: 'string', aliases: ['v'] }, Off: SWITCH },
  exclusive: [['Version', 'Off']],
  check: (args) => void strictnessOf(args),
  run: (args, call) => call.setStrictMode(strictnessOf(args)),
});

export const TOOLS = [compareObject, getRandom, setStrictMode];
