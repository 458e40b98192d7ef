/** The company: a table of one row, which is shown as a form. */
import {
  CURRENCY_PATTERN,
  CURRENCY_RULE,
  FIGURES,
} from '../../../../simulation/domain/business-figures/figures.ts';
import { typedText } from '../../../../simulation/domain/business-figures/typed-amount.ts';
import {
  parseWorkingHours,
  workingHoursText,
} from '../../../../simulation/domain/business-figures/working-hours.ts';
import { cleanLine, isReadable, LINE_PATTERN, LINE_RULE } from '../../../../simulation/domain/names.ts';
import { isAssumed } from '../../../../simulation/domain/setup/assumed.ts';
import { companyOf, withCompany, type CompanyRow } from '../../../../simulation/domain/setup/company.ts';
import { count, readNumber } from '../draft/amounts.ts';
import { completions, numberField } from '../draft/fields.ts';
import type { Column, Field, Table } from '../draft/table.ts';
import type { Workspace } from '../draft/workspace.ts';

type Enter = (change: Partial<CompanyRow>) => undefined;

const column = (
  id: keyof CompanyRow,
  title: string,
  hint: string,
  field: (company: CompanyRow, enter: Enter) => Field,
): Column => ({
  id,
  title,
  hint,
  kind: id === 'people' ? 'number' : 'text',
  width: 200,
  field: (_, workspace) => {
    const company = companyOf(workspace.scenario);
    const enter: Enter = (change) =>
      void Object.assign(workspace.scenario, withCompany(workspace.scenario, change));
    return { ...field(company, enter), isAssumed: isAssumed(company, id) };
  },
});

const SIGNS = new Map([
  ...['usd', 'dollar', 'dollars'].map((it) => [it, '$'] as const),
  ...['eur', 'euro', 'euros'].map((it) => [it, '€'] as const),
  ...['gbp', 'pound', 'pounds'].map((it) => [it, '£'] as const),
  ...['jpy', 'yen'].map((it) => [it, '¥'] as const),
]);

const COLUMNS = [
  column('name', 'Name', 'Papers and talks use it.', ({ name }, enter) => ({
    text: name,
    write: (text) =>
      LINE_PATTERN.test(cleanLine(text)) && isReadable(text)
        ? enter({ name: cleanLine(text) })
        : { reason: 'This cannot be a name.', next: `Enter ${LINE_RULE}.` },
  })),
  column('people', 'People', 'Everyone who works with these systems.', ({ people }, enter) =>
    numberField(people, count(FIGURES.employees.min, FIGURES.employees.max), (it) => enter({ people: it })),
  ),
  column('workingHours', 'Working hours', 'Such as Mon-Sat 5-22, or 24/7.', ({ workingHours }, enter) => ({
    text: workingHoursText(workingHours),
    write: (text) => {
      const read = parseWorkingHours(text);
      return 'value' in read ? enter({ workingHours: read.value }) : { reason: read.problem, next: '' };
    },
  })),
  column('currency', 'Currency', 'A sign or a code, such as €, EUR or CHF.', ({ currency }, enter) => ({
    text: currency,
    suggest: (typed) => completions(['$', '€', '£', '¥', 'CHF'], typed),
    write: (text) => {
      const sign = SIGNS.get(text.toLowerCase()) ?? text;
      return CURRENCY_PATTERN.test(sign)
        ? enter({ currency: sign })
        : { reason: 'This is not a currency.', next: `Enter ${CURRENCY_RULE}.` };
    },
  })),
];

const exchangeRate: Column = {
  id: 'exchangeRate',
  title: 'One US dollar',
  hint: 'Its value in your currency. It converts the prices that we assume.',
  kind: 'number',
  width: 200,
  field: (_, { scenario: { money } }: Workspace) => {
    if (!money || ((money.currency ?? '$') === '$' && (money.exchangeRate ?? 1) === 1)) return null;
    return {
      text: money.exchangeRate === undefined ? '' : typedText(money.exchangeRate),
      write: (text) => {
        const { min, max } = FIGURES.exchangeRate;
        const read = readNumber(text, { min, max }, { mark: text.includes('.') ? '.' : ',' });
        return typeof read === 'number' ? void (money.exchangeRate = read) : read;
      },
    };
  },
};

const ROWS = [{}];

export const COMPANY: Table = {
  id: 'company',
  title: 'Company',
  isForm: true,
  rows: () => ROWS,
  nameOf: () => 'Company',
  columns: () => [...COLUMNS, exchangeRate],
};
