/** Selects a few records of a large table without scanning it on every frame. */
import { useMemo } from 'react';
import type { EntityOf, IdOf, Kind } from '../../../simulation/domain/records.ts';
import { incrementalSelector, numberOf, tableIn, type Derive } from './incremental.ts';
import { useDatacenter } from '../hooks.tsx';

/**
 * Selects the matching records, sorted by id number. The array keeps its identity until they change. `test` may read
 * only its record.
 */
export const recordsWhere = <K extends Kind>(
  kind: K,
  test: (record: EntityOf<K>) => boolean,
): Derive<readonly EntityOf<K>[]> => {
  const listed = (found: Map<IdOf<K>, EntityOf<K>>) => ({
    found,
    records: [...found].sort(([a], [b]) => numberOf(a) - numberOf(b)).map(([, record]) => record),
  });
  const derive = incrementalSelector(
    ({ tables }) => listed(new Map([...tableIn(tables, kind)].filter(([, record]) => test(record)))),
    ({ tables }, before, changed) => {
      let isDifferent = false;
      for (const id of (changed[kind] ?? []) as readonly IdOf<K>[]) {
        const record = tableIn(tables, kind).get(id);
        const passes = record !== undefined && test(record);
        if (passes) before.found.set(id, record);
        if (passes || before.found.delete(id)) isDifferent = true;
      }
      return isDifferent ? listed(before.found) : before;
    },
  );
  return (state) => derive(state).records;
};

/** `test` must be stable between renders, or the whole table is scanned again. */
export const useRecordsWhere = <K extends Kind>(kind: K, test: (record: EntityOf<K>) => boolean) =>
  useDatacenter(useMemo(() => recordsWhere(kind, test), [kind, test]));
