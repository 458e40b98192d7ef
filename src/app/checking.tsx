/** Lets every menu, card and form below it ask whether its actions would be accepted. */
import { useMemo, type ReactNode } from 'react';
import { useClient } from '../client/client.tsx';
import { useStore } from '../store/hooks.tsx';
import { CheckerContext, type Checker, type Verdicts } from '../ui/menus/checked.ts';
import type { Checked } from './checker.ts';

const NONE: Verdicts = new Map();

/** The first view has no entry that asks. If the code cannot be loaded, all entries stay enabled. */
const checkerOf = (of: Checked): Checker => {
  const load = async () => new (await import('./checker.ts')).EngineChecker(of);
  let loading: Promise<Checker> | undefined;
  let loaded: Checker | undefined;
  return {
    watch: (asks, onChange) => {
      if (loaded) return loaded.watch(asks, onChange);
      const watching = (loading ??= load()).then(
        (checker) => (loaded = checker).watch(asks, onChange),
        () => void (loading = undefined),
      );
      return () => void watching.then((stop) => stop?.());
    },
    verdicts: () => loaded?.verdicts() ?? NONE,
  };
};

export function Checking({ children }: { children: ReactNode }) {
  const { transporter, view, scope } = useClient();
  const { branch, asOf } = view;
  const store = useStore();
  const checker = useMemo(
    () => checkerOf({ transporter, view: { branch, asOf }, store, scope }),
    [transporter, branch, asOf, store, scope],
  );
  return <CheckerContext value={checker}>{children}</CheckerContext>;
}
