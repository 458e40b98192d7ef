/** Reads texts and bytes as the files of one import. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Inventory } from '../../inventory.ts';
import { readInventory } from '../read-inventory.ts';

export const read = (...files: BlobPart[]): Promise<Inventory> =>
  readInventory(files.map((file, i) => ({ name: `file ${i + 1}`, content: new Blob([file]) })));

/** Reads output that scripts/record-inventories.ts recorded from real PowerShell. */
export const recorded = (name: string): string =>
  readFileSync(join(import.meta.dirname, 'recorded', `${name}.txt`), 'utf8');

export const countsOf = ({ findings }: Inventory): Record<string, number> =>
  Object.fromEntries(findings.map(({ code, count }) => [code, count]));

/** `name power memory host` of each machine. */
export const summaryOf = ({ machines }: Inventory): string[] =>
  machines.map(({ name, power, memoryMB, host }) => `${name} ${power} ${memoryMB} ${host}`);
