/** Finds the arguments and piped objects that the real cmdlet would bind in a way that is not simulated. */
import type { LackingParameter, Parameter } from '../cmdlet.ts';
import { itemsOf, typeNameOf } from '../convert.ts';
import { NotSimulated } from '../errors.ts';
import { spellingOf } from '../members/members.ts';
import { PsObject } from '../object-type.ts';
import type { Signature } from '../parameters.ts';
import { CustomObject, type Value } from '../values.ts';
import { FIT, fitOf } from './arguments.ts';

/** Returns the lacking parameters of a definition, except those that the command has given by name. */
export const openLacking = (
  { lacking = [] }: Signature,
  bound: ReadonlyMap<string, unknown>,
): LackingParameter[] => lacking.filter(({ declaredAs }) => !declaredAs || !bound.has(declaredAs));

/** Whether the reference gives the parameter this value's type; a list counts as its first item. */
export function hasTypeOf({ type }: LackingParameter, input: Value): boolean {
  if (type === undefined) return false;
  const value = itemsOf(input)?.[0] ?? input;
  // The ids of objects are strings here, and GUIDs in Windows.
  if (type === 'Guid' && typeof value === 'string')
    return /^[\da-f]{8}(-[\da-f]{4}){4}[\da-f]{8}$/i.test(value);
  return `.${typeNameOf(value)}`.endsWith(`.${type}`);
}

/** Whether one of our parameters is made for such objects. It then does the work of a lacking one. */
export const asksFor = (parameter: Parameter, value: Value): boolean =>
  parameter.accepts !== undefined && typeof value !== 'string' && fitOf(parameter, value) >= FIT.asItIs;

export const isPropertyOf = ({ name, aliases, byProperty }: LackingParameter, item: Value): boolean =>
  byProperty === true &&
  (item instanceof PsObject || item instanceof CustomObject) &&
  [name, ...aliases].some((it) => spellingOf(item, it) !== undefined);

/** Returns those that might take a piped object: the ones of its type, or else all that the reference does not rule out. */
export function takersOf(all: readonly LackingParameter[], item: Value): LackingParameter[] {
  const ofType = all.filter((it) => it.byValue && hasTypeOf(it, item));
  if (ofType.length > 0) return ofType;
  return all.filter((it) => (it.byValue && it.type === undefined) || isPropertyOf(it, item));
}

const namesOf = (all: readonly LackingParameter[]): string =>
  [...new Set(all.map(({ name }) => `-${name}`))].join(' or ');

export const notByPosition = (all: readonly LackingParameter[]): NotSimulated =>
  new NotSimulated(
    all.some((it) => it.declaredAs)
      ? `The parameter ${namesOf(all)} is not simulated by position. Put its name before the value.`
      : `The parameter ${namesOf(all)}, which has this position, is not simulated.`,
  );

export const notFromPipeline = (all: readonly LackingParameter[], item?: Value): NotSimulated =>
  new NotSimulated(
    `The input object${item === undefined ? '' : ` of type ${typeNameOf(item)}`} cannot be bound here, because piping to ${namesOf(all)} is not simulated.`,
  );
