/** Reads what trainers and learners send each other: drills as files or links, and results. */
import type { Drill } from '../../domain/learn/drill.ts';
import type { Result } from '../../domain/learn/result.ts';
import type { JsonFile } from '../../scenario/json-file.ts';
import type { ScenarioProblem } from '../../scenario/problems.ts';
import { isDrill, readDrill } from '../drill/read.ts';
import { readBytes } from '../files/file-bytes.ts';
import { readResult } from './result-file.ts';

/** Enough for a night on call among thousands of virtual machines. */
const MOST_BYTES = 8 * 1024 * 1024;

export type ReceivedDrill =
  | { ok: true; drill: Drill; file: object }
  | { ok: false; problems: ScenarioProblem[] };

export type Received =
  | { kind: 'drill'; drill: Drill; file: object }
  | { kind: 'result'; result: Result }
  | { kind: 'refused'; reason: string };

export const drillIn = (content: JsonFile): ReceivedDrill => {
  if (!content.ok) return content;
  const read = readDrill(content.file);
  return read.ok ? { ...read, file: content.file as object } : read;
};

const refused = (reason: string): Received => ({ kind: 'refused', reason });

const ofDrill = (read: ReceivedDrill): Received => {
  if (read.ok) return { kind: 'drill', drill: read.drill, file: read.file };
  const [{ field, reason, next }] = read.problems;
  return refused(`${field}${field && ': '}${reason} ${next}`);
};

export const receive = async (blob: Blob): Promise<Received> => {
  if (blob.size > MOST_BYTES) return refused('The file is larger than 8 MB, which no result is.');
  const bytes = await blob.arrayBuffer().catch(() => null);
  if (bytes === null) return refused('The browser cannot read it. If it is a folder, add the files in it.');
  const content = await readBytes(new Uint8Array(bytes), MOST_BYTES);
  if (!content.ok) return refused(`${content.problems[0].reason} Ask the sender for the file again.`);
  if (isDrill(content.file)) return ofDrill(drillIn(content));
  const read = readResult(content.file);
  return read.ok ? { kind: 'result', result: read.result } : refused(read.reason);
};
