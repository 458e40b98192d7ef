import { useState, type ReactNode } from 'react';
import { ActionList, blocksOf, type ActionListProps } from './action-list.tsx';
import { Icon } from '../controls/icons.tsx';
import { Part } from '../loading/part.tsx';

type ActionsPaneProps = {
  sections: readonly ActionListProps[];
  news?: ReactNode;
  isFolded: boolean;
  onToggle: () => void;
};

/**
 * The actions of the view and its selection. Collapsed, the pane is one labeled button, which remains after expanding
 * so that it can collapse the pane again.
 */
export function ActionsPane({ sections, news, isFolded, onToggle }: ActionsPaneProps) {
  const label = isFolded ? 'Expand the Actions pane' : 'Collapse the Actions pane';
  const [hasButton, setHasButton] = useState(isFolded);
  if (isFolded && !hasButton) setHasButton(true);
  return (
    <aside className={isFolded ? 'ui-actions-pane ui-folded' : 'ui-actions-pane'} aria-label="Actions">
      {!isFolded && news}
      <header className="ui-actions-title">
        {!isFolded && <h2>Actions</h2>}
        {hasButton && (
          <button
            type="button"
            className="ui-tool-button"
            aria-label={label}
            title={label}
            onClick={onToggle}
          >
            <Icon name={isFolded ? 'unfold' : 'fold'} />
            {isFolded && <span>Actions</span>}
          </button>
        )}
      </header>
      {!isFolded && (
        <div className="ui-actions-body">
          <Part name="The actions pane">
            {blocksOf(sections).map((section) => (
              <ActionList key={section.title} {...section} />
            ))}
          </Part>
        </div>
      )}
    </aside>
  );
}
