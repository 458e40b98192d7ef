import { expect, it } from 'vitest';
import { FIGURES } from '../../domain/business-figures/figures.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import { journalEntryText } from './action-text.ts';

it('given a change of all cost figures, then it is named as in the list of events, and no figure is taken for an object', () => {
  const args = Object.fromEntries(Object.keys(FIGURES).map((name) => [name, 50]));
  const entry = { name: 'configureMoney', args } as unknown as JournalEntry;
  expect(journalEntryText(entry, String)).toBe('Change cost figures');
});

const NAMES: Record<string, string> = {
  'cluster:1': 'HVCLUSTER01',
  'lun:1': 'Witness',
  'host:1': 'HVNODE01',
};

it.each([
  ['presentLun', { lun: 'lun:1', cluster: 'cluster:1' }, 'Present LUN: Witness'],
  ['createCluster', { name: 'NEW', nodes: ['host:1'], lun: 'lun:1' }, 'Create cluster: NEW'],
  ['createVm', { name: 'VM-NEW', host: 'host:1' }, 'Create: VM-NEW'],
])(
  'given %s with several objects, then it is named by the one that it changes or creates',
  (name, args, text) => {
    const entry = { at: 0, name, args } as unknown as JournalEntry;
    expect(journalEntryText(entry, (id) => NAMES[id])).toBe(text);
  },
);
