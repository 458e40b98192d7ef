/** The report on each question gives the reason of its answer. */
import { expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { buildWorld } from '../../simulation/engine/build.ts';
import { changesAgainst } from '../../console/view-models/advice/changes-to-try.ts';
import { questionFile, FAILURE_QUESTIONS, type Question } from '../../learn/questions/questions.ts';
import { tablesOf } from '../../powershell/view-script/testing/tables-of.ts';
import { outageReasonsOf } from '../../simulation/what-if/prove.ts';
import { buildReport } from '../../simulation/what-if/report/report.ts';
import { finished } from '../../simulation/what-if/testing/histories.ts';
import { scenarioIn } from '../random-runs/case-file.ts';

type Id = (typeof FAILURE_QUESTIONS)[number]['id'];

const opened = (question: Question, at: number) => {
  const scenario = scenarioIn(questionFile(question));
  return {
    history: { scenario, actions: [], at, shown: '' },
    tables: tablesOf(buildWorld(scenario, scenario.seed)),
  };
};
const asked = (id: Id) => FAILURE_QUESTIONS.find((one) => one.id === id)!;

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

it.each(FAILURE_QUESTIONS)(
  'given the end of the question $id, then its report gives the reason',
  (question) => {
    const { machines } = finished(buildReport(opened(question, question.minutes * MINUTE).history));
    expect(machines.map(({ reason }) => reason).join('\n')).toMatch(REASONS[question.id]);
  },
);

it('given that the power is back, then Why? tries a domain controller, and nothing about votes', () => {
  const { history, tables } = opened(asked('power-is-back'), 8 * MINUTE);
  const reasons = finished(
    outageReasonsOf(history, { vm: 'SQL01', causedAt: SECOND, from: SECOND, to: null }),
  );
  expect(changesAgainst(reasons, tables.vms.get('vm:1')!, tables)).toEqual([
    { kind: 'secondDomainController' },
  ]);
});
