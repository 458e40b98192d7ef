/** The connection over the real API and worker, where the user can also go back in time and open other datacenters. */
import { expect, it } from 'vitest';
import { openLab } from '../../../mocks/testing/api-lab.ts';
import { ofR2 } from '../../../mocks/testing/files.ts';
import { COLLECTIONS } from '../../api/contract/collections.ts';
import { randomHistory } from '../../simulation/engine/testing/random-history.ts';
import { engineLine } from '../../cli/engine-line.ts';
import { sampleSize } from '../../testing/sample-size.ts';
import { createWorkerLink } from '../testing/worker-link.ts';
import { Connection } from './connection.ts';
import type { RecordKind } from './records.ts';

const connected = async () => {
  const lab = await openLab();
  const line = createWorkerLink(lab);
  const connection = new Connection(line);
  await connection.begin();
  return { lab, line, connection };
};

it.each(Array.from({ length: sampleSize(4, 200) }, (_, i) => `packed ${i}`))(
  'given the history %s, when each list is read, then it equals the pages of its collection',
  async (seed) => {
    const connection = new Connection(
      engineLine(randomHistory(seed).engine, { limit: { at: 0, message: '' } }),
    );
    for (const kind of Object.keys(COLLECTIONS) as RecordKind[]) {
      const { items } = await connection.read(`list:${kind}`, { query: { limit: 1_000 } });
      expect(await connection.list(kind)).toStrictEqual(items);
    }
  },
);

it('given a list that was read, when an action has run, then it is read again, and not before', async () => {
  const { connection } = await connected();
  const before = await connection.list('vms');
  expect(await connection.list('vms')).toBe(before);
  expect((await connection.run('saveVm', { vm: 'vm:1' })).state).toBe('completed');
  expect((await connection.record(connection.ref('vms', before[0]))).phase.kind).toBe('saved');
});

it('given a refused action, then the error has the words of the API', async () => {
  const { lab, connection } = await connected();
  const { detail } = await lab.problem('POST /virtual-machines/vm:1/start', { body: {} });
  await expect(connection.act('startVm', { vm: 'vm:1' })).rejects.toThrow(detail);
});

it('given a job that fails or is undone while it is followed, then the error says so', async () => {
  const { lab, connection } = await connected();
  const undone = await connection.act('saveVm', { vm: 'vm:1' });
  await lab.send('POST /timeline/undo', { body: {} });
  await expect(connection.wait(undone.job)).rejects.toThrow('Job 1 is no longer listed.');
  const [{ lastHost: host, name }] = await connection.list('vms');
  const { job } = await connection.act('saveVm', { vm: 'vm:1' });
  await connection.act('injectFault', { kind: 'nodePowerLoss', host });
  await expect(connection.wait(job)).rejects.toThrow(
    `Job 1 (Save virtual machine state) failed: ${name} on `,
  );
});

it('given an object that was undone, when another one has its id, then the first is not taken for it', async () => {
  const { lab, line, connection } = await connected();
  const { job } = await connection.act('saveVm', { vm: 'vm:1' });
  const ref = connection.ref('jobs', (await connection.table('jobs')).get(job)!);
  await lab.send('POST /timeline/undo', { body: {} });
  line.jumped();
  await lab.advance(1_000);
  expect(await connection.act('pauseVm', { vm: 'vm:2' })).toEqual({ job });
  await expect(connection.record(ref)).rejects.toThrow('no longer exists');
});

it('given another datacenter, then the connection starts no action there', async () => {
  const { lab, connection } = await connected();
  await lab.send('PUT /datacenter', { body: { scenario: ofR2 } });
  await expect(connection.act('saveVm', { vm: 'vm:1' })).rejects.toThrow('Another datacenter was opened');
  expect(await connection.begin()).toBe(false);
  expect(await connection.list('jobs')).toEqual([]);
});

it('given a window in the past, then the connection reads the past', async () => {
  const { lab, connection } = await connected();
  await connection.sleep(5_000);
  await connection.run('saveVm', { vm: 'vm:1' });
  await lab.send('PUT /view', { body: { asOf: 2_000 } });
  await connection.begin();
  expect([await connection.now(), (await connection.list('vms'))[0].phase.kind]).toEqual([2_000, 'running']);
});
