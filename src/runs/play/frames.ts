/** The frames of one side of a comparison. */
import { KINDS } from '../../domain/records.ts';
import type { Engine } from '../../engine/core.ts';
import { factsSince } from '../../engine/kernel/history.ts';
import { FACTS_KEPT, type Transport } from '../../protocol/frames.ts';
import type { SideFrame } from '../../protocol/what-if.ts';

/** After a jump, only records that differ are sent: all of them stall the page for a second with 8,000 virtual machines. */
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
    return {
      ...head,
      epoch: seq,
      ids,
      changed: Object.fromEntries(
        KINDS.map((kind) => [kind, Object.values<{ id: string }>(world[kind]).filter(isNew)]),
      ),
      removed: {},
      facts: factsSince(world.history, world.nextFact - FACTS_KEPT),
      // A new run makes the store forget everything that it derived from another instant.
      datacenter: { ...world.datacenter, seed: world.seed, timing: world.timing, run: seq },
    };
  };
};
