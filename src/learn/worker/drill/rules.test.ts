import { expect, it } from 'vitest';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { named } from '../../../simulation/engine/checks/names.ts';
import { bundledDrill } from '../../drill/testing/drills.ts';
import { openExamRoom } from './testing/exam-room.ts';

it('given a drill, when its machine is renamed, then that is refused, and other changes pass', async () => {
  const drill = bundledDrill('sql-is-unreachable');
  const vm = named(createEngine(drill.scenario).world, 'vms', 'VM-SQL01')!.id;
  const room = await openExamRoom(drill);
  await room.start();
  expect(
    await room.window().order('configureVm', { vm, name: 'VM-SQL01', offlineAction: 'shutDown' }),
  ).toMatchObject({
    ok: true,
  });
  expect(await room.window().order('configureVm', { vm, name: 'DB1' })).toMatchObject({
    ok: false,
    field: 'name',
    message: expect.stringContaining('VM-SQL01 cannot be renamed'),
  });
});
