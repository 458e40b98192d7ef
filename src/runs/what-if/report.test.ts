import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Scenario } from '../../domain/scenario.ts';
import { MINUTE, SECOND } from '../../domain/units.ts';
import { diceOf } from '../../engine/testing/dice.ts';
import { scenarioIn } from '../../testing/case-file.ts';
import { sampleSize } from '../../testing/sample-size.ts';
import { report, savings } from './report.ts';
import { finished, historyOf, randomHistory } from './testing/histories.ts';
import { downtimeInTrace } from './testing/trace-downtime.ts';

const byName = <T extends { name: string }>(rows: T[]) => rows.toSorted((a, b) => (a.name < b.name ? -1 : 1));

it('given random incidents and random periods, then the figures of each virtual machine equal the trace', () => {
  for (let number = 0, incidents = 0; incidents < sampleSize(15, 50); number += 1) {
    const seed = `report/${number}`;
    const { history, file } = randomHistory(seed);
    const dice = diceOf(seed);
    const partOfHalf = () => Math.floor((dice.roll() * history.at) / 2);
    const period = { from: partOfHalf(), to: history.at - partOfHalf() };
    const expected = downtimeInTrace(file, period);
    expect.soft(byName(finished(report(history, period)).machines), seed).toMatchObject(byName(expected));
    if (expected.length > 0) incidents += 1;
  }
});

const caseOf = (name: string) => {
  const text = readFileSync(new URL(`../../../scenarios/${name}/case.json`, import.meta.url), 'utf8');
  const file = { ...scenarioIn(JSON.parse(text)), expect: [] };
  return { file, history: historyOf({ ...file, orders: [] }, file.orders) };
};

it('given a period that begins after a node was lost, then the cause is named and only the period counts', () => {
  expect(finished(report(caseOf('node-dies').history, { from: 2 * SECOND, to: 10 * MINUTE }))).toMatchObject({
    beganAt: 0,
    isFaithful: true,
    warnings: ['Not repaired: NODE2 lost power.'],
    machines: [{ downtimeMs: 100_500, plannedMs: 0, lostMemory: true, causes: ['NODE2 lost power'] }],
    moments: [
      { at: 0, text: 'NODE2 lost power' },
      { at: 6_000, text: 'NODE2 was removed from the active failover cluster membership' },
      { at: 6_000, text: 'NODE1 kept quorum' },
      { at: 102_500, text: 'SQL01 was available again' },
    ],
  });
});

it('given a node that is cut off and reconnected, then each side has its result, and the repair is told', () => {
  const { file } = caseOf('node-dies');
  const fault = { fault: 'partition', host: 'NODE2' } as const;
  const history = historyOf({ ...file, orders: [] }, [
    { at: 0, do: 'injectFault', ...fault },
    { at: MINUTE, do: 'healFault', ...fault },
  ]);
  expect(finished(report(history, { from: 0, to: 10 * MINUTE })).moments.map(({ text }) => text)).toEqual(
    expect.arrayContaining([
      'NODE1 kept quorum',
      'NODE2 lost quorum: 1 of 3 votes, 2 needed',
      'The connection of NODE2 to the other hosts was restored',
    ]),
  );
});

it('given a quick migration, then its downtime is planned and memory is kept', () => {
  const [machine] = finished(
    report(caseOf('quick-migration').history, { from: 0, to: 10 * MINUTE }),
  ).machines;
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
  const back = downtimeInTrace(edited, { from: 0, to: 11 * MINUTE }).map(({ downtimeMs }) => downtimeMs);
  const down = downtimeInTrace(unhealed, { from: 0, to: 11 * MINUTE }).filter((it) => it.lastBackAt === null);
  const [found, ...others] = finished(savings(history, { from: 0, to: MINUTE, beganAt: 0 }, changes));
  expect([found.change, others]).toEqual([changes[1], []]);
  expect(found.staying).toMatchObject({ saved: { length: down.length }, lost: [], either: 0 });
  expect(found.staying.saved.filter((ms) => ms > 0).toSorted((a, b) => a - b)).toEqual(
    back.toSorted((a, b) => a - b),
  );
});

it('given a change that alters an earlier outage, then its figures for a later one are marked', () => {
  const { history } = caseOf('quick-migration');
  const isMarked = (from: number) =>
    finished(
      savings(history, { from, to: 10 * MINUTE, beganAt: from }, [
        { kind: 'liveMigration', name: 'CLUSTER1' },
      ]),
    )[0].differsBefore;
  expect([isMarked(0), isMarked(9 * MINUTE)]).toEqual([false, true]);
});

it('given random histories and periods, then each downtime has a reason, and changes are measured against their sum', () => {
  for (let number = 0; number < sampleSize(8, 100); number += 1) {
    const seed = `savings/${number}`;
    const { history } = randomHistory(seed);
    const from = Math.floor((diceOf(seed).roll() * history.at) / 2);
    const period = { from, to: from + 15 * MINUTE };
    const { machines, beganAt } = finished(report(history, period));
    const changes = [{ kind: 'moreMemory', name: 'CLUSTER1' } as const];
    const [{ left, staying }] = finished(savings(history, { ...period, beganAt }, changes));
    const unexplained = machines.filter(
      ({ downtimeMs, reason }) => downtimeMs > SECOND && (reason === '' || /\w:\d/.test(reason)),
    );
    expect.soft(unexplained, seed).toEqual([]);
    const total = machines.reduce((sum, { downtimeMs }) => sum + downtimeMs, 0);
    const leftOut = staying.saved.length + staying.lost.length + staying.either;
    expect.soft(left.downtimeMs === total || (leftOut > 0 && left.downtimeMs < total), seed).toBe(true);
  }
});
