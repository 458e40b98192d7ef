/** The actions of selected virtual machines, and what each of them does. They are loaded after the grid. */
import type { Order } from '../../client/order.tsx';
import type { HostId, VmId } from '../../domain/ids.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import { adapterObstacle } from '../../domain/machines/vm-devices.ts';
import { MOST_DELETED } from '../../domain/machines/vm-settings.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { freeMemory } from '../../store/host-memory.ts';
import { shownState } from '../../store/node-state.ts';
import type { VmOrder } from '../../store/vm-orders.ts';
import type { Action } from '../../ui/action.ts';
import type { IconName } from '../../ui/icons.tsx';
import type { ViewProps } from '../../ui/view-props.ts';
import { ableTo, offersFor, type Offer } from './offers.ts';
import { ratedEntries } from './rated-targets.tsx';
import { entryOf } from './vm-actions.ts';
import { vmForms, type OpenForm } from './vm-forms.ts';

export { offersFor };

/** Orders that cost a machine its memory, or what was saved of it: several are asked about first. */
const LOSES_MEMORY = ['turnOffVm', 'resetVm', 'discardSavedState'] as const;
export type MemoryLoss = { order: (typeof LOSES_MEMORY)[number]; vms: readonly VmId[] };

/** What a dialog is about: where to migrate, whether to lose memory or delete, or the properties of one virtual machine. */
export type VmDialogOf =
  | { vms: VmId[]; way: 'live' | null; to?: HostId; scope?: 'lun' | 'host' }
  | MemoryLoss
  | { vms: VmId[]; deletes: true }
  | { vms: [VmId]; converts: true }
  | { vms: [VmId]; properties: true };

export type Elsewhere = Pick<ViewProps, 'goTo' | 'onTab'> & {
  onDialog: (dialog: VmDialogOf) => void;
  onInject: (on: string) => void;
  onCommand: OpenForm;
};

type Context = {
  /** The tables at this moment: an action may run long after its entry was made. */
  tables: () => Tables;
  order: Order;
  elsewhere: Elsewhere;
  readOnly: string | undefined;
  /** In a context menu, Migrate lists the nodes. */
  /** The first selected machine, so that entries are made again when it changes. */
  selected?: Vm | undefined;
  isMenu: boolean;
};

const carryOut = (name: VmOrder, ids: Iterable<string>, { tables, order, elsewhere }: Context): void => {
  const { onDialog } = elsewhere;
  if (name === 'liveMigrate' || name === 'quickMigrate')
    return onDialog({ vms: [...ids] as VmId[], way: name === 'liveMigrate' ? 'live' : null });
  const able = ableTo(name, ids, tables());
  const loss = LOSES_MEMORY.find((one) => one === name);
  if (loss && able.length > 1) return onDialog({ order: loss, vms: able });
  // What became impossible since the entry was drawn is ordered all the same: the refusal says why.
  for (const vm of able.length > 0 ? able : ([...ids] as VmId[])) void order(name, { vm });
};

/** The nodes, by free memory until they are rated. Each opens the dialog, which shows the downtime before anything moves. */
const targetsOf = (vm: Vm, vms: VmId[], tables: Tables, { onDialog }: Elsewhere): Action[] => {
  const cluster = vm.group && tables.groups.get(vm.group)?.cluster;
  return [...tables.nodes.values()]
    .filter((node) => node.cluster === cluster && shownState(node, tables) === 'Up')
    .map(({ host }) => tables.hosts.get(host)!)
    .filter(
      (host) => host.power.kind === 'on' && !host.maintenance && vms.some((id) => !host.vms.includes(id)),
    )
    .map((host) => ({ host, freeMB: Math.max(0, freeMemory(host, tables)) }))
    .toSorted((a, b) => b.freeMB - a.freeMB)
    .map(({ host: { id, name } }) => ({
      id,
      label: name,
      icon: 'host',
      run: () => onDialog({ vms, way: null, to: id }),
    }));
};

const migrateMenu = (quick: Action, live: Action, vms: VmId[], targets: Action[]): Action => ({
  ...quick,
  label: quick.label.replace('…', ''),
  ...ratedEntries({
    vms,
    targets,
    others: [
      { ...quick, label: 'Compare nodes…', icon: 'columns' },
      { ...live, separatorBefore: true },
    ],
  }),
});

/** They are listed only while they have something to do. */
const repairsOf = (vm: Vm, { order, readOnly }: Context): Action[] => {
  const entry = (id: 'ejectDvd' | 'reconnectVm', label: string, icon: IconName): Action => ({
    id,
    label,
    icon,
    disabled: readOnly,
    run: () => void order(id, { vm: vm.id }),
  });
  return [
    ...(vm.dvd ? [entry('ejectDvd', 'Eject ISO image', 'remove')] : []),
    ...(adapterObstacle(vm) ? [entry('reconnectVm', 'Repair network connection', 'refresh')] : []),
  ];
};

/** Twelve entries, which keep their places in every state. */
export const selectionActions = (
  offers: readonly Offer[],
  ids: ReadonlySet<string>,
  context: Context,
): Action[] => {
  const { readOnly, elsewhere, isMenu } = context;
  const { goTo, onTab, onInject, onCommand, onDialog } = elsewhere;
  const tables = context.tables();
  const [first] = ids;
  const vm = context.selected?.id === first ? context.selected : tables.vms.get(first as VmId);
  if (!vm) return [];
  const entry = (name: VmOrder): Action => {
    const action = entryOf(offers.find(({ order }) => order === name)!);
    return { ...action, disabled: readOnly ?? action.disabled, run: () => carryOut(name, ids, context) };
  };
  const several = ids.size > 1 ? 'Select only one virtual machine.' : undefined;
  const { checkpoints, memory, cluster, disks, guestCluster, copies, backup } = vmForms(
    vm,
    tables,
    onCommand,
    readOnly ?? several,
  );
  const [pause, resume, quick, live] = (['pauseVm', 'resumeVm', 'quickMigrate', 'liveMigrate'] as const).map(
    entry,
  );
  const [usual, opposite] = pause.disabled && !resume.disabled ? [resume, pause] : [pause, resume];
  const withFiles = (scope: 'lun' | 'host'): Action => ({
    id: `move-to-${scope}`,
    label: scope === 'lun' ? 'Move to another LUN…' : 'Move to a single host or another cluster…',
    icon: 'migrate',
    disabled: readOnly ?? several,
    run: () => onDialog({ vms: [vm.id], way: null, scope }),
  });
  const inCluster = isMenu
    ? migrateMenu(quick, live, [...ids] as VmId[], targetsOf(vm, [...ids] as VmId[], tables, elsewhere))
    : quick;
  // Outside a cluster, a virtual machine can migrate only with its files.
  const onHyperV =
    vm.group === null && !several ? { ...withFiles('host'), id: quick.id, label: quick.label } : inCluster;
  const isOfEsx = [...ids].every((id) => tables.vms.get(id as VmId)?.esx);
  const vmotion: Action = { ...live, id: quick.id, label: 'Migrate with VMotion…', word: 'vmotion' };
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
      (ids.size > MOST_DELETED ? `You can delete at most ${MOST_DELETED} at the same time.` : undefined),
    run: () => onDialog({ vms: [...ids] as VmId[], deletes: true }),
  };
  const more = [
    opposite,
    entry('resetVm'),
    entry('discardSavedState'),
    ...(isOfEsx ? [convert] : [...(isMenu ? [] : [live]), withFiles('lun'), withFiles('host')]),
    guestCluster,
    { id: 'backup', label: 'Backup', icon: 'camera', separatorBefore: true, items: backup } satisfies Action,
  ];
  return [
    ...(['startVm', 'shutDownVm', 'turnOffVm', 'saveVm'] as const).map(entry),
    // One id for both, so that the button keeps the focus.
    { ...usual, id: 'pause-or-resume' },
    { ...migrate, separatorBefore: true },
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
        properties,
      ],
    },
    { id: 'more', label: 'More actions', icon: 'vm', items: [...more, ...copies, remove] },
    {
      id: 'inject',
      label: 'Inject a fault…',
      icon: 'bolt',
      danger: true,
      disabled: readOnly ?? several,
      run: () => onInject(first),
    },
    {
      id: 'why',
      label: 'Why was it down?',
      icon: 'why',
      separatorBefore: true,
      disabled: several,
      run: () => onTab('why'),
    },
    {
      id: 'map',
      label: 'Show in Overview',
      icon: 'map',
      disabled: several,
      run: () => goTo('overview', first),
    },
  ];
};
