/** The selects that choose the two sides of a comparison and its end time. */
import { useId, type ReactNode } from 'react';
import {
  CHANGES,
  COMPARED_KINDS,
  type Change,
  type ChangeKind,
  isOfPool,
} from '../../../simulation/domain/replay/changes.ts';
import { HOUR, MINUTE, type SimMs } from '../../../simulation/domain/units.ts';
import { useClockText } from '../../store/clock.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { useTables } from '../../store/use-tables.ts';

type Branch = { id: string; name: string };

export type ComparisonChoice = {
  left: string;
  /** The id of a branch, or a change to apply to the left branch; null until the offers have chosen one. */
  right: string | Change | null;
  /** How long both sides keep running after the history ends; null runs until the instant that Compare was opened with. */
  extraMs: SimMs | null;
};

const GROUPS = [
  { of: 'clusters', label: 'Change a cluster' },
  { of: null, label: 'Change the datacenter' },
  { of: 'networks', label: 'Change a network' },
  { of: 'arrays', label: 'Change the storage' },
  { of: 'vms', label: 'Change a virtual machine' },
] as const;
const TARGETS = { clusters: 'Cluster', networks: 'Network', arrays: 'Array', vms: 'Virtual machine' };
const EXTRA = { 'End of the history': 0, '10 minutes later': 10 * MINUTE, '1 hour later': HOUR };

const storageFor = (kind: ChangeKind, { arrays }: Tables) =>
  [...arrays.values()].find(({ pool }) => Boolean(pool) === isOfPool(kind));

/** Whether a change is offered. A storage change needs the matching kind of storage: an array or a pool. */
const isOffered = (kind: ChangeKind, tables: Tables): boolean =>
  CHANGES[kind].of !== 'arrays' || storageFor(kind, tables) !== undefined;

/**
 * Builds a change with a default target: that of the previous change if it fits, else preferably one that has had an
 * outage.
 */
export const changeOf = (kind: ChangeKind, tables: Tables, before?: Change): Change => {
  const { of } = CHANGES[kind];
  if (of === null) return { kind };
  if (before && CHANGES[before.kind].of === of && isOfPool(before.kind) === isOfPool(kind))
    return { ...before, kind };
  const hit = [...tables.vms.values()].find(({ outage, pastOutages }) => outage ?? pastOutages.length > 0);
  const cluster = hit && tables.hosts.get(hit.lastHost)?.cluster;
  const preferred = {
    vms: hit,
    clusters: cluster && tables.clusters.get(cluster),
    networks: null,
    arrays: storageFor(kind, tables),
  }[of];
  return { kind, name: (preferred ?? tables[of].values().next().value)?.name };
};

type SelectProps = {
  label: string;
  value: string | number;
  onChange: (value: string) => void;
  children: ReactNode;
};

function Select({ label, value, onChange, children }: SelectProps) {
  const id = useId();
  return (
    <div className="compare-field">
      <label htmlFor={id}>{label}</label>
      <select id={id} value={value} onChange={({ target }) => onChange(target.value)}>
        {children}
      </select>
    </div>
  );
}

const option = (value: string | number, label = value) => (
  <option key={value} value={value}>
    {label}
  </option>
);

type ChoicesProps = {
  choice: ComparisonChoice;
  branches: readonly Branch[];
  /** The end time that Compare was opened with. */
  until: SimMs | undefined;
  onChange: (choice: ComparisonChoice) => void;
};

export function Choices({ choice, branches, until, onChange }: ChoicesProps) {
  const tables = useTables();
  const clock = useClockText();
  const { left, right, extraMs } = choice;
  const change = typeof right === 'string' ? undefined : (right ?? undefined);
  const of = change && CHANGES[change.kind].of;
  const others = branches.filter(({ id }) => id !== left);
  const chooseRight = (value: string) => {
    const kind = COMPARED_KINDS.find((it) => it === value);
    onChange({ ...choice, right: kind ? changeOf(kind, tables, change) : value });
  };
  return (
    <>
      {others.length > 0 && (
        <Select
          label="Branch"
          value={left}
          onChange={(id) => onChange({ ...choice, left: id, right: right === id ? left : right })}
        >
          {branches.map(({ id, name }) => option(id, name))}
        </Select>
      )}
      <Select
        label="Change"
        value={typeof right === 'string' ? right : (change?.kind ?? '')}
        onChange={chooseRight}
      >
        {right === null && option('', 'Choose a change')}
        {others.length > 0 && (
          <optgroup label="Another branch">{others.map(({ id, name }) => option(id, name))}</optgroup>
        )}
        {GROUPS.map((group) => (
          <optgroup key={group.label} label={group.label}>
            {COMPARED_KINDS.filter((kind) => CHANGES[kind].of === group.of && isOffered(kind, tables)).map(
              (kind) => option(kind, CHANGES[kind].label),
            )}
          </optgroup>
        ))}
      </Select>
      {of && tables[of].size > 1 && (
        <Select
          label={TARGETS[of]}
          value={change.name ?? ''}
          onChange={(name) => onChange({ ...choice, right: { ...change, name } })}
        >
          {[...tables[of].values()].map(({ name }) => option(name))}
        </Select>
      )}
      <Select
        label="Until"
        value={extraMs ?? ''}
        onChange={(ms) => onChange({ ...choice, extraMs: ms === '' ? null : Number(ms) })}
      >
        {until !== undefined && option('', clock(until))}
        {Object.entries(EXTRA).map(([label, ms]) => option(ms, label))}
      </Select>
    </>
  );
}
