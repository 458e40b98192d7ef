import type { TextContext } from '../../../domain/diagnosis/wording.ts';
import { dayTimeText, timeText } from '../../../domain/text/clock-text.ts';
import { nameIn } from '../../checks/names.ts';
import type { World } from '../../kernel/world.ts';

/** Returns the names and the clock of a datacenter, for texts that are built outside a window. */
export const textContextIn = (world: World): TextContext => ({
  nameOf: nameIn(world),
  now: world.now,
  clock: (at) => timeText(world.datacenter.startsAt, at),
  datedClock: (at) => dayTimeText(world.datacenter.startsAt, at, world.now),
});
