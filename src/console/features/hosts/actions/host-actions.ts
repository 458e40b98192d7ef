/** The entries of a host's context menu and of its section in the Actions pane. They load after the grid. */
import type { CommandName, RunAction } from '../../../api-hooks/run-action.tsx';
import { takesPower } from '../../../../simulation/domain/faults/power.ts';
import { outsideDrills } from '../../../../simulation/domain/terms/hidden.ts';
import { drainLabel } from '../../../../simulation/domain/hosts/drain-label.ts';
import type { HostId, VmId } from '../../../../simulation/domain/ids.ts';
import {
  faultOfferText,
  offerText,
  type OfferedAction,
} from '../../../../simulation/domain/forecasts/offers.ts';
import type { Cluster } from '../../../../simulation/domain/records/failover-cluster.ts';
import type { ActiveFault } from '../../../../simulation/domain/records/management.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import type { DatacenterState } from '../../../store/datacenter-store.ts';
import type { HostRow } from '../../../store/selectors/hosts/host-rows.ts';
import { movedAway } from '../../../../simulation/domain/machines/moved-away.ts';
import type { Action } from '../../../ui/menus/action.ts';
import type { ViewProps } from '../../../ui/layout/view-props.ts';
import { isUnfinished } from '../../../../simulation/domain/hosts/bare.ts';
import { nextVersion } from '../../../../simulation/domain/versions/rolling-upgrade.ts';
import { DEFAULT_OS } from '../../../../simulation/domain/versions/cluster-os.ts';
import { recoveryActionsOf } from '../../../view-models/disaster/recovery-entries.ts';

export type HostActionCallbacks = Pick<ViewProps, 'goTo'> & {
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
  state: Pick<DatacenterState, 'tables' | 'events' | 'isRedacted'>;
  order: RunAction;
  callbacks: HostActionCallbacks;
  readOnly: string | undefined;
};

const ENTRIES = {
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
  upgrade: { label: 'Upgrade Windows…', icon: 'refresh' },
  adapter: { label: 'Add network adapter…', icon: 'network', separatorBefore: true },
  features: { label: 'Install features…', icon: 'add' },
  virtualSwitch: { label: 'Create virtual switch…', icon: 'network' },
  iscsi: { label: 'Connect iSCSI…', icon: 'array' },
  reserves: { label: 'Host reserves…', icon: 'settings' },
  placement: { label: 'Placement settings…', icon: 'settings' },
  regroup: { label: 'Move to host group…', icon: 'folder', separatorBefore: true },
  remove: { label: 'Remove host…', icon: 'remove' },
  credentials: { label: 'Enter credentials…', icon: 'settings' },
  kill: { label: 'Kill (power loss)…', icon: 'bolt', danger: true, separatorBefore: true },
  heal: { label: 'Restore power', icon: 'heal', separatorBefore: true },
} satisfies Record<string, Omit<Action, 'id'>>;
type EntryName = keyof typeof ENTRIES;

/**
 * Returns why no machines can be brought back, if so. The cluster has no such action, so the dialog migrates each
 * machine.
 */
const nothingAway = ({ name, esx }: HostRow, away: number): string | undefined => {
  if (esx) return 'Use VMotion to move virtual machines back to an ESX host.';
  return away === 0 ? `No virtual machines have to be brought back to ${name}.` : undefined;
};

/** `level` is the version of the host's cluster, if it has one. */
const ifUpgradable = ({ os }: HostRow, level: Cluster['os'] | undefined, entry: Action): Action[] =>
  nextVersion(level ?? os ?? DEFAULT_OS) ? [entry] : [];

export const hostActions = (host: HostRow, context: Context): Action[] => {
  const { clusters, faults, state, order, callbacks, readOnly } = context;
  const { goTo, onPause, onBringBack, onEvacuate, onMaintain, onKill, onHeal, onInject, onCommand } =
    callbacks;
  const away = () => movedAway(host.id, state);
  /**
   * Returns the host to service, then offers to bring its machines back. The user expects them back, and nothing else
   * would say that they stay away.
   */
  const backInUse = async (name: 'resumeNode' | 'stopMaintenanceMode') => {
    const vms = away();
    if ((await order(name, { host: host.id })) && vms.length > 0) onBringBack(host.id, vms);
  };
  const { id } = host;
  const entry = (name: EntryName, action: OfferedAction | null, run: () => unknown): Action => ({
    ...ENTRIES[name],
    id: name,
    disabled: readOnly,
    asks: action ? offerText(action, id) : undefined,
    run,
  });
  const form = (name: EntryName, action: OfferedAction) => entry(name, action, () => onCommand(action, id));
  const settings = (name: EntryName, command: CommandName) => entry(name, null, () => onCommand(command, id));
  const gone = away();
  const isCut = faults.some(({ fault }) => takesPower(fault, id, state.tables.hosts.get(id)?.site));
  const os = clusters.find((cluster) => cluster.id === host.cluster)?.os;
  const isDrained =
    can(os, 'drain') && [...state.tables.groups.values()].some(({ drainedFrom }) => drainedFrom === id);
  const resume = (label: string, failback: boolean): Action => ({
    ...entry('resume', 'resumeNode', () => order('resumeNode', { host: id, failback })),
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
        : entry('resume', 'resumeNode', () => backInUse('resumeNode'))
      : entry('pause', 'pauseNode', () => onPause(id));
  const maintain = host.maintenance
    ? entry('serve', 'stopMaintenanceMode', () => backInUse('stopMaintenanceMode'))
    : entry('maintain', 'startMaintenanceMode', () => onMaintain(id));
  const clear: Action = {
    id: 'evict',
    label: 'Clear cluster configuration',
    icon: 'remove',
    disabled: readOnly,
    asks: offerText('clearNode', id),
    run: () => void order('clearNode', { host: id }),
  };
  const power = [
    entry('start', 'startHost', () => order('startHost', { host: id })),
    form('shutDown', 'shutDownHost'),
    form('restart', 'restartHost'),
    form('plan', 'changePowerPlan'),
  ];
  const evacuate = { ...entry('evacuate', 'evacuateNode', () => onEvacuate(id)), label: drainLabel(os) };
  const bringBack = {
    ...entry('bringBack', null, () => onBringBack(id, away())),
    disabled: readOnly ?? nothingAway(host, gone.length),
    asks: offerText('quickMigrate', gone, id),
  };
  const isAwaiting = gone.length > 0 && host.power === 'on' && !host.evacuating && !host.esx;
  const isEmpty = state.tables.hosts.get(id)?.vms.length === 0;
  const moves: Action[] = !isAwaiting ? [evacuate] : isEmpty ? [bringBack] : [evacuate, bringBack];
  const kill = {
    ...entry('kill', null, () => onKill(id)),
    asks: faultOfferText({ kind: 'nodePowerLoss', host: id }),
  };
  const cutOrHeal = isCut ? { ...entry('heal', null, () => onHeal(id)), id: 'kill' } : kill;
  const recovery = recoveryActionsOf(state.tables, order, readOnly);
  const record = state.tables.hosts.get(id);
  const setUp: Action = {
    id: 'setUp',
    label: 'Set up',
    icon: 'settings',
    items: [
      form('features', 'installFeatures'),
      form('virtualSwitch', 'createVirtualSwitch'),
      form('iscsi', 'connectIscsi'),
    ],
  };
  return [
    ...(record && isUnfinished(record) ? [setUp] : []),
    ...moves,
    // An entry that toggles keeps its id, so that its button keeps the focus.
    host.esx ? form('credentials', 'enterCredentials') : { ...pause, id: 'pause' },
    { ...maintain, id: 'maintain' },
    { id: 'power', label: 'Power', icon: 'power', items: power },
    {
      id: 'more',
      label: 'More actions',
      icon: 'host',
      items: [
        {
          id: 'vms',
          label: 'Show virtual machines',
          icon: 'vm',
          run: () => goTo('virtual-machines', null, null, id),
        },
        ...[evacuate, bringBack].filter((move) => !moves.includes(move)),
        state.tables.hosts.get(id)?.formerCluster === undefined ? form('evict', 'evictNode') : clear,
        form('force', 'forceQuorum'),
        ...ifUpgradable(host, os, form('upgrade', 'upgradeHost')),
        form('adapter', 'addHostAdapter'),
        settings('reserves', 'configureHostReserves'),
        settings('placement', 'configurePlacement'),
        form('regroup', 'moveHost'),
        form('remove', 'removeHost'),
      ],
    },
    ...outsideDrills<Action>(state, ...(host.damage ? recovery : [cutOrHeal]), {
      id: 'inject',
      label: 'Inject a fault…',
      icon: 'bolt',
      danger: true,
      disabled: readOnly,
      run: () => onInject(id),
    }),
    {
      id: 'map',
      label: 'Show in Overview',
      icon: 'map',
      separatorBefore: true,
      run: () => goTo('overview', id),
    },
  ];
};
