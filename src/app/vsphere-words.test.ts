import { expect, it } from 'vitest';
import { helpFor } from '../console/features/commands/search/help.ts';
import { counterpartsFor } from '../console/features/glossary/glossary.ts';
import { SEARCH_ITEMS } from '../learn/pages/search-items.ts';

const nothing = () => {};
const callbacks = {
  manualPages: [],
  items: SEARCH_ITEMS,
  onWord: nothing,
  onLearn: nothing,
  onEvents: nothing,
};

it.each([
  ['HA', 'failover'],
  ['vmotion', 'live migration'],
  ['maintenance mode', 'drain'],
  ['DRS', 'load balancing'],
  ['datastore', 'Cluster Shared Volume'],
  ['vSAN', 'Storage Spaces Direct'],
  ['admission control', 'cluster reserve'],
  ['isolation response', 'resiliency period'],
  ['VMware Tools', 'integration services'],
  ['EVC', 'processor compatibility'],
  ['ballooning', 'Dynamic Memory'],
])('given "%s", then the search and the glossary name %s', (typed, word) => {
  const found = helpFor(typed, [], callbacks).results.find(({ title }) => title.endsWith(`: ${word}`))!;
  for (const query of [typed, found.title])
    expect(counterpartsFor(query).map(({ title }) => title)).toContain(found.title);
});
