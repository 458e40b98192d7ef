/** The marks of the timeline: faults, actions, and the turning points of an outage. */
import { eventSentence, type NameOf } from '../../domain/outages/event-text.ts';
import type { SimEvent, SimEventName } from '../../domain/events.ts';
import { isActionEvent } from '../../domain/film/film.ts';
import type { TimelineMark, DownInterval } from '../../domain/replay/timeline.ts';
import type { SimMs } from '../../domain/units.ts';
import { allEvents } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import { journalEntryText } from '../play/action-text.ts';
import type { Period } from './outage-intervals.ts';
import type { StoredEntry } from './timeline.ts';

/** A mark without its text. Texts are built only for the marks shown, because there can be tens of thousands. */
type Found = Omit<TimelineMark, 'text'> & { what: JournalEntry | SimEvent | string };

const TURNING_POINTS: Partial<Record<SimEventName, string>> = {
  groupTakenOver: 'Failover began',
  vmStarted: 'Booting',
  clusterDown: 'Cluster down',
  clusterFormed: 'Cluster formed',
};
/** Events of one kind that follow each other this closely are one turning point. */
const BURST_MS = 30_000;

const turningPoints = ({ history }: World): Found[] => {
  const last = new Map<SimEventName, SimMs>();
  const found: Found[] = [];
  for (const { kind, at } of allEvents(history)) {
    const what = TURNING_POINTS[kind];
    if (what === undefined) continue;
    if (at - (last.get(kind) ?? -Infinity) > BURST_MS) found.push({ at, kind: 'event', what });
    last.set(kind, at);
  }
  return found;
};

/** The action that heals a fault has only its id, and the record is gone. Its event still names the fault. */
const actionMarks = ({ history }: World, entries: readonly StoredEntry[], hidesFaults: boolean): Found[] => {
  const healed = Map.groupBy(
    allEvents(history).filter((it) => it.kind === 'faultHealed' && isActionEvent(it)),
    ({ at }) => at,
  );
  const repairAt = (at: SimMs) => (hidesFaults ? 'A repair ended' : healed.get(at)?.shift());
  return entries
    .filter(({ entry }) => entry.name !== 'writeNote')
    .map(({ entry }) => ({
      at: entry.at,
      kind: entry.name === 'injectFault' ? 'fault' : 'action',
      what: (entry.name === 'healFault' && repairAt(entry.at)) || entry,
    }));
};

/** Returns all marks, in order. */
export const marksIn = (
  world: World,
  entries: readonly StoredEntry[],
  failures: readonly DownInterval[],
  { hidesFaults = false } = {},
): Found[] =>
  [
    ...actionMarks(world, entries, hidesFaults),
    ...turningPoints(world),
    ...failures
      .filter(({ to }, index) => to < world.now && failures[index + 1]?.from !== to)
      .map(({ to }): Found => ({ at: to, kind: 'event', what: 'Outage ended' })),
  ].sort((a, b) => a.at - b.at);

const SLICES = 150;
const WEIGHT = { fault: 2, action: 1, event: 0 };

/** Returns the most important mark of each slice of a period. */
export const marksWithin = (all: readonly Found[], { from, to }: Period, nameOf: NameOf): TimelineMark[] => {
  const bySlice = new Map<number, Found>();
  for (const mark of all) {
    if (mark.at < from || mark.at > to) continue;
    const slice = Math.floor((SLICES * (mark.at - from)) / (to - from + 1));
    const rival = bySlice.get(slice);
    if (!rival || WEIGHT[mark.kind] > WEIGHT[rival.kind]) bySlice.set(slice, mark);
  }
  return [...bySlice.values()].map(({ what, ...mark }) => ({
    ...mark,
    text:
      typeof what === 'string'
        ? what
        : 'kind' in what
          ? eventSentence(what, nameOf)
          : journalEntryText(what, nameOf),
  }));
};
