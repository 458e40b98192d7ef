/** The context menu of the tree. The tree requests it, and the object's view renders it from its own actions. */
import { createStore, useStore } from 'zustand';
import type { ActionListProps } from './action-list.tsx';
import { ContextMenu, type MenuPoint } from './menu.tsx';

const menuRequest = createStore<{ title: string; at: MenuPoint | null }>(() => ({ title: '', at: null }));

/** `title` is that of the object's section in the Actions pane. The menu opens as soon as a view has that section. */
export const requestTreeMenu = (title: string, at: MenuPoint): void => menuRequest.setState({ title, at });

export function TreeMenu({ sections }: { sections: readonly ActionListProps[] }) {
  const { title, at } = useStore(menuRequest);
  const actions = sections.find((section) => section.title === title)?.actions;
  return (
    <ContextMenu
      label={`Actions of ${title}`}
      at={actions?.length ? at : null}
      actions={actions ?? []}
      onClose={() => menuRequest.setState({ at: null })}
    />
  );
}
