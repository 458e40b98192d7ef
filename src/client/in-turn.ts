import type { CommandArgs, CommandName } from '../api/contract/commands.ts';
import { newKey } from './commands.ts';
import type { Order } from './order.tsx';

/** Starts one action after the other as one gesture, up to the first refusal. Resolves to whether all were accepted. */
export const orderInTurn = async (
  order: Order,
  actions: readonly { name: CommandName; args: CommandArgs[CommandName] }[],
): Promise<boolean> => {
  const gesture = newKey();
  for (const { name, args } of actions) if (!(await order(name, args, gesture))) return false;
  return true;
};
