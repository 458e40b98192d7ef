/** The report on each question gives the reason of its answer, and recommends the change that Try offers. */
import { describe, expect, it } from 'vitest';
import { changePhrase } from '../domain/runs/changes.ts';
import type { Period } from '../domain/outages/report.ts';
import { MINUTE, SECOND } from '../domain/units.ts';
import { buildWorld } from '../engine/build.ts';
import { changesAgainst } from '../explain/advice/changes-to-try.ts';
import { questionFile, QUESTIONS, type Question } from '../features/questions/questions.ts';
import { changesFor } from '../features/report/report-changes.ts';
import { reportText } from '../features/report/report-text.ts';
import { tablesOf } from '../features/scripts/testing/tables-of.ts';
import { reasonsOf } from '../runs/what-if/prove.ts';
import { report, savings } from '../runs/what-if/report.ts';
import { finished } from '../runs/what-if/testing/histories.ts';
import { scenarioIn } from './case-file.ts';

type Id = (typeof QUESTIONS)[number]['id'];

const opened = (question: Question, at: number) => {
  const scenario = scenarioIn(questionFile(question));
  return {
    history: { scenario, actions: [], at, shown: '' },
    tables: tablesOf(buildWorld(scenario, scenario.seed)),
  };
};
const asked = (id: Id) => QUESTIONS.find((one) => one.id === id)!;

const reportOn = (question: Question, period: Period) => {
  const { history, tables } = opened(question, period.to);
  const found = finished(report(history, period));
  const saved = finished(savings(history, { ...period, beganAt: found.beganAt }, changesFor(found, tables)));
  const { sections } = reportText(found, saved);
  const section = (title: RegExp) => sections.find((one) => title.test(one.title))!;
  return {
    events: section(/What happened/).table!.rows.map((row) => row.join(' ')),
    reasons: section(/What kept/).items!.join('\n'),
    helped: section(/helped/).items!.join('\n'),
  };
};

const REASONS: Record<Id, RegExp> = {
  'no-witness': /had only 1 of 2 votes.*no witness/,
  'switch-failed': /could not reach each other because the LAN network was down/,
  'how-many-hosts': /had only 2 of 4 votes.*NODE2 and NODE4 had no power/,
  'two-at-once': /had only 1 of 3 votes.*NODE2 and NODE3 had no power/,
  'failover-time': /^(FILE01 and WEB01|WEB01 and FILE01) were starting\.$/,
  'quick-migration': /^SQL01 was moving to another node\.$/,
  'not-enough-memory': /SQL01 needed 4 GB of memory, but NODE2 had only [\d.]+ GB free/,
  'not-highly-available': /FILE01 was not highly available/,
  'guest-hangs': /was hung, but the cluster checked only that it was running/,
  'shared-lun': /FILE01 was on the same LUN as WEB01, LUN-SHARED/,
  'four-minutes': /were Unmonitored: the cluster was waiting for NODE2/,
  'storage-timeout': /were Paused-Critical/,
  'power-is-back': /no domain controller responded: DC01 was a virtual machine/,
};

describe.each(QUESTIONS)('$title', (question) => {
  it('given its end, then the report gives the reason and lists the change', () => {
    const { reasons, helped } = reportOn(question, { from: SECOND, to: question.minutes * MINUTE });
    expect(reasons).toMatch(REASONS[question.id]);
    expect(helped).toContain(`${changePhrase(question.change)}: `);
  });

  // Another wait makes no difference until the shorter one has run out.
  if (question.id === 'storage-timeout' || question.id === 'four-minutes') return;

  it('given its first 20 seconds, then the report already lists the change', () => {
    const from = question.id === 'how-many-hosts' ? 3 * MINUTE : SECOND;
    expect(reportOn(question, { from, to: from + 20 * SECOND }).helped).toContain(
      changePhrase(question.change),
    );
  });
});

it('given a period that begins with the second failure, then the report names the first', () => {
  expect(reportOn(asked('how-many-hosts'), { from: 3 * MINUTE, to: 4 * MINUTE }).events.slice(0, 2)).toEqual([
    '08:00:01 NODE2 lost power',
    '08:03:00 NODE4 lost power',
  ]);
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
  const kinds = changesFor(finished(report(history, { from: 0, to: 5 * MINUTE })), tables).map(
    (it) => it.kind,
  );
  expect([kinds.includes('serverCore'), kinds.includes('oneMoreNode')]).toEqual([true, false]);
});
