/** The figures of money that a datacenter keeps, and the action that changes them. */
import type { VmId } from '../../../domain/ids.ts';
import {
  CURRENCY_PATTERN,
  CURRENCY_WORDS,
  FIGURE_NAMES,
  FIGURES,
  moneyOf,
  usualOf,
  VM_AMOUNT,
  type Figure,
} from '../../../domain/money/figures.ts';
import type { Money, MoneyChange, OwnMoney } from '../../../domain/money/money.ts';
import { rangeWords } from '../../../domain/text/ranges.ts';
import { same } from '../../../domain/same.ts';
import type { Reply } from '../../../protocol/commands.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import type { World } from '../../kernel/world.ts';
import { named } from '../../checks/names.ts';
import { firstOf, refuse, type Check, type CommandRule } from '../../checks/order.ts';

export const moneyIn = (world: ReadWorld): Money => moneyOf(world.money);

/** The fixed amounts per hour of the virtual machines that have one, including deleted ones. */
export const amountsIn = (world: World): Map<VmId, number> =>
  new Map(
    Object.entries(world.money?.perHour ?? {}).flatMap(([key, amount]): [VmId, number][] => {
      const vm = key.startsWith('vm:') ? (key as VmId) : named(world, 'vms', key)?.id;
      return vm && amount > 0 ? [[vm, amount]] : [];
    }),
  );

const bad = (field: string, what: string, needed: string) => refuse('bad-figure', field, { what, needed });

const checkFigure = (field: string, value: number | undefined, figure: Omit<Figure, 'group'>): Check => {
  const { label, unit, least, most } = figure;
  const whole = unit === 'count';
  return value === undefined || (value >= least && value <= most && (!whole || Number.isInteger(value)))
    ? null
    : bad(field, label, rangeWords({ least, most, whole }));
};

const checkAmount = (world: ReadWorld, { vm, perHour }: MoneyChange<VmId>): Check => {
  if (vm === undefined)
    return perHour === undefined ? null : bad('vm', 'The owner of the amount', 'a virtual machine');
  if (!Object.hasOwn(world.vms, vm)) return refuse('unknown-vm', 'vm', { id: vm });
  return checkFigure('perHour', perHour ?? NaN, VM_AMOUNT);
};

/** Only what differs from the defaults is kept, so that the others follow the value of the dollar. */
const changed = (world: World, change: MoneyChange<VmId>): OwnMoney => {
  const present = world.money ?? {};
  const kept = change.restoreDefaults ? {} : present;
  const rate = change.exchangeRate ?? kept.exchangeRate;
  const figures = FIGURE_NAMES.map((name) => [name, change[name] ?? kept[name]] as const).filter(
    ([name, value]) => value !== undefined && value !== usualOf(name, rate),
  );
  const currency = change.currency ?? kept.currency ?? '$';
  const amounts = Object.entries({
    ...present.perHour,
    ...(change.vm && { [world.vms[change.vm].name]: 0, [change.vm]: change.perHour! }),
  }).filter(([, amount]) => amount > 0);
  return {
    ...Object.fromEntries(figures),
    ...(currency !== '$' && { currency }),
    ...(amounts.length > 0 && { perHour: Object.fromEntries(amounts) }),
  };
};

export const configureMoney: CommandRule<'configureMoney'> = (ctx, change) => {
  const world = ctx.world as World;
  const refusal = firstOf(
    ...FIGURE_NAMES.map((name) => () => checkFigure(name, change[name], FIGURES[name])),
    () =>
      CURRENCY_PATTERN.test(change.currency ?? '$') ? null : bad('currency', 'Currency', CURRENCY_WORDS),
    () => checkAmount(world, change),
    () =>
      same(changed(world, {}), changed(world, change))
        ? refuse('nothing-to-change', 'employees', { what: 'The datacenter' })
        : null,
  );
  if (refusal) return refusal as Reply<'configureMoney'>;
  world.money = changed(world, change);
  ctx.tell('ordered', {}, { data: { command: 'Change cost figures', subject: 'Datacenter' } });
  return { ok: true, value: { at: world.now } };
};
