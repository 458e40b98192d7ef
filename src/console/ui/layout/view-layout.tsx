import { use, useEffect, useEffectEvent, useState, type MouseEvent, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import type { ActionListProps } from '../menus/action-list.tsx';
import { ActionsPane } from '../menus/actions-pane.tsx';
import {
  ActionsDockContext,
  ActionsSheetContext,
  CrowdedContext,
  PaneEntriesContext,
  useHasSheets,
  useIsColumn,
  useIsTouch,
} from './column.ts';
import { EmptyState } from '../controls/empty-state.tsx';
import { formatCount } from '../../../lib/format/format.ts';
import { lazyComponent } from '../loading/lazy.tsx';
import { Panes } from './panes.tsx';
import { DialogPart, Part } from '../loading/part.tsx';
import { ToolButton } from '../controls/tool-button.tsx';
import { useFolded, useMedia } from './use-media.ts';
import { ViewTabs, ViewTabsContext } from './view-tabs.tsx';
import './view-layout.css';

const ActionsSheet = lazyComponent(async () => (await import('../menus/actions-sheet.tsx')).ActionsSheet);

type ViewLayoutProps = {
  title: string;
  /** The number of rows, shown beside the title. */
  count?: number | string;
  /** Controls at the end of the title bar, such as a filter and buttons. */
  tools?: ReactNode;
  /** Replaces the title bar. */
  band?: ReactNode;
  main: ReactNode;
  /** The details of the selection, shown below; null while nothing is selected. Omit it in a view without details. */
  details?: ReactNode;
  /** The number of rows that the list reserves space for. The details get the rest. */
  rows?: number;
  /** The height that the details need, in rows. In a short window the list shrinks to make room. */
  detailRows?: number;
  /** In the single-column layout, tapping a row shows this above its actions. */
  summary?: ReactNode;
  /** When this becomes true, the details expand, unless the window is tall enough for a long text. */
  longDetails?: boolean;
  sections: readonly ActionListProps[];
  /** `news` is shown above the actions. While their pane is hidden, `foot` is shown below the view instead. */
  news?: ReactNode;
  foot?: ReactNode;
};

/** Whether a click is on a row of a list, an item of a tree or an object of a picture, and not on a link or button inside it. */
const isOnObject = ({ target, defaultPrevented }: MouseEvent): boolean =>
  !defaultPrevented &&
  (target as Element)
    .closest('a, button, [aria-selected], [data-id]')
    ?.matches('[role=row], [role=treeitem], [role=toolbar] [data-id]') === true;

/**
 * The frame of every view: the main content, the details of the selection below, and the actions on the right. In the
 * single-column layout the details start closed. If the action names are not visible, tapping an object opens them in a
 * sheet.
 */
export function ViewLayout(props: ViewLayoutProps) {
  const { title, count, tools, band, main, details, rows, longDetails, sections } = props;
  const [isCrowded] = use(CrowdedContext);
  const [isFolded, toggle] = useFolded('actions', isCrowded ? 1500 : 1100);
  const isColumn = useIsColumn();
  const hasSheets = useHasSheets();
  const opensSheet = (useIsTouch() && isFolded) || hasSheets;
  const dock = use(ActionsDockContext);
  const hasPane = !hasSheets && dock === undefined;
  const tabs = use(ViewTabsContext);
  const sheet = use(ActionsSheetContext);
  const [isEnlarged, setEnlarged] = useEnlarged(longDetails);
  const [isShut, setShut] = useState(false);
  const isLow = useMedia('(max-height: 559px)') || isColumn;
  const isClosed = (isLow || isShut) && !isEnlarged;
  usePaneEntries(details === undefined ? null : !isClosed, hasPane ? !isFolded : null, (pane) => {
    if (pane === 'actions') return toggle();
    setShut(!isClosed);
    setEnlarged(isClosed && isLow);
  });
  // Whether a tap on an object opened the sheet. The Actions button opens it without the summary.
  const [isTapped, setTapped] = useState(false);
  const showSheet = (isOpen: boolean) => {
    setTapped(isOpen);
    sheet.setOpen(isOpen);
  };
  // The count goes inside the current tab, because after the last tab it would look like that tab's count.
  const isCountInTab = tabs !== null && !hasSheets && typeof count === 'number';
  const counted = typeof count === 'number' ? formatCount(count) : count;
  const closeSheet = () => showSheet(false);
  return (
    <Panes
      id="actions"
      side="right"
      size="var(--pane-actions)"
      fixedSize={isFolded ? 'var(--pane-folded)' : undefined}
      pane={
        !hasPane ? null : (
          <ActionsPane sections={sections} news={props.news} isFolded={isFolded} onToggle={toggle} />
        )
      }
    >
      <WithDetails detailRows={props.detailRows} {...{ details, rows, isClosed, isEnlarged, setEnlarged }}>
        <section className="ui-view-main" aria-label={title}>
          <header className={band ? 'ui-visually-hidden' : 'ui-view-title'}>
            <h2 className={hasSheets || tabs ? 'ui-visually-hidden' : undefined}>{title}</h2>
            {tabs && !hasSheets && (
              <ViewTabs
                tabs={tabs}
                current={title}
                count={isCountInTab && <span className="ui-quiet"> {counted}</span>}
              />
            )}
            <span className="ui-view-count">{!isCountInTab && counted}</span>
            {tools}
            {!band && (
              <a
                className="ui-manual"
                href={`manual/?view=${title}`}
                target="_blank"
                aria-label="Manual"
                title="Manual"
              />
            )}
          </header>
          {band && (
            <Part name="The headline" look="line" loading={null}>
              {band}
            </Part>
          )}
          <div
            className="ui-view-body"
            role="presentation"
            onClick={(event) => opensSheet && isOnObject(event) && showSheet(true)}
          >
            <Part name={`The ${title} pane`}>{main}</Part>
          </div>
          {(isFolded || hasSheets) && props.foot}
        </section>
      </WithDetails>
      {dock &&
        createPortal(
          <ActionsPane sections={sections} news={props.news} isFolded={false} onToggle={toggle} />,
          dock,
        )}
      {opensSheet && sheet.isOpen && (
        <DialogPart title="Actions" onClose={closeSheet}>
          <ActionsSheet
            summary={isColumn && isTapped && props.summary}
            sections={sections}
            onDetails={details ? () => setEnlarged(isColumn || isEnlarged) : undefined}
            onClose={closeSheet}
          />
        </DialogPart>
      )}
    </Panes>
  );
}

/** Adds the Details and Actions toggles to the View menu. null means that the view does not have the pane. */
export function usePaneEntries(
  hasDetails: boolean | null,
  hasActions: boolean | null,
  onToggle: (pane: 'details' | 'actions') => void,
) {
  'use no memo'; // There is nothing to memoize, and compiler output would enlarge the initial bundle.
  const give = use(PaneEntriesContext);
  const toggle = useEffectEvent(onToggle);
  useEffect(() => {
    const entry = (pane: 'details' | 'actions', label: string, checked: boolean | null) => ({
      id: `${pane}-pane`,
      label,
      checked: checked ?? false,
      disabled: checked === null ? 'This view does not have this pane.' : undefined,
      run: () => toggle(pane),
    });
    give([entry('details', 'Details', hasDetails), entry('actions', 'Actions', hasActions)]);
  }, [give, hasDetails, hasActions]);
}

/** Whether the details are expanded. They expand automatically for a long text that would not fit. */
function useEnlarged(longDetails = false) {
  const isColumn = useIsColumn();
  const [isEnlarged, setEnlarged] = useState(false);
  const [wasLong, setWasLong] = useState(false);
  const isLow = useMedia('(max-height: 899px)');
  if (wasLong !== longDetails) {
    setWasLong(longDetails);
    if (longDetails && (isLow || isColumn)) setEnlarged(true);
  }
  return [isEnlarged, setEnlarged] as const;
}

type WithDetailsProps = Pick<ViewLayoutProps, 'details' | 'rows' | 'detailRows'> & {
  isClosed: boolean;
  isEnlarged: boolean;
  setEnlarged: (isEnlarged: boolean) => void;
  children: ReactNode;
};

/** The details pane is present from the start: if it appeared with the first selection, the clicked row would move away. */
function WithDetails({
  details,
  rows = 16,
  detailRows,
  isClosed,
  isEnlarged,
  setEnlarged,
  children,
}: WithDetailsProps) {
  const label = isEnlarged ? 'Collapse the details' : 'Expand the details';
  const minHeight = detailRows ? `min(${detailRows} * var(--row-height), 62%)` : '146px';
  const pane = (
    <section className="ui-view-details" aria-label="Details">
      {isClosed ? (
        <h2 className="ui-details-closed">Details</h2>
      ) : (
        <Part name="The details pane">
          {details ?? <EmptyState title="Nothing selected">Select a row to see its details.</EmptyState>}
        </Part>
      )}
      <ToolButton
        iconOnly
        action={{
          id: 'enlarge',
          label,
          icon: isEnlarged ? 'fold' : 'unfold',
          run: () => setEnlarged(!isEnlarged),
        }}
      />
    </section>
  );
  return (
    <Panes
      id="details"
      side="bottom"
      size={`clamp(${minHeight}, 100% - var(--bar-top) - ${rows + 1} * var(--row-height) - 4px, 62%)`}
      fixedSize={isEnlarged ? '75%' : isClosed ? 'var(--bar-time)' : undefined}
      pane={details === undefined ? null : pane}
    >
      {children}
    </Panes>
  );
}
