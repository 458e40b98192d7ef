import { expect, it } from 'vitest';
import type { AnswerOf } from '../../src/api/contract/operations.ts';
import { MINUTE } from '../../src/simulation/domain/units.ts';
import { openLab } from './api-lab.ts';

it('given jobs of the same instant, then each has its own action, also in a file that is opened again', async () => {
  const lab = await openLab();
  const checkpoint = (vm: number, name: string) =>
    lab.send(`POST /virtual-machines/vm:${vm}/create-checkpoint`, { body: { checkpoint: name } });
  await lab.advance(MINUTE);
  await checkpoint(1, 'First');
  await lab.send('POST /faults', { body: { kind: 'vmWorkerCrash', vm: 'vm:1' } });
  await checkpoint(2, 'Second');
  await lab.advance(10 * MINUTE);
  const actions = () =>
    Promise.all(
      [1, 2, 3].map(
        async (job) => (await lab.json<AnswerOf<'jobAction'>>(`GET /jobs/job:${job}/action`)).action,
      ),
    );
  const expected = [
    { name: 'createCheckpoint', fields: { vm: 'vm:1', checkpoint: 'First', description: '' } },
    { name: 'createCheckpoint', fields: { vm: 'vm:2', checkpoint: 'Second', description: '' } },
    null,
  ];
  expect(await actions()).toEqual(expected);
  const scenario = await lab.json<object>('GET /datacenter/saved');
  expect((await lab.send('PUT /datacenter', { body: { scenario } })).status).toBe(200);
  expect(await actions()).toEqual(expected);
});
