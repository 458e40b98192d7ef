import { expect, test } from 'vitest';
import { guestIn } from '../../simulation/engine/manage/machines/connect.ts';
import { openShell } from '../testing/shell-lab.ts';

test('given a quick migration, when ping runs through it, then it loses the pings that Connect counts', async () => {
  const { run, engine } = openShell();
  engine.order('quickMigrate', { vm: 'vm:4', to: 'host:3' });
  const text = await run('ping -n 100 vm-sql01');
  const lost = Math.ceil(engine.world.vms['vm:4'].pastOutages[0].to! / 1_000);
  expect(text.match(/Request timed out/g)).toHaveLength(lost);
  expect(text).toContain(`Sent = 100, Received = ${100 - lost}, Lost = ${lost} (${lost}% loss)`);
  expect(guestIn(engine.world, 'vm:4').pingGaps).toMatchObject([{ lost }]);
});

test('given ping -t, then it continues for as long as its output is read', async () => {
  const { run, engine } = openShell();
  expect((await run('ping HVNODE01 -t | Select-Object -First 11')).match(/Reply from/g)).toHaveLength(10);
  expect(engine.world.now).toBe(9_000);
});

test.for(['ping', 'ping -n 0 HVNODE01', 'ping -l 64 HVNODE01'])(
  'given %s, then the refusal shows the form that works',
  async (line) => {
    expect(await openShell().run(line)).toMatch(/\[-n\s+COUNT\]/);
  },
);
