import { describe, expect, it } from 'vitest';
import { parseScenario } from '../parse.ts';
import { fileWith } from '../testing/small-file.ts';

const isRead = (first: object, later: object): boolean =>
  parseScenario(
    fileWith([
      'orders',
      [
        { at: '1s', ...first },
        { at: '9m', ...later },
      ],
    ]),
  ).ok;

const extend = (lun: string) => ({ do: 'extendLun', lun, sizeMB: 500_000 });

describe('a LUN that an action creates without a name', () => {
  it.each([
    [{ do: 'createLun' }, extend('LUN01')],
    [
      { do: 'createLun', cluster: 'CLUSTER1', kind: 'csv' },
      { do: 'moveGroup', group: 'Volume LUN01' },
    ],
    [{ do: 'moveVm', vm: 'SQL01' }, extend('LUN SQL01')],
    [{ do: 'cloneVm', vm: 'SQL01', name: 'SQL02' }, extend('LUN-SQL02')],
  ])('given %o, then a later action can name it: %o', (first, later) => {
    expect(isRead(first, later)).toBe(true);
  });

  it.each([
    [{ do: 'createLun' }, extend('Data')],
    [{ do: 'createLun', name: 'Data' }, extend('LUN01')],
    [{ do: 'saveVm', vm: 'SQL01' }, extend('LUN SQL01')],
  ])('given %o, then a name that it cannot give is a mistake: %o', (first, later) => {
    expect(isRead(first, later)).toBe(false);
  });
});
