/** Reads inventory files, unless given a parsed inventory, and converts them. */
import { convert } from './convert/convert.ts';
import { readInventory } from './forms/read-inventory.ts';
import type { Inventory, InventorySource } from './inventory.ts';
import type { ImportChoices, ImportReview } from './review.ts';

export type ImportQuestion = { given: readonly InventorySource[] | Inventory; choices: ImportChoices };

/** `file`: the datacenter file; null if there is nothing to import. */
export type ImportAnswer = { inventory: Inventory; review: ImportReview; file: Blob | null };

export const answer = async ({ given, choices }: ImportQuestion): Promise<ImportAnswer> => {
  const inventory = 'files' in given ? given : await readInventory(given);
  const { review, file } = convert(inventory, choices);
  return { inventory, review, file: file && new Blob([JSON.stringify(file)]) };
};

export const inventoryTasks = { answer };
