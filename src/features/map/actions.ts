/** The actions of objects on the map, for cards, context menus and the Actions pane. */
import type { Order } from '../../client/order.tsx';
import { FAULT_CATALOGUE, type Fault } from '../../domain/faults.ts';
import type { HostId } from '../../domain/ids.ts';
import { WAYS, type Card, type CardEntry, type Way } from '../../explain/picture/card.ts';
import type { Choices } from '../../explain/picture/choices.ts';
import type { PartChoices } from '../../explain/picture/part-faults.ts';
import { VM_ORDERS, type VmOrder } from '../../store/vm-orders.ts';
import type { Action } from '../../ui/action.ts';
import { placeOf } from '../../ui/place-of.ts';
import type { ViewProps } from '../../ui/view-props.ts';

export type Tools = {
  order: Order;
  goTo: ViewProps['goTo'];
  onKill: (host: HostId) => void;
  onHeal: (host: HostId) => void;
  onResume: (host: HostId) => void;
  onInject: (on: string) => void;
  onCommand: (name: 'evacuateNode', on: HostId) => void;
  inject: (fault: Fault) => void;
  /** The reason why this window cannot change anything. */
  readOnly: string | undefined;
  /** A drill hides its faults. */
  veiled: boolean;
};

type HostChoices = Extract<Choices, { kind: 'host' }>;
type VmChoices = Extract<Choices, { kind: 'vm' }>;
/** The action to inject a fault, for every object that can have one. */
const injectAction = (id: string, { onInject, readOnly }: Tools): Action => ({
  id: 'inject',
  label: 'Inject a fault…',
  icon: 'bolt',
  disabled: readOnly,
  run: () => onInject(id),
});

/** Why a node cannot be paused now. */
const whyNotPaused = (name: string, node: HostChoices['node']): string | undefined => {
  if (node === 'Up') return undefined;
  if (node === null) return `${name} is not a cluster node.`;
  return node === 'Paused'
    ? `${name} is already paused.`
    : `${name} is ${node}. Only a node that is Up can be paused.`;
};

const whyNotEvacuated = (name: string, node: HostChoices['node']): string | undefined => {
  if (node === 'Up' || node === 'Paused') return undefined;
  return node === null ? `${name} is not a cluster node.` : `${name} is ${node}.`;
};

const hostActions = ({ id, name, power, node, broken }: HostChoices, tools: Tools): Action[] => {
  const { order, goTo, onKill, onHeal, onResume, onCommand, readOnly } = tools;
  return [
    broken
      ? {
          id: 'heal',
          label: 'Restore power',
          icon: 'heal',
          disabled: readOnly,
          run: () => onHeal(id),
        }
      : {
          id: 'kill',
          label: 'Kill node…',
          icon: 'bolt',
          danger: true,
          disabled: readOnly ?? (power === 'off' ? `${name} is off.` : undefined),
          run: () => onKill(id),
        },
    {
      id: 'start',
      label: 'Start host',
      icon: 'power',
      disabled:
        readOnly ??
        (broken ? `${name} has no power.` : power === 'off' ? undefined : `${name} is already on.`),
      run: () => void order('startHost', { host: id }),
    },
    // Pause and Resume are separate entries. A single one could change its meaning just before the click.
    {
      id: 'pause',
      label: 'Pause node',
      icon: 'pause',
      disabled: readOnly ?? whyNotPaused(name, node),
      run: () => void order('pauseNode', { host: id }),
    },
    {
      id: 'resume',
      label: 'Resume node',
      icon: 'play',
      disabled: readOnly ?? (node === 'Paused' ? undefined : `${name} is not paused.`),
      run: () => onResume(id),
    },
    {
      id: 'evacuate',
      label: 'Evacuate node…',
      icon: 'migrate',
      disabled: readOnly ?? whyNotEvacuated(name, node),
      run: () => onCommand('evacuateNode', id),
    },
    injectAction(id, tools),
    {
      id: 'show',
      label: 'Show in Hosts',
      icon: 'host',
      separatorBefore: true,
      run: () => goTo('hosts', id),
    },
  ];
};

/** The actions of a virtual machine as in the menu of its grid, but with a submenu of targets for migrations. */
const COMMON = ['startVm', 'shutDownVm', 'turnOffVm', 'saveVm', 'pauseVm', 'resumeVm'] as const;
const RARE = ['resetVm', 'discardSavedState'] as const;

const MOST_ENTRIES = 12;

/** Splits the nodes of a large cluster into two submenus. */
const inSubmenus = (nodes: Action[]): Action[] => {
  if (nodes.length <= MOST_ENTRIES) return nodes;
  const half = Math.ceil(nodes.length / 2);
  return [nodes.slice(0, half), nodes.slice(half)].map((items) => ({
    id: `from ${items[0].id}`,
    label: `${items[0].label} to ${items[items.length - 1].label}`,
    items,
  }));
};

const migrateAction = (
  way: Way,
  { id, obstacles, targets }: VmChoices,
  { order, readOnly }: Tools,
): Action => {
  const disabled =
    readOnly ??
    obstacles[way] ??
    (targets.every((target) => target.disabled) ? 'No other node is available.' : undefined);
  const nodes = targets.map((target): Action => ({
    id: target.id,
    label: target.name,
    icon: 'host',
    disabled: target.disabled,
    run: () => void order(way, { vm: id, to: target.id }),
  }));
  return {
    id: way,
    label: WAYS[way],
    icon: 'migrate',
    disabled,
    items: disabled === undefined ? inSubmenus(nodes) : undefined,
  };
};

const vmActions = (choices: VmChoices, tools: Tools): Action[] => {
  const { order, goTo, readOnly } = tools;
  const { id, obstacles } = choices;
  const actionFor = (name: Exclude<VmOrder, Way>): Action => ({
    ...VM_ORDERS[name],
    id: name,
    disabled: readOnly ?? obstacles[name],
    run: () => void order(name, { vm: id }),
  });
  return [
    ...COMMON.map(actionFor),
    { ...migrateAction('quickMigrate', choices, tools), separatorBefore: true },
    migrateAction('liveMigrate', choices, tools),
    { id: 'more', label: 'More actions', disabled: readOnly, items: RARE.map(actionFor) },
    { ...injectAction(id, tools), separatorBefore: true },
    {
      id: 'show',
      label: 'Show in Virtual Machines',
      icon: 'vm',
      run: () => goTo('virtual-machines', id),
    },
  ];
};

const IN_A_DRILL = 'Faults cannot be injected or healed during a drill.';

const whyNoFaults = ({ readOnly, veiled }: Tools) => readOnly ?? (veiled ? IN_A_DRILL : undefined);

/** Injection and repair are separate entries. A single one could change its meaning just before the click. */
const partActions = ({ breakages }: PartChoices, tools: Tools): Action[] => {
  const locked = whyNoFaults(tools);
  return breakages.flatMap(({ kind, fault, active }, i): Action[] => {
    const { inject, heal } = FAULT_CATALOGUE[kind];
    const repair: Action = {
      id: `heal ${i}`,
      label: heal ?? '',
      icon: 'heal',
      disabled: locked ?? (active === null ? 'This fault is not active.' : undefined),
      run: () => void (active && tools.order('healFault', { fault: active })),
    };
    if (fault === null) return [repair];
    const run = () => tools.inject(fault);
    return [{ id: `inject ${i}`, label: inject, icon: 'bolt', danger: true, disabled: locked, run }, repair];
  });
};

export const actionsOf = (choices: Choices, tools: Tools): Action[] => {
  switch (choices.kind) {
    case 'none':
      return [];
    case 'host':
      return hostActions(choices, tools);
    case 'vm':
      return vmActions(choices, tools);
    case 'part':
      return partActions(choices, tools);
    case 'storage':
      return [
        injectAction(choices.id, tools),
        { id: 'show', label: 'Show in Storage', icon: 'lun', run: () => tools.goTo(...placeOf(choices.id)) },
      ];
  }
};

const entryAction = (entry: CardEntry, { choices }: Card, tools: Tools): Omit<Action, 'id' | 'label'> => {
  const { order, readOnly: disabled } = tools;
  switch (entry.kind) {
    case 'inject':
      return {
        icon: 'bolt',
        danger: true,
        disabled: whyNoFaults(tools),
        run: () => tools.inject(entry.fault),
      };
    case 'heal':
      return {
        icon: 'heal',
        disabled: whyNoFaults(tools),
        run: () => void order('healFault', { fault: entry.fault }),
      };
    case 'startVm':
    case 'resumeVm':
      return { icon: 'play', disabled, run: () => void order(entry.kind, { vm: entry.vm }) };
    case 'startHost':
      return { icon: 'power', disabled, run: () => void order('startHost', { host: entry.host }) };
    case 'resumeNode':
      return { icon: 'play', disabled, run: () => tools.onResume(entry.host) };
    case 'evacuateNode':
      return { icon: 'migrate', disabled, run: () => tools.onCommand('evacuateNode', entry.host) };
    case 'migrate':
      return choices.kind === 'vm' ? migrateAction(entry.way, choices, tools) : {};
  }
};

export const cardActions = (card: Card, tools: Tools): Action[] =>
  card.entries.map((entry, i) => ({ ...entryAction(entry, card, tools), id: String(i), label: entry.label }));
