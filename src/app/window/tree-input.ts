/** Handles right-clicks and drops in the tree. It loads on demand, because the first render does not need it. */
import type { RunAction } from '../../console/api-hooks/run-action.tsx';
import type { HostGroupId, HostId, VmId } from '../../simulation/domain/ids.ts';
import type { DatacenterStore } from '../../console/store/datacenter-store.ts';
import { menuPointOf } from '../../console/ui/menus/menu.tsx';
import type { useNotify } from '../../console/ui/layout/notices.tsx';
import { routeOf } from '../../console/ui/layout/route-of.ts';
import { requestTreeMenu } from '../../console/ui/menus/tree-menu.tsx';
import type { TreeItem } from '../../console/ui/controls/tree.tsx';
import type { Route } from '../../console/routing/routing.ts';

type Tools = {
  notify: ReturnType<typeof useNotify>;
  order: RunAction;
  store: DatacenterStore;
  go: (next: Partial<Route>) => void;
  onMigrate: (vms: readonly VmId[], to?: HostId) => void;
};

const isHost = (id: string): id is HostId => id.startsWith('host:');
const isHostGroup = (id: string): id is HostGroupId => id.startsWith('hostGroup:');
const isVm = (id: string): id is VmId => id.startsWith('vm:');
/** All Hosts is the only item that is not a record. */
const isRoot = (id: string): boolean => !id.includes(':');

/** Navigates to the object's list and opens the context menu there, because that view has its actions and their dialogs. */
export const openMenu = ({ id, label }: TreeItem, line: Element, { go }: Tools): void => {
  const [view, selected] = routeOf(id);
  go({ view, selected, within: isRoot(id) ? null : id, tab: null, query: '' });
  requestTreeMenu(label, menuPointOf(line));
};

/** Moves a host to a host group. A node takes its whole cluster along. */
const regroup = (host: HostId, to: HostGroupId | null, { store, order }: Tools): void => {
  const cluster = store.getState().tables.hosts.get(host)?.cluster;
  void (cluster ? order('moveCluster', { cluster, to }) : order('moveHost', { host, to }));
};

export const drop = (rows: readonly string[], on: string, tools: Tools): void => {
  if (isHost(rows[0]) && (isHostGroup(on) || isRoot(on)))
    return regroup(rows[0], isHostGroup(on) ? on : null, tools);
  if (!rows.every(isVm)) return;
  if (!on.startsWith('array:') && !on.startsWith('store:'))
    return tools.onMigrate(rows, isHost(on) ? on : undefined);
  tools.notify({
    kind: 'info',
    title: 'Nothing was moved',
    text: 'To migrate a virtual machine, drop it onto a host.',
    action: { label: 'Choose a host…', run: () => tools.onMigrate(rows) },
  });
};
