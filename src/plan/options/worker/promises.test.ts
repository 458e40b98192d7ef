/** What an option promises holds once it is built, and its bill has all that it draws. */
import { IS_THOROUGH, eachNth, sampleSize } from '../../../testing/sample-size.ts';
import { SAMPLE_NAMES } from '../../../testing/picture/film-cases.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { randomCompany } from '../../risks/worker/table/testing/random-company.ts';
import { type PlanOption, ownKeyOf } from '../model/option.ts';
import { mapValues } from '../../../simulation/domain/actions/field.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { billRowsOf } from '../../bill/model/entries.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { isYearly } from '../../bill/model/bill.ts';
import { storesOf } from '../../../simulation/domain/backup/stores.ts';
import { same } from '../../../lib/same.ts';
import { type Targets, PRESETS } from '../../../simulation/domain/targets/targets.ts';
import { describe, it, expect } from 'vitest';
import { optionsOf, optionAt } from './testing/exports.ts';
import { bestIn } from '../model/comparison.ts';
import { builtSetupOf } from './built.ts';
import { tableOf } from '../../risks/worker/table/testing/tables.ts';
import { todayOf, withOption } from '../../../simulation/domain/targets/options.ts';
import { optionResultOf } from '../model/row-cell.ts';
import { runToCompletion } from '../../../lib/slices.ts';
import { ownOptionsOf } from './suggestions.ts';
import { checked } from '../../../testing/datacenters/own-company.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';

const MAX_MACHINES = IS_THOROUGH ? Infinity : 12;
const SAMPLES = eachNth(
  3,
  SAMPLE_NAMES.map((name) => [name, productDatacenter(name)] as const).filter(
    ([, { vms }]) => vms.length > 0 && vms.length <= MAX_MACHINES,
  ),
);
const COMPANIES = Array.from(
  { length: sampleSize(3, 60) },
  (_, i) => [`the company of seed ${i}`, randomCompany(`options-${i}`)] as const,
);

const cellsOf = ({ results }: PlanOption) =>
  mapValues(results as Required<PlanOption['results']>, ({ cells }) =>
    cells.map(({ service, verdict, downtimeMs, lostWorkMs }) => [service, verdict, downtimeMs, lostWorkMs]),
  );

const faultsOfBill = ({ name, bill, sketch, setup }: PlanOption, today: Scenario): string[] => {
  const rows = billRowsOf(bill);
  const [now, perYear] = [false, true].map((is) =>
    sumOf(rows, (it) => (isYearly(it.key) === is ? Math.round(it.quantity * it.unitPrice) : 0)),
  );
  const [hosts, stores] = [
    sketch.sites.flatMap((it) => it.hosts),
    [...sketch.sites.flatMap((it) => it.stores), ...sketch.outside],
  ];
  const drawn = [
    ...hosts.filter(({ isNew, addedGB }) => isNew || addedGB > 0),
    ...stores.filter(({ isNew }) => isNew),
  ].map((it) => it.name);
  const owned = new Set(today.alreadyOwned ? [...today.hosts, ...storesOf(today)].map((it) => it.name) : []);
  return [
    !same([bill.now, bill.perYear, bill.total], [now, perYear, now + bill.years * perYear]) &&
      'the totals are not the sums',
    ...drawn.map(
      (part) => !rows.some(({ parts }) => parts?.includes(part)) && `${part} is drawn, and not billed`,
    ),
    ...[...setup.hosts, ...storesOf(setup)].map(
      (it) => !owned.has(it.name) && !drawn.includes(it.name) && `${it.name} is new, and not drawn`,
    ),
  ].flatMap((fault) => (fault ? `${name}: ${fault}` : []));
};

/** Each is at least as strict as the one before. */
const LADDER: Targets[] = [
  PRESETS.basic.targets,
  PRESETS.standard.targets,
  { ...PRESETS.standard.targets, siteMinutes: 1_440 },
  PRESETS.critical.targets,
];

describe.each([...SAMPLES, ...COMPANIES].map(([name, setup], i) => [name, i % 2 === 0, setup] as const))(
  'given %s (owned: %s)',
  (_, alreadyOwned, given) => {
    const todayWith = (targets: Targets): Scenario => ({
      ...given,
      orders: [],
      expect: [],
      targets,
      alreadyOwned,
    });
    const today = todayWith(alreadyOwned ? PRESETS.critical.targets : PRESETS.standard.targets);

    it('then each total is the sum of its lines, and all that is new is drawn and billed', () => {
      const { options } = optionsOf(today);
      expect([options.length > 0, options.flatMap((it) => faultsOfBill(it, today))]).toEqual([true, []]);
    });

    it('when the best option is built, then it gives its cells, and no purchase does better', () => {
      const best = bestIn(optionsOf(today))!;
      const built = builtSetupOf(today, best, 'Before');
      const after = optionsOf(built);
      const { columns } = tableOf(todayOf(built), true);
      expect(cellsOf(after.options[0])).toEqual(cellsOf(best));
      expect(
        cellsOf({
          ...best,
          results: mapValues(columns as Required<typeof columns>, (it) => optionResultOf(it, built)),
        }),
      ).toEqual(cellsOf(best));
      expect([bestIn(after)!.name, after.options[0].bill.now, after.options[0].bill.perYear]).toEqual([
        'Today',
        0,
        best.bill.perYear,
      ]);
      expect(optionAt(after, ownKeyOf('Before')).kind).toBe('former');
    });

    it('when it is stored as an own option, then it has the same cells and the same price', () => {
      const best = bestIn(optionsOf(today))!;
      const [own] = runToCompletion(
        ownOptionsOf(checked(toFile(withOption(today, { name: 'Mine', setup: best.setup })))),
      ).options;
      expect([cellsOf(own), own.bill.total]).toEqual([cellsOf(best), best.bill.total]);
    });

    it('then stricter targets never cost less', () => {
      const totals = LADDER.flatMap(
        (targets) => optionsOf(todayWith(targets), {}, true).recommended?.bill.total ?? [],
      );
      expect(totals).toEqual(totals.toSorted((a, b) => a - b));
    });
  },
);
