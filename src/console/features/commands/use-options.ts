/** Lists all objects of a kind as labeled options for a select. */
import { faultSubject } from '../../../simulation/domain/outages/event-text.ts';
import { FAULT_CATALOGUE } from '../../../simulation/domain/faults.ts';
import type { AnyId } from '../../../simulation/domain/ids.ts';
import type { DatacenterStore, Tables } from '../../store/datacenter-store.ts';
import { nameOfIn, kindOfId } from '../../store/name-of.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { compareTexts } from '../../ui/text/natural-order.ts';

export type ObjectOption = { id: string; label: string };

const prefixOf = (id: string): string => id.slice(0, id.indexOf(':'));

/** The name of an object; a fault is named after its kind and subject, a job after its number. */
const labelOf = (tables: Tables, id: string): string => {
  const nameOf = nameOfIn(tables);
  const fault = (tables.faults as ReadonlyMap<string, { fault: Parameters<typeof faultSubject>[0] }>).get(id);
  if (fault) return `${FAULT_CATALOGUE[fault.fault.kind].label}: ${faultSubject(fault.fault, nameOf)}`;
  const name = nameOf(id as AnyId);
  return name === id ? id.replace(/^./, (letter) => letter.toUpperCase()).replace(':', ' ') : name;
};

/** Adds the id to names that occur twice, which is possible in different clusters. */
const disambiguate = (options: readonly ObjectOption[]): ObjectOption[] => {
  const count = new Map<string, number>();
  for (const { label } of options) count.set(label, (count.get(label) ?? 0) + 1);
  return options.map(({ id, label }) => ({ id, label: count.get(label) === 1 ? label : `${label} (${id})` }));
};

const NONE: readonly ObjectOption[] = [];
const cachesByStore = new WeakMap<
  DatacenterStore,
  Map<string, { key: string; options: readonly ObjectOption[] }>
>();

/** Cached until a name or the table changes, because there may be thousands of objects. */
const optionsIn = (store: DatacenterStore, kind: string): readonly ObjectOption[] => {
  const table = kindOfId(kind);
  if (!table) return NONE;
  const state = store.getState();
  const cache =
    cachesByStore.get(store) ?? new Map<string, { key: string; options: readonly ObjectOption[] }>();
  cachesByStore.set(store, cache);
  const ids = state.tables[table].keys();
  const isNamed = table !== 'faults' && table !== 'jobs' && table !== 'migrations';
  const key = `${state.names} ${isNamed ? '' : state.versions[table]}`;
  const before = cache.get(kind);
  if (before?.key === key) return before.options;
  const options = disambiguate([...ids].map((id) => ({ id, label: labelOf(state.tables, id) }))).toSorted(
    (a, b) => compareTexts(a.label, b.label),
  );
  cache.set(kind, { key, options });
  return options;
};

export const useOptions = (kind: string): readonly ObjectOption[] =>
  useDerived((store) => optionsIn(store, kind));

/** Returns the names of the objects among `values`, skipping values that are not ids. */
export const objectNamesAmong = (tables: Tables, values: Iterable<unknown>): string[] =>
  [...values]
    .filter((value): value is string => typeof value === 'string' && kindOfId(prefixOf(value)) !== undefined)
    .map((id) => labelOf(tables, id));
