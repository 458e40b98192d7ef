import { KIND_NAMES, type LearnItem } from '../../model/item.ts';
import type { HandedItem } from '../../model/result.ts';
import { generatedFor } from '../../model/drill-role.ts';
import { TOPICS } from '../../model/topics.ts';
import type { AgendaOffer } from '../../views/agenda/agenda-items.tsx';
import { localTime } from '../../views/trainer/local-time.ts';
import type { FileEntry } from '../../../simulation/replay/files/file-store.ts';
import { ITEMS } from '../catalog.ts';
import type { SavedDrill } from '../trainer/saved-drills.ts';

type OwnDrill = SavedDrill & FileEntry;

/** Returns the user's own drills, followed by the items that ship with the app. */
export const itemsWith = (own: readonly OwnDrill[] = []): LearnItem[] => [
  // The time distinguishes the edits of a drill, which are all stored, usually under the same title. A generated
  // drill has the same title on every datacenter.
  ...own.map(({ identity, name, keptAt, file }) => ({
    kind: 'drill' as const,
    id: identity,
    title: name,
    facts: generatedFor(file) ?? localTime(keptAt),
    file,
  })),
  ...ITEMS,
];

/** Lists everything that an agenda can contain in this browser. */
export const offersWith = (own: readonly OwnDrill[]): (AgendaOffer & Pick<HandedItem, 'kind'>)[] =>
  itemsWith(own).flatMap(({ kind, id, topic, title, facts, file }) => {
    if (kind !== 'lesson' && kind !== 'drill') return [];
    const group = TOPICS.find((one) => one.id === topic)?.title ?? 'My drills';
    return { kind, id, group, title, facts: `${KIND_NAMES[kind]} · ${facts}`, ...(file && { file }) };
  });
