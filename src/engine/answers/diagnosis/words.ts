import type { Words } from '../../../domain/diagnosis/wording.ts';
import { timeText } from '../../../domain/text/clock-text.ts';
import { nameIn } from '../../checks/names.ts';
import type { World } from '../../kernel/world.ts';

/** The names and the clock of a datacenter, for texts that are made outside of a window. */
export const wordsIn = (world: World): Words => ({
  nameOf: nameIn(world),
  now: world.now,
  clock: (at) => timeText(world.datacenter.startsAt, at),
});
