/**
 * Replaces the side panes in the one-column layout: the views become a menu, and the tree and the actions become
 * sheets.
 */
import { use, useRef, useState } from 'react';
import { Button } from '../../console/ui/controls/button.tsx';
import { ActionsSheetContext, useIsColumn } from '../../console/ui/layout/column.ts';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { MenuButton } from '../../console/ui/menus/menu.tsx';
import { DialogPart } from '../../console/ui/loading/part.tsx';
import { routeOf } from '../../console/ui/layout/route-of.ts';
import { Tree } from '../../console/ui/controls/tree.tsx';
import { EVERYTHING, useTree } from './navigation.tsx';
import type { Route } from '../../console/routing/routing.ts';
import { VIEWS } from '../../console/ui/layout/views.ts';

const Sheet = lazyComponent(async () => (await import('../../console/ui/layout/sheet.tsx')).Sheet);

type ColumnBarProps = { route: Route; go: (next: Partial<Route>) => void };

const NOTHING_CHOSEN = { selected: null, tab: null, query: '', within: null };

export function ColumnBar({ route, go }: ColumnBarProps) {
  const actions = use(ActionsSheetContext);
  const [isTreeOpen, setTreeOpen] = useState(false);
  const current = VIEWS.find(({ name }) => name === route.view)!;
  const isColumn = useIsColumn();
  const tree = { id: 'tree', label: 'Tree…', separatorBefore: true, run: () => setTreeOpen(true) };
  const views = VIEWS.filter(({ name }) => name !== 'assessment').map(({ name: view, title, icon }) => ({
    id: view,
    label: title,
    icon,
    run: () => go({ ...NOTHING_CHOSEN, view }),
  }));
  const closeTree = (isObjectChosen: boolean) => {
    setTreeOpen(false);
    actions.setOpen(isObjectChosen);
  };
  return (
    <>
      <MenuButton label={`View: ${current.title}`} actions={isColumn ? [...views, tree] : views}>
        <strong>{current.title}</strong>
      </MenuButton>
      {!isColumn && (
        <>
          <Button aria-haspopup="dialog" onClick={() => setTreeOpen(true)}>
            Tree
          </Button>
          <Button aria-haspopup="dialog" onClick={() => actions.setOpen(true)}>
            Actions
          </Button>
        </>
      )}
      {isTreeOpen && (
        <DialogPart title="Hosts and storage" onClose={() => closeTree(false)}>
          <TreeSheet route={route} go={go} onClose={closeTree} />
        </DialogPart>
      )}
    </>
  );
}

/** Returns the route that shows the actions of an object. The Overview shows those of all objects. */
const routeFor = (id: string, { view }: Route): Partial<Route> => {
  if (id === EVERYTHING) return NOTHING_CHOSEN;
  if (view === 'overview') return { selected: id };
  return { ...NOTHING_CHOSEN, view: routeOf(id)[0], within: id };
};

/** Arrow keys move through the tree. A tap or Enter opens the actions of the object. */
function TreeSheet({ route, go, onClose }: ColumnBarProps & { onClose: (isObjectChosen: boolean) => void }) {
  const selected = (route.view === 'overview' ? route.selected : route.within) ?? EVERYTHING;
  // A ref, because a click selects and chooses in one event, before the new route is rendered.
  const latest = useRef(selected);
  const select = (id: string) => {
    latest.current = id;
    go(routeFor(id, route));
  };
  const choose = () => onClose(latest.current !== EVERYTHING);
  return (
    <Sheet title="Hosts and storage" onClose={() => onClose(false)}>
      <div role="presentation" onClick={choose} onKeyDown={({ key }) => key === 'Enter' && choose()}>
        <Tree label="Hosts and storage" items={useTree()} selected={selected} onSelect={select} />
      </div>
    </Sheet>
  );
}
