import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runToCompletion } from '../../../lib/slices.ts';
import { SECOND } from '../../domain/units.ts';
import { outages as listOutages } from '../../engine/answers/outage-list.ts';
import { isFreeze } from '../../domain/outages/freezes.ts';
import { storedForm } from '../../engine/stored/form.ts';
import { fault, playedTo } from '../../../console/features/report/incident/testing/pages.ts';
import { shownChecksum } from '../../engine/kernel/shown-checksum.ts';
import { compareRuns } from '../compare.ts';
import { proveCauses } from '../contributors.ts';
import { NOT_REPEATED } from '../prove.ts';
import { scenarioIn } from '../../../testing/random-runs/case-file.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { headless } from '../testing/headless.ts';
import { buildReport } from './report.ts';
import { finished, historyOf, randomHistory } from '../testing/histories.ts';
import { downtimeInTrace } from '../testing/trace-downtime.ts';

const byName = <T extends { name: string }>(rows: T[]) => rows.toSorted((a, b) => (a.name < b.name ? -1 : 1));

it('given random incidents, then the figures of each virtual machine equal the trace', () => {
  for (let number = 0, incidents = 0; incidents < sampleSize(5, 50); number += 1) {
    const seed = `report/${number}`;
    const { history, file } = randomHistory(seed);
    const expected = downtimeInTrace(file, { from: 0, to: history.at });
    const { machines } = finished(buildReport(history));
    const { outages } = runToCompletion(listOutages(headless({ ...file, untilMs: history.at }), {}));
    const paused = new Set(
      outages.flatMap(({ name, planned, ms, frozenMs }) =>
        (planned && ms <= 2 * SECOND) || frozenMs !== undefined ? name : [],
      ),
    );
    // The trace also has the pauses of live migrations, and lacks frozen time, which the sweep checks.
    const isComparable = ({ name }: { name: string }) => !paused.has(name);
    expect
      .soft(byName(machines.filter(isComparable)), seed)
      .toMatchObject(byName(expected.filter(isComparable)));
    const unexplained = machines.filter(
      ({ downtimeMs, reason }) => downtimeMs > SECOND && (reason === '' || /\w:\d/.test(reason)),
    );
    expect.soft(unexplained, seed).toEqual([]);
    if (expected.length > 0) incidents += 1;
  }
});

const caseOf = (name: string) => {
  const text = readFileSync(new URL(`../../../../scenarios/${name}/case.json`, import.meta.url), 'utf8');
  const file = { ...scenarioIn(JSON.parse(text)), expect: [] };
  return { file, history: historyOf({ ...file, orders: [] }, file.orders) };
};

it('given a quick migration, then its downtime is planned and memory is kept', () => {
  const [machine] = finished(buildReport(caseOf('quick-migration').history)).machines;
  expect(machine).toMatchObject({ plannedMs: machine.downtimeMs, lostMemory: false });
});

it('given a mail server that fails before its last log is copied, then that log is lost work', () => {
  const { worstLoss, machines } = finished(buildReport(caseOf('ccr-loses-its-last-logs').history));
  expect(worstLoss).toEqual({ name: 'EX01', workLostMs: 0, logs: 1 });
  expect(machines).toMatchObject([{ name: 'EX01', workLost: 'the mail in 1 log file' }]);
});

it('given a fire, then a machine without a copy has lost all its work, and a domain controller none', () => {
  const actions = [fault(10 * SECOND, { kind: 'siteDestroyed', site: 'site:1' })];
  const {
    scenario,
    engine: { world },
  } = playedTo('wholesaler', actions, 60 * SECOND);
  const { worstLoss, machines } = finished(
    buildReport({ scenario, actions, at: world.now, shown: shownChecksum(world) }),
  );
  const lostBy = Object.fromEntries(machines.map(({ name, workLost }) => [name, workLost]));
  expect(worstLoss).toMatchObject({ isTotal: true });
  expect(lostBy).toMatchObject({ FILE: 'all data', DC1: '', SQL: expect.stringMatching(/\d/) });
});

it('given a record without a freeze that a replay has, then the report tells the record, and no what-if passes for it', () => {
  const actions = [
    fault(10 * SECOND, { kind: 'storagePathLoss', host: 'host:3', path: 'active' }),
    fault(60 * SECOND, { kind: 'nodePowerLoss', host: 'host:2' }),
  ];
  const {
    scenario,
    engine: { world },
  } = playedTo('reference', actions, 400 * SECOND);
  const history = { scenario, actions, at: world.now, shown: shownChecksum(world) };
  const state = structuredClone(storedForm(world));
  expect(finished(buildReport({ ...history, state }))).toMatchObject({
    isFaithful: true,
    machines: { length: 8 },
  });

  state.outages.past = state.outages.past.filter((outage) => !isFreeze(outage));
  const earlier = { ...history, state };
  expect(finished(buildReport(earlier))).toMatchObject({
    machines: { length: 4 },
    isLossKnown: true,
    untested: expect.stringContaining('shows what was recorded'),
  });
  expect(finished(compareRuns(earlier, history, world.now))).toMatchObject({
    comparison: { isFaithful: false },
  });
  expect(() => finished(proveCauses(earlier))).toThrow(NOT_REPEATED);
});

it('given a record that a replay does not repeat, then lost work is given only if the replay loses the same', () => {
  const { file, history } = caseOf('ccr-loses-its-last-logs');
  const state = structuredClone(storedForm(headless({ ...file, untilMs: history.at })));
  const reported = () => finished(buildReport({ ...history, shown: 'by other rules', state }));
  expect(reported()).toMatchObject({ isLossKnown: true, worstLoss: { logs: 1 } });
  state.facts.find(({ kind }) => kind === 'logsNotCopied')!.data = { logs: 2 };
  expect(reported()).toMatchObject({ isLossKnown: false, worstLoss: null });
});
