/** What the console says about Dynamic Memory that waits for space on its LUN. */
import { expect, it } from 'vitest';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { openDatacenter } from '../testing/datacenter.ts';

it('given a full volume, when a guest asks for more memory, then the problem names it and the volume until space is freed', () => {
  const lab = openDatacenter('r2-shared-volumes');
  const { world } = lab.engine;
  const vm = Object.values(world.vms).find(({ memoryFileMB }) => memoryFileMB !== null)!;
  const lun = world.luns[vm.luns[0]];
  const problemTexts = () => lab.troubles().map(({ name, text }) => `${name} ${text}`);
  const sentence = `${vm.name} cannot get more memory until space is freed on ${lun.name}`;
  lab.inject({ kind: 'lunFill', lun: lun.id, freeMB: 250 });
  const { maximumMB, weight } = vm.dynamicMemory!;
  lab.engine.order('configureMemory', {
    vm: vm.id,
    dynamicMemory: { maximumMB, weight, bufferPercent: 2_000 },
  });
  lab.after(MINUTE);
  expect(problemTexts()).toContain(sentence);
  lab.engine.order('healEverything', {});
  expect(problemTexts()).not.toContain(sentence);
});
