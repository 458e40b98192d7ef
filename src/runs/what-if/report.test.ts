import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Scenario } from '../../domain/scenario.ts';
import { MINUTE, SECOND } from '../../domain/units.ts';
import { scenarioIn } from '../../testing/case-file.ts';
import { sampleSize } from '../../testing/sample-size.ts';
import { report } from './report.ts';
import { finished, historyOf, randomHistory } from './testing/histories.ts';
import { downtimeInTrace } from './testing/trace-downtime.ts';
import { advice } from './report-advice.ts';

const byName = <T extends { name: string }>(rows: T[]) => rows.toSorted((a, b) => (a.name < b.name ? -1 : 1));

it('given random incidents, then the figures of each virtual machine equal the trace', () => {
  for (let number = 0, incidents = 0; incidents < sampleSize(15, 50); number += 1) {
    const seed = `report/${number}`;
    const { history, file } = randomHistory(seed);
    const expected = downtimeInTrace(file, { from: 0, to: history.at });
    const { machines } = finished(report(history));
    expect.soft(byName(machines), seed).toMatchObject(byName(expected));
    const unexplained = machines.filter(
      ({ downtimeMs, reason }) => downtimeMs > SECOND && (reason === '' || /\w:\d/.test(reason)),
    );
    expect.soft(unexplained, seed).toEqual([]);
    if (expected.length > 0) incidents += 1;
  }
});

const caseOf = (name: string) => {
  const text = readFileSync(new URL(`../../../scenarios/${name}/case.json`, import.meta.url), 'utf8');
  const file = { ...scenarioIn(JSON.parse(text)), expect: [] };
  return { file, history: historyOf({ ...file, orders: [] }, file.orders) };
};

it('given a quick migration, then its downtime is planned and memory is kept', () => {
  const [machine] = finished(report(caseOf('quick-migration').history)).machines;
  expect(machine).toMatchObject({ plannedMs: machine.downtimeMs, lostMemory: false });
});

it('given changes, then those that apply are measured as in the trace of the edited file, without later actions', () => {
  const { file, history } = caseOf('two-nodes-without-a-witness');
  const changes = (['noWitness', 'witness'] as const).map((kind) => ({ kind, name: 'CLUSTER1' }));
  const unhealed = { ...file, orders: file.orders.slice(0, 1) };
  const edited: Scenario = {
    ...unhealed,
    clusters: [{ ...file.clusters[0], quorumModel: 'NFSM', share: String.raw`\\FS1\W` }],
  };
  const [left, right] = [unhealed, edited].map(
    (it) =>
      downtimeInTrace(it, { from: 0, to: 11 * MINUTE }).filter(({ lastBackAt }) => lastBackAt === null)
        .length,
  );
  expect(finished(advice({ ...history, at: MINUTE }, changes))).toMatchObject({
    kind: 'witness',
    measure: 'stayDown',
    left,
    right,
  });
});
