import { CLOUD_FAULTS, type CloudFaults } from './faults/cloud-faults.ts';
import { DIRECTORY_FAULTS, type DirectoryFaults } from './faults/directory-faults.ts';
import { HYPERV_FAULTS, type HyperVFaults } from './faults/hyperv-faults.ts';
import { NETWORK_FAULTS, type NetworkFaults } from './faults/network-faults.ts';
import { NODE_FAULTS, type NodeFaults } from './faults/node-faults.ts';
import { SITE_FAULTS, type SiteFaults } from './faults/site-faults.ts';
import { STORAGE_FAULTS, type StorageFaults } from './faults/storage-faults.ts';
import type { FaultChoice, FaultField, FieldFor, InfoOf } from './faults/fault-info.ts';
import { POOL_FAULTS, type PoolFaults } from './faults/pool-faults.ts';
import { QUIET_FAULTS, type QuietFaults } from './faults/quiet-faults.ts';
import { DISASTER_FAULTS, type DisasterFaults } from './faults/disaster-faults.ts';

export type { FaultField, TargetKind } from './faults/fault-info.ts';

/**
 * The fault catalog. A fault acts only on hardware or a guest; any failover afterward follows from the rules. The menu,
 * the API, scenario files, the swarm and the properties all read this table.
 */
export type FaultTargets = NodeFaults &
  SiteFaults &
  NetworkFaults &
  StorageFaults &
  CloudFaults &
  HyperVFaults &
  DirectoryFaults &
  PoolFaults &
  QuietFaults &
  DisasterFaults;

export type FaultKind = keyof FaultTargets;
export type FaultOf<K extends FaultKind> = { kind: K } & FaultTargets[K];
export type FaultFieldName = { [K in FaultKind]: keyof FaultTargets[K] & string }[FaultKind];
export type Fault = { [K in FaultKind]: FaultOf<K> }[FaultKind];

export type FaultInfo<K extends FaultKind = FaultKind> = InfoOf<FaultTargets[K]>;

export const FAULT_CATALOGUE: { [K in FaultKind]: FaultInfo<K> } = {
  ...NODE_FAULTS,
  ...SITE_FAULTS,
  ...NETWORK_FAULTS,
  ...STORAGE_FAULTS,
  ...CLOUD_FAULTS,
  ...HYPERV_FAULTS,
  ...DIRECTORY_FAULTS,
  ...POOL_FAULTS,
  ...QUIET_FAULTS,
  ...DISASTER_FAULTS,
};

export const FAULT_KINDS = Object.keys(FAULT_CATALOGUE) as FaultKind[];

/** Returns the fields of a kind of fault, with their names, in catalog order. */
export const faultFields = (kind: FaultKind): [string, FaultField][] =>
  Object.entries(FAULT_CATALOGUE[kind].fields) as [string, FaultField][];

/** Every field of any fault, once. */
export const FAULT_FIELDS: ReadonlyMap<string, FaultField> = new Map(FAULT_KINDS.flatMap(faultFields));

type FaultValue = string | number | boolean | readonly string[];

/** Returns the name, declaration and value of each field of a fault, in catalog order. */
export const faultValues = (fault: Fault): [string, FaultField, FaultValue][] =>
  faultFields(fault.kind).map(([name, field]) => [
    name,
    field,
    (fault as Record<string, unknown>)[name] as string,
  ]);

/**
 * Whether two faults have the same kind, targets and choices. Two such faults can be active at once only where there
 * are several of the affected part.
 */
export const sameFault = (a: Fault, b: Fault): boolean =>
  a.kind === b.kind &&
  faultValues(a).every(
    ([name, field, value]) => !identifies(field) || sameValue((b as Record<string, FaultValue>)[name], value),
  );

/** Lists are compared regardless of order. */
const sameValue = (a: FaultValue | undefined, b: FaultValue | undefined): boolean =>
  Array.isArray(a) && Array.isArray(b) ? a.length === b.length && a.every((one) => b.includes(one)) : a === b;

export const isAmount = (field: FaultField): field is FieldFor<number> => 'min' in field;
/** Whether a field names an object. All other fields have a default value. */
export const isTarget = (field: FaultField): field is Exclude<FaultField, { defaultValue: unknown }> =>
  !('defaultValue' in field);
/** Whether a field is a choice, such as which part of an object fails. */
export const isChoice = (field: FaultField): field is FieldFor<FaultChoice> => field.is === 'choice';
/** Whether a field identifies the fault, rather than giving its extent. */
export const identifies = (field: FaultField): boolean => isTarget(field) || isChoice(field);
