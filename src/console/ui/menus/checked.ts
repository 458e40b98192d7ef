/**
 * Disables the entries that would be refused. An entry names its check in `asks`, and the component that renders it
 * subscribes to the verdict. Until that arrives the entry is enabled; choosing it shows the same refusal.
 */
import { createContext, use, useCallback, useSyncExternalStore } from 'react';
import type { Action, ActionVerdict } from './action.ts';

export type ActionVerdicts = ReadonlyMap<string, ActionVerdict>;

export type ActionChecker = {
  /** Subscribes to the verdicts of these checks. Returns a function that unsubscribes. */
  watch: (asks: readonly string[], onChange: () => void) => () => void;
  verdicts: () => ActionVerdicts;
};

const NONE: ActionVerdicts = new Map();

export const CheckerContext = createContext<ActionChecker | null>(null);

export function useVerdicts(asks: readonly string[]): ActionVerdicts {
  const checker = use(CheckerContext);
  const key = asks.join('\n');
  const subscribe = useCallback(
    (onChange: () => void) => (key && checker ? checker.watch(key.split('\n'), onChange) : () => {}),
    [checker, key],
  );
  return useSyncExternalStore(
    subscribe,
    () => (key && checker ? checker.verdicts() : NONE),
    () => NONE,
  );
}

export function useVerdict(asks: string | undefined): ActionVerdict | undefined {
  return useVerdicts(asks ? [asks] : []).get(asks ?? '');
}

export const verdictQuestionsOf = (actions: readonly Action[]): string[] =>
  actions.flatMap(({ disabled, asks, items = [], otherwise = [] }) =>
    disabled === undefined ? [...(asks ? [asks] : []), ...verdictQuestionsOf(items.concat(otherwise))] : [],
  );

const canRun = ({ disabled, items }: Action): boolean =>
  disabled === undefined && (items?.some(canRun) ?? true);

/**
 * Applies the verdicts to the actions. The result has no `asks` left, so its submenus open with their verdicts already
 * applied.
 */
export const withVerdicts = (actions: readonly Action[], verdicts: ActionVerdicts): Action[] =>
  actions.map(({ asks, answered, otherwise, ...action }) => {
    const verdict = action.disabled === undefined ? verdicts.get(asks ?? '') : undefined;
    const own = {
      ...action,
      items: action.items && withVerdicts(action.items, verdicts),
      ...(verdict && { disabled: verdict.reason, ...answered?.(verdict) }),
    };
    const other = otherwise && !canRun(own) && withVerdicts([otherwise], verdicts).find(canRun);
    return other ? { ...other, id: own.id } : own;
  });

export function useChecked(actions: readonly Action[]): Action[] {
  return withVerdicts(actions, useVerdicts(verdictQuestionsOf(actions)));
}
