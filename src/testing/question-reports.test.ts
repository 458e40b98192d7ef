/** The report on each question gives the reason of its answer, and recommends the change that Try offers. */
import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND } from '../domain/units.ts';
import { buildWorld } from '../engine/build.ts';
import { changesAgainst } from '../explain/advice/changes-to-try.ts';
import { questionFile, QUESTIONS, type Question } from '../features/questions/questions.ts';
import { changesFor } from '../features/report/report-changes.ts';
import { tablesOf } from '../features/scripts/testing/tables-of.ts';
import { reasonsOf } from '../runs/what-if/prove.ts';
import { report } from '../runs/what-if/report.ts';
import { finished } from '../runs/what-if/testing/histories.ts';
import { scenarioIn } from './case-file.ts';
import { advice } from '../runs/what-if/report-advice.ts';

type Id = (typeof QUESTIONS)[number]['id'];

const opened = (question: Question, at: number) => {
  const scenario = scenarioIn(questionFile(question));
  return {
    history: { scenario, actions: [], at, shown: '' },
    tables: tablesOf(buildWorld(scenario, scenario.seed)),
  };
};
const asked = (id: Id) => QUESTIONS.find((one) => one.id === id)!;

const reportOn = (question: Question, to: number) => {
  const { history, tables } = opened(question, to);
  const found = finished(report(history));
  return {
    reasons: found.machines.map(({ reason }) => reason).join('\n'),
    helped: finished(advice(history, changesFor(found, tables)))?.kind,
  };
};

const REASONS: Record<Id, RegExp> = {
  'no-witness': /had only 1 of 2 votes.*no witness/,
  'switch-failed': /could not reach each other because the LAN network was down/,
  'how-many-hosts': /had only 2 of 4 votes.*NODE2 and NODE4 had no power/,
  'two-at-once': /had only 1 of 3 votes.*NODE2 and NODE3 had no power/,
  'failover-time': /FILE01 was starting/,
  'quick-migration': /^SQL01 was moving to another node\.$/,
  'not-enough-memory': /SQL01 needed 4 GB of memory, but NODE2 had only [\d.]+ GB free/,
  'not-highly-available': /FILE01 was not highly available/,
  'guest-hangs': /was hung, but the cluster checked only that it was running/,
  'shared-lun': /FILE01 was on the same LUN as WEB01, LUN-SHARED/,
  'four-minutes': /was Unmonitored: the cluster was waiting for NODE2/,
  'storage-timeout': /was Paused-Critical/,
  'power-is-back': /no domain controller responded: DC01 was a virtual machine/,
};

/** A faster boot does not touch the cause, and a witness is cheaper than a node. */
const OTHER_ADVICE: Partial<Record<Id, string>> = { 'failover-time': undefined, 'how-many-hosts': 'witness' };

describe.each(QUESTIONS)('$title', (question) => {
  const expected = question.id in OTHER_ADVICE ? OTHER_ADVICE[question.id] : question.change.kind;

  it('given its end, then the report gives the reason and lists the change', () => {
    const { reasons, helped } = reportOn(question, question.minutes * MINUTE);
    expect(reasons).toMatch(REASONS[question.id]);
    expect(helped).toBe(expected);
  });

  // Another wait makes no difference until the shorter one has run out.
  if (question.id === 'storage-timeout' || question.id === 'four-minutes') return;

  it('given its first 20 seconds, then the report already lists the change', () => {
    const from = question.id === 'how-many-hosts' ? 3 * MINUTE : SECOND;
    expect(reportOn(question, from + 20 * SECOND).helped).toBe(expected);
  });
});

it('given that the power is back, then Why? tries a domain controller, and nothing about votes', () => {
  const { history, tables } = opened(asked('power-is-back'), 8 * MINUTE);
  const reasons = finished(reasonsOf(history, { vm: 'SQL01', causedAt: SECOND, from: SECOND, to: null }));
  expect(changesAgainst(reasons, tables.vms.get('vm:1')!, tables)).toEqual([
    { kind: 'secondDomainController' },
  ]);
});

it('given a failover with enough room and votes, then one more node is not tested', () => {
  const { history, tables } = opened(asked('failover-time'), 5 * MINUTE);
  expect(changesFor(finished(report(history)), tables)).toEqual([]);
});
