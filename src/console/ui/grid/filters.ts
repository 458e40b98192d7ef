/** Filters by value. Checks within a group add up, and the groups narrow each other. */

export type FilterGroup<Row> = {
  title: string;
  /** The values that a row has. It has several if one value includes others. */
  valuesOf: (row: Row) => readonly string[];
  /** Values that are listed even if no row has them. */
  always?: readonly string[];
  /** The value of a healthy row. All others are listed before it. */
  normal?: string;
  /** The group is its two values of `always`, side by side. */
  isPair?: boolean;
};

/** The checked values, by the title of their group. */
export type CheckedFilters = Readonly<Partial<Record<string, readonly string[]>>>;

/** `count`: the rows that have the value and pass the text and all other groups. */
export type FilterValue = { value: string; count: number; isChecked: boolean };

export const yesOrNo = <Row>(title: string, test: (row: Row) => boolean): FilterGroup<Row> => ({
  title,
  valuesOf: (row) => [test(row) ? 'Yes' : 'No'],
  always: ['Yes', 'No'],
  isPair: true,
});

export const isAnyChecked = (checked: CheckedFilters): boolean =>
  Object.values(checked).some((values) => values?.length);

export const toggled = (checked: CheckedFilters, title: string, value: string): CheckedFilters => {
  const values = checked[title] ?? [];
  return {
    ...checked,
    [title]: values.includes(value) ? values.filter((it) => it !== value) : [...values, value],
  };
};

export const passing =
  <Row>(groups: readonly FilterGroup<Row>[], checked: CheckedFilters) =>
  (row: Row): boolean =>
    groups.every(({ title, valuesOf }) => {
      const values = checked[title];
      return !values?.length || valuesOf(row).some((value) => values.includes(value));
    });

/** Returns the values of a group in the order of the pane: the abnormal ones that occur, then the commonest. */
export function filterValuesIn<Row>(
  group: FilterGroup<Row>,
  rows: readonly Row[],
  checked: CheckedFilters,
  passesOthers: (row: Row) => boolean,
): FilterValue[] {
  const own = checked[group.title] ?? [];
  const counts = new Map([...(group.always ?? []), ...own].map((value) => [value, 0]));
  for (const row of rows) {
    const one = passesOthers(row) ? 1 : 0;
    for (const value of group.valuesOf(row)) counts.set(value, (counts.get(value) ?? 0) + one);
  }
  const values = Array.from(counts, ([value, count]) => ({ value, count, isChecked: own.includes(value) }));
  if (group.isPair) return values;
  const urgency = ({ value, count }: FilterValue) => (count > 0 && value !== group.normal ? 1 : 0);
  return values.toSorted(
    (a, b) => urgency(b) - urgency(a) || b.count - a.count || a.value.localeCompare(b.value),
  );
}

const VALUES_IN_SIGHT = 2;

/**
 * Returns the values that a folded group shows, in their order: every checked one, so that no filter works unseen, the
 * one that has the focus, and then the first others.
 */
export function foldedValues(values: readonly FilterValue[], focused: string | null): FilterValue[] {
  const kept = values.filter(({ value, isChecked }) => isChecked || value === focused);
  const others = values
    .filter((it) => !kept.includes(it))
    .slice(0, Math.max(0, VALUES_IN_SIGHT - kept.length));
  return values.filter((it) => kept.includes(it) || others.includes(it));
}
