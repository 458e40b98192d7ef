/** The sentences about an import that the review page and the command line share. */
import { formatCount, formatMB, formatPercent, formatQuantity } from '../../../lib/format/format.ts';
import { problemText } from '../../../lib/tables/sheet.ts';
import type { ConversionFindingCode as ChangeCode } from './convert/finding-texts.ts';
import type { ReadFindingCode } from './forms/findings.ts';
import { totalsOf, type Inventory, type InventoryFile, type InventoryTable } from './inventory.ts';
import type { ReviewFinding, GroupSize } from './review.ts';

export const NOTHING_TO_IMPORT =
  'The files list no host and no machine. Add the list of virtual machines, such as the output of Get-VM or the vInfo sheet of RVTools.';

/** Says what the rows of a table are: "vHost: 2 hosts (RVTools vHost)." */
export const tableText = ({ name, rows, form, count }: InventoryTable): string => {
  const things = { machines: 'machine', hosts: 'host', other: 'row', none: '' }[rows];
  const read =
    count > 0 ? `${formatQuantity(count, things)} (${form})` : rows === 'other' ? form : 'Not read';
  return `${name && `${name}: `}${read}.`;
};

const MAX_OFFERED = 4;

/** Names the unread columns that could hold each missing fact. */
export const offeredColumnsIn = ({ fields, reading }: InventoryTable): string[] =>
  Object.values(fields).flatMap(({ label, offered }) => {
    const titles = offered.map((column) => reading!.titles[column].title);
    return titles.length > 0 ? `${label}: perhaps ${anyOf(titles, MAX_OFFERED)}` : [];
  });

const anyOf = (titles: readonly string[], max: number): string =>
  titles.slice(0, max).join(' or ') + (titles.length > max ? `, or ${titles.length - max} more` : '');

const withMemory = (things: string, memoryMB: number | null): string =>
  memoryMB ? `${things} with ${formatMB(memoryMB)}` : things;

export const totalsText = (inventory: Inventory): string => {
  const totals = totalsOf(inventory);
  const unsized = totals.hostMemoryMB && inventory.hosts.filter(({ memoryMB }) => memoryMB === null).length;
  const stateless = inventory.machines.filter(({ power }) => !power).length;
  const hosts = totals.hosts
    ? withMemory(formatQuantity(totals.hosts, 'host'), totals.hostMemoryMB)
    : 'no hosts';
  const machines = withMemory(formatQuantity(totals.machines, 'machine'), totals.memoryMB);
  return [
    `The inventory has ${machines}${totals.memoryMB > 0 ? ' of memory' : ''}, and ${hosts}.`,
    unsized && `No size is given for ${formatCount(unsized)} of the hosts.`,
    totals.poweredOn !== null &&
      `Powered on: ${withMemory(formatCount(totals.poweredOn), totals.poweredOnMemoryMB)}.`,
    totals.poweredOn !== null && stateless > 0 && `No state is given for ${formatCount(stateless)} more.`,
  ]
    .filter(Boolean)
    .join(' ');
};

export const sizeText = ({ hosts, machines }: GroupSize): string =>
  `${formatQuantity(machines, 'virtual machine')} on ${formatQuantity(hosts, 'host')}`;

export const usedShare = ({ hostMB, runningMB }: GroupSize): number =>
  hostMB === 0 ? 0 : runningMB / hostMB;

export const groupLoadText = (size: GroupSize): string =>
  size.running === 0
    ? 'No virtual machine is running.'
    : `${formatQuantity(size.running, 'is running and uses', 'are running and use')} ${formatPercent(usedShare(size))} of ${formatMB(size.hostMB)} of memory.`;

export const fileProblems = (files: readonly InventoryFile[]): string[] =>
  files.flatMap(({ name, problem }) => (problem ? `${name} was not read. ${problemText(problem)}` : []));

const KINDS: readonly [ReviewFinding['kind'], string][] = [
  ['contradiction', 'Contradictions'],
  ['doubt', 'To check'],
  ['changed', 'Changed'],
  ['left-out', 'Left out'],
];

/** Findings that occur in nearly every import, and remove no machine, host or risk from the datacenter. */
const ROUTINE: readonly string[] = [
  'from-vmware',
  'other-guest',
  'renamed',
  'template',
  'agent',
  'placeholder',
  'not-needed',
  'same-file',
  'unused-volume',
] satisfies (ChangeCode | ReadFindingCode)[];

export const isRoutine = ({ code }: ReviewFinding): boolean => ROUTINE.includes(code);

export const findingsByKind = (findings: readonly ReviewFinding[]) =>
  KINDS.map(([kind, title]) => ({ kind, title, own: findings.filter((it) => it.kind === kind) })).filter(
    ({ own }) => own.length > 0,
  );
