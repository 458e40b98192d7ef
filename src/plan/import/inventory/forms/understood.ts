/** Describes how a table was understood, and offers its unread columns for the facts that would otherwise be assumed. */
import { compact, type TableField } from '../../../../lib/tables/fields.ts';
import { writtenIn } from '../../../../lib/tables/numbers.ts';
import type { Inventory, InventoryTable } from '../inventory.ts';
import { isAboutOther, isMostly, isSystem, firstValuesIn } from './column-values.ts';
import { unreadIn } from './columns.ts';
import { contradictionIn } from './contradictions.ts';
import { missingColumnsIn, type PlannedTable } from './plan-tables.ts';
import { rivalriesIn } from './rivals.ts';
import { spareColumnsIn } from './spare-columns.ts';
import { lookUpWord, POWER } from './values.ts';

type Merged = Pick<Inventory, 'hosts' | 'machines'>;

/**
 * A fact that the planner needs: whether the merged files lack it, whether a cell could hold it, and the words that hint
 * at it in a heading. Without a hint, the values of the column together must also be `typical` of the fact.
 */
type Need = [
  isLacking: (inventory: Merged) => boolean,
  fits: (value: string) => boolean,
  hint: RegExp,
  isTypical?: (values: readonly string[]) => boolean,
];

const isNumber = (max: number) => (value: string) =>
  Object.values(writtenIn(value) ?? {}).some((it) => typeof it === 'number' && it <= max);
const [isSize, isCount, isPercent, isFew] = [Infinity, 1_024, 100, 8].map(isNumber);
const isText = (value: string): boolean => !isSize(value);

/** A few units are more often adapters or disks than percentages. */
const arePercentages = (values: readonly string[]) => values.some((it) => !isFew(it) || /[.,%]/.test(it));
const areDistinct = (values: readonly string[]) => 2 * new Set(values).size > values.length;
const HYPERVISOR = /^(vmware|hyper-?v|kvm|xen|proxmox|nutanix)$/i;
/** Many rows share a host or a cluster. */
const areGroups = (values: readonly string[]) =>
  new Set(values).size < Math.max(3, values.length) &&
  values.every((it) => lookUpWord(it, POWER) === undefined && !isSystem(it) && !HYPERVISOR.test(it));

const ofMachines = (key: keyof Merged['machines'][number]) => (it: Merged) =>
  it.machines.some((one) => !one[key]);
const ofHosts = (key: keyof Merged['hosts'][number]) => (it: Merged) =>
  it.hosts.some((one) => (one[key] ?? null) === null);
const lacksCluster = (it: Merged) =>
  ofMachines('cluster')(it) && it.hosts.every(({ standalone }) => !standalone);
const lacksLoad = (it: Merged) =>
  it.machines.some((one) => (one.cpuUsedPercent ?? one.hostCpuPercent ?? one.usedMHz ?? null) === null) &&
  (it.hosts.length === 0 || ofHosts('cpuUsedPercent')(it));

const SHARED_NEEDS: Record<string, Need> = {
  name: [() => true, isText, /name/, areDistinct],
  cluster: [lacksCluster, isText, /cluster(?!ed)/, areGroups],
  cpuUsed: [
    lacksLoad,
    isPercent,
    /^(?!.*(mem|ram|disk|storage|net)).*(load|busy|usage|utili|peak|avg)/,
    arePercentages,
  ],
};

const NEEDS: Record<'machines' | 'hosts', Record<string, Need>> = {
  machines: {
    ...SHARED_NEEDS,
    memory: [ofMachines('memoryMB'), isSize, /mem|ram/],
    processors: [ofMachines('processors'), isCount, /cpu|core|proc/],
    power: [
      ofMachines('power'),
      (value) => lookUpWord(value, POWER) !== undefined,
      /power|stat|run/,
      (values) => values.every(isText),
    ],
    host: [ofMachines('host'), isText, /host|node/, areGroups],
    system: [ofMachines('system'), isText, /^os|os$|system$/, (values) => values.some(isSystem)],
    disk: [
      (it) => it.machines.some((one) => !one.diskMB && !one.usedDiskMB),
      isSize,
      /disk|storage|space|vhd/,
    ],
  },
  hosts: {
    ...SHARED_NEEDS,
    memory: [ofHosts('memoryMB'), isSize, /mem|ram/],
    cores: [ofHosts('cores'), isCount, /core|cpu/],
    // Beside the sockets, a column of cores can be that of each socket, so it is offered for both.
    coresEach: [(it) => it.hosts.some(({ cores, sockets }) => !cores && sockets), isCount, /core/],
    sockets: [ofHosts('sockets'), isCount, /socket/],
    version: [ofHosts('product'), (value) => /\d\.\d|\b20\d\d\b/.test(value), /version/],
    memoryUsed: [ofHosts('memoryUsedPercent'), isPercent, /mem|ram/, arePercentages],
  },
};

const FIELDS_OF_SPARE = { numbers: ['quantity', 'systemDisk', 'dataDisk'], words: ['lifecycle'] };

/** Returns the facts that no import needs, but that an unread column of this table could hold. */
const possibleIn = (plan: PlannedTable): string[] => [
  ...(rivalriesIn(plan).some(({ key }) => key === 'processors') ? ['coresEach'] : []),
  ...spareColumnsIn(plan).flatMap(({ holds }) => FIELDS_OF_SPARE[holds]),
];

/** `name`: the table's place in its file. */
export const understood = (plan: PlannedTable, name: string, inventory: Merged): InventoryTable => {
  if (!plan.reading)
    return { name, rows: 'none', form: '', isKnownForm: false, count: 0, fields: {}, reading: null };
  const { form, read } = plan.reading;
  const { columns, titles, headingRow } = read.reading;
  const known = new Set(form.sheet && unreadIn(form.sheet).map(compact));
  const cellAbove = (column: number) => plan.table.rows[headingRow - 1]?.[column] ?? '';
  const headingOf = (column: number) => compact(cellAbove(column));
  const unread = [...titles.keys()].filter(
    (i) => !Object.values(columns).includes(i) && !known.has(headingOf(i)),
  );
  const isRead = missingColumnsIn(plan.reading).length === 0;
  const needs: Partial<Record<string, Need>> = form.lists ? NEEDS[form.lists] : {};
  const offeredFor = ([, fits, hint, isTypical]: Need, field: TableField) => {
    const fitting = unread.filter(
      (i) =>
        titles[i].examples.some(fits) && !contradictionIn(cellAbove(i), field) && !isAboutOther(cellAbove(i)),
    );
    const hinted = fitting.filter((i) => hint.test(headingOf(i)));
    // A command prints dozens of properties under their own names, so its columns are offered only on a hint.
    if (hinted.length > 0 || !(form.isList || form.sheet)) return hinted;
    return fitting.filter((i) => {
      const values = firstValuesIn(plan.table, headingRow, i);
      return (
        !/mem|ram|disk|storage/.test(headingOf(i)) && isMostly(values, fits) && (isTypical?.(values) ?? true)
      );
    });
  };
  const possible = possibleIn(plan);
  const fields = Object.entries(form.fields).flatMap(([key, field]) => {
    const { label, amount } = field;
    const [need, isChosen] = [needs[key], plan.choices.columns?.[key] !== undefined];
    if (columns[key] === null && !need && !isChosen && !possible.includes(key)) return [];
    const refusal = contradictionIn(cellAbove(plan.choices.columns?.[key] ?? -1), field);
    const isOpen = need && columns[key] === null && (!isChosen || refusal) && (!isRead || need[0](inventory));
    const offered = isOpen ? offeredFor(need, field) : [];
    return [
      [
        key,
        {
          label,
          offered,
          ...(refusal && { refusal }),
          ...(amount?.units && { amount: { units: amount.units } }),
        },
      ] as const,
    ];
  });
  return {
    name,
    rows: form.lists ?? 'other',
    form: form.title,
    isKnownForm: !form.isList,
    count: isRead ? read.records.length : 0,
    fields: Object.fromEntries(fields),
    reading: read.reading,
  };
};
