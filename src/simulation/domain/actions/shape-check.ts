/**
 * Checks the arguments of a saved action against its table of fields, because a missing or wrong one would stop the
 * simulation. Limits are left to the engine, which refuses values out of range; earlier versions had other limits.
 */
import { isRecord } from '../../../lib/is-record.ts';
import { argumentsOf, isAction } from '../actions.ts';
import {
  FAULT_CATALOGUE,
  faultFields,
  isAmount,
  isChoice,
  isTarget,
  type FaultField,
  type FaultKind,
} from '../faults.ts';
import {
  choice,
  flag,
  group,
  id,
  list,
  number,
  type ActionField,
  type ActionFields,
  type ObjectKind,
} from './field.ts';

/** The path of the first wrong value, such as `.vms[2]`, or null if there is none. */
type MismatchPath = string | null;

const ANY = [-Infinity, Infinity] as const;
const SPAN = { ms: number(ANY), leastMs: number(ANY), mostMs: number(ANY) };
const PARTS = { saveMs: number(ANY), ownerMs: number(ANY), restoreMs: number(ANY) };
const FORECAST_FIELDS = { ...SPAN, parts: group(PARTS, { optional: true }) };

/** Fields other than targets are optional: a fault saved by an earlier version may lack a field that has a default. */
const asField = (field: FaultField): ActionField => {
  if (isAmount(field)) return number(ANY, { optional: true });
  if (isChoice(field)) return choice(field.options, { optional: true });
  if (!isTarget(field)) return flag({ optional: true });
  const one = id(field.is as ObjectKind);
  return field.many ? list(one, ANY) : one;
};

const firstOf = <T>(parts: Iterable<T>, placeOf: (part: T) => MismatchPath): MismatchPath => {
  for (const part of parts) {
    const place = placeOf(part);
    if (place !== null) return place;
  }
  return null;
};

const below = (step: string, place: MismatchPath): MismatchPath => (place === null ? null : step + place);

const unless = (fits: boolean): MismatchPath => (fits ? null : '');

const inFields = (fields: ActionFields, value: unknown): MismatchPath =>
  isRecord(value)
    ? firstOf(Object.entries(fields), ([key, field]) => below(`.${key}`, inField(field, value[key])))
    : '';

const inFault = (value: unknown): MismatchPath => {
  if (!isRecord(value)) return '';
  if (typeof value.kind !== 'string' || !Object.hasOwn(FAULT_CATALOGUE, value.kind)) return '.kind';
  const fields = faultFields(value.kind as FaultKind).map(([key, field]) => [key, asField(field)] as const);
  return inFields(Object.fromEntries(fields), value);
};

const inValue = (field: ActionField, value: unknown): MismatchPath => {
  switch (field.is) {
    case 'id':
      return unless(typeof value === 'string' && /^(\w+):\d{1,9}$/.exec(value)?.[1] === field.of);
    case 'flag':
      return unless(typeof value === 'boolean');
    case 'text':
      return unless(typeof value === 'string');
    case 'choice':
      return unless(field.among.some((one) => one === value));
    case 'list':
      return Array.isArray(value)
        ? firstOf(value.entries(), ([place, one]) => below(`[${place}]`, inField(field.of, one)))
        : '';
    case 'group':
      return inFields(field.fields, value);
    case 'forecast':
      return inFields(FORECAST_FIELDS, value);
    case 'fault':
      return inFault(value);
    default:
      return unless(Number.isFinite(value));
  }
};

const inField = (field: ActionField, value: unknown): MismatchPath => {
  if (value === undefined) return unless(field.optional === true);
  return value === null ? unless(Boolean(field.nullable ?? field.orNull)) : inValue(field, value);
};

/** Returns the path of the first wrong value in a saved action, such as `.args.vm`, or null if there is none. */
export const mismatchInAction = ({ name, args }: { name: unknown; args: unknown }): MismatchPath =>
  typeof name === 'string' && isAction(name) ? below('.args', inFields(argumentsOf(name), args)) : '.name';
