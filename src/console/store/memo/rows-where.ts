/**
 * Returns a caching filter for a list in which few rows change at a time. It tests only rows whose identity changed,
 * and returns the same array while the matching rows are the same.
 */
export const rowsWhere = <Row>(test: (row: Row) => boolean): ((rows: readonly Row[]) => readonly Row[]) => {
  const passed: boolean[] = [];
  let before: readonly Row[] = [];
  let found: readonly Row[] = [];
  return (rows) => {
    if (rows === before) return found;
    let isDifferent = passed.splice(rows.length).includes(true);
    for (let index = 0; index < rows.length; index += 1) {
      // With `===`, V8 reads each row to check its type.
      if (Object.is(rows[index], before[index])) continue;
      const passes = test(rows[index]);
      isDifferent ||= passes || passed[index];
      passed[index] = passes;
    }
    before = rows;
    if (isDifferent) found = rows.filter((_, index) => passed[index]);
    return found;
  };
};
