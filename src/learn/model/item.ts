/** An entry of the Learn catalog: a story, lesson, drill or the like. */
import type { DrillCard } from '../../simulation/domain/exercise/drill.ts';
import type { ItemKind, TopicId } from './topics.ts';

export type LearnItem = {
  kind: ItemKind;
  id: string;
  /** A trainer's drill has no topic, and no length that could be added up. It has its `file` instead. */
  topic?: TopicId;
  minutes?: number;
  file?: object;
  title: string;
  /** Its length, level and version of Windows Server, as one line. */
  facts: string;
  /** On a topic's first story: the key of its 2008 counterpart. Watching either is enough for the topic. */
  standIn?: string;
  level?: DrillCard['level'];
};

export const KIND_NAMES: Record<ItemKind, string> = {
  story: 'Story',
  question: 'Question',
  lesson: 'Lesson',
  sample: 'Sample',
  drill: 'Drill',
  night: 'Drill',
  practice: 'Practice',
};

/**
 * Returns an item's key in routes and stored progress. Stories, questions and samples may share an id, so their keys
 * begin with the kind.
 */
export const itemKeyOf = ({ kind, id }: Pick<LearnItem, 'kind' | 'id'>): string =>
  kind === 'story' || kind === 'question' || kind === 'sample' ? `${kind}-${id}` : id;
