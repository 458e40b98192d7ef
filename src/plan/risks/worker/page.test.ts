/** The tiles, the headline and the card of Risks, from real analyses. */
import { expect, it } from 'vitest';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { isSingle, type Analysis } from '../model/analysis.ts';
import { riskCardOf } from '../model/page/card.ts';
import { firstRisk, riskPageOf } from '../model/page/page.ts';
import { riskRowsOf } from '../model/page/rows.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { AnalysisAgenda } from './agenda.ts';
import { savedAtStart } from './job.ts';
import { downReasonsOf } from './reasons.ts';
import { createRiskTasks } from './tasks.ts';
import { analyze } from './testing/analyze.ts';

/** Three nodes without a witness: any one may fail, and no two. */
const THREE = datacenter({ nodes: 3, vmsPerNode: 1, quorumModel: 'NM' });

const shown = (analysis: Analysis, isRunning = false, { hosts, vms } = THREE) => {
  const names = (all: readonly { name: string }[]) => new Set(all.map(({ name }) => name));
  const members = {
    cluster: 'CLUSTER1',
    hosts: names(hosts),
    machines: names(vms),
    copied: names([]),
  };
  const rows = riskRowsOf(analysis, [members]);
  const page = riskPageOf(analysis, rows, rows[0], isRunning);
  return { ...page, card: riskCardOf(analysis, rows[0], firstRisk(page)!) };
};

const imported = (more: Partial<Scenario>) => shown(analyze({ saved: savedAtStart({ ...THREE, ...more }) }));

it('given a running analysis, then a tile keeps its place and its words once it is shown, and the worst come first', () => {
  const { open, answer } = createRiskTasks();
  const agenda = new AnalysisAgenda(open({ saved: savedAtStart(THREE) }));
  const steps: Analysis[] = [];
  for (let question = agenda.next(); question; question = agenda.next()) {
    steps.push(agenda.analysis());
    agenda.add(answer(question));
  }
  const { tiles, sentence, card } = shown(agenda.analysis());
  for (const step of steps) {
    const early = shown(step, true).tiles.filter(({ state }) => state !== 'waiting');
    expect(early).toEqual(tiles.slice(0, early.length));
  }
  expect(shown(steps[3], true).tiles).toMatchObject([{ id: 'host', figure: 'Recovers' }]);
  const down = tiles.slice(1).map(({ figure }) => Number.parseInt(figure) || 0);
  expect(down).toEqual(down.toSorted((a, b) => b - a));
  expect(tiles.find(({ id }) => id === 'pair')).toMatchObject({ state: 'weak', figure: '3 down' });
  expect(sentence).toMatch(/^Survives the loss of any one host, but has \w+ weak points\.$/);
  expect(card.fix!.change).toMatchObject({ today: { value: '3' }, fixed: { value: '0' } });
});

it('given a canceled analysis, then no tile says that a failure is survived whose cases were not all played', () => {
  const whole = analyze({ saved: savedAtStart(THREE) });
  const cells = whole.cells.map((cell, place) => (place < 2 ? cell : null));
  const { tiles, sentence } = shown({ ...whole, cells, weakPoints: [], isComplete: false });
  expect(new Set(tiles.map(({ figure }) => figure))).toEqual(new Set(['Cannot tell']));
  expect(sentence).toMatch(/^The loss of 2 of 3\shosts has been played/);
});

it('given files that lack machines, then no simulated survival has the large type, and the card asks for other files', () => {
  const { tiles, card, sentence } = imported({ assumptions: [{ topic: 'missing-machines', count: 44 }] });
  expect(sentence).toBe('Your files cannot tell whether CLUSTER1 survives the loss of a host.');
  expect(tiles[0]).toMatchObject({ state: 'unsure', figure: 'Cannot tell', note: 'Simulated: recovers' });
  expect(tiles.filter(({ state }) => state === 'fine')).toEqual([]);
  expect(card).toMatchObject({ needsFiles: true, fix: null });
});

it('given VMware with HA off, then each platform has a row, and the play on Hyper-V does not speak for VMware', () => {
  const evidence = (['vmware', 'ha-off'] as const).map((topic) => ({ topic, cluster: 'CLUSTER1' }));
  const analysis = analyze({
    saved: savedAtStart({ ...THREE, assumptions: [{ topic: 'boot-times' }], evidence }),
  });
  const { tiles, sentence, card, risks } = shown(analysis);
  expect(sentence).toBe('CLUSTER1 on VMware does not survive the loss of a host.');
  expect(tiles[0]).toMatchObject({ state: 'weak', figure: 'Does not survive' });
  expect(tiles.map(({ id }) => id)).toContain('files');
  expect(risks.filter((risk) => !isSingle(risk)).map(({ state }) => state)).toEqual(['noted', 'noted']);
  expect(card.place).toBeNull();
});

it('given two imported VMware hosts, then the loss of both leaves all down, and is no risk', () => {
  const two = datacenter({ nodes: 2, vmsPerNode: 1 });
  const evidence = [{ topic: 'vmware' as const, cluster: 'CLUSTER1' }];
  const saved = savedAtStart({
    ...two,
    assumptions: (['witness', 'array', 'site', 'switches'] as const).map((topic) => ({ topic })),
    evidence,
  });
  const { tiles } = shown(analyze({ saved }), false, two);
  for (const kind of ['pair', 'maintenance'])
    expect(tiles.find(({ id }) => id === kind)).toMatchObject({ state: 'noted', figure: '2 down' });
});

it('given a storage path that has failed, then the line below the headline says that a fault is active', () => {
  const analysis = analyze({ saved: savedAtStart(THREE) });
  expect(shown(analysis).detail).not.toContain('active faults');
  const broken = [{ name: 'the active fault', isFault: true }];
  expect(shown({ ...analysis, broken }).detail).toContain('The results include active faults');
});

it('given both nodes of one site without power on 2008, then the reason says why those of the other site do not help', () => {
  const engine = createEngine(productDatacenter('two-sites'));
  const { hosts, vms } = engine.world;
  for (const { id: host } of Object.values(hosts).filter(({ name }) => name.startsWith('HV-A')))
    engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host } });
  engine.runUntil(20 * MINUTE);
  const down = Object.values(vms).map(({ id }) => id);
  expect(downReasonsOf(engine.world, down)[0].text).toContain(
    'The nodes of another site cannot reach the disks',
  );
});
