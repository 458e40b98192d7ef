/** Asks the rule of an action whether it would accept it, without carrying it out. */
import type { Args, CommandName } from '../../../protocol/commands.ts';
import { commandRules } from '../../wiring/commands.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import type { CommandRule } from '../../checks/order.ts';

const ACCEPTED = new Error('The action would be accepted.');

const stop = (): never => {
  throw ACCEPTED;
};

/** A rule checks first and changes nothing if it refuses. Its first attempt at a change therefore means yes. */
export const accepts = <N extends CommandName>(world: ReadWorld, name: N, args: Args<N>): boolean => {
  const writes = { edit: stop, add: stop, remove: stop, discard: stop, newNumber: stop, draw: stop };
  const ctx: Ctx = { world, cause: 0, ...writes, tell: stop, ask: stop, after: stop };
  try {
    return (commandRules[name] as CommandRule<N>)(ctx, args).ok;
  } catch (error) {
    if (error !== ACCEPTED) throw error;
    return true;
  }
};
