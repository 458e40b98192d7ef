/** Lets views start actions with one call, and shows the user why an action was refused. */
import { useQueryClient } from '@tanstack/react-query';
import { useEffect, createContext, useContext, type ReactNode } from 'react';
import type { CommandArgs, CommandName } from '../../api/contract/commands.ts';
import { newKey, useCommand } from './commands.ts';
import { isUndone, type ApiProblem } from '../../api/client/problem.ts';
import { longWork, noteActions } from '../store/window/long-work.ts';

export type { CommandName };

/**
 * Starts an action and resolves to whether it was accepted. The actions that one event handler starts without waiting are
 * one gesture, and so one Undo. For those that wait for each other, there is `runInSequence`.
 */
export type RunAction = <N extends CommandName>(
  name: N,
  args: CommandArgs[N],
  gesture?: string,
) => Promise<boolean>;

type OnProblem = (problem: ApiProblem) => void;

let ofThisEvent: string | undefined;

const gestureOfEvent = (): string => {
  queueMicrotask(() => (ofThisEvent = undefined));
  return (ofThisEvent ??= newKey());
};

const RunActionContext = createContext<RunAction | null>(null);

export const RunActionProvider = ({ onProblem, children }: { onProblem: OnProblem; children: ReactNode }) => {
  const { mutateAsync } = useCommand();
  const queries = useQueryClient();
  useEffect(
    () =>
      longWork.subscribe(({ actions }, before) => {
        if (actions === null && (before.actions?.count ?? 0) > 1) void queries.invalidateQueries();
      }),
    [queries],
  );
  const runAction: RunAction = async (name, args, gesture) => {
    // A sequence counts its own actions.
    const own = Number(gesture === undefined);
    noteActions({ count: own });
    try {
      await mutateAsync({ name, args, gesture: gesture ?? gestureOfEvent() }).finally(() =>
        noteActions({ sent: own }),
      );
      return true;
    } catch (problem) {
      if (!isUndone(problem)) onProblem(problem as ApiProblem);
      return false;
    }
  };
  return <RunActionContext value={runAction}>{children}</RunActionContext>;
};

export const useRunAction = (): RunAction => {
  const runAction = useContext(RunActionContext);
  if (!runAction) throw new Error('no RunActionProvider above this component');
  return runAction;
};
