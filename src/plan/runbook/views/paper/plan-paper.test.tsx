import { cleanup, screen, within } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { openConsole } from '../../../../console/features/faults/testing/console.tsx';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { once } from '../../../../testing/once.ts';
import { columnsIn, runbookStrikeOf } from '../../../risks/model/table/columns.ts';
import { runbookOf } from '../../model/runbook.ts';
import type { RiskTable } from '../../../risks/model/table/table.ts';
import { cellText } from '../../../risks/model/table/text.ts';
import { tableOf } from '../../../risks/worker/table/testing/tables.ts';
import { PlanPaper } from './plan-paper.tsx';
import { limitText } from '../../../../simulation/domain/targets/time-text.ts';
import { RUNBOOK_FAILURES } from '../../../../simulation/domain/failures/runbook.ts';

afterEach(cleanup);

const WHOLESALER = productDatacenter('wholesaler');
const wholesaler = () => once('continuity wholesaler.json', () => tableOf(WHOLESALER));

const print = (table: RiskTable, setup: Scenario) => {
  openConsole(WHOLESALER).render(<PlanPaper table={table} setup={setup} />);
  return [...document.querySelectorAll('article')];
};

const textsIn = (parent: Element, selector: string): string[] =>
  Array.from(parent.querySelectorAll(selector), ({ textContent }) => textContent.trim());

const resultsOn = (pages: Element[]) =>
  pages.flatMap((page) =>
    Array.from(page.querySelectorAll('.plan-paper-results tbody tr'), (row) =>
      textsIn(row, 'th, [data-verdict]'),
    ),
  );

const resultsOf = (table: RiskTable) =>
  table.services.map((row, i) => [
    row.name,
    ...columnsIn(table).map(({ cells: { [i]: cell } }) => {
      const [{ time, loss }, { downtimeMs }] = [cellText(cell), cell.allowed];
      const targets = [
        downtimeMs !== null && limitText(downtimeMs),
        cell.misses.lostWork && `loses ${limitText(cell.allowed.lostWorkMs!)}`,
      ].filter(Boolean);
      return [time, cell.lostWorkMs !== 0 && loss, targets.length > 0 && `target ${targets.join(', ')}`]
        .filter(Boolean)
        .join(' ');
    }),
  ]);

const stepsOn = (pages: readonly HTMLElement[]) =>
  pages.flatMap((page) => textsIn(page, '.plan-paper-steps tbody th > span'));

const stepsOf = (table: RiskTable) =>
  RUNBOOK_FAILURES.flatMap((failure) =>
    runbookOf(table, runbookStrikeOf(table, failure)!).steps.map(({ text }) => text),
  );

const sheetOf = (pages: readonly HTMLElement[], label: string) =>
  pages.find((page) => page.getAttribute('aria-label') === label)!.textContent;

it('given the wholesaler, then page 1 has every cell of the table, and each failure a page with its steps', () => {
  const table = wholesaler();
  const [first, ...runbooks] = print(table, WHOLESALER);
  expect(resultsOn([first])).toEqual(resultsOf(table));
  expect(first.textContent).toMatch(
    /we meet 8 of 12 targets\. Every service can be left without a copy\..*simulated, not measured.*Last real test: none recorded.*Page 1 of/,
  );
  expect(stepsOn(runbooks)).toEqual(stepsOf(table));
  for (const page of [first, ...runbooks])
    expect(page.textContent).toContain(`${table.name}, as it is set up today`);
  expect(runbooks.map((page) => page.textContent).join()).toMatch(
    / more from NAS.*In this order: (\w+, )+\w+ and \w+\. Use the newest/,
  );
  expect(sheetOf(runbooks, 'Runbook: Ransomware')).toContain('change all passwords Administrator:');
  expect(sheetOf(runbooks, 'Runbook: Fire in Server room')).toMatch(
    /No step brings back Files and Other machines\..*Buying an immutable cloud backup would help/,
  );
}, 60_000);

it('given a copy for every failure but missed targets, then the headline only counts them', () => {
  const { columns, setup } = wholesaler().purchases[0];
  const [first] = print(
    { ...wholesaler(), columns: { ...wholesaler().columns, ...columns }, purchases: [] },
    setup,
  );
  expect(textsIn(first, 'h3')).toEqual(['In simulation, we meet 8 of 12 targets.']);
}, 60_000);

it('given own steps, owners, a real test and a caveat, then each is printed where it belongs', () => {
  const runbook = {
    steps: [
      {
        text: 'Call the insurer',
        owner: 'Kim',
        failures: ['site' as const],
        minutes: 20,
        timing: 'alongside' as const,
      },
    ],
    contacts: [{ name: 'Kim', phone: '555-0111', roles: [] }],
  };
  const tests = [
    {
      date: '2025-03-01',
      what: 'Restore',
      store: 'NAS',
      failure: null,
      passed: true,
      tookMs: null,
      simulatedMs: null,
    },
  ];
  const pages = print(
    { ...wholesaler(), tests, caveats: ['Played as Hyper-V.'] },
    { ...WHOLESALER, runbook },
  );
  expect(pages[0].textContent).toMatch(/Played as Hyper-V\..*Last real test2025-03-01: RestorePassed/);
  const calling = pages.filter((page) => page.textContent.includes('Call the insurer Kim, 555-0111'));
  expect(calling.map((page) => page.getAttribute('aria-label'))).toEqual(['Runbook: Fire in Server room']);
}, 60_000);

it('given 30 services, then page 1 has seven and the worst of the rest, and the appendix has all', () => {
  const few = wholesaler();
  const many = <T,>(rows: T[], named: (name: string) => Partial<T>) =>
    Array.from({ length: 30 }, (_, i) => ({ ...rows[i % 3], ...named(`Service ${i}`) }));
  const columns = columnsIn(few).map(
    (column) =>
      [
        column.failure,
        {
          ...column,
          cells: many(column.cells, (service) => ({ service })),
          plays: column.plays.map((play) => ({ ...play, services: many(play.services, () => ({})) })),
        },
      ] as const,
  );
  const table = {
    ...few,
    services: many(few.services, (name) => ({ name })),
    columns: Object.fromEntries(columns),
    purchases: [],
  };
  const pages = print(table, WHOLESALER);
  expect(resultsOn([pages[0]])).toHaveLength(8);
  within(screen.getByRole('article', { name: 'Continuity plan' })).getByText('Worst of 23 more');
  expect(resultsOn(pages.slice(-2))).toEqual(resultsOf(table));
  expect(pages.at(-1)!.textContent).toContain(`Page ${pages.length} of ${pages.length}`);
}, 60_000);

it('given the clinic with tests, then page 1 has its backups and the tests that matter, and no step is left out', () => {
  const clinic = productDatacenter('clinic');
  const [nas, tapes] = clinic.backupStores!;
  const setup: Scenario = {
    ...clinic,
    backupStores: [
      { ...nas, keepMonthly: 12, encrypted: true, outsideDomain: false },
      tapes,
      { ...tapes, name: 'Unused', machines: [] },
    ],
    tests: [
      { date: '2025-01-10', what: 'Restore', store: 'NAS', gigabytes: 500, minutes: 120, passed: true },
      {
        date: '2025-02-01',
        what: 'Fire drill',
        failure: 'site',
        service: 'Mail',
        minutes: 2_400,
        passed: true,
      },
      { date: '2025-03-01', what: 'Restore', store: 'Unused', passed: true },
    ],
  };
  const table = tableOf(setup, true);
  const pages = print(table, setup);
  for (const text of [
    'keeps 14 days and 12 monthly points; logs of SQL every 15 min; restores 250 GB an hour, measured on 2025-01-10',
    'Encrypted: yes. Outside the domain: no.',
    'half to three times as long',
    'Last real test2025-02-01: Fire drillPassed, 40 h; simulated 36 h2025-01-10: Restore (NAS)Passed, 2 h; simulated 2 h',
  ])
    expect(pages[0].textContent).toContain(text);
  expect(stepsOn(pages)).toEqual(stepsOf(table));
  expect(pages.at(-1)!.textContent).toMatch(
    new RegExp(`Restore \\(Unused\\).*Page ${pages.length} of ${pages.length}`),
  );
}, 60_000);
