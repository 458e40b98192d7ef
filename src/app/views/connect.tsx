/** The Connect pane, with the first problem from the Overview. */
import { useEffect, useRef } from 'react';
import type { HostId } from '../../simulation/domain/ids.ts';
import { ConnectPane, type ConnectPaneProps } from '../../console/features/connect/connect-pane.tsx';
import { ProblemList } from '../../console/features/overview/problem-list.tsx';
import { useProblems } from '../../console/features/overview/problems.ts';
import { disconnect } from '../../console/store/window/connection.ts';
import { useIsColumn } from '../../console/ui/layout/column.ts';
import type { ViewProps } from '../../console/ui/layout/view-props.ts';
import type { ViewName } from '../../console/ui/layout/views.ts';
import '../../console/features/overview/overview.css';

type ConnectProps = Omit<ConnectPaneProps, 'problem'> &
  Pick<ViewProps, 'goTo'> & { view: ViewName; onResume: (host: HostId) => void };

export function Connect({ goTo, onResume, view, ...props }: ConnectProps) {
  const problems = useProblems().slice(0, 1);
  const isColumn = useIsColumn();
  // In the one-column layout the pane fills the page, so it closes rather than hide the view that the user has just chosen.
  const shown = useRef(view);
  useEffect(() => {
    if (isColumn && view !== shown.current) disconnect();
    shown.current = view;
  }, [isColumn, view]);
  return (
    <ConnectPane
      {...props}
      problem={
        problems.length > 0 && <ProblemList problems={problems} hasRemedies goTo={goTo} onResume={onResume} />
      }
    />
  );
}
