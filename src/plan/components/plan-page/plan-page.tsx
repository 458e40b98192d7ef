/**
 * The frame of the pages of Plan. It has no Actions pane: Report is a button, and all other actions are in the
 * More menu.
 */
import { use, useEffect, useRef, type ReactNode } from 'react';
import type { Action } from '../../../console/ui/menus/action.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { ActionsSheetContext } from '../../../console/ui/layout/column.ts';
import { lazyComponent } from '../../../console/ui/loading/lazy.tsx';
import { MenuButton } from '../../../console/ui/menus/menu.tsx';
import { DialogPart, Part } from '../../../console/ui/loading/part.tsx';
import { usePaneEntries } from '../../../console/ui/layout/view-layout.tsx';
import { ViewTabs, ViewTabsContext } from '../../../console/ui/layout/view-tabs.tsx';
import { wholeFigures } from '../../../console/ui/text/whole-figures.ts';
import './plan-page.css';

const ActionsSheet = lazyComponent(
  async () => (await import('../../../console/ui/menus/actions-sheet.tsx')).ActionsSheet,
);

type PlanPageProps = {
  title: 'Risks' | 'Runbook' | 'Options';
  onReport: () => void;
  /** The entries of the More menu that precede Manual. */
  more: readonly Action[];
  /** Progress or Undo, shown between the tabs and the buttons, where it can appear without shifting the layout. */
  status?: ReactNode;
  /** A further button beside Report. */
  button?: ReactNode;
  children: ReactNode;
};

export function PlanPage({ title, onReport, more, status, button, children }: PlanPageProps) {
  const [tabs, sheet] = [use(ViewTabsContext), use(ActionsSheetContext)];
  usePaneEntries(null, null, () => {});
  const manual: Action = {
    id: 'manual',
    label: 'Manual',
    icon: 'book',
    separatorBefore: true,
    run: () => open(`manual/?view=${title}`, '_blank', 'noopener'),
  };
  const actions = [...more, manual];
  const closeSheet = () => sheet.setOpen(false);
  return (
    <section className="ui-view-main planning" aria-label={title}>
      <header className="planning-bar">
        <h2 className="ui-visually-hidden">{title}</h2>
        {tabs && <ViewTabs tabs={tabs} current={title === 'Runbook' ? 'Risks' : title} />}
        <div className="planning-status">{status}</div>
        {button}
        <Button onClick={onReport}>Report…</Button>
        <MenuButton label="More" actions={actions} />
      </header>
      <div className="planning-body">
        <Part name={`The ${title} pane`}>{children}</Part>
      </div>
      {sheet.isOpen && (
        <DialogPart title="Actions" onClose={closeSheet}>
          <ActionsSheet sections={[{ title, actions }]} onClose={closeSheet} />
        </DialogPart>
      )}
    </section>
  );
}

type PlanHeadlineProps = { sentence: string; button?: ReactNode; children?: ReactNode };

/** The page's answer in one line, with `children` in a muted line below. Space for both is reserved. */
export function PlanHeadline({ sentence, button, children }: PlanHeadlineProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  // Take the focus if it was lost: the button that led to this answer, in the import or on this page, may have been
  // removed.
  useEffect(() => {
    if (sentence !== '' && document.activeElement === document.body)
      heading.current?.focus({ preventScroll: true });
  }, [sentence]);
  return (
    <div className="planning-headline">
      <h3 ref={heading} tabIndex={-1}>
        {wholeFigures(sentence)}
      </h3>
      <p>{children}</p>
      {button}
    </div>
  );
}
