/** The frames that show an engine: in the console, on one side of a comparison, and on the stage. */
import { KINDS } from '../../domain/records.ts';
import { everything, type Engine } from '../../engine/core.ts';
import { factsSince, hasEvicted } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { evictedIn } from '../../engine/names.ts';
import { FACTS_KEPT, type DatacenterInfo, type Frame, type Transport } from '../../protocol/frames.ts';
import type { SideFrame } from '../../protocol/what-if.ts';

/** Returns the records and events of a full frame. They are the engine's own, not copies. */
export const fullContent = (world: World): Pick<Frame, 'changed' | 'removed' | 'facts' | 'evicted'> => ({
  changed: everything(world),
  removed: {},
  facts: factsSince(world.history, world.nextFact - FACTS_KEPT),
  ...(hasEvicted(world) && { evicted: evictedIn(world) }),
});

/** Describes a datacenter that is only replayed. A new `run` makes the store forget what it derived from another instant. */
export const replayedInfo = ({ datacenter, seed, timing }: World, run: number): DatacenterInfo => ({
  ...datacenter,
  seed,
  timing,
  run,
});

/**
 * Makes the frames of one side of a comparison. After a jump, only records that differ are sent: all of them stall the page
 * for a second with 8,000 virtual machines.
 */
export const createFrames = () => {
  const sent = new Map<string, string>();
  let seq = 0;

  const isNew = (record: { id: string }): boolean => {
    const [before, text] = [sent.get(record.id), JSON.stringify(record)];
    sent.set(record.id, text);
    return text !== before;
  };

  return (engine: Engine, full: boolean, transport: Transport): SideFrame => {
    const { world } = engine;
    const changes = engine.takeChanges();
    seq += 1;
    const head = { branch: 'compared', seq, full, at: world.now, transport };
    if (!full) {
      for (const { id } of Object.values(changes.changed).flat()) sent.delete(id);
      for (const id of Object.values(changes.removed).flat()) sent.delete(id);
      return { ...head, ...changes, datacenter: null };
    }
    const ids = Object.fromEntries(KINDS.map((kind) => [kind, Object.keys(world[kind])]));
    const present = new Set(Object.values(ids).flat());
    for (const id of sent.keys()) if (!present.has(id)) sent.delete(id);
    const content = fullContent(world);
    const changed = Object.fromEntries(KINDS.map((kind) => [kind, content.changed[kind]?.filter(isNew)]));
    return { ...head, ...content, changed, ids, epoch: seq, datacenter: replayedInfo(world, seq) };
  };
};
