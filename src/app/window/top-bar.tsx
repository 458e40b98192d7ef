import { useDatacenter } from '../../console/store/hooks.tsx';
import { Button } from '../../console/ui/controls/button.tsx';
import { useIsColumn } from '../../console/ui/layout/column.ts';
import { Icon } from '../../console/ui/controls/icons.tsx';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { MenuBar, MenuButton, type BarMenu } from '../../console/ui/menus/menu.tsx';
import { Part } from '../../console/ui/loading/part.tsx';
import { VersionSwitch } from './version-switch.tsx';
import './top-bar.css';

const ProButton = lazyComponent(
  async () => (await import('../../console/features/pro/pro-button.tsx')).ProButton,
);

type TopBarProps = {
  menus: readonly BarMenu[];
  onSearch: () => void;
  onLearn: () => void;
  present: { checked: boolean; run: () => void };
};

/**
 * The product name, the menus, the open datacenter, PRO tips, Search, Learn and Present. The one-column layout
 * collapses most of them into one menu.
 */
export function TopBar({ menus, onSearch, onLearn, present }: TopBarProps) {
  const name = useDatacenter((state) => state.datacenter?.name ?? '');
  const isColumn = useIsColumn();
  return (
    <>
      {isColumn ? (
        <MenuButton
          label="Main menu"
          icon="menu"
          iconOnly
          actions={[
            ...menus.map(({ id, label, actions }) => ({ id, label, items: actions })),
            { id: 'search', label: 'Search…', icon: 'search', separatorBefore: true, run: onSearch },
            { id: 'present', label: 'Present', icon: 'screen', run: present.run },
          ]}
        />
      ) : (
        <>
          <strong className="app-product">Failover Lab</strong>
          <span className="app-kind">Simulation</span>
          <MenuBar menus={menus} />
        </>
      )}
      <div className="app-datacenter">
        <h1 className={isColumn ? 'ui-visually-hidden' : 'app-name'} data-may-cut>
          {name}
        </h1>
        <Part name="The version" look="line" loading={null}>
          <VersionSwitch />
        </Part>
      </div>
      <Part name="The PRO tips" look="line" loading={null}>
        <ProButton />
      </Part>
      {!isColumn && (
        <>
          <button type="button" className="app-search" aria-keyshortcuts="Control+K" onClick={onSearch}>
            <Icon name="search" />
            Search
            <kbd aria-hidden="true">Ctrl+K</kbd>
          </button>
          <Button icon="book" data-learn onClick={onLearn}>
            Learn
          </Button>
          <Button
            icon="screen"
            look={present.checked ? 'primary' : 'plain'}
            aria-pressed={present.checked}
            onClick={present.run}
          >
            Present
          </Button>
        </>
      )}
    </>
  );
}
