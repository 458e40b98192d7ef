import { act, cleanup, fireEvent, screen, within, waitFor } from '@testing-library/react';
import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { CHANGE_KINDS, CHANGES, type Change } from '../../../../simulation/domain/replay/changes.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { createEngine } from '../../../../simulation/engine/engine.ts';
import { randomScenario } from '../../../../simulation/engine/testing/random-scenario.ts';
import { singleCases } from '../../worker/single-cases.ts';
import type { DatacenterStore } from '../../../../console/store/datacenter-store.ts';
import { fixedStoreOf } from '../../../../console/store/snapshot.ts';
import { scenarioIn } from '../../../../testing/random-runs/case-file.ts';
import { consoleOf } from '../../../../console/view-models/testing/datacenter.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { type RiskMarks, marksOf } from './marks.ts';
import { membersOf } from './members.ts';
import { pageOf, withPanes } from '../../../../console/features/map/testing/drawn.tsx';
import { MarkedMap } from './marked-map.tsx';
import { partsOfCase, caseIndexOfPart, type PlanPart } from '../../model/parts.ts';
import { tableOf } from '../../worker/table/testing/tables.ts';
import type { ImportFindings } from '../../model/analysis.ts';

afterEach(cleanup);
withPanes();

const sample = (name: string): Scenario =>
  scenarioIn(JSON.parse(readFileSync(`public/datacenters/${name}.json`, 'utf8')) as { orders: [] });
const storeOf = (scenario: Scenario) => fixedStoreOf(consoleOf(createEngine(scenario)).state());
const REFERENCE = storeOf(sample('reference'));

type Shown = { store?: DatacenterStore; row?: number; onChoose?: (part: PlanPart) => void };

const drawn = (marks: RiskMarks, { store = REFERENCE, row = 0, onChoose = () => {} }: Shown = {}) => {
  const { cluster } = membersOf(store.getState())[row];
  return pageOf('full', store, <MarkedMap {...{ cluster, marks, onChoose }} />);
};
const titlesOf = (page: Element, selector: string) =>
  Array.from(page.querySelectorAll<HTMLElement>(selector), ({ title }) => title);
const fix = (...changes: Change[]): RiskMarks => ({ fix: { repairs: false, changes } });

const SCENARIOS = [
  ...[
    'reference',
    'hyperconverged',
    'two-sites',
    'four-in-two-sites',
    'replica',
    'vmware-beside-hyper-v',
    'twelve-nodes',
  ].map((name) => [name, sample(name)] as const),
  ...Array.from(
    { length: sampleSize(5, 500) },
    (_, n) => [`random ${n}`, randomScenario(`marks ${n}`)] as const,
  ),
];

it.each(SCENARIOS)(
  'given %s with every part weak, then each single failure has a button that chooses it',
  async (_, scenario) => {
    const { cases } = singleCases(createEngine(scenario).world);
    const chosen = new Set<number>();
    const onChoose = (part: PlanPart) => chosen.add(caseIndexOfPart({ cases }, part));
    const store = storeOf(scenario);
    for (const row of membersOf(store.getState()).keys())
      drawn({ weak: cases.flatMap(partsOfCase) }, { store, row, onChoose });
    // Drives are drawn by a part that loads later.
    await waitFor(() => {
      for (const button of document.querySelectorAll('button[data-weak]')) fireEvent.click(button);
      expect(cases.filter((__, place) => !chosen.has(place)).map(({ subject }) => subject)).toEqual([]);
    });
  },
);

it('given any change, then it is drawn as a fix, but only in the picture of its own cluster', () => {
  const names = { clusters: 'HVCLUSTER01', networks: 'VM traffic', arrays: 'MD3000i', vms: 'VM-SQL01' };
  const isDrawn = (change: Change) => {
    const has = drawn(fix(change)).querySelector('[data-fixed]') !== null;
    cleanup();
    return has;
  };
  const missing = CHANGE_KINDS.filter((kind) => {
    const { of } = CHANGES[kind];
    return !isDrawn({ kind, ...(of && { name: names[of] }) });
  });
  expect(missing).toEqual([]);
  expect(isDrawn({ kind: 'oneMoreNode', name: 'OTHER' })).toBe(false);
});

it('given one more host for the second site, then it stands in that site', () => {
  drawn(fix({ kind: 'oneMoreNode', name: 'HVCLUSTER01', site: 'Site B' }), {
    store: storeOf(sample('two-sites')),
  });
  const isIn = (name: string) => within(screen.getByRole('group', { name })).queryByText('+ Host') !== null;
  expect([isIn('Site A'), isIn('Site B')]).toEqual([false, true]);
});

it('given machines that go down, then their tips have names and times, and their hosts count them', () => {
  const down = [
    { name: 'VM-DC02', downtimeMs: 90_000 },
    { name: 'VM-SQL01', downtimeMs: null },
  ];
  const page = drawn({ down });
  expect(titlesOf(page, '[data-fate]')).toEqual(['VM-DC02: down for 1 min 30 s', 'VM-SQL01: stays down']);
  screen.getByRole('img', { name: 'HVNODE02, 4 machines, 1 down, 1 back later' });
});

it('given a picture to choose from, then it is one tab stop, which begins at the chosen part and follows the keys', () => {
  const onChoose = vi.fn<(part: PlanPart) => void>();
  drawn({ failing: [{ kind: 'array', name: 'MD3000i' }] }, { onChoose });
  const picture = within(screen.getByRole('toolbar', { name: 'Picture of HVCLUSTER01' }));
  const stops = () => picture.getAllByRole('button').filter(({ tabIndex }) => tabIndex === 0);
  expect(stops()).toEqual([picture.getByRole('button', { name: /^MD3000i/, pressed: true })]);
  act(() => stops()[0].focus());
  fireEvent.keyDown(document.activeElement!, { key: 'End' });
  expect(stops()).toEqual([document.activeElement]);
  fireEvent.click(document.activeElement!);
  expect(onChoose).toHaveBeenCalledWith({ kind: 'controller', name: 'MD3000i', which: 'B' });
});

const NO_FINDINGS = { idle: [], renamed: [], isChanged: false, changedClusters: [] };

describe('the marks of the table', () => {
  const scenario = sample('two-node');
  const store = storeOf(scenario);
  const table = tableOf(scenario, true);
  const marksWith = (findings: ImportFindings) =>
    marksOf({ ...table, imported: { verdict: [], questions: [], findings } }, table.columns.patching!.worst!);

  it('given one site with one array, then no host is weak, and an outage of the array takes all machines down', () => {
    const [{ name }] = scenario.arrays;
    const page = drawn(marksOf(table, { failure: 'storage', subject: name }), { store });
    expect(titlesOf(page, 'button[data-failing]')).toEqual([`${name}, OK`]);
    expect(page.querySelector('.map-node-head[data-weak]')).toBeNull();
    expect(page.querySelectorAll('[data-fate=down]')).toHaveLength(scenario.vms.length);
  });

  it.each(['vmware', 'other-platform'] as const)(
    'given an import of %s, then its made-up witness is not drawn',
    (topic) => {
      const imported = { ...NO_FINDINGS, assumptions: [], evidence: [{ topic, cluster: 'HVCLUSTER01' }] };
      const marks = marksWith(imported);
      for (const one of [REFERENCE, storeOf(sample('two-sites'))]) {
        expect(drawn({}, { store: one }).textContent).toMatch(/witness/i);
        expect(drawn(marks, { store: one }).textContent).not.toMatch(/witness/i);
      }
    },
  );

  it('given an import, then what is assumed and not answered is unknown, and missing machines are counted', () => {
    const imported: ImportFindings = {
      assumptions: [
        { topic: 'site' },
        { topic: 'paths', answered: true },
        { topic: 'vsan', cluster: 'OTHER' },
        { topic: 'missing-machines', count: 44 },
      ],
      evidence: [],
      ...NO_FINDINGS,
    };
    const page = drawn(marksWith(imported), { store });
    expect(titlesOf(page, 'button[data-unknown]')).toEqual(['Site, Up, One site, assumed']);
    expect(page.textContent).toContain('44 running machines are not in the file');
  });
});

it('given a cluster with replicas in another site, then each picture has the other end, and the arrow leads to the replicas', () => {
  const store = storeOf(sample('replica'));
  const [primary, replica] = [0, 1].map((row) => drawn({}, { store, row }));
  expect(within(primary).getByRole('group', { name: 'Site B' }).textContent).toMatch(/B1.*Replicas: 2/);
  expect(within(primary).queryByRole('button', { name: /^B1/ })).toBeNull();
  expect(primary.querySelector('.map-to-second')!.textContent).toMatch(/^Replication\s*Normal$/);
  expect(within(replica).queryByRole('button', { name: /^A1/ })).toBeNull();
  expect(replica.querySelector('.map-to-second')).not.toBeNull();
});
