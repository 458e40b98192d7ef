/** Applies a fix or an answer to the open datacenter, lists the applied ones, and undoes the last. */
import { useEffect, useEffectEvent, useState } from 'react';
import { useReplacement } from '../../../console/api-hooks/commands.ts';
import type { Survey } from '../model/analysis.ts';
import { isTried, type FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { appliedLists } from '../model/applied.ts';
import { useDatacenter } from '../../../console/store/hooks.tsx';
import { useReadOnly } from '../../../console/store/selectors/rows.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { useNotify } from '../../../console/ui/layout/notices.tsx';
import type { StoredOption, Scenario } from '../../../simulation/domain/scenario.ts';
import type { Purchase } from '../model/table/table.ts';
import { freeOptionName } from '../../../simulation/domain/targets/options.ts';
import { capitalizeFirst } from '../../../simulation/domain/text/listed.ts';

export type FixCallbacks = {
  apply: (candidate: FixCandidate) => Promise<unknown>;
  saveOption: (option: StoredOption) => Promise<unknown>;
  takeBack: () => Promise<unknown>;
  /** False for a datacenter that came with its changes, from a file or a link. */
  canTakeBack: () => Promise<boolean>;
};

/** Null where nothing can be changed: in the Report, and in a read-only window. */
export type FixControls = {
  start: (candidate: FixCandidate) => void;
  /** Stores a fix beside the `options` that there are, and shows it. */
  openOption: (purchase: Purchase, options: Scenario['options']) => void;
  takeBack: (() => void) | null;
  isPending: boolean;
} | null;

/** `hasApplied` avoids a query to the browser's storage when there is nothing to undo. */
export const useApplying = (changes: FixCallbacks | undefined, hasApplied: boolean): FixControls => {
  const [notify, readOnly] = [useNotify(), useReadOnly()];
  const run = useDatacenter(({ datacenter }) => datacenter?.run);
  const [undoableRun, setUndoableRun] = useState<number>();
  const ask = useEffectEvent(async () => changes?.canTakeBack());
  useEffect(() => {
    if (hasApplied)
      ask().then(
        (can) => can && setUndoableRun(run),
        () => {},
      );
  }, [hasApplied, run]);
  const replacing = useReplacement((change: () => Promise<unknown>) => change());
  const attempt = (change: () => Promise<unknown>) =>
    void replacing
      .mutateAsync(change)
      .catch(({ message }: Error) =>
        notify({ kind: 'error', title: 'The datacenter was not changed', text: message }),
      );
  if (!changes || readOnly) return null;
  return {
    start: (candidate) => attempt(() => changes.apply(candidate)),
    openOption: ({ title, setup }, options) =>
      attempt(() => changes.saveOption({ name: freeOptionName(capitalizeFirst(title), options), setup })),
    takeBack: run !== undefined && undoableRun === run ? () => attempt(changes.takeBack) : null,
    isPending: replacing.isPending,
  };
};

export function Applied({ survey }: { survey: Survey }) {
  const lists = appliedLists(survey);
  return (
    lists.length > 0 && (
      <div className="weak-applied">
        {lists.map(({ title, items }) => (
          <div key={title}>
            <b>{title}:</b>
            <ul aria-label={title}>
              {items.map((item, place) => (
                <li key={place}>{item}</li>
              ))}
            </ul>
          </div>
        ))}
      </div>
    )
  );
}

/** Shows the last applied change in the page's bar. All failures has the full lists. */
export function LastApplied({
  survey,
  applying,
}: {
  survey: Pick<Survey, 'applied'>;
  applying: FixControls;
}) {
  const last = survey.applied?.at(-1);
  return (
    last && (
      <>
        <p className="risks-applied" data-may-cut>
          {appliedLists({ ...survey, applied: [last] })[0]?.items[0]}
        </p>
        {applying?.takeBack && (
          <Button icon="undo" disabled={applying.isPending} onClick={applying.takeBack}>
            {isTried(last) ? 'Undo the last change' : 'Undo the last answer'}
          </Button>
        )}
      </>
    )
  );
}

type ApplyProps = { applying: FixControls; trial: FixCandidate; of: string; children?: string };

export function ApplyButton({ applying, trial, of, children = 'Apply this change' }: ApplyProps) {
  return (
    applying && (
      <Button
        aria-label={`${children}: ${of}`}
        disabled={applying.isPending}
        onClick={() => applying.start(trial)}
      >
        {children}
      </Button>
    )
  );
}

export function FixScript({ text }: { text: string }) {
  return (
    text !== '' && (
      <details className="weak-script">
        <summary>Script, not tested on a real cluster</summary>
        <pre translate="no">{text}</pre>
      </details>
    )
  );
}
