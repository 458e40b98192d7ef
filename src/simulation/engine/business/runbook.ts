/** The action that changes the user's own steps and contacts. */
import { same } from '../../../lib/same.ts';
import { EMPTY_RUNBOOK, RUNBOOK_COMMAND, type OwnRunbook } from '../../domain/failures/runbook.ts';
import { refuse, type CommandRule } from '../checks/command-rule.ts';
import { copy } from '../kernel/copy.ts';
import type { World } from '../kernel/world.ts';

export const setRunbook: CommandRule<'setRunbook'> = (ctx, { steps, contacts, notes }) => {
  const world = ctx.world as World;
  const runbook: OwnRunbook = copy({ steps, contacts, ...(notes && { notes }) });
  if (same(runbook, world.runbook ?? EMPTY_RUNBOOK))
    return refuse('nothing-to-change', 'steps', { what: 'The runbook' });
  // Emit before any change, because a dry run of the action ends at the first use of the context.
  ctx.emit('ordered', {}, { data: { command: RUNBOOK_COMMAND, subject: 'Datacenter' } });
  if (same(runbook, EMPTY_RUNBOOK)) delete world.runbook;
  else world.runbook = runbook;
  return { ok: true, value: { at: world.now } };
};
