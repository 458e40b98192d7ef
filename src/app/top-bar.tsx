import { toggleDrawer, useDrawer } from '../store/drawer.ts';
import { useDatacenter } from '../store/hooks.tsx';
import { Button } from '../ui/button.tsx';
import { useIsColumn } from '../ui/column.ts';
import { Icon } from '../ui/icons.tsx';
import { later } from '../ui/later.tsx';
import type { BarMenu } from '../ui/menu-parts.tsx';
import { MenuBar, MenuButton } from '../ui/menu.tsx';
import { Part } from '../ui/part.tsx';
import './top-bar.css';

const ProButton = later(async () => (await import('../features/pro/pro-button.tsx')).ProButton);

/** The entries of the File menu that lead to another datacenter. */
const SWITCHES = new Set(['new', 'open-file', 'kept', 'open']);

type TopBarProps = {
  menus: readonly BarMenu[];
  onSearch: () => void;
  onLearn: () => void;
  present: { checked: boolean; run: () => void };
};

/** The name of the product, the menus, the search, PRO tips, the name of the open datacenter, PowerShell, Learn and Present. */
export function TopBar({ menus, onSearch, onLearn, present }: TopBarProps) {
  const name = useDatacenter((state) => state.datacenter?.name ?? '');
  const isColumn = useIsColumn();
  const { isOpen } = useDrawer();
  return (
    <>
      <strong className="app-product">Failover Lab</strong>
      <span className="app-kind">Simulation</span>
      {isColumn ? (
        <MenuButton
          label="Main menu"
          icon="menu"
          iconOnly
          actions={[
            ...menus.map(({ id, label, actions }) => ({ id, label, items: actions })),
            { id: 'learn', label: 'Learn…', run: onLearn },
          ]}
        />
      ) : (
        <MenuBar menus={menus} />
      )}
      <button type="button" className="app-search" aria-keyshortcuts="Control+K" onClick={onSearch}>
        <Icon name="search" />
        <span className={isColumn ? 'ui-visually-hidden' : undefined}>
          Find<span className="app-search-more"> a machine or a command</span>
        </span>
        <kbd aria-hidden="true">Ctrl+K</kbd>
      </button>
      <Part name="The PRO tips" look="line" loading={null}>
        <ProButton />
      </Part>
      <h1 className="app-name" data-may-cut>
        <MenuButton label={name} actions={menus[0].actions.filter(({ id }) => SWITCHES.has(id))} />
      </h1>
      {!isColumn && (
        <Button icon="script" aria-expanded={isOpen} title="PowerShell (Alt+P)" onClick={toggleDrawer}>
          <span className="app-wide-only">PowerShell</span>
        </Button>
      )}
      {!isColumn && (
        <Button icon="book" data-learn onClick={onLearn}>
          Learn
        </Button>
      )}
      {!isColumn && (
        <Button
          icon="screen"
          look={present.checked ? 'primary' : 'plain'}
          aria-pressed={present.checked}
          onClick={present.run}
        >
          Present
        </Button>
      )}
    </>
  );
}
