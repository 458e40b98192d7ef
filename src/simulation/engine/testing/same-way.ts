/** Checks I-33: runs that continue from the same instant are identical. */
import { MINUTE } from '../../domain/units.ts';
import { reopenEngine, restoreEngine, type Engine } from '../engine.ts';
import { stateHash } from '../kernel/hash.ts';
import type { Wiring } from '../kernel/kernel.ts';
import { storedForm } from '../stored/form.ts';

const AHEAD_MS = 5 * MINUTE;

/** Checks that a snapshot and a stored and reopened copy end in the same state. The original engine is not advanced. */
export const goesOneWay = (engine: Engine, wires?: Wiring): string[] => {
  const copies = [
    restoreEngine(engine.snapshot(), wires),
    reopenEngine(storedForm(engine.world), null, wires),
  ];
  const ends = copies.map((copy) => {
    copy.runUntil(engine.world.now + AHEAD_MS);
    return stateHash(copy.world);
  });
  return ends[0] === ends[1] ? [] : ['I-33 the same instant has two futures'];
};
