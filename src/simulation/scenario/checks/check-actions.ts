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
import { formatFileDuration } from '../schema/duration.ts';
import { checkKnown } from './check-names.ts';
import type { ReportProblem } from './check.ts';
import { Creation, type KnownNames } from './created-names.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';
import { checkPolicies } from '../schema/policies.ts';
import type { FieldPath } from '../problems.ts';

type FileAction = DatacenterFile['orders'][number];

export const checkInTime = (at: number, until: number, path: FieldPath, report: ReportProblem): void => {
  if (at > until)
    report(
      [...path, 'at'],
      `The time is ${formatFileDuration(at)}, but the run ends at ${formatFileDuration(until)}.`,
      'Choose an earlier time, or increase "until".',
    );
};

type FaultAction = Extract<FileAction, { do: 'injectFault' | 'healFault' }>;

const valueOf = (action: FaultAction, field: string) => action[field as FaultFieldName];

const valueOrDefault = (action: FaultAction, name: string, field: FaultField) =>
  valueOf(action, name) ?? ('defaultValue' in field ? field.defaultValue : undefined);

/** Returns the same key for all actions on the same fault, however their lists are sorted. */
const faultKey = (action: FaultAction): string => {
  const values = faultFields(action.fault)
    .filter(([, field]) => identifies(field))
    .map(([name, field]) => valueOrDefault(action, name, field))
    .map((value) => (Array.isArray(value) ? value.map(String).toSorted() : value));
  return JSON.stringify([action.fault, ...values]);
};

/** The values that identify a fault, for texts. */
const targetsOf = (action: FaultAction): string =>
  faultFields(action.fault)
    .filter(([, field]) => identifies(field))
    .flatMap(([name]) => valueOf(action, name) ?? [])
    .join(', ');

const isFaultAction = (action: FileAction): action is FaultAction =>
  action.do === 'injectFault' || action.do === 'healFault';

type Injections = ReadonlyMap<string, { at: number; position: number }>;

/** When each fault is first injected. Actions at the same time run in the order of the file. */
const firstInjections = (actions: readonly FileAction[]): Injections => {
  const first = new Map<string, { at: number; position: number }>();
  actions.forEach((action, position) => {
    if (!isFaultAction(action) || action.do !== 'injectFault') return;
    const key = faultKey(action);
    if (action.at < (first.get(key)?.at ?? Infinity)) first.set(key, { at: action.at, position });
  });
  return first;
};

/** A fault can be healed only after it was injected. */
const checkHeal = (action: FaultAction, injections: Injections, i: number, report: ReportProblem): void => {
  if (action.do !== 'healFault') return;
  const first = faultFields(action.fault).at(0)?.[0] ?? 'fault';
  if (FAULT_CATALOGUE[action.fault].heal === null)
    return report(
      ['orders', i, 'fault'],
      `The fault ${action.fault} has no lasting effect, so there is nothing to heal.`,
      'Remove this action.',
    );
  const injected = injections.get(faultKey(action));
  if (
    injected === undefined ||
    injected.at > action.at ||
    (injected.at === action.at && injected.position > i)
  )
    report(
      ['orders', i, first],
      `No earlier action injects the fault ${action.fault} on ${targetsOf(action) || 'the site'}.`,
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
  store: 'backup store',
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
const checkFault = (action: FaultAction, path: FieldPath, names: KnownNames, report: ReportProblem): void => {
  const fields = new Map(faultFields(action.fault));
  for (const [name, field] of fields) {
    const value = valueOf(action, name);
    // A fault to heal is identified by its target, so amounts are optional.
    if (value === undefined && isAmount(field) && action.do === 'healFault') continue;
    if (value === undefined && !isTarget(field) && !isAmount(field)) continue;
    if (value === undefined)
      report([...path, name], `The fault ${action.fault} needs this field.`, `Add "${name}".`);
    else if (isTarget(field))
      for (const one of [value].flat())
        checkKnown(String(one), names.of(field.is), NOUNS[field.is], [...path, name], report);
  }
  for (const name of FAULT_FIELDS.keys())
    if (valueOf(action, name) !== undefined && !fields.has(name))
      report(
        [...path, name],
        `The fault ${action.fault} has no field "${name}".`,
        onlyFields([...fields.keys()], 'of this fault'),
      );
};

/** Checks a random fault like an action that injects it on each of its possible targets. */
export const checkRandomFaults = (
  { randomFaults }: DatacenterFile,
  names: KnownNames,
  report: ReportProblem,
): void =>
  randomFaults.forEach((plan, i) => {
    const path = ['randomFaults', i];
    const [first, field] = faultFields(plan.fault).at(0) ?? [];
    if (first !== undefined && plan[first as FaultFieldName] !== undefined)
      return report(
        [...path, first],
        'The possible targets of a random fault belong in "on".',
        `Rename "${first}" to "on".`,
      );
    if (FAULT_CATALOGUE[plan.fault].heal !== null && plan.repair === undefined)
      report(
        [...path, 'repair'],
        `The fault ${plan.fault} lasts until it is repaired, so it needs a repair time.`,
        'Add "repair", the time that a repair takes.',
      );
    if (first === undefined || field === undefined) {
      if (plan.on)
        report([...path, 'on'], `The fault ${plan.fault} hits the whole site.`, 'Remove this field.');
      return checkFault({ ...plan, at: plan.from, do: 'injectFault' }, path, names, report);
    }
    if (!isTarget(field)) return;
    const [target, ...others] = plan.on ?? [...names.of(field.is).keys()].slice(0, 1);
    if (target === undefined) return;
    // The other fields are the same for all targets, so they are checked once.
    checkFault({ ...plan, at: plan.from, do: 'injectFault', [first]: target }, path, names, report);
    for (const other of others)
      checkKnown(other, names.of(field.is), NOUNS[field.is], [...path, first], report);
  });

/** Groups are named after their virtual machine or shared volume. */
export const checkKnownGroup = (
  group: string,
  names: KnownNames,
  path: FieldPath,
  report: ReportProblem,
): void => {
  const core = CORE_GROUP_NAMES.some(
    (name) => group === name || [...names.of('cluster').keys()].some((it) => group === coreGroupOf(name, it)),
  );
  if (!core && !names.volumes.has(group) && !names.of('group').has(group))
    checkKnown(group, names.of('vm'), 'group', path, report);
};

/** A resource is named after its virtual machine, its configuration or its disk. */
const isResource = (resource: string, { of }: KnownNames): boolean =>
  of('vm').has(resource.replace(/^Configuration /, '')) || of('lun').has(resource.replace(/^Disk /, ''));

const checkKnownResource = (
  resource: string,
  names: KnownNames,
  path: FieldPath,
  report: ReportProblem,
): void => {
  if (!isResource(resource, names))
    report(
      path,
      `There is no resource with the name ${resource}.`,
      'Enter the name of a virtual machine, "Configuration" and the name of a virtual machine, or "Disk" and the name of a LUN.',
    );
};

/** Checks the fields and names of an action, whatever its time. */
export const checkAction = (
  action: FileAction,
  path: FieldPath,
  names: KnownNames,
  report: ReportProblem,
): void => {
  if (isFaultAction(action)) return checkFault(action, path, names, report);
  const checkName = (kind: ObjectKind, name: unknown, at: FieldPath): void => {
    // Jobs and faults exist only while the datacenter runs.
    if (typeof name !== 'string' || kind === 'job' || kind === 'fault') return;
    if (kind === 'group') checkKnownGroup(name, names, at, report);
    else if (kind === 'resource') checkKnownResource(name, names, at, report);
    else checkKnown(name, names.of(kind), NOUNS[kind], at, report);
  };
  for (const [field, kind] of namingFields(action.do)) {
    const value: unknown = Reflect.get(action, field);
    if (Array.isArray(value)) value.forEach((name, n) => checkName(kind, name, [...path, field, n]));
    else checkName(kind, value, [...path, field]);
  }
  if (action.do === 'configureResource' && action.policies)
    checkPolicies(action.policies, [...path, 'policies'], report);
};

const fieldsNaming = (action: FileAction): readonly (readonly [field: string, kind: string])[] =>
  isFaultAction(action)
    ? faultFields(action.fault).flatMap(([name, field]) => (isTarget(field) ? [[name, field.is]] : []))
    : namingFields(action.do);

/** A name that an action gives can be used only after that action. */
const checkNotEarly = (
  action: FileAction,
  position: number,
  names: KnownNames,
  report: ReportProblem,
): void => {
  for (const [field, kind] of fieldsNaming(action))
    for (const name of [Reflect.get(action, field) as unknown].flat()) {
      const creation = names.of(kind === 'group' || kind === 'resource' ? 'vm' : kind).get(String(name));
      if (!(creation instanceof Creation) || (creation.at - action.at || creation.position - position) < 0)
        continue;
      report(
        ['orders', position, field],
        `The name ${String(name)} does not exist yet: orders[${creation.position}] gives it at ${formatFileDuration(creation.at)}.`,
        'Choose a later time for this action, or use a name that exists by then.',
      );
    }
};

export const checkActions = (file: DatacenterFile, names: KnownNames, report: ReportProblem): void => {
  const injections = firstInjections(file.orders);
  file.orders.forEach((action, i) => {
    const path = ['orders', i];
    checkInTime(action.at, file.until, path, report);
    checkAction(action, path, names, report);
    checkNotEarly(action, i, names, report);
    if (isFaultAction(action)) checkHeal(action, injections, i, report);
  });
};
