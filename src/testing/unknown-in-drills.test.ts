/** What a learner has to find out is neither told nor shown as good. */
import { expect, it } from 'vitest';
import type { AnswerOf } from '../api/contract/operations.ts';
import { MINUTE } from '../domain/units.ts';
import { bundledDrill } from '../runs/drill/testing/drills.ts';
import { openDrillShell } from '../shell/testing/shell-lab.ts';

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

it('given a server that is catching up, then no warning tells it, but the storage jobs do', async () => {
  const { lab, run } = await openDrillShell(bundledDrill('patch-four-servers'));
  const kinds: string[] = [];
  lab.link.onFrame(({ diagnosis }) => kinds.push(...(diagnosis?.warnings.map(({ kind }) => kind) ?? [])));
  await run('Suspend-ClusterNode HVNODE04');
  await lab.advance(MINUTE);
  expect(new Set(kinds)).toEqual(new Set(['paused']));
  expect(await run('Get-StorageJob')).toContain('Repair');
});
