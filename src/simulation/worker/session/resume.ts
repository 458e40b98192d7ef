/**
 * Opens a stored or saved datacenter. This code is loaded only when there is one, so a first visit does not wait for
 * it.
 */
import { WORLD_VERSION } from '../../engine/kernel/world.ts';
import type { Saved } from '../../protocol/saved.ts';
import { storedWithChoices } from '../../replay/timeline/earlier-choices.ts';
import { isQuickToReplay, openSaved } from '../../replay/timeline/open-saved.ts';
import { DAMAGED, openTimeline } from '../../replay/timeline/open-timeline.ts';
import { inherited, resumedTree, treeOfFile } from '../../replay/timeline/open-tree.ts';
import type { Position, RunRecord } from '../../replay/timeline/timeline.ts';
import { currentOf } from '../../replay/timeline/tree.ts';
import type { EngineParts } from '../environment.ts';
import type { Resumed, Running } from './begin.ts';
import { drills } from './drills.ts';
import type { Stored } from '../persistence/journal.ts';

// Re-exported to be in this chunk, which the worker preloads: the server may be gone when an error occurs.
export { beforeError, rewound } from './rewind.ts';

/** From this version on, the branches are always stored, even if there is only one. */
const VERSION_WITH_BRANCHES = 14;
const BRANCHES_LOST = `${DAMAGED} Any branches besides the current one were lost.`;

const joined = (notices: readonly (string | null)[]): string | null =>
  notices.filter((notice) => notice !== null).join(' ') || null;

/** A datacenter that did not open intact is unlinked from its entry in My datacenters, which may be the better copy. */
const unlinkIfDamaged = (notice: string | null) => (notice === null ? {} : { keptAs: null });

/** Opens a datacenter that was saved to a file or a link. */
export const reopened = (parts: EngineParts, record: RunRecord, past: Saved): Running => {
  // A datacenter from My datacenters was already checked when it first came into this browser.
  const opening = { parts, record, isToCheck: record.keptAs === null ? isQuickToReplay : () => false };
  const opened = openSaved(opening, past);
  const { tree, notices } = treeOfFile(opening, opened, past.branches);
  const notice = joined([opened.notice, ...notices]);
  return {
    ...opened,
    kind: 'running',
    record: { ...record, exact: opened.exact, ...unlinkIfDamaged(notice) },
    tree,
    notice,
  };
};

/** Returns the latest position that the stored data prove, even if some entries before it are missing. */
const presentOf = ({ mark, entries, checkpoints, tree }: Stored): Position => {
  const snapshot = tree && currentOf(tree).snapshots.at(-1);
  const last = entries.at(-1);
  return {
    entries: Math.max(mark?.entries ?? 0, last ? last.index + 1 : 0, checkpoints[0]?.entries ?? 0),
    at: Math.max(mark?.at ?? 0, last?.entry.at ?? 0, checkpoints[0]?.state.now ?? 0, snapshot?.at ?? 0),
  };
};

/**
 * Opens the datacenter that is stored in the browser. `build` is the current build. Throws if even the start of the
 * datacenter cannot be created.
 */
export const resumeStored = async (parts: EngineParts, found: Stored, build: string): Promise<Resumed> => {
  // Stored actions may have to be replayed, so their code is loaded first.
  await parts.ready(found.record.scenario);
  const stored = storedWithChoices(found);
  const tree = inherited(parts, stored, build);
  const opened = openTimeline(parts, stored, presentOf(stored), build);
  const { length } = opened.entries;
  drills?.catchUp(parts, { ...opened, record: stored.record });
  const hasLostBranches = !stored.tree && stored.record.version >= VERSION_WITH_BRANCHES;
  const notice = opened.notice ?? (hasLostBranches ? BRANCHES_LOST : null);
  return {
    ...opened,
    kind: 'running',
    record: {
      ...stored.record,
      version: WORLD_VERSION,
      build,
      exact: opened.exact,
      ...unlinkIfDamaged(notice),
    },
    tree: resumedTree(tree, opened),
    notice,
    isChanged: notice !== null || stored.record.build !== build || opened.entries.length > length,
  };
};
