/** In the single-column layout, the Actions pane is a sheet that rises from the bottom of the window. */
import { useState, type ReactNode } from 'react';
import { Part } from '../loading/part.tsx';
import { ActionList, blocksOf, type ActionListProps } from './action-list.tsx';
import type { Action } from './action.ts';
import { Button } from '../controls/button.tsx';
import { Sheet } from '../layout/sheet.tsx';

type ActionsSheetProps = {
  sections: readonly ActionListProps[];
  /** The summary of the first section's object. */
  summary?: ReactNode;
  /** Set while an object with details is selected. */
  onDetails?: () => void;
  onClose: () => void;
};

/** Returns the submenu at the end of a path of ids. It is looked up at each frame, so that its entries stay current. */
const submenuAt = (actions: readonly Action[], [id, ...rest]: readonly string[]): Action | undefined => {
  const found = actions.find((action) => action.id === id && action.items);
  return rest.length === 0 ? found : submenuAt(found?.items ?? [], rest);
};

export function ActionsSheet({ sections, ...props }: ActionsSheetProps) {
  const pending = sections.find(({ renderActions }) => renderActions);
  const show = (actions: readonly Action[]) => (
    <ListSheet {...props} sections={sections.map((it) => (it === pending ? { ...it, actions } : it))} />
  );
  return pending?.renderActions ? pending.renderActions(show) : show([]);
}

/** A submenu replaces the list, since there is no room beside it. Any other action closes the sheet. */
function ListSheet({ sections, summary, onDetails, onClose }: ActionsSheetProps) {
  const blocks = blocksOf(sections);
  const [path, setPath] = useState<readonly string[]>([]);
  const submenu = submenuAt(
    blocks.flatMap(({ actions }) => actions ?? []),
    path,
  );
  const closing = (run?: () => void) => () => {
    onClose();
    run?.();
  };
  const entryOf = ({ items, note, answered, ...action }: Action): Action => ({
    ...action,
    answered: (verdict) => {
      const { label, run } = entryOf({ items, note, ...action, ...answered?.(verdict) });
      return { ...answered?.(verdict), label, run };
    },
    label: [items ? `${action.label}…` : action.label, typeof note === 'string' && note]
      .filter(Boolean)
      .join(' '),
    run: items ? () => setPath(submenu ? [...path, action.id] : [action.id]) : closing(action.run),
  });
  // On the Overview, the selection is the last section. Here it comes first, because it was just tapped.
  const inOrder = summary || sections.some(({ asSubmenu }) => asSubmenu) ? blocks : blocks.toReversed();
  const shown = submenu ? [{ title: submenu.label, actions: submenu.items! }] : inOrder;
  return (
    <Sheet
      title={summary ? `${sections[0].title}: Summary and Actions` : 'Actions'}
      onClose={onClose}
      button={
        submenu ? (
          <Button onClick={() => setPath(path.slice(0, -1))}>Back</Button>
        ) : (
          onDetails && <Button onClick={closing(onDetails)}>Show details</Button>
        )
      }
    >
      {summary && !submenu && (
        // It takes the first focus, or the sheet would open scrolled down to its actions.
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        <div className="ui-sheet-summary" tabIndex={0} role="group" aria-label="Summary">
          <Part name="The summary">{summary}</Part>
        </div>
      )}
      {shown.map((section) => (
        <ActionList key={section.title} {...section} actions={section.actions?.map(entryOf) ?? null} />
      ))}
      {shown.length === 0 && <p className="ui-action-empty">This view has no actions.</p>}
    </Sheet>
  );
}
