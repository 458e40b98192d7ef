/** What the console says while a virtual machine is restored from its backup, and afterward (R-1124). */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { timeText } from '../../../simulation/domain/text/clock-text.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { nextStep } from '../advice/next-step.ts';
import { openDatacenter } from '../testing/datacenter.ts';
import { underWayIn } from '../advice/under-way.ts';

const CASE = new URL('../../../../scenarios/a-lost-lun-is-restored/case.json', import.meta.url);
const file = JSON.parse(readFileSync(CASE, 'utf8')) as object;

it('given a lost LUN, when its virtual machine is restored, then the headline shows the copy, and then the loss', () => {
  const lab = openDatacenter('two-node', {
    guestClusters: [],
    backupStores: [],
    ...file,
    orders: [],
    expect: [],
  });
  lab.inject({ kind: 'lunLost', lun: 'lun:1' });
  lab.after(10 * MINUTE);
  lab.engine.order('restoreVm', { vm: 'vm:1', lun: null, newLunMB: null });
  lab.after(MINUTE);
  const vm = lab.state().tables.vms.get('vm:1')!;
  expect(timeText('2008-11-03T08:00:00', vm.lastBackup!.at)).toBe('22:00:00');
  // 2,400 of its 9,976 MB have arrived.
  expect(nextStep(vm, lab.state())).toBe('Restoring from backup 24 %, 40 MB/s.');
  expect(lab.overviewHeadline().detail).toBe(
    'SQL01 is being restored from backup, and 10 h 1 min of saved work will be lost.',
  );
  expect(underWayIn(lab.state())).toMatchObject({ isComingBack: false, hasJob: true });
  lab.after(10 * MINUTE);
  expect(lab.overviewHeadline()).toMatchObject({
    tone: 'warning',
    sentence: expect.stringMatching(/^Everyone works again after 1\d min/),
    detail: 'SQL01 came back from backup, and 10 h 1 min of saved work was lost.',
  });
});
