/** Decides from the words of a heading that its column cannot hold a fact, however well its values would fit. */
import type { TableField } from '../../../../lib/tables/fields.ts';
import type { Cell } from '../../../../lib/tables/sheet.ts';

/** The units that a heading can name. */
const UNITS = /\b([kmg]hz|[kmgt]i?b|(kilo|mega|giga|tera)?bytes?|percent(age)?|pct)\b/g;

/** A heading such as `On/Off` or `1 = yes, 0 = no` lists the values of its column, and denies nothing. */
const BOTH_STATES = /\b(on|up|running|yes|enabled)( or| 0)? (off|down|stopped|no|disabled)\b|\boff on\b/g;

/** Separates the words of `CPU idle %`, `cpu_idle_pct` and `CpuIdlePct` alike, and keeps `GHz` and `GiB` whole. */
export const headingWordsOf = (heading: Cell): string =>
  String(heading)
    .slice(0, 100)
    .replaceAll(/[KMGT](Hz|i?B(?![a-z]))/g, (unit) => ` ${unit.toLowerCase()} `)
    .replaceAll(/(?<=\p{Ll})(?=\p{Lu})|(?<=\p{L})(?=\p{Lu}\p{Ll})|(?<=\d)(?=\p{L})/gu, ' ')
    .toLowerCase()
    .replaceAll('%', ' percent ')
    .replaceAll(/[^\p{L}\p{N}]+/gu, ' ');

/** Returns the reason and the next step if the heading contradicts the field, and otherwise null. */
export const contradictionIn = (heading: Cell, { label, amount, opposite }: TableField): string | null => {
  if (opposite === undefined) return null;
  const words = headingWordsOf(heading);
  const next = 'Choose another column, or convert the values and change the heading.';
  const denial = new RegExp(`\\b(${opposite})\\b`).exec(words.replaceAll(BOTH_STATES, ''));
  if (denial) return `The heading says "${denial[0]}", so the column cannot be read as ${label}. ${next}`;
  const named = words.match(UNITS) ?? [];
  const isOwn = (unit: string) =>
    amount?.units?.some(({ spelled }) => new RegExp(`^(${spelled})`).test(unit));
  return named.length === 0 || named.some(isOwn)
    ? null
    : `The heading has a unit that ${label} cannot have. ${next}`;
};
