import type { CommandArgs, CommandName } from '../../api/contract/commands.ts';
import { newKey } from './commands.ts';
import type { RunAction } from './run-action.tsx';
import { noteActions } from '../store/window/long-work.ts';

const sendInSequence = async (
  runAction: RunAction,
  actions: readonly { name: CommandName; args: CommandArgs[CommandName] }[],
): Promise<boolean> => {
  const gesture = newKey();
  noteActions({ count: actions.length });
  for (const [i, { name, args }] of actions.entries()) {
    const isAccepted = await runAction(name, args, gesture);
    noteActions({ sent: isAccepted ? 1 : actions.length - i });
    if (!isAccepted) return false;
  }
  return true;
};

let underWay: Promise<unknown> = Promise.resolve();

/** Starts one action after the other as one gesture, up to the first refusal. Resolves to whether all were accepted. */
export const runInSequence: typeof sendInSequence = (runAction, actions) => {
  const sent = sendInSequence(runAction, actions);
  underWay = Promise.allSettled([underWay, sent]).then(() => undefined);
  return sent;
};

/**
 * Resolves when all sequences are sent. A clock jump awaits this, so that it cannot land between the actions of one
 * click.
 */
export const allSent = (): Promise<unknown> => underWay;
