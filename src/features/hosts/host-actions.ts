/** The entries of a host's context menu and of its block in the actions pane. They are loaded after the grid. */
import type { CommandName, Order } from '../../client/order.tsx';
import { takesPower } from '../../domain/faults/power.ts';
import { drainLabel } from '../../domain/hosts/drain-label.ts';
import type { HostId, VmId } from '../../domain/ids.ts';
import type { Cluster } from '../../domain/records/failover-cluster.ts';
import type { ActiveFault } from '../../domain/records/management.ts';
import { can } from '../../domain/versions.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import type { HostRow } from '../../store/host-rows.ts';
import { movedAway } from '../../store/moved-away.ts';
import type { Action } from '../../ui/action.ts';
import type { ViewProps } from '../../ui/view-props.ts';
import { hostOffers, type HostOffers } from './host-offers.ts';

export type Doors = Pick<ViewProps, 'goTo'> & {
  onPause: (host: HostId) => void;
  onBringBack: (host: HostId, vms: VmId[]) => void;
  onEvacuate: (host: HostId) => void;
  onMaintain: (host: HostId) => void;
  onKill: (host: HostId) => void;
  onHeal: (host: HostId) => void;
  onInject: (on: HostId) => void;
  onCommand: (name: CommandName, on: string) => void;
};

type Context = {
  clusters: readonly Cluster[];
  faults: readonly ActiveFault[];
  /** The datacenter at this moment: an action may run long after its entry was made. */
  state: () => DatacenterState;
  order: Order;
  doors: Doors;
  readOnly: string | undefined;
};

const ENTRIES: Record<keyof HostOffers, Omit<Action, 'id'>> = {
  pause: { label: 'Pause node…', icon: 'pause', word: 'pauseNode' },
  resume: { label: 'Resume node', icon: 'play' },
  evacuate: { label: 'Evacuate node…', icon: 'migrate', word: 'evacuateNode' },
  bringBack: { label: 'Bring machines back…', icon: 'step-back' },
  maintain: { label: 'Start maintenance mode…', icon: 'settings', word: 'maintenanceMode' },
  serve: { label: 'Stop maintenance mode', icon: 'settings' },
  start: { label: 'Start host', icon: 'play' },
  shutDown: { label: 'Shut down host…', icon: 'power' },
  restart: { label: 'Restart host…', icon: 'refresh' },
  plan: { label: 'Change power plan…', icon: 'chart', separatorBefore: true },
  evict: { label: 'Evict node…', icon: 'remove', word: 'evictNode' },
  force: { label: 'Force quorum…', icon: 'cluster', word: 'forceQuorum' },
  adapter: { label: 'Add network adapter…', icon: 'network', separatorBefore: true },
  reserves: { label: 'Host reserves…', icon: 'settings' },
  placement: { label: 'Placement settings…', icon: 'settings' },
  regroup: { label: 'Move to host group…', icon: 'folder', separatorBefore: true },
  remove: { label: 'Remove host…', icon: 'remove' },
  credentials: { label: 'Enter credentials…', icon: 'settings' },
  kill: { label: 'Kill (power loss)…', icon: 'bolt', danger: true, separatorBefore: true },
  heal: { label: 'Restore power', icon: 'heal' },
};

export const hostActions = (host: HostRow, context: Context): Action[] => {
  const { clusters, faults, state, order, doors, readOnly } = context;
  const { goTo, onPause, onBringBack, onEvacuate, onMaintain, onKill, onHeal, onInject, onCommand } = doors;
  const away = () => movedAway(host.id, state());
  /** Whoever resumes a node wants its machines there again, and nothing else would say that they stay away. */
  const backInUse = async (name: 'resumeNode' | 'stopMaintenanceMode') => {
    const vms = away();
    if ((await order(name, { host: host.id })) && vms.length > 0) onBringBack(host.id, vms);
  };
  const offers = hostOffers(
    host,
    clusters.find((cluster) => cluster.id === host.cluster),
    faults.some(({ fault }) => takesPower(fault, host.id, state().tables.hosts.get(host.id)?.site)),
    away().length,
    readOnly,
  );
  const { id } = host;
  const entry = (offer: keyof HostOffers, run: () => unknown): Action => ({
    ...ENTRIES[offer],
    id: offer,
    disabled: offers[offer],
    run,
  });
  const form = (offer: keyof HostOffers, command: CommandName) => entry(offer, () => onCommand(command, id));
  const os = clusters.find((cluster) => cluster.id === host.cluster)?.os;
  const isDrained =
    can(os, 'drain') && [...state().tables.groups.values()].some(({ drainedFrom }) => drainedFrom === id);
  const resume = (label: string, failback: boolean): Action => ({
    ...entry('resume', () => order('resumeNode', { host: id, failback })),
    id: failback ? 'failBack' : 'resume',
    label,
  });
  const pause =
    host.node === 'Paused'
      ? isDrained
        ? {
            ...ENTRIES.resume,
            items: [resume('Fail roles back', true), resume('Do not fail roles back', false)],
          }
        : entry('resume', () => backInUse('resumeNode'))
      : entry('pause', () => onPause(id));
  const maintain = host.maintenance
    ? entry('serve', () => backInUse('stopMaintenanceMode'))
    : entry('maintain', () => onMaintain(id));
  const clear: Action = {
    id: 'evict',
    label: 'Clear cluster configuration',
    icon: 'remove',
    disabled: readOnly,
    run: () => void order('clearNode', { host: id }),
  };
  const power = [
    entry('start', () => order('startHost', { host: id })),
    form('shutDown', 'shutDownHost'),
    form('restart', 'restartHost'),
    form('plan', 'changePowerPlan'),
  ];
  return [
    // An entry that turns into its opposite keeps its id, so that its button keeps the focus.
    host.esx ? form('credentials', 'enterCredentials') : { ...pause, id: 'pause' },
    { ...entry('evacuate', () => onEvacuate(id)), label: drainLabel(os) },
    entry('bringBack', () => onBringBack(id, away())),
    { ...maintain, id: 'maintain' },
    { id: 'power', label: 'Power', icon: 'power', items: power },
    {
      id: 'more',
      label: 'More actions',
      icon: 'host',
      items: [
        state().tables.hosts.get(id)?.formerCluster === undefined ? form('evict', 'evictNode') : clear,
        form('force', 'forceQuorum'),
        form('adapter', 'addHostAdapter'),
        form('reserves', 'configureHostReserves'),
        form('placement', 'configurePlacement'),
        form('regroup', 'moveHost'),
        form('remove', 'removeHost'),
      ],
    },
    entry('kill', () => onKill(id)),
    {
      ...entry('heal', () => onHeal(id)),
      ...(state().veiled && { disabled: 'During a drill, order a repair in its panel.' }),
    },
    {
      id: 'inject',
      label: 'Inject a fault…',
      icon: 'bolt',
      danger: true,
      disabled: readOnly,
      run: () => onInject(id),
    },
    {
      id: 'vms',
      label: 'Show virtual machines',
      icon: 'vm',
      separatorBefore: true,
      run: () => goTo('virtual-machines', null, null, id),
    },
    { id: 'map', label: 'Show in Overview', icon: 'map', run: () => goTo('overview', id) },
  ];
};
