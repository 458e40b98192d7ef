/** What the datacenters stored in this browser need to know about lessons and questions. */
import type { OpenLesson } from '../../simulation/domain/exercise/exercise.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import type { DatacenterEntry } from '../../simulation/replay/files/file-store.ts';

export type FileHooks = {
  /** Returns the datacenter of this name that ships with the app beside the samples, if there is one. */
  bundledNamed?: (name: string) => Promise<Scenario | null>;
  /** Returns the title of a lesson, or null if it is finished. */
  unfinishedTitleOf?: (lesson: OpenLesson) => Promise<string | null>;
  /** Leaves out the entries of other learners at this computer. */
  ownEntries?: <Entry extends DatacenterEntry>(entries: Entry[]) => Promise<Entry[]>;
};
