import { expect, it } from 'vitest';
import { TEXTS } from '../../api/contract/texts.ts';
import { testRowsOf } from '../../plan/risks/worker/table/tests.ts';
import { worldsOf } from '../../simulation/replay/play/failures/stage.ts';
import { parseScenario, parseWrittenScenario } from '../../simulation/scenario/parse.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { productDatacenter } from './product-datacenters.ts';

it.each([
  { date: '2024-02-29', exists: true, isPast: true },
  { date: '2025-02-29', exists: false, isPast: false },
  { date: '2025-04-31', exists: false, isPast: false },
  { date: '2099-01-01', exists: true, isPast: false },
])(
  'given a restore test on $date, then a stored file opens, and only a past day is accepted by the API, and shown',
  ({ date, exists, isPast }) => {
    const scenario = productDatacenter('wholesaler');
    const tested = { ...scenario, backupStores: [{ ...scenario.backupStores![0], lastTested: date }] };
    expect(parseScenario(toFile(tested)).ok).toBe(true);
    expect(parseWrittenScenario(toFile(tested)).ok).toBe(exists);
    expect(TEXTS.date({}).safeParse(date).success).toBe(isPast);
    const shown = testRowsOf(worldsOf(tested)('host'), { columns: {} }).map((it) => it.date);
    expect(shown).toEqual(isPast ? [date] : []);
  },
);
