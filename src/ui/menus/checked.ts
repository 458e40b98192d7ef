/**
 * Disables the entries that would be refused. An entry names what it `asks`, and whatever draws it gets the answer while it
 * is shown. Until then the entry is enabled: choosing it shows the same refusal.
 */
import { createContext, use, useCallback, useSyncExternalStore } from 'react';
import type { Action, Verdict } from './action.ts';

export type Verdicts = ReadonlyMap<string, Verdict>;

export type Checker = {
  /** Keeps the answers to these questions current, until the returned function is called. */
  watch: (asks: readonly string[], onChange: () => void) => () => void;
  verdicts: () => Verdicts;
};

const NONE: Verdicts = new Map();

export const CheckerContext = createContext<Checker | null>(null);

export function useVerdicts(asks: readonly string[]): Verdicts {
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

export function useVerdict(asks: string | undefined): Verdict | undefined {
  return useVerdicts(asks ? [asks] : []).get(asks ?? '');
}

export const asksOf = (actions: readonly Action[]): string[] =>
  actions.flatMap(({ disabled, asks, items = [], otherwise = [] }) =>
    disabled === undefined ? [...(asks ? [asks] : []), ...asksOf(items.concat(otherwise))] : [],
  );

const canRun = ({ disabled, items }: Action): boolean =>
  disabled === undefined && (items?.some(canRun) ?? true);

/** The result asks nothing more, so that its submenus open with their answers. */
export const withVerdicts = (actions: readonly Action[], verdicts: Verdicts): Action[] =>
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
  return withVerdicts(actions, useVerdicts(asksOf(actions)));
}
