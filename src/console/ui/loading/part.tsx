/**
 * An error boundary with `Suspense` for one part of the window, so that a crash or a failed load affects only that
 * part. It wraps every view, pane, tab, dialog and chart.
 */
import {
  createContext,
  startTransition,
  Suspense,
  useContext,
  useEffect,
  useState,
  type ReactNode,
} from 'react';
import { Boundary, type CaughtError } from './boundary.tsx';
import { BrokenPart } from './broken-part.tsx';
import { EmptyState } from '../controls/empty-state.tsx';
import { loadedParts } from './lazy.tsx';

const AboutContext = createContext('');
/** Provides a key for what the user is viewing. A change resets the errors of all parts inside. */
export const AboutProvider = AboutContext.Provider;

type PartProps = {
  name: string;
  look?: 'pane' | 'line';
  children: ReactNode;
  /** The placeholder until the part is loaded. */
  loading?: ReactNode;
};

function OnLoad({ onLoad }: { onLoad: (count: number) => void }) {
  'use no memo';
  useEffect(() => {
    const report = () => startTransition(() => onLoad(loadedParts.getState()));
    report();
    return loadedParts.subscribe(report);
  }, [onLoad]);
  return null;
}

/**
 * `Suspense` that shows its children as soon as they are loaded. Left alone, React keeps a fallback for at least 300 ms,
 * even if the code arrives at once. It does not delay an update, so each loaded part causes one.
 */
function PromptSuspense({ fallback, children }: { fallback: ReactNode; children: ReactNode }) {
  'use no memo'; // The update must reach `Suspense`.
  const [, setCount] = useState(loadedParts.getState);
  return (
    <Suspense
      fallback={
        <>
          <OnLoad onLoad={setCount} />
          {fallback}
        </>
      }
    >
      {children}
    </Suspense>
  );
}

export function Part({
  name,
  look = 'pane',
  children,
  loading = <EmptyState title="Loading…" />,
}: PartProps) {
  const instead = (broken: CaughtError) => <BrokenPart name={name} look={look} broken={broken} />;
  return (
    <Boundary about={useContext(AboutContext)} instead={instead}>
      <PromptSuspense fallback={loading}>{children}</PromptSuspense>
    </Boundary>
  );
}

type DialogPartProps = {
  title: string;
  /** Hides the error of a closed menu, which stays mounted. */
  open?: boolean;
  onClose: () => void;
  children: ReactNode;
};

/** Like `Part`, for a dialog or a menu. An error is shown in its own dialog. */
export function DialogPart({ title, open = true, onClose, children }: DialogPartProps) {
  const instead = (broken: CaughtError) =>
    open && <BrokenPart name={title} look="dialog" broken={broken} onClose={onClose} />;
  return (
    <Boundary about="" instead={instead}>
      <PromptSuspense fallback={null}>{children}</PromptSuspense>
    </Boundary>
  );
}

/** Shows `plain` while `children` load, and if they fail. */
export function WithPlain({ plain, children }: { plain: ReactNode; children: ReactNode }) {
  return (
    <Boundary about="" instead={() => plain}>
      <Suspense fallback={plain}>{children}</Suspense>
    </Boundary>
  );
}
