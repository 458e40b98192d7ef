import { use, useId, useLayoutEffect, useState, type ReactNode } from 'react';
import { CrowdedContext } from '../../console/ui/layout/column.ts';
import { Icon } from '../../console/ui/controls/icons.tsx';
import { ToolButton } from '../../console/ui/controls/tool-button.tsx';
import { useMedia } from '../../console/ui/layout/use-media.ts';
import './panel.css';

type LearnPanelProps = {
  /** A small line above the title, such as "Page 2 of 4". */
  kicker: string;
  title: string;
  /** The accessible name of the button in the corner, such as "Leave the lesson". */
  leaveLabel: string;
  /** The word of `leaveLabel` that the button shows; "Leave" by default. */
  leaveWord?: string;
  onLeave: () => void;
  /** Buttons that stay visible while the content scrolls, with the main one last. */
  footer?: ReactNode;
  children: ReactNode;
};

/** Makes the console leave room for a panel. Returns whether the panel is below the console instead. */
export const useBesideConsole = (kind = ''): boolean => {
  const [, setCrowded] = use(CrowdedContext);
  const isBelow = useMedia('(max-width: 899.98px)');
  useLayoutEffect(() => {
    setCrowded(!isBelow);
    document.body.setAttribute('data-learn-panel', kind);
    return () => {
      setCrowded(false);
      document.body.removeAttribute('data-learn-panel');
    };
  }, [setCrowded, isBelow, kind]);
  return isBelow;
};

/** The frame of a lesson, a drill or the editor of a drill: beside the console, or below it in a narrow window. */
export function LearnPanel({
  kicker,
  title,
  leaveLabel,
  leaveWord = 'Leave',
  onLeave,
  footer,
  children,
}: LearnPanelProps) {
  const titleId = useId();
  const isBelow = useBesideConsole();
  const [wantsFolded, setFolded] = useState(false);
  const isFolded = isBelow && wantsFolded;
  const fold = {
    id: 'fold',
    label: isFolded ? 'Expand the panel' : 'Collapse the panel',
    icon: isFolded ? 'unfold' : 'fold',
    run: () => setFolded(!isFolded),
  } as const;
  return (
    <aside className="learn-panel" aria-labelledby={titleId} data-folded={isFolded || undefined}>
      <header className="learn-panel-head">
        <p className="ui-quiet">{kicker}</p>
        <h2 id={titleId}>{title}</h2>
        {isBelow && (
          <span className="learn-panel-fold">
            <ToolButton iconOnly action={fold} />
          </span>
        )}
        <button type="button" className="ui-tool-button" aria-label={leaveLabel} onClick={onLeave}>
          {leaveWord}
          <Icon name="close" />
        </button>
      </header>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keys must be able to scroll a long text */}
      <div className="learn-panel-body" role="group" aria-labelledby={titleId} tabIndex={0} hidden={isFolded}>
        {children}
      </div>
      {footer && (
        <footer className="learn-panel-foot" hidden={isFolded}>
          {footer}
        </footer>
      )}
    </aside>
  );
}
