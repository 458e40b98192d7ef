/** Turns the entries of a card into actions, on the Map and on the stage. */
import type { Fault } from '../../../simulation/domain/faults.ts';
import { outsideDrills } from '../../../simulation/domain/terms/hidden.ts';
import type { FaultId, HostId, SiteId, VmId } from '../../../simulation/domain/ids.ts';
import { faultOfferText, offerText } from '../../../simulation/domain/forecasts/offers.ts';
import type { Action } from '../../ui/menus/action.ts';
import { connectAction } from '../connect/connect-action.ts';
import { MIGRATION_LABELS, type Card, type CardEntry, type MigrationCommand } from './card.ts';
import type { SelectionChoices } from './choices.ts';
import type { RecoveryEntry as RecoveryAction } from '../disaster/recovery-entries.ts';

type RunCardAction = {
  (name: 'healFault', args: { fault: FaultId }): unknown;
  (name: 'startVm' | 'resumeVm', args: { vm: VmId }): unknown;
  (name: 'startHost', args: { host: HostId }): unknown;
  (name: RecoveryAction['name'], args: RecoveryAction['args']): unknown;
  (name: MigrationCommand, args: { vm: VmId; to: HostId }): unknown;
};

export type CardTools = {
  order: RunCardAction;
  onResume: (host: HostId) => void;
  onConnect: (vm: VmId) => void;
  onCommand: (...command: ['evacuateNode', HostId] | ['failOverSite', SiteId]) => void;
  inject: (fault: Fault) => void;
  /** The reason why this window cannot change anything. */
  readOnly: string | undefined;
  /** Whether a drill is hiding its faults. */
  isRedacted: boolean;
};

type VmChoices = Extract<SelectionChoices, { kind: 'vm' }>;

const MAX_ENTRIES = 12;

/** Splits the nodes of a large cluster into two submenus. */
const inSubmenus = (nodes: Action[]): Action[] => {
  if (nodes.length <= MAX_ENTRIES) return nodes;
  const half = Math.ceil(nodes.length / 2);
  return [nodes.slice(0, half), nodes.slice(half)].map((items) => ({
    id: `from ${items[0].id}`,
    label: `${items[0].label} to ${items[items.length - 1].label}`,
    items,
  }));
};

const migrateAction = (
  way: MigrationCommand,
  { id, targets }: VmChoices,
  { order, readOnly }: CardTools,
): Action => {
  const nodes = targets.map((target): Action => ({
    id: target.id,
    label: target.name,
    icon: 'host',
    asks: offerText(way, id, target.id),
    // Disable an unsuitable target, because no dialog follows that could warn about it.
    answered: ({ unfit }) => (unfit ? { disabled: `${unfit}.` } : {}),
    run: () => void order(way, { vm: id, to: target.id }),
  }));
  return {
    id: way,
    label: MIGRATION_LABELS[way],
    icon: 'migrate',
    disabled: readOnly,
    asks: offerText(way, id),
    items: inSubmenus(nodes),
  };
};

const entryAction = (entry: CardEntry, { choices }: Card, tools: CardTools): Omit<Action, 'id' | 'label'> => {
  const { order, readOnly: disabled } = tools;
  switch (entry.kind) {
    case 'inject':
      return {
        icon: 'bolt',
        danger: true,
        disabled,
        asks: faultOfferText(entry.fault),
        run: () => tools.inject(entry.fault),
      };
    case 'recover':
      return {
        icon: 'heal',
        disabled,
        ...(entry.name === 'restoreMachines' && { asks: offerText('restoreVm', entry.args.vms![0]) }),
        run: () => void order(entry.name, entry.args),
      };
    case 'connect':
      return connectAction(entry.vm, tools);
    case 'heal':
      return {
        icon: 'heal',
        disabled,
        run: () => void order('healFault', { fault: entry.fault }),
      };
    case 'startVm':
    case 'resumeVm':
      return {
        icon: 'play',
        disabled,
        asks: offerText(entry.kind, entry.vm),
        run: () => void order(entry.kind, { vm: entry.vm }),
      };
    case 'startHost':
      return {
        icon: 'power',
        disabled,
        asks: offerText(entry.kind, entry.host),
        run: () => void order('startHost', { host: entry.host }),
      };
    case 'resumeNode':
      return {
        icon: 'play',
        disabled,
        asks: offerText(entry.kind, entry.host),
        run: () => tools.onResume(entry.host),
      };
    case 'evacuateNode':
      return {
        icon: 'migrate',
        disabled,
        asks: offerText(entry.kind, entry.host),
        run: () => tools.onCommand('evacuateNode', entry.host),
      };
    case 'failOverSite':
      return {
        icon: 'migrate',
        disabled,
        asks: offerText(entry.kind, entry.site),
        run: () => tools.onCommand('failOverSite', entry.site),
      };
    case 'failOverReplicas':
      return { icon: 'migrate', disabled, run: () => tools.onCommand('failOverSite', entry.site) };
    case 'migrate':
      if (choices.kind !== 'vm') return {};
      return {
        ...migrateAction(entry.way, choices, tools),
        otherwise: entry.otherwise && migrateAction(entry.otherwise, choices, tools),
      };
  }
};

export const cardActions = (card: Card, tools: CardTools): Action[] =>
  card.entries.flatMap((entry, i) => {
    const action = { ...entryAction(entry, card, tools), id: String(i), label: entry.label };
    return entry.kind === 'inject' || entry.kind === 'heal' ? outsideDrills(tools, action) : action;
  });
