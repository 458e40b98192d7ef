/** What a learner has to find out is neither told nor shown as good. */
import { expect, it } from 'vitest';
import type { AnswerOf } from '../../../api/contract/operations.ts';
import type { Warning } from '../../../simulation/domain/diagnosis/warnings.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { bundledDrill } from '../../drill/testing/drills.ts';
import { openDrillShell } from '../../../powershell/testing/shell-lab.ts';
import { redactWarnings } from '../../worker/redaction/warnings.ts';

it.each([0, 1])(
  'given variant %i of a silent site, then its copy is current to the last contact, and the loss is not known',
  async (variant) => {
    const { lab } = await openDrillShell(bundledDrill('site-a-is-silent'), variant);
    const report = await lab.json<AnswerOf<'replication'>>('GET /arrays/array:1/replication');
    expect(report).toMatchObject({ unknown: true, lastContactAt: MINUTE, workLostMs: null });
    expect(report.currentTo).toBeLessThanOrEqual(MINUTE);
    expect(report.summary).toContain('not known');
  },
);

it('given a lost site with replicas, then the prompt has the time of each last copy, and the API neither cause nor loss', async () => {
  const { run, lab } = await openDrillShell(bundledDrill('fail-over-and-back'), 1);
  const hours = 'Measure-VMReplication -ComputerName HV-B1 | % { "$($_.Name) $($_.LReplTime.Hour)" }';
  expect((await run(hours)).split('\n').toSorted()).toEqual(['VM-APP01 10', 'VM-FS01 7', 'VM-SQL01 10']);
  const report = await lab.json<AnswerOf<'replica'>>('GET /virtual-machines/vm:1/replica');
  // The last copy is from 10:00, the site was lost at 10:04, and it is 10:10.
  expect(report).toMatchObject({ obstacle: null, points: [{ workLostMs: 10 * MINUTE }] });
  expect(report.summary).toContain('hidden');
});

it('given a server that is catching up, then the storage jobs show it, and the warning about it is hidden', async () => {
  const drill = bundledDrill('patch-four-servers');
  const { run } = await openDrillShell(drill);
  expect(await run('Get-StorageJob')).toContain('Repair');
  const pool = (why: string) => ({ kind: 'pool', why }) as Warning;
  const shown = redactWarnings(['stale', 'rebuilding', 'degraded', 'lastCopy', 'detached'].map(pool));
  expect(shown).toMatchObject([{ why: 'detached' }]);
});
