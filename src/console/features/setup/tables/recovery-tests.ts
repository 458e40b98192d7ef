/** The third table of Protection: real tests of a restore or a recovery (R-2116). */
import { isPastDate } from '../../../../lib/calendar/dates.ts';
import { shortenedCell } from '../../../../lib/tables/sheet.ts';
import { DATE_PATTERN, storesOf } from '../../../../simulation/domain/backup/stores.ts';
import {
  MAX_TESTS,
  TEST_LIMITS,
  testsOf,
  type RecoveryTest,
} from '../../../../simulation/domain/backup/tests.ts';
import { cleanLine, LINE_PATTERN, LINE_RULE } from '../../../../simulation/domain/names.ts';
import type { RunbookFailure } from '../../../../simulation/domain/failures/runbook.ts';
import { serviceRowsOf } from '../../../../simulation/domain/setup/service-rows.ts';
import { GB, gigabytes, minutes, minutesText } from '../draft/amounts.ts';
import { answerField, choiceField, numberField, type Choices } from '../draft/fields.ts';
import type { Column, Field, Table } from '../draft/table.ts';
import { removeFrom, type Workspace } from '../draft/workspace.ts';
import { SERVICES } from './services.ts';

/** A test is repeated under the same words, so its row is named with its date, and if need be a number. */
type TestRow = { test: RecoveryTest; all: readonly RecoveryTest[] };

const nameOf = ({ test, all }: TestRow): string => {
  const number = all.filter(({ what, date }) => what === test.what && date === test.date).indexOf(test) + 1;
  return `${test.what}, ${test.date || 'no date'}${number > 1 ? ` (${number})` : ''}`;
};

const setOrClear = <K extends keyof RecoveryTest>(
  test: RecoveryTest,
  key: K,
  value?: RecoveryTest[K],
): undefined => {
  if (value === undefined) Reflect.deleteProperty(test, key);
  else test[key] = value;
};

const what: Column<TestRow> = {
  id: 'name',
  title: 'Test',
  kind: 'name',
  width: 132,
  headings: 'what|name|description',
  field: ({ test }) => ({
    text: test.what,
    write: (text) =>
      LINE_PATTERN.test(cleanLine(text))
        ? void (test.what = cleanLine(text))
        : { reason: `“${shortenedCell(text)}” cannot describe a test.`, next: `Use ${LINE_RULE}.` },
  }),
};

const DATE_ADVICE = 'Enter one such as 2026-03-31.';

/** Takes the year first, because 03/04 is March in one country and April in another. */
const date: Column<TestRow> = {
  id: 'date',
  title: 'Date',
  hint: 'Such as 2026-03-31.',
  kind: 'text',
  width: 104,
  headings: 'when|datum',
  explain: () => ({ reason: 'This test needs a date.', next: DATE_ADVICE }),
  field: ({ test }) => ({
    text: test.date,
    write: (text) => {
      const day = text.replace(/^(\d\d)\.(\d\d)\.(\d{4})$/, '$3-$2-$1');
      return DATE_PATTERN.test(day) && isPastDate(day)
        ? void (test.date = day)
        : { reason: 'This is not a date up to today.', next: DATE_ADVICE };
    },
  }),
};

const result: Column<TestRow> = {
  id: 'passed',
  title: 'Result',
  hint: 'While the newest test of a store has failed, recoveries that use the store have no time.',
  kind: 'choice',
  width: 88,
  headings: 'passed|ergebnis',
  field: ({ test }) => answerField(test.passed, ['Passed', 'Failed'], (it) => setOrClear(test, 'passed', it)),
};

const clearable = (test: RecoveryTest, key: 'minutes' | 'gigabytes', { text, write }: Field): Field => ({
  text,
  write: (typed, style) => (typed === '' ? setOrClear(test, key) : write!(typed, style)),
});

const TIME = minutes(...TEST_LIMITS.minutes, 'min');

const time: Column<TestRow> = {
  id: 'minutes',
  title: 'Time taken',
  hint: 'Such as 40 min or 3 h.',
  kind: 'number',
  width: 76,
  headings: 'time|duration|dauer',
  amount: TIME,
  field: ({ test }) =>
    clearable(test, 'minutes', {
      ...numberField(undefined, TIME, (it) => void (test.minutes = it)),
      text: test.minutes === undefined ? '' : minutesText(test.minutes),
    }),
};

const SIZE = gigabytes(GB * TEST_LIMITS.gigabytes[0], GB * TEST_LIMITS.gigabytes[1], Infinity);

const size: Column<TestRow> = {
  id: 'gigabytes',
  title: 'Size, GB',
  hint: 'With its time, the size of a passed restore sets the rate of the store.',
  kind: 'number',
  width: 66,
  amount: SIZE,
  field: ({ test }) =>
    clearable(
      test,
      'gigabytes',
      numberField(test.gigabytes && GB * test.gigabytes, SIZE, (mb) => void (test.gigabytes = mb / GB)),
    ),
};

/** An empty text also means none. */
const optionalChoice = <T>(
  value: T | undefined,
  choices: Choices<T>,
  set: (value?: T) => undefined,
): Field => {
  const text = value === undefined ? '' : (new Map(choices).get(value) ?? String(value));
  const field = choiceField<T | undefined>(text, () => [...choices, [undefined, 'None']], set);
  return { ...field, write: (typed, style) => (typed === '' ? set() : field.write!(typed, style)) };
};

const byName = (rows: readonly { name: string }[]): Choices<string> => rows.map(({ name }) => [name, name]);

const store: Column<TestRow> = {
  id: 'store',
  title: 'Restored from',
  kind: 'choice',
  width: 86,
  headings: '(backup)?store|repository|copy',
  field: ({ test }, { scenario }) =>
    optionalChoice(test.store, byName(storesOf(scenario)), (it) => setOrClear(test, 'store', it)),
};

const FAILURES: Choices<RunbookFailure> = [
  ['host', 'Host'],
  ['array', 'Storage'],
  ['site', 'Site'],
  ['ransomware', 'Ransomware'],
];

const failure: Column<TestRow> = {
  id: 'failure',
  title: 'Failure rehearsed',
  kind: 'choice',
  width: 108,
  headings: 'failure|scenario',
  field: ({ test }) => optionalChoice(test.failure, FAILURES, (it) => setOrClear(test, 'failure', it)),
};

const serviceChoices = ({ scenario }: Workspace) => byName(serviceRowsOf(scenario));

const service: Column<TestRow> = {
  id: 'service',
  title: 'Service timed',
  hint: 'The service whose downtime the rehearsal measured.',
  kind: 'choice',
  width: 86,
  headings: 'service',
  field: ({ test }, workspace) =>
    optionalChoice(test.service, workspace.cached(serviceChoices), (it) => {
      // A service that is only proposed would not keep its name.
      if (it !== undefined) SERVICES.open!(workspace);
      setOrClear(test, 'service', it);
    }),
};

const COLUMNS = [what, date, result, time, store, size, failure, service];

export const TESTS: Table<TestRow> = {
  id: 'tests',
  title: 'Tests',
  addLabel: 'Add a test, such as Restore of SQL',
  maxRows: MAX_TESTS,
  fileLists: ['tests'],
  open: ({ scenario }) => {
    const tests = testsOf(scenario);
    if (tests.length > 0) scenario.tests = tests;
    for (const it of scenario.backupStores ?? []) delete it.lastTested;
  },
  rows: ({ scenario }) => {
    const tests = testsOf(scenario);
    // An edit changes the list of the file, and the names of its rows must follow.
    const all = scenario.tests?.length === tests.length ? scenario.tests : tests;
    return all.map((test) => ({ test, all }));
  },
  nameOf,
  columns: () => COLUMNS,
  add: ({ scenario }) => {
    const [test, all] = [{ date: '', what: 'Restore' }, (scenario.tests ??= [])];
    all.push(test);
    return { row: { test, all } };
  },
  remove: ({ scenario }, rows) => {
    removeFrom(
      scenario.tests!,
      rows.map(({ test }) => test),
    );
    if (scenario.tests!.length === 0) delete scenario.tests;
    return undefined;
  },
};
