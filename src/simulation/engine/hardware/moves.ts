/** A virtual machine that moves with its files depends on two hosts, their LUNs and the network between them. */
import type { CauseId } from '../../domain/ids.ts';
import type { Ctx } from '../kernel/context.ts';
import { PRIORITY } from '../kernel/priority.ts';

/** Makes every move and backup transfer recheck both its ends. There are few, so they are not filtered by what changed. */
export const recheckMoves = (ctx: Ctx, cause: CauseId): void => {
  for (const id in ctx.world.flows) {
    const { kind, vm } = ctx.world.flows[id];
    if (kind === 'move') ctx.after(0, 'vmm.moveGoesOn', { vm }, { class: PRIORITY.action, cause });
    if (kind === 'backup') ctx.after(0, 'backup.goesOn', { vm }, { class: PRIORITY.action, cause });
  }
};
