/** Reads files of any form into one inventory. Bad input never throws: it is a problem of its file, or a finding. */
import { readBlobBytes } from '../../../../lib/tables/read-book.ts';
import { shortenedCell, UnreadableTableError } from '../../../../lib/tables/sheet.ts';
import type { Inventory, InventoryFile, InventorySource } from '../inventory.ts';
import { noFacts } from './facts.ts';
import { FindingCollector } from './findings.ts';
import { INVENTORY_LIMITS } from './limits.ts';
import { merge } from './merge/merge.ts';
import { plannedTable, planTables, type PlannedTable } from './plan-tables.ts';
import { readInventoryFile } from './read-file.ts';
import { tablesIn, type FileTables } from './tables-in.ts';
import { unreadMachines } from './unread.ts';

/** A file's tables, or why it has none. `problem` is null for a file that repeats another. */
type OpenedFile = { plans: PlannedTable[] } & ({ tables: FileTables } | Pick<InventoryFile, 'problem'>);

type Seen = { name: string; bytes: Uint8Array }[];

const checkLimits = ({ content }: InventorySource, file: number, seen: Seen): void => {
  const { files, bytes } = INVENTORY_LIMITS;
  if (file >= files)
    throw new UnreadableTableError({
      reason: `There are more than ${files} files.`,
      next: 'Import fewer files.',
    });
  if (seen.reduce((sum, it) => sum + it.bytes.length, content.size) <= bytes) return;
  throw new UnreadableTableError({
    reason: `${content.size > bytes ? 'The file is' : 'With this file, the files are'} larger than ${bytes / 1_024 / 1_024} MB.`,
    next: 'Export only the sheets or properties that are needed, or run the collector script.',
  });
};

const openSource = async (
  source: InventorySource,
  file: number,
  seen: Seen,
  findings: FindingCollector,
): Promise<OpenedFile> => {
  try {
    checkLimits(source, file, seen);
    const bytes = await readBlobBytes(source.content);
    const same = seen.find(
      (it) => it.bytes.length === bytes.length && it.bytes.every((byte, i) => byte === bytes[i]),
    );
    if (same) {
      findings.add(
        'same-file',
        `${shortenedCell(source.name, 100)} is the same as ${shortenedCell(same.name, 100)}`,
        1,
        file,
      );
      return { plans: [], problem: null };
    }
    seen.push({ name: source.name, bytes });
    const tables = await tablesIn(bytes);
    return { tables, plans: tables.tables.map((table, i) => plannedTable(table, source.choices?.[i])) };
  } catch (error) {
    if (error instanceof UnreadableTableError) return { plans: [], problem: error.problem };
    throw error;
  }
};

export const readInventory = async (sources: readonly InventorySource[]): Promise<Inventory> => {
  const [facts, findings, seen, opened] = [noFacts(), new FindingCollector(), [] as Seen, [] as OpenedFile[]];
  for (const [file, source] of sources.entries()) opened.push(await openSource(source, file, seen, findings));
  const [plans, names] = [planTables(opened.map((it) => it.plans)), sources.map(({ name }) => name)];
  let tables = 0;
  const describers = opened.map((it, file) => {
    if ('problem' in it) return () => ({ forms: [], savedAs: '', problem: it.problem, tables: [] });
    const label = sources.length > 1 ? shortenedCell(names[file], 100) : '';
    findings.file = file;
    return readInventoryFile(it.tables, plans[file], {
      facts,
      findings,
      file,
      label,
      nextTable: () => (tables += 1),
    });
  });
  findings.file = null;
  const { ofFiles, ...merged } = merge(facts, findings, names);
  const unreadIn = unreadMachines(plans.flat());
  const files = describers.map((describe, i) => ({
    name: names[i],
    ...describe(merged, unreadIn),
    ...(ofFiles[i] && { clusters: ofFiles[i] }),
  }));
  return { files, ...merged, findings: findings.list(ofFiles) };
};
