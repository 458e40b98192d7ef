/** Reads the agenda that a trainer sends, and gives its drills neutral names. */
import { z } from 'zod';
import { LONGEST_TITLE, type AgendaFile } from '../model/agenda.ts';
import { AGENDA_FORMAT } from '../../simulation/domain/exercise/formats.ts';
import type { Drill } from '../../simulation/domain/exercise/drill.ts';
import { ITEM_ID } from '../model/progress.ts';
import { MAX_ITEMS } from '../model/result.ts';
import { cleanLine } from '../../simulation/domain/names.ts';
import { isPrivateDrill } from '../../simulation/domain/import/real-names.ts';
import type { Replacement } from '../../lib/format/renamer.ts';
import { fieldOf, type ScenarioProblem } from '../../simulation/scenario/problems.ts';
import { readDrill } from '../drill/read.ts';
import { neutralDrill } from './neutral-drill.ts';

/** `items` names each of `drills` by its identity. */
export type ReadAgenda =
  | { ok: true; title: string; items: string[]; drills: { drill: Drill; file: object }[] }
  | { ok: false; problems: ScenarioProblem[] };

const agendaFile = z.object({
  format: z.literal(AGENDA_FORMAT),
  title: z.string().max(LONGEST_TITLE).transform(cleanLine),
  items: z
    .array(z.union([z.string().regex(ITEM_ID), z.record(z.string(), z.unknown())]))
    .min(1)
    .max(MAX_ITEMS),
});

const refused = (field: string, reason: string, next = 'Ask your trainer for the agenda again.') =>
  ({ ok: false, problems: [{ field, reason, next }] }) satisfies ReadAgenda;

export const readAgenda = (file: unknown): ReadAgenda => {
  const read = agendaFile.safeParse(file);
  if (!read.success) {
    const field = fieldOf(read.error.issues[0].path as (string | number)[]);
    return field === 'format'
      ? refused(field, 'The agenda was made by a newer version of Failover Lab.', 'Update Failover Lab.')
      : refused(field, 'This part of the agenda is missing or invalid.');
  }
  const items = new Set<string>();
  const drills: { drill: Drill; file: object }[] = [];
  for (const [index, item] of read.data.items.entries()) {
    if (typeof item === 'string') {
      items.add(item);
      continue;
    }
    const own = readDrill(item);
    if (!own.ok) return refused(`items[${index}]`, own.problems[0].reason);
    items.add(own.drill.identity);
    drills.push({ drill: own.drill, file: item });
  }
  return { ok: true, title: read.data.title, items: [...items], drills };
};

export const neutralAgenda = (original: object): { file: object; names: Replacement[] } => {
  const agenda = original as AgendaFile;
  const items = agenda.items.map((file) => (isPrivateDrill(file) ? neutralDrill(file) : { file, names: [] }));
  return {
    file: { ...agenda, items: items.map(({ file }) => file) },
    names: items.flatMap(({ names }) => names),
  };
};
