/** The fields of an action or a fault, each with the values that a form could send for it. */
import { argumentsOf, isAction, type ActionName } from '../../../domain/actions.ts';
import type { ActionField, ActionFields } from '../../../domain/actions/field.ts';
import { faultFields, isChoice, isTarget, type FaultField, type FaultKind } from '../../../domain/faults.ts';
import type { ChoicesQuestion } from '../../../domain/forecasts/offers.ts';
import type { ReadWorld } from '../../kernel/context.ts';

export type FormSlot = {
  name: string;
  /** The objects or options to choose from. Null for a typed field, whose value cannot be known in advance. */
  options: readonly unknown[] | null;
  /** What the field sends while it is untouched. Empty if the user has to choose. */
  untouched: readonly unknown[];
  isList: boolean;
};

/** `argsOf` turns the values of the slots into the arguments of `action`. */
export type SlottedForm = {
  action: ActionName;
  slots: FormSlot[];
  argsOf: (values: Record<string, unknown>) => object;
};

const idsOf = (world: ReadWorld, kind: string): string[] =>
  Object.keys(kind === 'libraryItem' ? world.library : world[`${kind}s` as 'vms']);

const optionsOf = (world: ReadWorld, field: ActionField): readonly unknown[] | null => {
  if (field.is === 'list') return optionsOf(world, field.of);
  if (field.is === 'id') return idsOf(world, field.of);
  if (field.is === 'flag') return [false, true];
  return field.is === 'choice' ? field.among : null;
};

const untouchedGroup = (fields: ActionFields): object =>
  Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, untouchedOf(field).at(0)]));

/** A typed field gets its most modest value: the smallest amount, or an empty name, which is never taken. */
function untouchedOf(field: ActionField): unknown[] {
  if (field.defaultValue !== undefined) return [field.defaultValue];
  if (field.optional) return [undefined];
  if (field.orNull || field.nullable) return [null];
  if (field.is === 'text') return [''];
  if (field.is === 'group') return [untouchedGroup(field.fields)];
  if (field.is === 'list') return field.min === 0 ? [[]] : [];
  return 'min' in field ? [field.min] : [];
}

const faultOptionsOf = (world: ReadWorld, field: FaultField): readonly unknown[] | null => {
  if (isTarget(field)) return idsOf(world, field.is);
  return isChoice(field) ? field.options : null;
};

const faultForm = (world: ReadWorld, kind: FaultKind): SlottedForm => ({
  action: 'injectFault',
  slots: faultFields(kind).map(([name, field]) => ({
    name,
    options: faultOptionsOf(world, field),
    untouched: isTarget(field) ? [] : [field.defaultValue],
    isList: 'many' in field,
  })),
  argsOf: (values) => ({ fault: { kind, ...values } }),
});

export const slottedForm = (world: ReadWorld, of: ChoicesQuestion['of']): SlottedForm => {
  if (!isAction(of)) return faultForm(world, of.slice('fault:'.length) as FaultKind);
  const slots = Object.entries(argumentsOf(of)).map(([name, field]) => ({
    name,
    options: optionsOf(world, field),
    // A name that may stay empty can remove a refusal, such as that of a new LUN where no other has room.
    untouched: [...new Set([...untouchedOf(field), ...(field.is === 'text' ? [''] : [])])],
    isList: field.is === 'list',
  }));
  return { action: of, slots, argsOf: (values) => values };
};
