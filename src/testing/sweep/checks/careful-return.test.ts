/** Histories in which Return to normal was once careless. */
import { expect, it } from 'vitest';
import { sweptHistory } from '../histories.ts';
import { upgradeHistory } from '../upgrade-histories.ts';
import { carelessReturn } from './careful-return.ts';

it.each([
  ['an evicted node', sweptHistory, 'n1-sweep-45'],
  ['a home with older processors', sweptHistory, 'n1-sweep-93'],
  ['a home with processors of another vendor', sweptHistory, 'n1-sweep-115'],
  ['a machine that failed over without its host', sweptHistory, 'n1-sweep-145'],
  ['live migrations that wait for each other on 2008 R2', sweptHistory, 'n1-sweep-274'],
  ['a node that left with no target for its roles', sweptHistory, 'n2-sweep-30'],
  ['a home with memory for only one of two', sweptHistory, 'n2-sweep-137'],
  ['an upgrade that failed a role back by a quick migration', upgradeHistory, 'n1-sweep-523'],
  ['an evacuation during an upgrade', upgradeHistory, 'home-upgrade-sweep-89'],
  ['an upgrade that moved two machines in one role', upgradeHistory, 'home-sweep-535'],
])(
  'given %s, then no service stops in vain, and each machine that can ends at home',
  (_, historyOf, seed) => {
    expect(carelessReturn(historyOf(seed))).toEqual([]);
  },
);
