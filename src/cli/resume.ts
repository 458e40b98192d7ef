/** Continues a saved datacenter without a browser. */
import type { Scenario } from '../simulation/domain/scenario.ts';
import { createEngine, reopenEngine } from '../simulation/engine/engine.ts';
import { checkInvariants } from '../simulation/engine/invariants.ts';
import shape from '../simulation/engine/stored/shape.json' with { type: 'json' };
import { isSavedFile, readSavedFile, type ReadFile } from '../simulation/replay/files/saved-file.ts';
import type { Saved } from '../simulation/protocol/saved.ts';
import { createShapeCheck } from '../simulation/replay/timeline/shape-check.ts';
import { openSaved } from '../simulation/replay/timeline/open-saved.ts';
import type { CaseStart } from '../simulation/replay/conditions/run-case.ts';

const parts = { createEngine, reopenEngine, checkInvariants };

/** Returns null if the file is not a saved datacenter. */
export const readSaved = (file: unknown): ReadFile | null =>
  isSavedFile(file) ? readSavedFile(file, createShapeCheck(shape.shape)) : null;

/** Opens a saved datacenter. `notice` is a message for the user, for example if it could not be opened completely. */
export const caseStartOf = (scenario: Scenario, past: Saved): CaseStart & { notice: string | null } => {
  const record = { scenario, run: 1, build: 'headless runner' };
  const { engine, notice } = openSaved({ parts, record, isToCheck: () => true }, past);
  engine.takeChanges();
  const startedIndexes = past.actions.flatMap(({ order }) => (order === undefined ? [] : [order]));
  return { engine, given: new Set(startedIndexes), notice };
};
