import { expect, it } from 'vitest';
import type { JournalEntry } from '../../protocol/commands.ts';
import { actionText } from './action-text.ts';

it('given a change of cost figures, then it is named as in the list of events', () => {
  const entry = { name: 'configureMoney', args: { employees: 50 } } as JournalEntry;
  expect(actionText(entry, String)).toBe('Change cost figures');
});

it('given an action on a LUN, then the abbreviation keeps its capitals', () => {
  const entry = { at: 0, name: 'presentLun', args: { cluster: 'cluster:1' } } as unknown as JournalEntry;
  expect(actionText(entry, () => 'HVCLUSTER01')).toBe('Present LUN: HVCLUSTER01');
});
