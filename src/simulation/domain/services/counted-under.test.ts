import { expect, it } from 'vitest';
import { countedUnder } from './counted-under.ts';

const service = (name: string, workLostPercent: number, ...needs: string[]) => ({
  name,
  workLostPercent,
  salesLostPercent: 0,
  needs: needs.map((other) => ({ service: other, holdsMs: 0, recoversMs: 0 })),
  uses: [],
});

it('given services without a cost of their own, then each is counted under the nearest that have one', () => {
  const all = [
    service('Reports', 5, 'Payroll'),
    service('Payroll', 80, 'Database'),
    service('Database', 0, 'DNS'),
    service('DNS', 0),
    service('Test', 0),
  ];
  expect(all.map((it) => countedUnder(it, all))).toEqual([[], [], ['Payroll'], ['Payroll'], []]);
});
