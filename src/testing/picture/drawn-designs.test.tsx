/** The Overview draws each design as it is built. Expected parts come from the datacenter files. */
import { cleanup, within } from '@testing-library/react';
import { readFileSync } from 'node:fs';
import { afterEach, expect, it } from 'vitest';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { consoleOf } from '../../console/view-models/testing/datacenter.ts';
import { SmallMap } from '../../console/features/map/small-map.tsx';
import { pageOf, withPanes } from '../../console/features/map/testing/drawn.tsx';
import { replayPlansOf } from '../../simulation/what-if/history.ts';
import { scenarioIn } from '../random-runs/case-file.ts';

withPanes();
afterEach(cleanup);

const sample = (name: string): Scenario =>
  scenarioIn(JSON.parse(readFileSync(`public/datacenters/${name}.json`, 'utf8')) as { orders: [] });

const opened = (scenario: Scenario) => {
  const lab = consoleOf(createEngine(scenario));
  lab.state();
  return lab;
};

const textsOf = (root: Element, selector: string) =>
  Array.from(root.querySelectorAll(selector), ({ textContent }) => textContent.trim());
const group = (page: HTMLElement, name: string) => within(page).getByRole('group', { name });

it('given the reference, then it names the switch of its machines, counts the other networks, and has paths from each host, and a named witness', () => {
  const page = pageOf('full', opened(sample('reference')).store);
  expect(textsOf(page, '[data-kind=switch]')).toEqual(['VM traffic']);
  expect(page.textContent).toContain(`${sample('reference').networks.length - 1} networks`);
  expect(page.querySelectorAll('[data-kind=paths]')).toHaveLength(4);
  expect(textsOf(page, '[data-kind=witness]')).toEqual(['Witness']);
});

it.each([
  ['reference', 'phone'],
  ['twelve-nodes', 'full'],
  ['vmware-beside-hyper-v', 'full'],
] as const)(
  'given %s on the %s Map, then its array is one box below the hosts, and VM traffic is named',
  (name, map) => {
    const scenario = sample(name);
    const page = pageOf(map, opened(scenario).store);
    expect(textsOf(page, '[data-kind=array]')).toEqual([scenario.arrays[0].name]);
    expect(textsOf(group(page, 'Storage'), '[data-kind=array]')).toHaveLength(1);
    expect(textsOf(page, '[data-kind=switch]')).toContain('VM traffic');
  },
);

it('given a three-way mirror on four servers, then each has its drives and three of four parts, and there is no array', () => {
  const scenario = sample('hyperconverged');
  const page = pageOf('full', opened(scenario).store);
  const servers = scenario.hosts.map(({ name }) => group(page, name));
  expect(servers.map((one) => textsOf(one, '.map-copy').join(''))).toEqual(['ABC', 'ABD', 'ACD', 'BCD']);
  expect(servers.map((one) => textsOf(one, '[data-kind=paths]'))).toEqual(servers.map(() => ['4 drives']));
  // A and D span two gaps between servers, B and C three, and each gap has two pieces.
  expect(page.querySelectorAll('.map-join')).toHaveLength(2 * (2 + 3 + 3 + 2));
  expect(within(page).queryByRole('group', { name: 'Storage' })).toBeNull();
});

it.each(['full', 'phone'] as const)(
  'given two sites on the %s Map, then each is a frame with its hosts and its array, with the links between them',
  (map) => {
    const page = pageOf(map, opened(sample('four-in-two-sites')).store);
    const inside = (site: string) => textsOf(group(page, site), '.map-node-name, [data-kind=array]');
    expect([inside('Site A'), inside('Site B')]).toEqual([
      ['HV-A1', 'HV-A2', 'FLASH-A'],
      ['HV-B1', 'HV-B2', 'FLASH-B'],
    ]);
    expect(textsOf(page, '.map-between [data-kind=link]')).toEqual([
      'WAN',
      expect.stringMatching(/^Replication.*Synchronous$/),
    ]);
  },
);

it.each([
  [{ kind: 'secondSwitch', name: 'VM traffic' }, /^Switch VM traffic[^,]/],
  [{ kind: 'oneMoreNode', name: 'HVCLUSTER01' }, /^HVNODE05/],
] as const)(
  'given the change %j, then the small Map draws what it adds as a fix, and nothing in the original',
  (change, title) => {
    const scenario = sample('reference');
    const changed = replayPlansOf({ scenario, actions: [], at: 0, shown: '' }).changed(change);
    if ('reason' in changed) throw new Error(changed.reason);
    const { store } = opened(scenario);
    const view = <SmallMap original={store.getState().tables} />;
    const added = (page: HTMLElement) =>
      Array.from(page.querySelectorAll<HTMLElement>('.map-added:not(.map-cable)'), (one) => one.title);
    expect(added(pageOf('compared', opened(changed.scenario).store, view))).toEqual([
      expect.stringMatching(title),
    ]);
    expect(added(pageOf('compared', store, view))).toEqual([]);
  },
);
