/**
 * "View Script" in any dialog: the commands that an administrator would type for the action. The window provides the
 * component.
 */
import { createContext, useContext, type ReactNode } from 'react';
import type { ScriptAction } from '../../api/client/script-action.ts';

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
