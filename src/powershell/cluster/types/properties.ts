/** Builds the properties of cluster objects, and converts what is assigned to them. */
import type { Capability } from '../../../simulation/domain/versions/versions.ts';
import type { Connection } from '../../connection/connection.ts';
import { missingCapabilityText, lackOfAll } from '../../connection/versions.ts';
import { toInteger, toText } from '../../language/convert.ts';
import { NotSimulated } from '../../language/errors.ts';
import type { Property } from '../../language/object-type.ts';
import type { EnumType, EnumValue, Value } from '../../language/values.ts';
import { invalidClusterArgument, type ClusterItem } from '../items.ts';

export type ClusterProperty<Data> = Property<Data, Connection>;
export type ClusterProperties<Data> = Record<string, ClusterProperty<Data>>;

/** The value for "never", "at any time" or "the default". */
export const UNSET = 4_294_967_295;

/** Marks properties that came with a later version. */
export const since = <Data extends ClusterItem | { of: ClusterItem }>(
  capability: Capability,
  properties: ClusterProperties<Data>,
): ClusterProperties<Data> => {
  const absent = (property: string) => (data: ClusterItem | { of: ClusterItem }) =>
    missingCapabilityText(property, capability, 'of' in data ? data.of : data);
  return Object.fromEntries(
    Object.entries(properties).map(([name, property]) => [
      name,
      { ...property, absent: absent(name), absentFromAll: (c: Connection) => lackOfAll(c, name, capability) },
    ]),
  );
};

/** A property that Windows lets an administrator set, and the simulation does not. */
export const fixed = <Data>(name: string, get: ClusterProperty<Data>['get']): ClusterProperty<Data> => ({
  get,
  set: () => {
    throw new NotSimulated(`Changing ${name} of this object is not simulated.`);
  },
});

export const NAME = fixed<{ name: string }>('Name', ({ name }) => name);

/** Converts to an integer, or to null for UNSET. PowerShell reads 0xFFFFFFFF as -1, so that counts too. */
export const toOptional = (value: Value): number | null => {
  const number = toInteger(value);
  return number === UNSET || number === -1 ? null : number;
};

/** Returns the choice for an assigned number. `numbers` has one number per choice. */
export const toChoice = <T>(value: Value, choices: readonly T[], numbers = choices.map((_, i) => i)): T => {
  const index = numbers.indexOf(toInteger(value));
  if (index < 0)
    throw invalidClusterArgument(`The value is ${toText(value)}; it must be one of ${numbers.join(', ')}.`);
  return choices[index];
};

export const toFlag = (value: Value): boolean => toChoice(value, [false, true]);

export const toMember = (type: EnumType, value: Value): EnumValue => {
  const text = toText(value).toLowerCase();
  const member = type.members.find(({ name, number }) => name.toLowerCase() === text || `${number}` === text);
  if (member) return member;
  const choices = type.members.map(({ name, number }) => `${name} (${number})`).join(', ');
  throw invalidClusterArgument(`The value is ${toText(value)}; it must be one of ${choices}.`);
};
