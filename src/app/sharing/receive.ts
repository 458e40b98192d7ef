/** Checks shared content with the reader of its kind, and adds its drills to Learn. */
import { newDrillSession } from '../../learn/model/drill-session.ts';
import { askTrainer } from '../../learn/trainer/client.ts';
import { askFiles } from '../../simulation/replay/files/client.ts';
import type { ReadShared, SharedContent } from '../../simulation/replay/files/shared-file.ts';
import type { OpenResult } from '../../simulation/protocol/messages.ts';
import type { ScenarioProblem } from '../../simulation/scenario/problems.ts';
import type { Link } from '../../simulation/worker/client/link.ts';
import { nextTurn } from '../../learn/pages/items.ts';
import { saveDrill } from '../../learn/pages/trainer/saved-drills.ts';

type Parts = {
  /** Opens the datacenter of the content. A story and an agenda have none for the console. */
  open?: (open: Link['open']) => Promise<OpenResult>;
  /** The lessons and drills that can earn a grade. */
  course?: { title: string; items: readonly string[]; isSingleDrill: boolean };
};

type Refusal = { ok: false; reason: string };

export type Received = (SharedContent & Parts & { ok: true }) | Refusal;

const refused = ([{ field, reason }]: readonly ScenarioProblem[]): Refusal => ({
  ok: false,
  reason: field === '' ? reason : `${field}: ${reason}`,
});

const READERS: Record<SharedContent['kind'], (file: Blob) => Promise<Parts | Refusal>> = {
  datacenter: async (bytes) => {
    const read = await askFiles('read', [bytes]);
    return read.ok ? { open: (open) => open(read.scenario, null, read.past) } : refused(read.problems);
  },
  // The stage reads the story, and shows its problems.
  story: async () => ({}),
  drill: async (file) => {
    const read = await askTrainer('readDrill', [file]);
    if (!read.ok) return refused(read.problems);
    await saveDrill(read);
    const { identity, title } = read.drill;
    return {
      course: { title, items: [identity], isSingleDrill: true },
      open: (open) => {
        const { scenario, exercise } = newDrillSession(read.drill, null, nextTurn(identity));
        return open(scenario, null, null, { exercise });
      },
    };
  },
  agenda: async (file) => {
    const read = await askTrainer('readAgenda', [file]);
    if (!read.ok) return refused(read.problems);
    for (const drill of read.drills) await saveDrill(drill);
    return { course: { title: read.title, items: read.items, isSingleDrill: false } };
  },
};

export const receiveShared = async (read: ReadShared): Promise<Received> => {
  if (!read.ok) return read;
  const parts = await READERS[read.kind](read.file).catch(({ message }: Error): Refusal => ({
    ok: false,
    reason: message,
  }));
  return 'reason' in parts ? parts : { ...read, ...parts };
};
