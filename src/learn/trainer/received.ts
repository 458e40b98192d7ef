/** Reads what trainers and learners send each other: drills as files or links, agendas and results. */
import { HAND_IN_FORMAT } from '../../simulation/domain/exercise/formats.ts';
import type { Drill } from '../../simulation/domain/exercise/drill.ts';
import { resultsIn, type HandIn, type DrillResult, type SavedHandIn } from '../model/result.ts';
import { CONTENT_ID, dataIn } from '../../lib/one-file/format.ts';
import type { JsonFile } from '../../simulation/scenario/json-file.ts';
import type { ScenarioProblem } from '../../simulation/scenario/problems.ts';
import { isDrill, readDrill } from '../drill/read.ts';
import { readBytes } from '../../simulation/replay/files/file-bytes.ts';
import { LARGEST_SHARED_MB, readShared } from '../../simulation/replay/files/shared-file.ts';
import { readAgenda } from './agenda-file.ts';
import { readResult } from './result-file.ts';

/** Whatever can be shared as an HTML file must fit, with the app around it. */
const MAX_MB = 2 * LARGEST_SHARED_MB;
const MAX_BYTES = MAX_MB * 1024 * 1024;

export type ReceivedDrill =
  | { ok: true; drill: Drill; file: object }
  | { ok: false; problems: ScenarioProblem[] };

export type Received =
  | { kind: 'drills'; drills: { drill: Drill; file: object }[] }
  /** The file of a single result has no `handIn`. */
  | { kind: 'results'; results: DrillResult[]; handIn?: Omit<SavedHandIn, 'id'> }
  | { kind: 'refused'; reason: string };

export const drillIn = (content: JsonFile): ReceivedDrill => {
  if (!content.ok) return content;
  const read = readDrill(content.file);
  return read.ok ? { ...read, file: content.file as object } : read;
};

const refused = (reason: string): Received => ({ kind: 'refused', reason });

const refusedFor = ([{ field, reason, next }]: ScenarioProblem[]): Received =>
  refused(`${field}${field && ': '}${reason} ${next}`);

const ofResults = (file: DrillResult | HandIn): Received => {
  if (file.format !== HAND_IN_FORMAT) return { kind: 'results', results: [file] };
  const { format: _, version: __, results: ___, ...handIn } = file;
  return { kind: 'results', results: resultsIn(file), handIn };
};

const ZIP_START = 'PK\u0003\u0004';

const readPage = async (page: string): Promise<Received> => {
  const encoded = dataIn(page, CONTENT_ID);
  if (encoded === undefined)
    return refused(
      'The file is a web page, and has no agenda or drill. For results, ask for the file that Hand in writes.',
    );
  const shared = await readShared(encoded);
  if (!shared.ok) return refused(`${shared.reason} Save the file again.`);
  return shared.kind === 'agenda' || shared.kind === 'drill'
    ? readHandIn(shared.file)
    : refused(`The file has a ${shared.kind}, and no result, agenda or drill. Open it with a double-click.`);
};

export const readHandIn = async (blob: Blob): Promise<Received> => {
  if (blob.size > MAX_BYTES)
    return refused(`The file is larger than ${MAX_MB} MB, which no result or agenda is.`);
  const bytes = await blob.arrayBuffer().catch(() => null);
  if (bytes === null) return refused('The browser cannot read it. If it is a folder, add the files in it.');
  const start = new TextDecoder().decode(bytes.slice(0, 100));
  if (start.trimStart().startsWith('<')) return readPage(new TextDecoder().decode(bytes));
  if (start.startsWith(ZIP_START))
    return refused(
      'It is a zip file. Extract it, and add the files in it. Of a SCORM package, add index.html.',
    );
  const content = await readBytes(new Uint8Array(bytes), MAX_BYTES);
  if (!content.ok) return refused(`${content.problems[0].reason} Ask the sender for the file again.`);
  if (isDrill(content.file)) {
    const drill = drillIn(content);
    return drill.ok ? { kind: 'drills', drills: [drill] } : refusedFor(drill.problems);
  }
  if (String(Reflect.get(new Object(content.file), 'format')).startsWith('failover-lab-agenda/')) {
    const agenda = readAgenda(content.file);
    return agenda.ok ? { kind: 'drills', drills: agenda.drills } : refusedFor(agenda.problems);
  }
  const read = readResult(content.file);
  return read.ok ? ofResults(read.result) : refused(read.reason);
};
