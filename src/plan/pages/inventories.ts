/** Detects from their content whether files are an inventory. */
import type { ImportAnswer } from '../import/inventory/tasks.ts';
import { requestImport } from '../import/inventory/client.ts';
import { SUGGESTED } from '../import/inventory/review.ts';
import { TABLE_NEXT } from '../../simulation/scenario/file-kind.ts';
import type { ScenarioProblem } from '../../simulation/scenario/problems.ts';

export const readAsInventory = (files: readonly File[]): Promise<ImportAnswer> =>
  requestImport({ given: files.map((content) => ({ name: content.name, content })), choices: SUGGESTED });

/** Whether a file has the column headings of a known program. */
export const hasKnownForm = ({ inventory }: ImportAnswer): boolean =>
  inventory.files.some(({ tables }) => tables.some(({ isKnownForm }) => isKnownForm));

/**
 * Whether files that are not a datacenter go to the import. A table does even if it is unreadable, because the import
 * explains why. A datacenter file with wrong fields does not, although its machines could pass for a plain list.
 */
export const isInventory = (answer: ImportAnswer, [{ field, next }]: readonly ScenarioProblem[]): boolean =>
  hasKnownForm(answer) ||
  next === TABLE_NEXT ||
  (field === '' && answer.inventory.files.some(({ forms }) => forms.length > 0));
