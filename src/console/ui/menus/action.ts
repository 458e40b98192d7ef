import type { ReactNode } from 'react';
import type { ExplainedWord } from '../text/explained.tsx';
import type { IconName } from '../controls/icons.tsx';

/**
 * The result of the check that an action `asks` for. `accepted` is a list of ids as one string, because there may be
 * thousands.
 */
export type ActionVerdict = {
  /** Why the action is possible for none of its objects, with the next step. */
  reason: string | undefined;
  refusal: { code: string; field: string; reason: string } | null;
  accepted: string;
  count: number;
  targets: readonly string[];
  unfit: string | null;
  /** For a question about the choices of a field: the values that would be refused. */
  refused?: readonly string[] | undefined;
};

/** One thing a user can do. Menus, toolbars and the Actions pane all render the same list of these. */
export type Action = {
  id: string;
  label: string;
  icon?: IconName;
  /** Only for display, such as `Ctrl+R`. The owner of the view handles the keys. */
  shortcut?: string;
  /** Muted text or a picture at the end of a menu entry. */
  note?: ReactNode;
  /** Why the action is unavailable. The entry stays visible and focusable, and shows this reason. */
  disabled?: string;
  /**
   * The query that the checker (`checked.ts`) evaluates to see whether the action is possible. A refusal disables the
   * entry.
   */
  asks?: string;
  /** Returns further changes that the verdict causes, such as a count in the label. */
  answered?: (verdict: ActionVerdict) => Partial<Action>;
  /** A fallback that replaces this action if the action, or all of its items, are refused and the fallback is not. */
  otherwise?: Action;
  danger?: boolean;
  /** The term whose explanation is attached to the label in the Actions pane. */
  word?: ExplainedWord;
  /** The state of an on/off action. Other actions omit it. */
  checked?: boolean;
  /** The action is a radio item: only one of its group is on, and choosing it closes the menu. */
  oneOf?: boolean;
  separatorBefore?: boolean;
  /** Makes the action a submenu. `run` is then not called. */
  items?: readonly Action[];
  /** For a submenu that loads better entries while its menu is open: returns a component that passes them to `show`. */
  renderItems?: RenderActions;
  run?: () => void;
};

/** Returns a component that works out actions, possibly after it has loaded, and passes them to `show`. */
export type RenderActions = (show: (actions: readonly Action[]) => ReactNode) => ReactNode;

function isAvailable(action: Action): boolean {
  return action.disabled === undefined;
}

export function runAction(action: Action): void {
  if (isAvailable(action)) action.run?.();
}
