import { KINDS } from '../domain/records.ts';
import type { Engine } from '../engine/wiring/core.ts';
import { createDiagnoser } from '../engine/answers/diagnosis/diagnose.ts';
import { impactIn } from '../engine/answers/impact.ts';
import type { PlaybackState } from '../protocol/frames.ts';
import type { SideFrame } from '../protocol/what-if.ts';
import { trackChangedAnswers, fullContent, removedNames, replayedInfo } from '../replay/play/frames.ts';
import type { World } from '../engine/kernel/world.ts';

/**
 * Builds the frames of one side of a comparison. After a seek, only changed records are sent: sending all stalls the
 * page for a second with 8,000 virtual machines.
 */
export const createFrames = () => {
  const diagnose = createDiagnoser();
  const sent = new Map<string, string>();
  let newAnswers = trackChangedAnswers();
  let seq = 0;

  const isNew = (record: { id: string }): boolean => {
    const [before, text] = [sent.get(record.id), JSON.stringify(record)];
    sent.set(record.id, text);
    return text !== before;
  };

  return (
    engine: Pick<Engine, 'world' | 'takeChanges'>,
    full: boolean,
    transport: PlaybackState,
  ): SideFrame => {
    const { world } = engine;
    const changes = engine.takeChanges();
    seq += 1;
    const diagnosis = diagnose(world, full ? null : changes.changed);
    const impact = impactIn(world);
    const head = { branch: 'compared', seq, full, at: world.now, transport, diagnosis, impact };
    if (!full) {
      for (const { id } of Object.values(changes.changed).flat()) sent.delete(id);
      for (const id of Object.values(changes.removed).flat()) sent.delete(id);
      return {
        ...head,
        ...changes,
        ...newAnswers(world, changes.changed),
        ...removedNames(world, changes.removed),
        datacenter: null,
      };
    }
    newAnswers = trackChangedAnswers();
    const ids = Object.fromEntries(KINDS.map((kind) => [kind, Object.keys(world[kind])]));
    const present = new Set(Object.values(ids).flat());
    for (const id of sent.keys()) if (!present.has(id)) sent.delete(id);
    const content = fullContent(world);
    const changed = Object.fromEntries(KINDS.map((kind) => [kind, content.changed[kind]?.filter(isNew)]));
    return { ...head, ...content, changed, ids, epoch: seq, datacenter: replayedInfo(world, seq) };
  };
};

/** Returns the one frame of a datacenter that does not run. */
export const stillFrameOf = (world: World): SideFrame =>
  createFrames()({ world, takeChanges: () => ({ changed: {}, removed: {}, events: [] }) }, true, {
    mode: 'paused',
    speed: 1,
    reached: 0,
  });
