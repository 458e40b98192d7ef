/** Lets views start actions with one call, and shows the user why an action was refused. */
import { createContext, useContext, type ReactNode } from 'react';
import type { CommandArgs, CommandName } from '../api/contract/commands.ts';
import { useCommand } from './commands.ts';
import type { ApiProblem } from './problem.ts';

export type { CommandName };

/** Starts an action and resolves to whether it was accepted. */
export type Order = <N extends CommandName>(name: N, args: CommandArgs[N]) => Promise<boolean>;

type Told = (problem: ApiProblem) => void;

const OrderContext = createContext<Order | null>(null);

export const OrderProvider = ({ onProblem, children }: { onProblem: Told; children: ReactNode }) => {
  const { mutateAsync } = useCommand();
  const order: Order = async (name, args) => {
    try {
      await mutateAsync({ name, args });
      return true;
    } catch (problem) {
      onProblem(problem as ApiProblem);
      return false;
    }
  };
  return <OrderContext value={order}>{children}</OrderContext>;
};

export const useOrder = (): Order => {
  const order = useContext(OrderContext);
  if (!order) throw new Error('no OrderProvider above this component');
  return order;
};
