/** The navigation pane: the tree of hosts and storage, and the bar of views below it. */
import { useMemo } from 'react';
import { useRunAction } from '../../console/api-hooks/run-action.tsx';
import { ROOT_GROUP } from '../../simulation/domain/hosts/host-groups.ts';
import type { HostGroupId, HostId, VmId } from '../../simulation/domain/ids.ts';
import { alertIfWorse, useAlerts, type Alerts } from '../../console/store/selectors/alerts.ts';
import { arrayHealth } from '../../console/store/selectors/storage/array-health.ts';
import { useAll, useDatacenter, useStableValue, useStore } from '../../console/store/hooks.tsx';
import { DAMAGE_LABELS, hostRowsIn, type HostRow } from '../../console/store/selectors/hosts/host-rows.ts';
import { useClusterHealth, useDerived } from '../../console/store/selectors/rows.ts';
import { stableRows } from '../../console/store/memo/stable-rows.ts';
import { Icon } from '../../console/ui/controls/icons.tsx';
import { useNotify } from '../../console/ui/layout/notices.tsx';
import { routeOf } from '../../console/ui/layout/route-of.ts';
import type { Status } from '../../console/ui/controls/status-badge.tsx';
import { ToolButton } from '../../console/ui/controls/tool-button.tsx';
import { Tree, type TreeItem } from '../../console/ui/controls/tree.tsx';
import type { ViewName } from '../../console/ui/layout/views.ts';
import { clusterStatus } from './cluster-notes.ts';
import { VIEW_BAR, type Route } from '../../console/routing/routing.ts';
import { viewRowOf } from '../../console/ui/layout/views.ts';
import { shownStoresIn } from '../../console/store/selectors/storage/shown-stores.ts';
import { storeHealth, storeIconOf } from '../../console/store/selectors/storage/store-health.ts';

export const EVERYTHING = 'all';
const SHAPES: Record<HostRow['status'], Status> = {
  OK: 'ok',
  'OK (Limited)': 'ok',
  'Needs Attention': 'warning',
  'Not Responding': 'error',
  'In Maintenance Mode': 'idle',
  Updating: 'busy',
};

type HostItem = TreeItem & Pick<HostRow, 'id' | 'cluster' | 'hostGroup'>;
const known = new WeakMap<HostRow, HostItem>();

const itemOf = (host: HostRow): HostItem => {
  let item = known.get(host);
  if (!item) {
    const isStruck = host.damage === 'destroyed';
    const note = host.damage
      ? DAMAGE_LABELS[host.damage]
      : [host.status, host.node].filter(Boolean).join(', ');
    const status = host.node === 'Paused' ? 'paused' : SHAPES[host.status];
    const { id, name: label, cluster, hostGroup } = host;
    known.set(host, (item = { id, label, icon: 'host', note, status, isStruck, cluster, hostGroup }));
  }
  return item;
};

/** The hosts as tree items. They leave out the virtual machines, which come and go. */
const hostItems = stableRows((state) => hostRowsIn(state).map(itemOf));

const storeItems = stableRows((state) =>
  shownStoresIn(state).map((store): TreeItem => {
    const { status, says: note } = storeHealth(store, state);
    return {
      id: store.id,
      label: store.name,
      icon: storeIconOf(store),
      status,
      note,
      isStruck: Boolean(store.damage),
    };
  }),
);

const alerted = (item: TreeItem, alerts: Alerts): TreeItem => {
  const alert = alertIfWorse(item.status, alerts[item.id]);
  const children = item.children?.map((child) => alerted(child, alerts));
  if (!alert && !children) return item;
  return { ...item, ...(alert && { status: alert.status, note: alert.text }), ...(children && { children }) };
};

export const useTree = (): readonly TreeItem[] => {
  const hosts = useDerived(hostItems);
  const clusters = useStableValue(
    useClusterHealth().map((cluster) => ({
      id: cluster.id,
      label: cluster.name,
      icon: 'cluster' as const,
      note: cluster.sentence,
      status: clusterStatus(cluster),
    })),
  );
  const arrays = useStableValue(
    useAll('arrays').map((array) => {
      const { id, name: label, model } = array;
      const { status, says } = arrayHealth(array);
      return {
        id,
        label,
        icon: 'array' as const,
        note: `${model}, ${says}`,
        status,
        isStruck: array.damage === 'destroyed',
      };
    }),
  );
  const stores = useDerived(storeItems);
  const groups = useAll('hostGroups');
  const alerts = useAlerts();
  return useMemo(() => {
    const hostsOf = Map.groupBy(hosts, ({ cluster, hostGroup }) => cluster ?? hostGroup);
    // A cluster is in the host group of its nodes.
    const clustersOf = Map.groupBy(clusters, ({ id }) => hostsOf.get(id)?.[0].hostGroup);
    const groupsOf = Map.groupBy(groups, ({ parent }) => parent);
    const folder = (id: HostGroupId | null, label: string): TreeItem => ({
      id: id ?? EVERYTHING,
      label,
      icon: 'folder',
      children: [
        ...(groupsOf.get(id) ?? []).map((group) => folder(group.id, group.name)),
        ...(clustersOf.get(id) ?? []).map((cluster) => ({
          ...cluster,
          children: hostsOf.get(cluster.id),
          isStruck: hostsOf.get(cluster.id)?.every((it) => it.isStruck),
        })),
        ...(hostsOf.get(id) ?? []),
      ],
    });
    return [folder(null, ROOT_GROUP), ...arrays, ...stores].map((item) => alerted(item, alerts));
  }, [hosts, clusters, groups, arrays, stores, alerts]);
};

/**
 * Returns the view to show for a choice in the tree: the current view if the choice can filter it, or else Hosts or
 * Storage.
 */
const viewFor = (id: string, view: ViewName): ViewName => {
  if (id.startsWith('array:') || id.startsWith('store:')) return routeOf(id)[0];
  return viewRowOf(view).followsTree ? view : 'hosts';
};

type TreeProps = {
  route: Route;
  go: (next: Partial<Route>) => void;
  /** Without a host, the dialog proposes one. */
  onMigrate: (vms: readonly VmId[], to?: HostId) => void;
};

const treeInput = () => import('./tree-input.ts');

function HostTree({ route, go, onMigrate }: TreeProps) {
  const items = useTree();
  const tools = { notify: useNotify(), order: useRunAction(), store: useStore(), go, onMigrate };
  // The Overview shows everything, so the tree selects there instead of narrowing.
  const isOverview = route.view === 'overview';
  const select = (id: string) => {
    if (isOverview) go({ selected: id === EVERYTHING ? null : id });
    else if (id === EVERYTHING) go({ within: null });
    else go({ within: id, view: viewFor(id, route.view), selected: null, tab: null });
  };
  const open = (id: string) =>
    go({
      view: routeOf(id)[0],
      within: id,
      selected: id.startsWith('hostGroup:') ? null : id,
      tab: null,
      query: '',
    });
  return (
    <div className="app-tree">
      <Tree
        label="Hosts and storage"
        items={items}
        selected={(isOverview ? route.selected : route.within) ?? EVERYTHING}
        onSelect={select}
        onOpen={open}
        onMenu={(item, line) => void treeInput().then((it) => it.openMenu(item, line, tools))}
        onDrop={(rows, on) => void treeInput().then((it) => it.drop(rows, on, tools))}
      />
    </div>
  );
}

type NavigationProps = TreeProps & {
  isFolded: boolean;
  /** Set only if the window is so narrow that the pane can be folded. */
  onToggle?: () => void;
  onFiltersDock: (dock: HTMLElement | null) => void;
};

export function Navigation({ isFolded, onToggle, onFiltersDock, ...tree }: NavigationProps) {
  const { view } = tree.route;
  const hasJobs = useDatacenter(({ tables }) => tables.jobs.size > 0);
  const label = isFolded ? 'Expand the navigation pane' : 'Collapse the navigation pane';
  return (
    <div className={isFolded ? 'app-navigation ui-folded' : 'app-navigation'}>
      {onToggle && (
        <ToolButton
          iconOnly
          action={{ id: 'fold', label, icon: isFolded ? 'fold' : 'unfold', run: onToggle }}
        />
      )}
      {!isFolded && <HostTree {...tree} />}
      {!isFolded && <div className="app-filters" ref={onFiltersDock} />}
      <ul className="app-views" aria-label="Views">
        {VIEW_BAR.map(({ name, title, key, icon, views }) => (
          <li key={name}>
            <a
              href={`#/${name === 'jobs' && !hasJobs ? 'events' : name}`}
              title={isFolded ? title : undefined}
              aria-current={views.includes(view) ? 'page' : undefined}
              aria-keyshortcuts={`Alt+${key}`}
              className={views.includes(view) ? 'app-view-link ui-selected' : 'app-view-link'}
            >
              <Icon name={icon} className="ui-muted" />
              <span className={isFolded ? 'ui-visually-hidden' : undefined}>{title}</span>
            </a>
          </li>
        ))}
      </ul>
    </div>
  );
}
