import type { ObjectKind } from '../../domain/actions/field.ts';
import { CORE_GROUP_NAMES, coreGroupOf } from '../../domain/text/free-names.ts';
import { namingFields } from '../../domain/actions.ts';
import {
  FAULT_CATALOGUE,
  FAULT_FIELDS,
  faultFields,
  identifies,
  isAmount,
  isTarget,
  type FaultField,
  type FaultFieldName,
  type TargetKind,
} from '../../domain/faults.ts';
import { formatDuration } from '../schema/duration.ts';
import { known } from './check-names.ts';
import type { Tell } from './check.ts';
import { Creation, type Names } from './created-names.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';
import { checkPolicies } from '../schema/policies.ts';
import type { Path } from '../problems.ts';

type Order = DatacenterFile['orders'][number];

export const inTime = (at: number, until: number, path: Path, tell: Tell): void => {
  if (at > until)
    tell(
      [...path, 'at'],
      `The time is ${formatDuration(at)}, but the run ends at ${formatDuration(until)}.`,
      'Choose an earlier time, or increase "until".',
    );
};

type FaultOrder = Extract<Order, { do: 'injectFault' | 'healFault' }>;

const valueOf = (order: FaultOrder, field: string) => order[field as FaultFieldName];

const valueOrUsual = (order: FaultOrder, name: string, field: FaultField) =>
  valueOf(order, name) ?? ('usual' in field ? field.usual : undefined);

/** Returns the same key for all actions on the same fault, however their lists are sorted. */
const faultKey = (order: FaultOrder): string => {
  const values = faultFields(order.fault)
    .filter(([, field]) => identifies(field))
    .map(([name, field]) => valueOrUsual(order, name, field))
    .map((value) => (Array.isArray(value) ? value.map(String).toSorted() : value));
  return JSON.stringify([order.fault, ...values]);
};

/** The values that identify a fault, for texts. */
const targetsOf = (order: FaultOrder): string =>
  faultFields(order.fault)
    .filter(([, field]) => identifies(field))
    .flatMap(([name]) => valueOf(order, name) ?? [])
    .join(', ');

const isFaultOrder = (order: Order): order is FaultOrder =>
  order.do === 'injectFault' || order.do === 'healFault';

type Injections = ReadonlyMap<string, { at: number; place: number }>;

/** When each fault is first injected. Actions at the same time run in the order of the file. */
const firstInjections = (orders: readonly Order[]): Injections => {
  const first = new Map<string, { at: number; place: number }>();
  orders.forEach((order, place) => {
    if (!isFaultOrder(order) || order.do !== 'injectFault') return;
    const key = faultKey(order);
    if (order.at < (first.get(key)?.at ?? Infinity)) first.set(key, { at: order.at, place });
  });
  return first;
};

/** A fault can be healed only after it was injected. */
const checkHeal = (order: FaultOrder, injections: Injections, i: number, tell: Tell): void => {
  if (order.do !== 'healFault') return;
  const first = faultFields(order.fault).at(0)?.[0] ?? 'fault';
  if (FAULT_CATALOGUE[order.fault].heal === null)
    return tell(
      ['orders', i, 'fault'],
      `The fault ${order.fault} has no lasting effect, so there is nothing to heal.`,
      'Remove this action.',
    );
  const injected = injections.get(faultKey(order));
  if (injected === undefined || injected.at > order.at || (injected.at === order.at && injected.place > i))
    tell(
      ['orders', i, first],
      `No earlier action injects the fault ${order.fault} on ${targetsOf(order) || 'the site'}.`,
      'Inject the fault first, or remove this action.',
    );
};

const NOUNS: Record<TargetKind | Exclude<ObjectKind, 'group' | 'resource' | 'job' | 'fault'>, string> = {
  host: 'host',
  hostGroup: 'host group',
  site: 'site',
  siteLink: 'link',
  network: 'network',
  lun: 'LUN',
  array: 'array',
  libraryItem: 'library item',
  vm: 'virtual machine',
  cluster: 'cluster',
  server: 'server',
  guestCluster: 'guest cluster',
};

/** The next step for an unknown field. */
export const onlyFields = (fields: readonly string[], of: string): string =>
  fields.length === 0
    ? 'Remove this field.'
    : fields.length === 1
      ? `Remove this field. The only field ${of} is: ${fields[0]}.`
      : `Remove this field. The fields ${of} are: ${fields.join(', ')}.`;

/** Checks that a fault has exactly the fields of its kind, and that the names in them are defined. */
const checkFault = (order: FaultOrder, path: Path, names: Names, tell: Tell): void => {
  const fields = new Map(faultFields(order.fault));
  for (const [name, field] of fields) {
    const value = valueOf(order, name);
    // A fault to heal is identified by its target, so amounts are optional.
    if (value === undefined && isAmount(field) && order.do === 'healFault') continue;
    if (value === undefined && !isTarget(field) && !isAmount(field)) continue;
    if (value === undefined)
      tell([...path, name], `The fault ${order.fault} needs this field.`, `Add "${name}".`);
    else if (isTarget(field))
      for (const one of [value].flat())
        known(String(one), names.of(field.is), NOUNS[field.is], [...path, name], tell);
  }
  for (const name of FAULT_FIELDS.keys())
    if (valueOf(order, name) !== undefined && !fields.has(name))
      tell(
        [...path, name],
        `The fault ${order.fault} has no field "${name}".`,
        onlyFields([...fields.keys()], 'of this fault'),
      );
};

/** Checks a random fault like an action that injects it on each of its possible targets. */
export const checkRandomFaults = ({ randomFaults }: DatacenterFile, names: Names, tell: Tell): void =>
  randomFaults.forEach((plan, i) => {
    const path = ['randomFaults', i];
    const [first, field] = faultFields(plan.fault).at(0) ?? [];
    if (first !== undefined && plan[first as FaultFieldName] !== undefined)
      return tell(
        [...path, first],
        'The possible targets of a random fault belong in "on".',
        `Rename "${first}" to "on".`,
      );
    if (FAULT_CATALOGUE[plan.fault].heal !== null && plan.repair === undefined)
      tell(
        [...path, 'repair'],
        `The fault ${plan.fault} lasts until it is repaired, so it needs a repair time.`,
        'Add "repair", the time that a repair takes.',
      );
    if (first === undefined || field === undefined) {
      if (plan.on)
        tell([...path, 'on'], `The fault ${plan.fault} hits the whole site.`, 'Remove this field.');
      return checkFault({ ...plan, at: plan.from, do: 'injectFault' }, path, names, tell);
    }
    if (!isTarget(field)) return;
    const [target, ...others] = plan.on ?? [...names.of(field.is).keys()].slice(0, 1);
    if (target === undefined) return;
    // The other fields are the same for all targets, so they are checked once.
    checkFault({ ...plan, at: plan.from, do: 'injectFault', [first]: target }, path, names, tell);
    for (const other of others) known(other, names.of(field.is), NOUNS[field.is], [...path, first], tell);
  });

/** Groups are named after their virtual machine or shared volume. */
export const knownGroup = (group: string, names: Names, path: Path, tell: Tell): void => {
  const core = CORE_GROUP_NAMES.some(
    (name) => group === name || [...names.of('cluster').keys()].some((it) => group === coreGroupOf(name, it)),
  );
  if (!core && !names.volumes.has(group) && !names.of('group').has(group))
    known(group, names.of('vm'), 'group', path, tell);
};

/** A resource is named after its virtual machine, its configuration or its disk. */
const isResource = (resource: string, { of }: Names): boolean =>
  of('vm').has(resource.replace(/^Configuration /, '')) || of('lun').has(resource.replace(/^Disk /, ''));

const knownResource = (resource: string, names: Names, path: Path, tell: Tell): void => {
  if (!isResource(resource, names))
    tell(
      path,
      `There is no resource with the name ${resource}.`,
      'Enter the name of a virtual machine, "Configuration" and the name of a virtual machine, or "Disk" and the name of a LUN.',
    );
};

/** Checks the fields and names of an action, whatever its time. */
export const checkOrder = (order: Order, path: Path, names: Names, tell: Tell): void => {
  if (isFaultOrder(order)) return checkFault(order, path, names, tell);
  const checkName = (kind: ObjectKind, name: unknown, at: Path): void => {
    // Jobs and faults exist only while the datacenter runs.
    if (typeof name !== 'string' || kind === 'job' || kind === 'fault') return;
    if (kind === 'group') knownGroup(name, names, at, tell);
    else if (kind === 'resource') knownResource(name, names, at, tell);
    else known(name, names.of(kind), NOUNS[kind], at, tell);
  };
  for (const [field, kind] of namingFields(order.do)) {
    const value: unknown = Reflect.get(order, field);
    if (Array.isArray(value)) value.forEach((name, n) => checkName(kind, name, [...path, field, n]));
    else checkName(kind, value, [...path, field]);
  }
  if (order.do === 'configureResource' && order.policies)
    checkPolicies(order.policies, [...path, 'policies'], tell);
};

const fieldsNaming = (order: Order): readonly (readonly [field: string, kind: string])[] =>
  isFaultOrder(order)
    ? faultFields(order.fault).flatMap(([name, field]) => (isTarget(field) ? [[name, field.is]] : []))
    : namingFields(order.do);

/** A name that an action gives can be used only after that action. */
const checkNotEarly = (order: Order, place: number, names: Names, tell: Tell): void => {
  for (const [field, kind] of fieldsNaming(order))
    for (const name of [Reflect.get(order, field) as unknown].flat()) {
      const given = names.of(kind === 'group' || kind === 'resource' ? 'vm' : kind).get(String(name));
      if (!(given instanceof Creation) || (given.at - order.at || given.place - place) < 0) continue;
      tell(
        ['orders', place, field],
        `The name ${String(name)} does not exist yet: orders[${given.place}] gives it at ${formatDuration(given.at)}.`,
        'Choose a later time for this action, or use a name that exists by then.',
      );
    }
};

export const checkOrders = (file: DatacenterFile, names: Names, tell: Tell): void => {
  const injections = firstInjections(file.orders);
  file.orders.forEach((order, i) => {
    const path = ['orders', i];
    inTime(order.at, file.until, path, tell);
    checkOrder(order, path, names, tell);
    checkNotEarly(order, i, names, tell);
    if (isFaultOrder(order)) checkHeal(order, injections, i, tell);
  });
};
