/** Writes the one file that a learner hands in for a whole agenda. */
import type { SavedAttempt } from '../model/agenda.ts';
import { resultsIn, type HandedItem, type HandIn } from '../model/result.ts';
import { HAND_IN_FORMAT } from '../../simulation/domain/exercise/formats.ts';
import { cleanLine } from '../../simulation/domain/names.ts';
import { isPrivateDrill } from '../../simulation/domain/import/real-names.ts';
import { WORLD_VERSION } from '../../simulation/engine/kernel/world.ts';
import type { Replacement } from '../../lib/format/renamer.ts';
import { neutralDrill, neutralResult } from './neutral-drill.ts';

/** `file`: the drill's file, if it does not come with the app. */
type WorkedItem = HandedItem & { attempts: readonly SavedAttempt[]; file?: object };

export type HandInWork = Pick<HandIn, 'learner' | 'learnerId' | 'savedAt'> & { items: readonly WorkedItem[] };

export const writeHandIn = (work: HandInWork, isNeutral = false): { file: HandIn; names: Replacement[] } => {
  const { learner, learnerId, savedAt } = work;
  const head = {
    version: WORLD_VERSION,
    learner: cleanLine(learner),
    ...(learnerId && { learnerId }),
    savedAt,
  };
  const parts = work.items.map(({ kind, title, done, attempts, file }) => {
    const neutral = isNeutral && isPrivateDrill(file) ? neutralDrill(file) : null;
    const results = resultsIn({ ...head, results: attempts })
      .map((result) => (neutral ? neutralResult(result, file).result : result))
      .map(({ drill, score, scoring, attempts: count, attempt }) => ({
        drill,
        score,
        ...(scoring && { scoring }),
        ...(count && { attempts: count }),
        attempt,
      }));
    const shown = neutral ? String(Reflect.get(neutral.file, 'title')) : title;
    return { item: { kind, title: shown, ...(done && { done }) }, results, names: neutral?.names ?? [] };
  });
  return {
    file: {
      format: HAND_IN_FORMAT,
      ...head,
      items: parts.map(({ item }) => item),
      results: parts.flatMap(({ results }) => results),
    },
    names: parts.flatMap(({ names }) => names),
  };
};
