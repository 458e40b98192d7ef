/** The actions of the selected virtual machines. They load after the grid. */
import type { Client } from '../../../api-hooks/client.tsx';
import type { RunAction } from '../../../api-hooks/run-action.tsx';
import { fetchVerdicts } from '../../../api-hooks/verdicts.ts';
import { outsideDrills } from '../../../../simulation/domain/terms/hidden.ts';
import type { HostId, VmId } from '../../../../simulation/domain/ids.ts';
import { isActive } from '../../../../simulation/domain/machines/vm-status.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { adapterObstacle } from '../../../../simulation/domain/machines/vm-devices.ts';
import { MAX_DELETED_VMS } from '../../../../simulation/domain/machines/vm-settings.ts';
import { idsIn, idsText, offerText } from '../../../../simulation/domain/forecasts/offers.ts';
import { connectAction } from '../../../view-models/connect/connect-action.ts';
import type { Tables } from '../../../store/datacenter-store.ts';
import type { VmActionName } from '../../../store/selectors/vms/vm-actions.ts';
import type { Action } from '../../../ui/menus/action.ts';
import type { IconName } from '../../../ui/controls/icons.tsx';
import type { ViewProps } from '../../../ui/layout/view-props.ts';
import { ratedEntries } from '../migrate/rated-targets.tsx';
import { replicaEntries, type ReplicaDialogOf } from '../replica/entries.ts';
import { entryOf } from './vm-actions.ts';
import { vmForms, type OpenForm } from './vm-forms.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';

/** Actions that discard a machine's memory or saved state. They need confirmation for several machines. */
const LOSES_MEMORY = ['turnOffVm', 'resetVm', 'discardSavedState'] as const;
export type MemoryLoss = { order: (typeof LOSES_MEMORY)[number]; vms: readonly VmId[] };

/** Identifies a virtual machine dialog and its subject. `VmDialog` distinguishes the variants by their fields. */
export type VmDialogOf =
  | { vms: VmId[]; way: 'live' | null; to?: HostId; scope?: 'lun' | 'host' }
  | MemoryLoss
  | ReplicaDialogOf
  | { vms: VmId[]; deletes: true }
  | { vms: [VmId]; converts: true }
  | { vms: [VmId]; properties: true };

export type VmActionCallbacks = Pick<ViewProps, 'goTo' | 'onTab'> & {
  onDialog: (dialog: VmDialogOf) => void;
  onInject: (on: string) => void;
  onCommand: OpenForm;
};

type Context = {
  tables: Tables;
  order: RunAction;
  client: Pick<Client, 'apiFetch' | 'view'>;
  elsewhere: VmActionCallbacks;
  readOnly: string | undefined;
  isRedacted: boolean;
  onConnect: (vm: VmId) => void;
  /** In a context menu, Migrate lists the nodes. */
  isMenu: boolean;
};

/** Encodes ids as text. Sorting by number keeps the text short, however the grid is sorted. */
const textOf = (ids: Iterable<string>): string =>
  idsText(
    Array.from(
      Int32Array.from(ids, (id) => Number(id.slice('vm:'.length))).sort(),
      (number) => `vm:${number}`,
    ),
  );

/**
 * Returns the machines that accept the action. Queries the engine again, because the user may choose the entry before
 * its verdict arrives.
 */
const ableTo = async (name: VmActionName, ids: readonly VmId[], { client }: Context): Promise<VmId[]> => {
  const offer = offerText(name, textOf(ids));
  const verdicts = await fetchVerdicts(client, [offer]).catch(() => undefined);
  const accepted = new Set(idsIn(verdicts?.get(offer)?.accepted));
  // If none accepts, tries one anyway, so that its refusal explains why.
  return accepted.size === 0 ? ids.slice(0, 1) : ids.filter((id) => accepted.has(id));
};

const runOnVms = async (name: VmActionName, vms: VmId[], context: Context): Promise<void> => {
  const { onDialog } = context.elsewhere;
  if (name === 'liveMigrate' || name === 'quickMigrate')
    return onDialog({ vms, way: name === 'liveMigrate' ? 'live' : null });
  const able = vms.length === 1 ? vms : await ableTo(name, vms, context);
  const loss = LOSES_MEMORY.find((one) => one === name);
  if (loss && able.length > 1) return onDialog({ order: loss, vms: able });
  for (const vm of able) void context.order(name, { vm });
};

/** Returns an entry for each other node. Each opens the dialog, which shows the downtime before anything moves. */
const targetsOf = (vm: Vm, vms: VmId[], tables: Tables, { onDialog }: VmActionCallbacks): Action[] => {
  const cluster = vm.group && tables.groups.get(vm.group)?.cluster;
  const ids = textOf(vms);
  return [...tables.hosts.values()]
    .filter((host) => cluster && host.cluster === cluster && vms.some((id) => !host.vms.includes(id)))
    .map(({ id, name }) => ({
      id,
      label: name,
      icon: 'host',
      asks: offerText('quickMigrate', ids, id),
      run: () => onDialog({ vms, way: null, to: id }),
    }));
};

const migrateMenu = (menu: Action, [quick, live]: Action[], vms: VmId[], targets: Action[]): Action => ({
  ...menu,
  ...ratedEntries({
    vms,
    targets,
    others: [
      { ...quick, label: 'Compare nodes…', icon: 'columns', answered: undefined },
      { ...live, separatorBefore: true },
    ],
  }),
});

/** Returns the repair entries, each only while it applies. */
const repairsOf = (vm: Vm, { order, readOnly }: Context): Action[] => {
  const entry = (id: 'ejectDvd' | 'reconnectVm', label: string, icon: IconName): Action => ({
    id,
    label,
    icon,
    disabled: readOnly,
    asks: offerText(id, vm.id),
    run: () => void order(id, { vm: vm.id }),
  });
  return [
    ...(vm.dvd ? [entry('ejectDvd', 'Eject ISO image', 'remove')] : []),
    ...(adapterObstacle(vm) && !vm.testOf
      ? [entry('reconnectVm', 'Repair network connection', 'refresh')]
      : []),
  ];
};

/** The Backup menu. It includes Hyper-V Replica on versions that have it. */
const protectionMenu = (backup: Action[], vms: readonly VmId[], context: Context): Action => {
  const { order, readOnly, elsewhere } = context;
  const { tables } = context;
  const host = tables.hosts.get(tables.vms.get(vms[0])!.lastHost);
  const os = host?.cluster ? tables.clusters.get(host.cluster)?.os : host?.os;
  const menu = {
    id: 'backup',
    label: 'Backup',
    icon: 'camera',
    separatorBefore: true,
    items: backup,
  } as const;
  if (host?.esx || !can(os, 'replica')) return menu;
  const all = vms.flatMap((id) => tables.vms.get(id) ?? []);
  const entries = replicaEntries(all, { ...elsewhere, order, readOnly });
  const items = [...backup, ...entries.map((it, i) => ({ ...it, separatorBefore: i === 0 }))];
  return { ...menu, label: 'Backup and replication', items };
};

/** Returns the actions of a selection. Start or Resume comes first while it applies; the other entries keep their order. */
export const selectionActions = (ids: ReadonlySet<string>, context: Context): Action[] => {
  const { readOnly, elsewhere, isMenu } = context;
  const { goTo, onTab, onInject, onCommand, onDialog } = elsewhere;
  const { tables } = context;
  const [first] = ids;
  const vm = tables.vms.get(first as VmId);
  if (!vm) return [];
  const vms = [...ids] as VmId[];
  const selection = { ids: textOf(ids), of: ids.size };
  const entry = (name: VmActionName, label?: string): Action => {
    const action = entryOf(name, selection, label);
    return { ...action, disabled: readOnly ?? action.disabled, run: () => void runOnVms(name, vms, context) };
  };
  const several = ids.size > 1 ? 'Select only one virtual machine.' : undefined;
  const { checkpoints, memory, cluster, disks, guestCluster, copies, backup, version } = vmForms(
    vm,
    onCommand,
    readOnly ?? several,
  );
  const [pause, resume, quick, live] = (['pauseVm', 'resumeVm', 'quickMigrate', 'liveMigrate'] as const).map(
    (name) => entry(name),
  );
  // Decided here, because waiting for the engine's verdict would move the entries under the pointer.
  const isIdle =
    vm.job === null &&
    vm.migration === null &&
    !(vm.resource && tables.resources.get(vm.resource)?.state === 'OnlinePending');
  const wake =
    vm.phase.kind === 'paused' ? [resume] : !isActive(vm.phase) && isIdle ? [entry('startVm')] : [];
  const power = [
    ...(['startVm', 'shutDownVm', 'turnOffVm', 'saveVm'] as const).map((name) => entry(name)),
    pause,
    resume,
    { ...entry('resetVm'), separatorBefore: true },
    entry('discardSavedState'),
  ];
  const why: Action[] =
    vm.outage || vm.pastOutages.length > 0
      ? [
          {
            id: 'why',
            label: `Why ${vm.outage ? 'is' : 'was'} it down?`,
            icon: 'why',
            separatorBefore: true,
            disabled: several,
            run: () => onTab('why'),
          },
        ]
      : [];
  const withFiles = (scope: 'lun' | 'host'): Action => ({
    id: `move-to-${scope}`,
    label: scope === 'lun' ? 'Move to another LUN…' : 'Move to a single host or another cluster…',
    icon: 'migrate',
    disabled: readOnly ?? several,
    run: () => onDialog({ vms: [vm.id], way: null, scope }),
  });
  const inCluster = isMenu
    ? migrateMenu(entry('quickMigrate', 'Migrate'), [quick, live], vms, targetsOf(vm, vms, tables, elsewhere))
    : quick;
  // Outside a cluster, a virtual machine can migrate only with its files.
  const onHyperV =
    vm.group === null && !several ? { ...withFiles('host'), id: quick.id, label: quick.label } : inCluster;
  const isOfEsx = vms.every((id) => tables.vms.get(id)?.esx);
  const vmotion: Action = {
    ...live,
    id: quick.id,
    label: 'Migrate with VMotion…',
    word: 'vmotion',
    answered: undefined,
  };
  const migrate = isOfEsx ? vmotion : onHyperV;
  const convert: Action = {
    id: 'convertVm',
    label: 'Convert to Hyper-V…',
    icon: 'migrate',
    disabled: readOnly ?? several,
    run: () => onDialog({ vms: [vm.id], converts: true }),
  };
  const properties: Action = {
    id: 'properties',
    label: 'Properties',
    icon: 'info',
    separatorBefore: true,
    run: () => onDialog({ vms: [vm.id], properties: true }),
  };
  const repairs = repairsOf(vm, context);
  const remove: Action = {
    id: 'deleteVm',
    label: 'Delete…',
    icon: 'remove',
    danger: true,
    separatorBefore: true,
    disabled:
      readOnly ??
      (ids.size > MAX_DELETED_VMS
        ? `You can delete at most ${MAX_DELETED_VMS} at the same time.`
        : undefined),
    run: () => onDialog({ vms, deletes: true }),
  };
  const more = [
    ...(isOfEsx ? [convert] : [...(isMenu ? [] : [live]), withFiles('lun'), withFiles('host')]),
    guestCluster,
    protectionMenu(backup, vms, context),
  ];
  return [
    ...wake,
    { ...connectAction(vm.id, context), ...(several && { disabled: several }) },
    migrate,
    { id: 'power', label: 'Power', icon: 'power', items: power },
    checkpoints,
    {
      id: 'settings',
      label: 'Settings',
      icon: 'settings',
      disabled: several,
      items: [
        memory,
        ...cluster,
        { ...disks[0], separatorBefore: true },
        ...disks.slice(1),
        ...repairs,
        ...version,
        properties,
      ],
    },
    { id: 'more', label: 'More actions', icon: 'vm', items: [...more, ...copies, remove] },
    ...outsideDrills<Action>(context, {
      id: 'inject',
      label: 'Inject a fault…',
      icon: 'bolt',
      danger: true,
      separatorBefore: true,
      disabled: readOnly ?? several,
      run: () => onInject(first),
    }),
    ...why,
    {
      id: 'map',
      label: 'Show in Overview',
      icon: 'map',
      separatorBefore: why.length === 0,
      disabled: several,
      run: () => goTo('overview', first),
    },
  ];
};
