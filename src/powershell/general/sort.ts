/** Sort-Object and Group-Object. */
import type { CommandInvocation } from '../language/cmdlet.ts';
import { itemsOf, toText } from '../language/convert.ts';
import { NotSimulated } from '../language/errors.ts';
import { objectType } from '../language/members/builtin.ts';
import { PsObject } from '../language/object-type.ts';
import { DateTime, Hashtable, isNull, type Value } from '../language/values.ts';
import { collationKey, ordinal } from '../language/values/collation.ts';
import { sortOrder } from '../language/values/compare.ts';
import { formatted } from '../language/values/format-text.ts';
import { selectedFieldsOf, selectorOf, type OutputField, type FieldSelector } from '../output/fields.ts';
import { gatheringSteps, INPUT, PROPERTIES, SWITCH, utility } from './define.ts';

/** `text` is the collation key of a value that sorts as text, made once instead of in every comparison. */
type Key = { value: Value; text: string | null; isMissing: boolean };
type Keyed = { item: Value; keys: Key[] };

async function keyed(
  items: readonly Value[],
  fields: readonly OutputField[],
  isCaseSensitive: boolean,
  call: CommandInvocation<unknown>,
) {
  const rows: Keyed[] = [];
  for (const item of items) {
    const keys: Key[] = [];
    for (const field of fields) {
      const pending = field.read(item);
      const value = (pending instanceof Promise ? await pending : pending) ?? null;
      const text = typeof value === 'string' || value instanceof PsObject ? toText(value) : null;
      call.spend(1 + (text?.length ?? 0) / 8);
      keys.push({
        value,
        isMissing: value === null && field.isMissingIn?.(item) === true,
        text: text === null ? null : collationKey(text, isCaseSensitive),
      });
    }
    rows.push({ item, keys });
  }
  return rows;
}

const fieldsFor = (
  selectors: readonly FieldSelector[] | undefined,
  sample: Value,
  { context }: CommandInvocation<unknown>,
): OutputField[] =>
  selectors
    ? selectedFieldsOf(
        selectors.map((it) => ({ ...it, reportsErrors: true })),
        sample,
        context,
      )
    : [{ label: '', read: (item) => item }];

const sort = utility({
  name: 'Sort-Object',
  aliases: ['sort'],
  summary: 'Sorts objects by their properties.',
  example: 'Get-VM | Sort-Object Memory -Descending',
  parameters: {
    Property: PROPERTIES,
    Descending: SWITCH,
    Unique: SWITCH,
    CaseSensitive: SWITCH,
    InputObject: INPUT,
  },
  outputs: 'input',
  begin({ Property, Descending, Unique, CaseSensitive }, call) {
    const selectors = Property?.map((it) => selectorOf(it, ['ascending', 'descending']));
    return gatheringSteps(call, async (items) => {
      const fields = fieldsFor(selectors, items[0], call);
      const signs = fields.map((it) => ((it.isDescending ?? Descending) ? -1 : 1));
      const order = (left: Keyed, right: Keyed): number => {
        for (let index = 0; index < signs.length; index++) {
          const one = left.keys[index];
          const other = right.keys[index];
          // Objects without the property come last, in either direction.
          if (one.isMissing !== other.isMissing) return one.isMissing ? 1 : -1;
          const result =
            one.text !== null && other.text !== null
              ? ordinal(one.text, other.text)
              : sortOrder(one.value, other.value, CaseSensitive);
          if (result) return result * signs[index];
        }
        return 0;
      };
      const rows = (await keyed(items, fields, CaseSensitive, call)).toSorted(order);
      return rows
        .filter((row, at) => !Unique || at === 0 || order(rows[at - 1], row) !== 0)
        .map((it) => it.item);
    });
  },
});

type Group = { name: string; values: Value[]; items: Value[] };

const COLUMNS = [
  { label: 'Count', get: (it: Group) => it.items.length, align: 'right', width: 5 },
  { label: 'Name', get: (it: Group) => it.name, width: 25 },
] as const;

const groupType = (name: string, hasItems: boolean) =>
  objectType<Group>({
    name: `Microsoft.PowerShell.Commands.${name}`,
    properties: {
      Values: (it) => it.values,
      Count: (it) => it.items.length,
      Group: (it) => (hasItems ? it.items : []),
      Name: (it) => it.name,
    },
    table: hasItems ? [...COLUMNS, 'Group'] : COLUMNS,
    list: ['Name', 'Count', 'Group', 'Values'],
  });

const GROUP = groupType('GroupInfo', true);
const COUNTED_GROUP = groupType('GroupInfoNoElement', false);

function nameOf(value: Value): string {
  const items = itemsOf(value);
  return items
    ? `{${items.map(toText).join(', ')}}`
    : value instanceof DateTime
      ? formatted(value)
      : toText(value);
}

/** Groups rows by their keys, in order of first appearance, as in Windows PowerShell. */
function groupsOf(rows: readonly Keyed[], isCaseSensitive: boolean): Group[] {
  const groups = new Map<string, Group>();
  for (const { item, keys } of rows) {
    const values = keys.map((it) => it.value);
    const id = JSON.stringify(values.map((it) => (isNull(it) ? null : nameOf(it))));
    const key = isCaseSensitive ? id : id.toLowerCase();
    const group = groups.get(key) ?? {
      name: values
        .filter((it) => !isNull(it))
        .map(nameOf)
        .join(', '),
      values,
      items: [],
    };
    group.items.push(item);
    groups.set(key, group);
  }
  return [...groups.values()];
}

const group = utility({
  name: 'Group-Object',
  aliases: ['group'],
  summary: 'Groups objects that have the same value in a property.',
  example: 'Get-ClusterGroup | Group-Object OwnerNode -NoElement',
  parameters: {
    Property: PROPERTIES,
    NoElement: SWITCH,
    AsHashTable: { ...SWITCH, aliases: ['AHT'] },
    AsString: SWITCH,
    CaseSensitive: SWITCH,
    InputObject: INPUT,
  },
  exclusive: [
    ['AsHashTable', 'CaseSensitive'],
    ['AsHashTable', 'NoElement'],
  ],
  begin({ Property, NoElement, AsHashTable, AsString, CaseSensitive }, call) {
    const selectors = Property?.map((it) => selectorOf(it));
    if (AsHashTable && !AsString && (selectors?.length ?? 0) > 1)
      throw new NotSimulated('-AsHashTable with several properties is supported only with -AsString.');
    return gatheringSteps(call, async (items) => {
      const groups = groupsOf(
        await keyed(items, fieldsFor(selectors, items[0], call), CaseSensitive, call),
        CaseSensitive,
      );
      if (!AsHashTable || groups.length === 0)
        return groups.map((it) => (NoElement ? COUNTED_GROUP : GROUP).of(it));
      const table = new Hashtable();
      for (const it of groups) table.set(AsString ? it.name : it.values[0], it.items);
      return table;
    });
  },
});

export const SORTING = [sort, group];
