/** Random actions on PRO tips. Tips seldom arise by chance, so a run without one provokes one instead. */
import { isTipOpen } from '../../domain/load/pro.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import { usedMB } from '../manage/pro/remedies.ts';
import { tipsOf } from '../manage/pro/tips.ts';
import type { Dice } from './dice.ts';

/** The share of a host's memory in use that just triggers the memory tip. */
const TAKEN = 0.92;

export const onTip =
  (name: 'implementTip' | 'dismissTip') =>
  ({ world }: Engine, dice: Dice): Omit<JournalEntry, 'at'> => {
    const host = dice.pick(Object.values(world.hosts));
    const megabytes = Math.ceil(TAKEN * host.ramMB) - usedMB(world, host.id);
    const provokes =
      host.vms.length > 0 && megabytes > 0 && !tipsOf(world).some(isTipOpen) && dice.roll() < 0.7;
    return provokes
      ? { name: 'injectFault', args: { fault: { kind: 'hostMemoryPressure', host: host.id, megabytes } } }
      : { name, args: { tip: null, vm: null, host: null, array: null } };
  };
