/**
 * The menus of the Overview's objects. Each comes from the hook with which the object's own view builds it, so that the two
 * cannot differ. Only the last entry does: it leads to the other of the two places.
 */
import type { ComponentType, ReactNode } from 'react';
import type { CommandName } from '../../api/contract/commands.ts';
import type { HostId } from '../../simulation/domain/ids.ts';
import { useClusterSection } from '../../console/features/hosts/actions/use-cluster-section.ts';
import { HostActionsMissing, useHostActions } from '../../console/features/hosts/actions/use-host-actions.ts';
import { siteRowsIn } from '../../console/features/sites/site-rows.ts';
import { useSiteSections } from '../../console/features/sites/use-site-sections.ts';
import { useStorageActions } from '../../console/features/storage/use-storage-actions.ts';
import {
  useVmActions,
  VmActionsMissing,
} from '../../console/features/virtual-machines/actions/use-vm-actions.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { routeOf } from '../../console/ui/layout/route-of.ts';
import type { ViewProps } from '../../console/ui/layout/view-props.ts';
import type { Action } from '../../console/ui/menus/action.ts';
import { VIEWS } from '../../console/ui/layout/views.ts';
import type { ObjectDialogOf } from './object-dialog.tsx';
import { useStoreActions } from '../../console/features/backups/use-store-actions.ts';

export type ObjectMenuCallbacks = Pick<ViewProps, 'goTo'> & {
  onKill: (host: HostId) => void;
  onHeal: (host: HostId) => void;
  onInject: (on: string | null) => void;
  onCommand: (name: CommandName, on: string | null) => void;
};

type MenuProps = ObjectMenuCallbacks & {
  id: string;
  /** The actions are for a context menu, not for the Actions pane. */
  isMenu: boolean;
  onDialog: (dialog: ObjectDialogOf) => void;
  show: (actions: readonly Action[]) => ReactNode;
};

function HostMenu({ id, show, onDialog, ...callbacks }: MenuProps) {
  const { onCommand } = callbacks;
  const actions = useHostActions({
    ...callbacks,
    onPause: (host) => onCommand('pauseNode', host),
    onEvacuate: (host) => onCommand('evacuateNode', host),
    onMaintain: (host) => onCommand('startMaintenanceMode', host),
    onBringBack: (to, vms) => onDialog({ vm: { vms, way: null, to } }),
  })(id);
  return actions ? show(actions) : <HostActionsMissing />;
}

function VmMenu({ id, isMenu, show, onDialog, ...callbacks }: MenuProps) {
  const { actions, actionsOf } = useVmActions(new Set([id]), {
    ...callbacks,
    onTab: (tab) => callbacks.goTo('virtual-machines', id, tab),
    onDialog: (vm) => onDialog({ vm }),
  });
  const wanted = isMenu ? actionsOf([id]) : actions;
  return wanted ? show(wanted) : <VmActionsMissing />;
}

function StorageMenu({ id, show, onDialog, ...callbacks }: MenuProps) {
  const actionsOf = useStorageActions({
    ...callbacks,
    within: null,
    onVms: (lun) => callbacks.goTo('storage', lun, 'vms'),
    onDialog: (lun) => onDialog({ lun }),
  });
  return show(actionsOf(id));
}

function StoreMenu({ id, show, ...callbacks }: MenuProps) {
  return show(useStoreActions(callbacks)(id));
}

function ClusterMenu({ id, show, onCommand, goTo }: MenuProps) {
  const sections = useClusterSection(onCommand, goTo)(id);
  return show(sections.flatMap(({ actions }) => actions));
}

function SiteMenu({ id, show, onCommand }: MenuProps) {
  const sections = useSiteSections(siteRowsIn(useDatacenter((state) => state)), onCommand);
  return show(sections.find((section) => section.id === id)?.actions ?? []);
}

const MENUS: Record<string, ComponentType<MenuProps> | undefined> = {
  host: HostMenu,
  vm: VmMenu,
  lun: StorageMenu,
  array: StorageMenu,
  store: StoreMenu,
  cluster: ClusterMenu,
  site: SiteMenu,
  siteLink: SiteMenu,
};

export function ObjectMenu({ show, ...props }: MenuProps) {
  const { id, goTo } = props;
  const Menu = MENUS[id.slice(0, id.indexOf(':'))];
  const [view] = routeOf(id);
  const toView: Action = {
    id: 'view',
    label: `Show in ${VIEWS.find(({ name }) => name === view)!.title}`,
    icon: 'eye',
    separatorBefore: true,
    run: () => goTo(view, id),
  };
  const withWayToView = (actions: readonly Action[]) => [...actions.filter((it) => it.id !== 'map'), toView];
  return Menu && <Menu {...props} show={(actions) => show(withWayToView(actions))} />;
}
