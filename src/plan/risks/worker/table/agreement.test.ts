import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runToCompletion } from '../../../../lib/slices.ts';
import { NEW_DESIGNS } from '../../../../simulation/domain/new-datacenter/designs.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { asEntered } from '../../../../simulation/domain/setup/entered.ts';
import { createEngine } from '../../../../simulation/engine/engine.ts';
import { runTimedAction } from '../../../../simulation/engine/wiring/by-name.ts';
import { toFile } from '../../../../simulation/scenario/to-file.ts';
import { checked } from '../../../../testing/datacenters/own-company.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { once } from '../../../../testing/once.ts';
import { eachNth, IS_THOROUGH, sampleSize } from '../../../../testing/sample-size.ts';
import { headlineOf } from '../../model/table/headline.ts';
import { cellsIn, columnsIn, playsIn } from '../../model/table/columns.ts';
import { purchaseText } from '../../model/table/purchase-text.ts';
import { runbookOf } from '../../../runbook/model/runbook.ts';
import type { RiskTable } from '../../model/table/table.ts';
import { randomCompany } from './testing/random-company.ts';
import { downtimeIn, tableOf } from './testing/tables.ts';
import { watchStrike } from './watch/tasks.ts';
import { paperLeadOf } from '../../../runbook/model/paper-lead.ts';
import type { Cell } from '../../../../simulation/domain/failures/outcome.ts';
import { isEveryday, isOfRunbook } from '../../../../simulation/domain/failures/strike.ts';
import type { World } from '../../../../simulation/engine/kernel/world.ts';
import { settingOf } from '../../../../simulation/replay/play/failures/play.ts';
import { worldFor } from '../../../../simulation/replay/play/failures/stage.ts';
import { resultText } from '../../model/table/text.ts';
import { riskTableOf } from './table.ts';
import { cardOf } from '../../model/table/card.ts';
import { leadOf } from '../../model/table/lead.ts';
import { fileOf } from '../../../../simulation/replay/play/failures/course.ts';

/** The samples with 120 machines take longer than all others together. */
const MAX_MACHINES = IS_THOROUGH ? Infinity : 40;

const SAMPLES = readdirSync(new URL('../../../../../public/datacenters/', import.meta.url))
  .map((file) => [file, productDatacenter(file.replace('.json', ''))] as const)
  .filter(([, { vms }]) => vms.length > 0 && vms.length <= MAX_MACHINES);

const COMPANIES = Array.from({ length: sampleSize(4, 200) }, (_, i) => {
  const design = NEW_DESIGNS[i % NEW_DESIGNS.length];
  return [`the company of seed ${i} (${design})`, randomCompany(String(i), design)] as const;
});

const byStrike = (table: RiskTable): Cell[][] => [
  ...Map.groupBy(cellsIn(table), ({ strike }) => JSON.stringify(strike)).values(),
];

const downtimesOf = (cells: readonly Cell[], read: (cell: Cell) => number | null) =>
  cells.map((cell) => [cell.strike, cell.service, read(cell)]);

/** Each fix is checked with a table of its own. */
const WITH_PURCHASES = new Set([
  'wholesaler.json',
  ...[...eachNth(9, SAMPLES), ...eachNth(3, COMPANIES)].map(([name]) => name),
]);

describe.each<readonly [string, Scenario]>([...SAMPLES, ...COMPANIES])('given %s', (name, setup) => {
  const played = () => once(`continuity ${name}`, () => tableOf(setup, !WITH_PURCHASES.has(name)));

  it('when a cell is watched, or run from its file, then its service is back when the cell says', () => {
    const table = played();
    expect(table.services).not.toEqual([]);
    for (const cells of byStrike(table)) {
      const [{ strike }] = cells;
      const promised = downtimesOf(cells, ({ downtimeMs }) => downtimeMs);
      if (strike.subject === null && isEveryday(strike.failure)) continue;
      const measure = (world: World) =>
        downtimeIn(world, strike.failure === 'patching', settingOf(worldFor(setup, 'host'), setup));
      const watched = measure(runToCompletion(watchStrike({ setup, strike })).replays.left.world);
      expect(downtimesOf(cells, ({ service }) => watched(service))).toEqual(promised);
      if (!isOfRunbook(strike)) continue;
      const { scenario, fault, steps, endsAt } = fileOf(setup, strike);
      const file = checked(
        toFile({ ...scenario, orders: [...scenario.orders, fault, ...steps], untilMs: endsAt }),
      );
      const engine = createEngine(file);
      for (const action of file.orders) {
        engine.runUntil(action.at);
        expect({ action, ...runTimedAction(engine, action) }).toMatchObject({ action, ok: true });
      }
      engine.runUntil(endsAt);
      const run = measure(engine.world);
      expect(downtimesOf(cells, ({ service }) => run(service))).toEqual(promised);
    }
  });

  it.runIf(WITH_PURCHASES.has(name))(
    'when a purchase is saved in Setup, then the table has the cells that it promised',
    () => {
      for (const purchase of played().purchases) {
        const cells = cellsIn(tableOf(checked(toFile(asEntered(setup, purchase.setup))), true));
        expect(cells.filter(({ failure }) => purchase.columns[failure])).toEqual(cellsIn(purchase));
        // The failures that a change of backups was not played with are as before.
        const others = (all: readonly Cell[]) =>
          all.filter(({ failure }) => !purchase.fix && !purchase.columns[failure]).map(resultText);
        expect(others(cells)).toEqual(others(cellsIn(played())));
        expect(cells).toEqual(expect.arrayContaining(purchase.changes.map(({ after }) => after)));
      }
    },
  );

  it('when every case is played, then no result differs from the table that skips equal ones', () => {
    const all = runToCompletion(riskTableOf({ setup, withoutPurchases: true, playsAll: true }));
    const resultsIn = (table: RiskTable) =>
      playsIn(table).map(({ strike, services }) => ({ strike, services }));
    expect(resultsIn(played())).toEqual(resultsIn(all));
  });

  it('then each runbook has every service that comes back exactly once, and no text has a gap', () => {
    const table = played();
    const runbooks = columnsIn(table).flatMap(({ plays }) =>
      plays.map(({ strike, services }) => {
        const { title, cause, fix } = cardOf(table, strike);
        const card = [title, cause, fix?.heading ?? '', fix?.remark ?? ''];
        if (!isOfRunbook(strike)) return card;
        const runbook = runbookOf(table, strike, setup.runbook);
        const back = table.services.filter((_, i) => services[i].downtimeMs).map((it) => it.name);
        expect(runbook.steps.flatMap(({ returns }) => returns.map((it) => it.service)).sort()).toEqual(
          back.sort(),
        );
        expect(runbook.steps.filter(({ fromMs, toMs }) => !(fromMs >= 0 && toMs >= fromMs))).toEqual([]);
        return [...card, runbook.headline, runbook.cause, ...runbook.steps.map(({ text }) => text)];
      }),
    );
    const texts = [
      runbooks,
      headlineOf(table)!.headline,
      leadOf(table).sentence,
      paperLeadOf(table).lead,
      table.purchases.map((it) => purchaseText(it, table)),
    ];
    expect(JSON.stringify(texts)).not.toMatch(/undefined|null|NaN|Infinity| {2}| \./);
  });
});
