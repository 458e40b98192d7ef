import type { CSSProperties, ReactNode } from 'react';
import { ActionButton, ActionList, type ActionListProps } from './action-list.tsx';
import { useIsTouch } from './column.ts';
import { Part } from './part.tsx';
import { ToolButton } from './tool-button.tsx';

type ActionsPaneProps = {
  sections: readonly ActionListProps[];
  news?: ReactNode;
  isFolded: boolean;
  onToggle: () => void;
};

const withIcons = ({ actions }: Pick<ActionListProps, 'actions'>) =>
  actions?.filter(({ icon }) => icon) ?? [];

/** The actions of the view and its selection. Folded, it shows their icons, but not to a finger, which cannot ask for their names. */
export function ActionsPane({ sections, news, isFolded, onToggle }: ActionsPaneProps) {
  const label = isFolded ? 'Expand the Actions pane' : 'Collapse the Actions pane';
  const Section = isFolded ? Icons : ActionList;
  const shown = useIsTouch() && isFolded ? [] : sections;
  const icons = sections.flatMap(withIcons).length;
  return (
    <aside className={isFolded ? 'ui-actions-pane ui-folded' : 'ui-actions-pane'} aria-label="Actions">
      {!isFolded && news}
      <header className="ui-actions-title">
        {!isFolded && <h2>Actions</h2>}
        <ToolButton
          iconOnly
          action={{ id: 'fold', label, icon: isFolded ? 'unfold' : 'fold', run: onToggle }}
        />
      </header>
      <div className="ui-actions-body" style={{ '--icons': icons } as CSSProperties}>
        <Part name="The actions pane">
          {shown.map((section) => (
            <Section key={section.title} {...section} />
          ))}
        </Part>
      </div>
    </aside>
  );
}

function Icons({ title, actions }: ActionListProps) {
  'use no memo'; // The pane remembers it already, and everybody waits for its code.
  const shown = withIcons({ actions });
  if (shown.length === 0) return null;
  return (
    <div className="ui-action-list" role="group" aria-label={title}>
      {shown.map((action) => (
        <ActionButton key={action.id} action={action} iconOnly />
      ))}
    </div>
  );
}
