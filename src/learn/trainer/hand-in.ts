/** Writes the one file that a learner hands in for a whole agenda. */
import type { SavedAttempt } from '../model/agenda.ts';
import { roleOf } from '../model/drill-role.ts';
import { resultsIn, type HandedItem, type HandIn } from '../model/result.ts';
import { HAND_IN_FORMAT } from '../../simulation/domain/exercise/formats.ts';
import { cleanLine } from '../../simulation/domain/names.ts';
import { isPrivateDrill } from '../../simulation/domain/import/real-names.ts';
import { WORLD_VERSION } from '../../simulation/engine/kernel/world.ts';
import { distinctReplacements, renamer, type Replacement } from '../../lib/format/renamer.ts';
import { NEUTRAL_TITLE } from '../../simulation/replay/files/neutral/renamed-design.ts';
import { readDrill } from '../drill/read.ts';
import { neutralDrill, neutralResult } from './neutral-drill.ts';

/** `file`: the drill's file, if it does not come with the app. */
type WorkedItem = HandedItem & { attempts: readonly SavedAttempt[]; file?: object };

export type HandInWork = Pick<HandIn, 'learner' | 'learnerId' | 'savedAt'> & {
  agenda?: string;
  datacenter?: string | undefined;
  items: readonly WorkedItem[];
};

/** Tells a trainer which drill an item is, even before its first attempt. */
const drillFieldsOf = (file: object | undefined): Partial<HandedItem> => {
  const read = file && readDrill(file);
  if (!read?.ok) return {};
  const role = roleOf(read.drill);
  return { title: read.drill.title, identity: read.drill.identity, ...(role && { role }) };
};

/** `names` is null for the real form. */
const agendaFieldsOf = ({ agenda, datacenter }: HandInWork, names: Replacement[] | null) => {
  const ofSetup = datacenter ? [{ before: datacenter, after: NEUTRAL_TITLE }] : [];
  return {
    ...(agenda && { agenda: names ? renamer([...names, ...ofSetup])(agenda) : agenda }),
    ...(datacenter && { datacenter: names ? NEUTRAL_TITLE : datacenter }),
  };
};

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
    const item = { kind, title, ...(done && { done }), ...drillFieldsOf(neutral?.file ?? file) };
    return { item, results, names: neutral?.names ?? [] };
  });
  const names = distinctReplacements(parts.flatMap((part) => part.names));
  return {
    file: {
      format: HAND_IN_FORMAT,
      ...head,
      ...agendaFieldsOf(work, isNeutral ? names : null),
      items: parts.map(({ item }) => item),
      results: parts.flatMap(({ results }) => results),
    },
    names,
  };
};
