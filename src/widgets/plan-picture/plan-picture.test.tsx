import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { CHANGE_KINDS, CHANGES, type Change } from '../../domain/runs/changes.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { Analysis } from '../../domain/weak-points/analysis.ts';
import { createEngine } from '../../engine/engine.ts';
import { savedAtStart } from '../../runs/weak-points/job.ts';
import { singleCases } from '../../runs/weak-points/single-cases.ts';
import { analyze } from '../../runs/weak-points/testing/analyze.ts';
import { scenarioIn } from '../../testing/case-file.ts';
import { consoleOf } from '../../explain/testing/datacenter.ts';
import { drawingsOf } from './drawing.ts';
import { marksOf, partsOfCase, placeOfPart, type Marks, type PlanPart } from './marks.ts';
import { PlanPicture } from './plan-picture.tsx';

afterEach(cleanup);

const sample = (name: string): Scenario =>
  scenarioIn(JSON.parse(readFileSync(`public/datacenters/${name}.json`, 'utf8')) as { orders: [] });
const drawingsIn = (scenario: Scenario) => drawingsOf(consoleOf(createEngine(scenario)).state());
const [REFERENCE] = drawingsIn(sample('reference'));

/** No store is above it. */
const drawn = (marks: Marks, drawing = REFERENCE) =>
  render(<PlanPicture drawing={drawing} marks={marks} />).container;
const titlesOf = (page: Element, selector: string) =>
  Array.from(page.querySelectorAll<HTMLElement>(selector), ({ title }) => title);
const fix = (...changes: Change[]): Marks => ({ fix: { repairs: false, changes } });

it.each(['reference', 'hyperconverged', 'two-sites', 'vmware-beside-hyper-v'])(
  'given %s with every part weak, then each single failure has a part that chooses it',
  (name) => {
    const { cases } = singleCases(createEngine(sample(name)).world);
    const chosen = new Set<number>();
    const onChoose = (part: PlanPart) => chosen.add(placeOfPart({ cases }, part));
    for (const drawing of drawingsIn(sample(name)))
      render(
        <PlanPicture drawing={drawing} marks={{ weak: cases.flatMap(partsOfCase) }} onChoose={onChoose} />,
      );
    for (const button of document.querySelectorAll('button[data-weak]')) fireEvent.click(button);
    expect(cases.filter((_, place) => !chosen.has(place)).map(({ subject }) => subject)).toEqual([]);
  },
);

it('given any change, then it is drawn as a fix, but only in the picture of its own cluster', () => {
  const names = { clusters: 'HVCLUSTER01', networks: 'VM traffic', arrays: 'MD3000i', vms: 'VM-SQL01' };
  const isDrawn = (change: Change) => {
    const has = drawn(fix(change)).querySelector('.plan-added') !== null;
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
  const [drawing] = drawingsIn(sample('two-sites'));
  const page = drawn(fix({ kind: 'oneMoreNode', name: 'HVCLUSTER01', site: 'Site B' }), drawing);
  expect(
    Array.from(page.querySelectorAll('.plan-site'), (site) => site.querySelectorAll('.plan-new-host').length),
  ).toEqual([0, 1]);
});

it('given machines that go down, then their tips have names and times, and their hosts count them', () => {
  const down = [
    { name: 'VM-DC02', downtimeMs: 90_000 },
    { name: 'VM-SQL01', downtimeMs: null },
  ];
  const page = drawn({ down });
  expect(titlesOf(page, '[data-fate]')).toEqual(['VM-DC02: down for 1 min 30 s', 'VM-SQL01: stays down']);
  screen.getByRole('img', { name: 'HVNODE02, 4 machines, 1 down, 1 back later' });
  expect(page.querySelector('button')).toBeNull();
});

it('given a picture to choose from, then it is one tab stop, which begins at the chosen part and follows the keys', () => {
  const onChoose = vi.fn<(part: PlanPart) => void>();
  render(
    <PlanPicture
      drawing={REFERENCE}
      marks={{ failing: [{ kind: 'array', name: 'MD3000i' }] }}
      onChoose={onChoose}
    />,
  );
  const picture = within(screen.getByRole('toolbar', { name: 'Picture of HVCLUSTER01' }));
  const stops = () => picture.getAllByRole('button').filter(({ tabIndex }) => tabIndex === 0);
  expect(stops()).toEqual([picture.getByRole('button', { name: 'Array MD3000i', pressed: true })]);
  act(() => stops()[0].focus());
  fireEvent.keyDown(document.activeElement!, { key: 'End' });
  expect(stops()).toEqual([document.activeElement]);
  fireEvent.click(document.activeElement!);
  expect(onChoose).toHaveBeenCalledWith({ kind: 'witness', name: 'HVCLUSTER01' });
});

it('given a host that is already down, then it says so, and the repair is drawn in it alone', () => {
  const page = drawn({
    broken: [{ name: 'HVNODE02', state: 'down', isFault: true }],
    fix: { repairs: true, changes: [] },
  });
  screen.getByRole('img', { name: /^HVNODE02, already down/ });
  expect(page.querySelectorAll('.plan-added')).toHaveLength(1);
  expect(page.querySelector('[data-out=down] .plan-added')!.textContent).toBe('+ Repair');
});

const NO_FINDINGS = { idle: [], renamed: [], isChanged: false, changedClusters: [] };

describe('the marks of an analysis', () => {
  const scenario = sample('two-node');
  const analysis = analyze({ saved: savedAtStart(scenario), singlesOnly: true });
  const [drawing] = drawingsIn(scenario);

  it('given one site with one array, then both are weak, no host is, and the array takes all machines down', () => {
    const [{ name }] = scenario.arrays;
    const page = drawn(marksOf(analysis, placeOfPart(analysis, { kind: 'array', name })), drawing);
    expect(titlesOf(page, '.plan-piece[data-weak]')).toEqual(
      expect.arrayContaining(['Site, weak point, Only one', `Array ${name}, weak point, Only one`]),
    );
    expect(page.querySelector('.plan-host[data-weak]')).toBeNull();
    expect(page.querySelectorAll('[data-fate=down]')).toHaveLength(scenario.vms.length);
  });

  it.each(['vmware', 'other-platform'] as const)(
    'given an import of %s, then its made-up witness is not drawn',
    (topic) => {
      const imported = { ...NO_FINDINGS, assumptions: [], evidence: [{ topic, cluster: 'HVCLUSTER01' }] };
      const marks = marksOf({ ...analysis, weakPoints: [], imported });
      for (const one of [REFERENCE, { ...REFERENCE, witness: 'File share witness' }]) {
        expect(drawn({}, one).textContent).toMatch(/witness/i);
        expect(drawn(marks, one).textContent).not.toMatch(/witness/i);
      }
    },
  );

  it('given an import, then what is assumed and not answered is unknown, and missing machines are counted', () => {
    const imported: Analysis['imported'] = {
      assumptions: [
        { topic: 'site' },
        { topic: 'paths', answered: true },
        { topic: 'vsan', cluster: 'OTHER' },
        { topic: 'missing-machines', count: 44 },
      ],
      evidence: [],
      ...NO_FINDINGS,
    };
    const page = drawn(marksOf({ ...analysis, weakPoints: [], imported }), drawing);
    expect(titlesOf(page, '.plan-piece[data-unknown]')).toEqual(['Site, One site, assumed']);
    expect(page.textContent).toContain('44 running machines are not in the file');
    expect(page.querySelectorAll('.plan-missing .plan-machine')).toHaveLength(44);
  });
});

it('given a cluster with replicas in another site, then each picture has the other end, and the arrow leads to the replicas', () => {
  const [primary, replica] = drawingsIn(sample('replica'));
  const arrowIn = (page: Element) => page.querySelector<HTMLElement>('.plan-link[data-head]')!;
  const page = drawn({}, primary);
  expect(page.querySelector('.plan-partner')!.textContent).toMatch(/^Site BCLUSTER-B5\scopies$/);
  expect([arrowIn(page).dataset.head, arrowIn(page).textContent]).toEqual(['forth', 'Replication Normal']);
  expect(arrowIn(drawn({}, replica)).dataset.head).toBe('back');
});
