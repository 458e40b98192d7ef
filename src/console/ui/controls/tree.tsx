import {
  memo,
  useMemo,
  useRef,
  useState,
  type DragEvent,
  type KeyboardEvent,
  type MouseEvent,
  type SyntheticEvent,
} from 'react';
import { draggedIds } from '../input/dragging.ts';
import { Icon, type IconName } from './icons.tsx';
import { StatusShape, type Status } from './status-badge.tsx';
import { useTypeahead } from '../input/typeahead.ts';
import './tree.css';

/** Plain data, so that two trees can be compared by value. */
export type TreeItem = {
  id: string;
  label: string;
  icon: IconName;
  /**
   * Any status but `ok` replaces the icon with its shape, which leaves more room for the label. `note` explains the
   * status.
   */
  status?: Status;
  note?: string;
  /** The object no longer exists, and its label is struck through. */
  isStruck?: boolean;
  children?: readonly TreeItem[];
};

type TreeProps = {
  label: string;
  items: readonly TreeItem[];
  selected: string | null;
  onSelect: (id: string) => void;
  /** A double-click on an item without children. */
  onOpen?: (id: string) => void;
  /** A right-click or a menu key on the line of an item. */
  onMenu?: (item: TreeItem, line: Element) => void;
  /** Rows of a list were dropped onto an item. */
  onDrop?: (rows: readonly string[], on: string) => void;
};

type Line = {
  item: TreeItem;
  level: number;
  parent: string | null;
  open: boolean;
  /** The 1-based position among the siblings, and their count. ARIA needs both, because the DOM of the tree is flat. */
  place: number;
  siblings: number;
};

const flatten = (
  items: readonly TreeItem[],
  closed: ReadonlySet<string>,
  level = 1,
  parent: string | null = null,
): Line[] =>
  items.flatMap((item, index) => {
    const open = (item.children?.length ?? 0) > 0 && !closed.has(item.id);
    return [
      { item, level, parent, open, place: index + 1, siblings: items.length },
      ...(open ? flatten(item.children ?? [], closed, level + 1, item.id) : []),
    ];
  });

/** The number of lines in a block. The browser renders or skips a block as a whole. */
const BLOCK = 40;

const blocksOf = (lines: readonly Line[]): { from: number; lines: readonly Line[] }[] =>
  Array.from({ length: Math.ceil(lines.length / BLOCK) }, (_, i) => ({
    from: i * BLOCK,
    lines: lines.slice(i * BLOCK, (i + 1) * BLOCK),
  }));

const holds = (item: TreeItem, id: string): boolean =>
  item.children?.some((child) => child.id === id || holds(child, id)) ?? false;

const isOnToggle = ({ target }: MouseEvent): boolean =>
  (target as Element).closest('.ui-tree-toggle') !== null;

/**
 * A tree with one tab stop. Arrow keys navigate and expand, as in Explorer. The DOM is flat, with levels in
 * `aria-level`.
 */
export function Tree({ label, items, selected, onSelect, onOpen, onMenu, onDrop }: TreeProps) {
  const [target, setTarget] = useState<string | null>(null);
  const [closed, setClosed] = useState<ReadonlySet<string>>(new Set());
  const root = useRef<HTMLDivElement>(null);
  const lines = useMemo(() => flatten(items, closed), [items, closed]);
  const current = Math.max(
    0,
    lines.findIndex(({ item }) => item.id === selected),
  );

  const typeahead = useTypeahead();

  const setOpen = (item: TreeItem, open: boolean) => {
    const next = new Set(closed);
    if (open) next.delete(item.id);
    else next.add(item.id);
    setClosed(next);
    // If collapsing hides the selected item, select the collapsed item instead.
    if (!open && selected !== null && holds(item, selected)) {
      onSelect(item.id);
      root.current
        ?.querySelectorAll<HTMLElement>('[role=treeitem]')
        [lines.findIndex((line) => line.item === item)]?.focus();
    }
  };
  const go = (index: number) => {
    const line = lines[index];
    if (!line) return;
    onSelect(line.item.id);
    root.current?.querySelectorAll<HTMLElement>('[role=treeitem]')[index]?.focus();
  };
  const lineOf = ({ target }: SyntheticEvent): Line | undefined =>
    lines[Number((target as Element).closest<HTMLElement>('[data-line]')?.dataset.line)];
  const openMenu = (event: SyntheticEvent) => {
    const line = lineOf(event);
    if (!line || !onMenu) return;
    event.preventDefault();
    onMenu(line.item, event.target as Element);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const line = lines[current];
    if (!line || event.altKey || event.ctrlKey || event.metaKey) return;
    const hasChildren = (line.item.children?.length ?? 0) > 0;
    const keys: Record<string, (() => void) | undefined> = {
      ArrowDown: () => go(current + 1),
      ArrowUp: () => go(current - 1),
      Home: () => go(0),
      End: () => go(lines.length - 1),
      ArrowRight: () =>
        hasChildren && !line.open ? setOpen(line.item, true) : hasChildren && go(current + 1),
      ArrowLeft: () =>
        line.open ? setOpen(line.item, false) : go(lines.findIndex(({ item }) => item.id === line.parent)),
      Enter: () => go(current),
      ' ': () => go(current),
      [event.shiftKey ? 'F10' : 'ContextMenu']: () => openMenu(event),
    };
    const typed = typeahead(
      event,
      lines.map((each) => each.item.label),
      current,
    );
    const act = typed === null ? keys[event.key] : () => go(typed);
    if (!act) return;
    event.preventDefault();
    act();
  };
  const onClick = (event: MouseEvent) => {
    const line = lineOf(event);
    if (line && isOnToggle(event) && line.item.children?.length) setOpen(line.item, !line.open);
    else if (line) onSelect(line.item.id);
  };
  const onDoubleClick = (event: MouseEvent) => {
    const line = lineOf(event);
    if (!line || isOnToggle(event)) return;
    if (line.item.children?.length) setOpen(line.item, !line.open);
    else onOpen?.(line.item.id);
  };
  const onDrag = (event: DragEvent) => {
    const id = lineOf(event)?.item.id;
    const rows = draggedIds(event);
    if (!onDrop || id === undefined || rows.length === 0) return;
    event.preventDefault();
    setTarget(event.type === 'drop' ? null : id);
    if (event.type === 'drop') onDrop(rows, id);
  };

  return (
    // The items take the focus, not the tree (roving tabindex).
    // oxlint-disable-next-line jsx-a11y/interactive-supports-focus
    <div
      ref={root}
      role="tree"
      aria-label={label}
      className="ui-tree"
      onKeyDown={onKeyDown}
      onClick={onClick}
      onDoubleClick={onDoubleClick}
      onContextMenu={openMenu}
      onDragOver={onDrag}
      onDrop={onDrag}
      onDragLeave={() => setTarget(null)}
    >
      <Blocks lines={lines} selected={selected} current={current} target={target} />
    </div>
  );
}

type BlocksProps = {
  lines: readonly Line[];
  selected: string | null;
  current: number;
  target: string | null;
};

/**
 * The memoized lines. The tree handles their events, because handlers change with every URL and would re-render a
 * thousand hosts.
 */
const Blocks = memo(function Blocks({ lines, selected, current, target }: BlocksProps) {
  return blocksOf(lines).map((block) => (
    <div
      key={block.from}
      role="presentation"
      className="ui-tree-block"
      style={{ '--lines': block.lines.length } as React.CSSProperties}
    >
      {block.lines.map((line, index) => (
        <TreeLine
          key={line.item.id}
          {...line}
          index={block.from + index}
          isSelected={line.item.id === selected}
          isCurrent={block.from + index === current}
          isTarget={line.item.id === target}
        />
      ))}
    </div>
  ));
});

type LineProps = Line & { index: number; isSelected: boolean; isCurrent: boolean; isTarget: boolean };

const TreeLine = memo(function TreeLine(props: LineProps) {
  'use no memo'; // `memo` already skips unchanged lines, and a React Compiler cache for each of a thousand lines would only use memory.
  const { item, level, open, place, siblings, index, isSelected, isCurrent, isTarget } = props;
  const hasChildren = (item.children?.length ?? 0) > 0;
  return (
    <div
      role="treeitem"
      aria-level={level}
      aria-posinset={place}
      aria-setsize={siblings}
      aria-selected={isSelected}
      aria-expanded={hasChildren ? open : undefined}
      aria-label={item.note ? `${item.label}, ${item.note}` : item.label}
      title={item.note}
      tabIndex={isCurrent ? 0 : -1}
      className={isSelected ? 'ui-tree-item ui-selected' : 'ui-tree-item'}
      style={{ paddingInlineStart: (level - 1) * 11 }}
      data-line={index}
      data-target={isTarget || undefined}
    >
      <span className="ui-tree-toggle" aria-hidden="true">
        {hasChildren && <Icon name={open ? 'chevron-down' : 'chevron-right'} size={12} />}
      </span>
      {item.status && item.status !== 'ok' && item.note ? (
        <StatusShape status={item.status} title={item.note} />
      ) : (
        <Icon name={item.icon} className="ui-quiet" />
      )}
      <span className="ui-tree-label" translate="no" data-struck={item.isStruck || undefined}>
        {item.label}
      </span>
    </div>
  );
});
