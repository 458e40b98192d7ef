/** The real tests that the user has recorded, each beside its simulated time. */
import { pastDateOrNull } from '../../../../lib/calendar/dates.ts';
import { MINUTE, SECOND } from '../../../../simulation/domain/units.ts';
import type { World } from '../../../../simulation/engine/kernel/world.ts';
import type { RiskTable, TestRow } from '../../model/table/table.ts';

/** A date that has not come is no test. Of two on one day, the later in the list is the newer. */
export const testRowsOf = (
  { tests = [], stores }: World,
  { columns }: Pick<RiskTable, 'columns'>,
): TestRow[] =>
  tests
    .filter(({ date }) => pastDateOrNull(date))
    .map(({ date, what, minutes, passed = null, store: id, gigabytes, failure = null, service }) => {
      const store = id && stores[id];
      const cell = failure && columns[failure]?.cells.find((it) => it.service === service && !it.unknown);
      const restoreMs = store && gigabytes && ((gigabytes * 2 ** 30) / 1e6 / store.restoreMBs) * SECOND;
      return {
        date,
        what: store ? `${what} (${store.name})` : what,
        store: store?.name ?? null,
        failure,
        passed,
        tookMs: minutes ? Math.round(minutes * MINUTE) : null,
        simulatedMs: restoreMs ? Math.round(restoreMs) : (cell?.downtimeMs ?? null),
      };
    })
    .reverse()
    .sort((a, b) => b.date.localeCompare(a.date));
