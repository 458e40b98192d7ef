/** The failure that is being watched or compared, in the dialog that the window provides. */
import { useCallback, useState, type ReactNode } from 'react';
import type { FailureCase, CaseCell, Remedy, RisksJob } from '../model/analysis.ts';
import { fixLabels } from '../model/fix-text.ts';
import type { FixControls } from './applying.tsx';
import { Price } from './prices.tsx';
import type { AnalysisRun } from './use-analysis.ts';
import type { WatchFailure } from './risk-list.tsx';

/**
 * With `remedy`, the failure is compared with and without the remedy. `fix` has the remedy's labels, and `apply` where
 * it can be applied.
 */
export type WatchedFailureProps = {
  job: RisksJob;
  failure: FailureCase;
  cell: CaseCell;
  remedy: Remedy | null;
  fix: { name: string; button: string; price: ReactNode; apply: (() => void) | null } | null;
  onClose: () => void;
};

export type DrawWatched = (watched: WatchedFailureProps) => ReactNode;

export const useWatching = (
  { last: result, members }: AnalysisRun,
  draw: DrawWatched,
  applying: FixControls,
) => {
  const [chosen, choose] = useState<{ place: number; remedy: Remedy | null } | null>(null);
  const watch: WatchFailure = useCallback((place, remedy = null) => choose({ place, remedy }), []);
  const cell = chosen && result?.analysis.cells[chosen.place];
  if (!result || !cell) return { watch, dialog: null };
  const [failure, { remedy }, onClose] = [result.analysis.cases[chosen.place], chosen, () => choose(null)];
  const candidate = remedy?.found;
  const grown = candidate?.changes.find(({ kind }) => kind === 'oneMoreNode')?.name;
  const hosts = members.find(({ cluster }) => cluster === grown)?.hosts.size ?? 0;
  const apply = () => {
    onClose();
    applying!.start(candidate!);
  };
  const fix = candidate
    ? {
        ...fixLabels(candidate, hosts, result.analysis.broken),
        price: <Price trial={candidate} />,
        apply: applying && apply,
      }
    : null;
  return { watch, dialog: draw({ job: result.job, failure, cell, remedy, fix, onClose }) };
};
