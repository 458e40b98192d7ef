/**
 * "View Script" in any dialog: the commands that an administrator would type for the action. The window provides the
 * component.
 */
import { createContext, useContext, type ReactNode } from 'react';
import type { CommandArgs, CommandName } from '../../api/contract/commands.ts';
import type { ResourcePolicies } from '../../simulation/domain/clusters/policies.ts';

/** Arguments as in requests, where the policies are beside the other fields. */
type Flat = Omit<CommandArgs, 'configureResource'> & {
  configureResource: Omit<CommandArgs['configureResource'], 'policies'> & Partial<ResourcePolicies>;
};
export type ScriptArgs<N extends CommandName> = Flat[N];
export type ScriptAction = { [N in CommandName]: { name: N; args: Flat[N] } }[CommandName];

export type ScriptProps = {
  /**
   * Returns the actions that the dialog would start, or null if it is not complete yet. Called only while the script is
   * visible. Null for what exists only in the lab.
   */
  orders: (() => readonly ScriptAction[] | null) | null;
  /** Follows the commands. */
  children?: ReactNode;
};

const ScriptContext = createContext<(props: ScriptProps) => ReactNode>(() => null);
export const ScriptProvider = ScriptContext.Provider;

export const ViewScript = (props: ScriptProps): ReactNode => useContext(ScriptContext)(props);
